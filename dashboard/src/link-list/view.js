// The link list, which is the dashboard's home page.

import { change, link, route } from '../route.js';
import { icon } from '../ui/icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { afterDrawing } from '../ui/redraw.js';
import { limitOf, may } from '../api/permissions.js';
import { empty, failed, loading } from '../ui/states.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { failures, trash } from './actions.js';
import { bulkBar } from './bulk.js';
import { checklist, updateChecklist } from './checklist.js';
import { loadChoices } from '../fields/choices.js';
import { duplicate, openCreateDialog } from '../create-dialog/open.js';
import { chips, filterMenu, orderField } from './filters.js';
import { keys } from './keys.js';
import { createWithOptions, holdsUrls, omnibox, openOmnibox } from './omnibox.js';
import { MAX_LINKS, onReplaced, openPages, pages, reloadPages, retry } from './pages.js';
import { myLinksButton } from './people.js';
import { isFiltered, listQuery, rememberList, showAll } from './query.js';
import { closeResult, resultCard } from './result.js';
import { fill, followLink, isShowingRows, leaveRows, openRows, resumeRows, rows } from './rows.js';
import { clearSelection, countSelected, deselectUnlisted, selectLoaded } from './selection.js';
import { tools } from './tools.js';
import { total } from './total.js';
import { explain, unlessLimited } from '../ui/limits.js';

/** The query of the loaded list, or null if no list is loaded. */
let shown = /** @type {string | null} */ (null);

/** @type {import('../main.js').View} */
export const linksView = {
  title: () => t.links.title,
  show,
  render,
  keys,
  refresh,
  leave() {
    leaveRows();
    closeResult();
  },
};

onReplaced((before) => {
  deselectUnlisted();
  followLink(before);
  afterDrawing(fill);
});

function show(/** @type {URLSearchParams} */ query) {
  if (['url', 'new', 'duplicate'].some((name) => query.has(name))) {
    startLink(query);
    return;
  }
  rememberList(query);
  openOmnibox(query);
  const isArriving = !isShowingRows();
  if (isArriving) {
    loadChoices();
  }
  const wanted = listQuery(query);
  if (!may('read')) {
    return;
  }
  if (shown === wanted.toString() && pages.links.length > 0) {
    resumeRows();
    reloadList();
    return;
  }
  if (leavesResult(wanted)) {
    closeResult();
  }
  shown = wanted.toString();
  clearSelection();
  openRows();
  void openPages(wanted).then(() => {
    afterDrawing(fill);
    if (isArriving) {
      updateChecklist(isEmpty() && !hasDomain());
    }
  });
}

/** Whether a new query closes the result card. Creating a link clears the search, so that change does not count. */
function leavesResult(/** @type {URLSearchParams} */ wanted) {
  const [before, after] = [new URLSearchParams(shown ?? ''), new URLSearchParams(wanted)];
  before.delete('search');
  before.delete('partialUrl');
  // A list hides archived links only while there is no search.
  for (const query of [before, after]) {
    query.delete('archived', 'false');
  }
  return after.toString() !== before.toString();
}

/**
 * Opens the create dialog for the bookmarklet, the share target or another view. Its parameters are removed from the
 * page's URL, so that a reload does not open it again.
 */
function startLink(/** @type {URLSearchParams} */ query) {
  const { url, title, code, domain, extraPath, from, duplicate: original } = Object.fromEntries(query);
  const used = { url: null, title: null, new: null, code: null, extraPath: null, duplicate: null, from: null };
  if (!may('create')) {
    change({ ...used, search: url ?? null }, { replace: true });
    void explain(limitOf('create'));
    return;
  }
  change(used, { replace: true });
  if (original) {
    void duplicate({ shortCode: original, domain: from ?? null });
  } else {
    // A code without a domain belongs to the default domain.
    const place = code || domain ? { shortCode: code ?? '', domain: domain ?? null } : {};
    void openCreateDialog({
      longUrl: url ?? '',
      title: title ?? null,
      ...place,
      ...(extraPath === 'append' && { extraPath }),
    });
  }
}

function refresh() {
  loadChoices();
  if (shown !== null) {
    reloadList();
  }
}

const reloadList = () => void reloadPages().then(() => updateChecklist(isEmpty() && !hasDomain()), toastError);

/** Whether the user has no links in the selected domain, as opposed to no matching ones. */
const isEmpty = () =>
  !isFiltered(route().query) && pages.links.length === 0 && pages.next === null && !pages.isLoading && !pages.failure;

const hasDomain = () => route().query.has('domain');

const isTrash = () => route().query.get('state') === 'binned';

const isArchive = () => route().query.get('archived') === 'true';

function render() {
  return html`<div class="links-view">
    <div class="page-head">
      <h1>${t.links.title}</h1>
      <div class="head-buttons">
        ${tools()}
        ${unlessLimited(
          limitOf('create'),
          t.links.create,
          html`<button type="button" class=${holdsUrls() ? 'quiet' : nothing} @click=${createWithOptions}>${icon('add')}${t.links.create}</button>`,
        )}
      </div>
    </div>
    ${omnibox()}
    ${resultCard(trash)}
    ${isFiltered(route().query) || hasDomain() ? nothing : checklist()}
    ${may('read') ? chips() : nothing}
    ${may('read') && isTrash() ? html`<p class="notice">${icon('bin')}${t.links.aboutTrash}</p>` : nothing}
    ${may('read') && isArchive() ? html`<p class="notice">${icon('archive')}${t.links.aboutArchive}</p>` : nothing}
    ${accuracyNotes()}
    ${failures()}
    <div class="card link-list ${pages.isOpening ? 'opening' : ''}">${may('read') && !isEmpty() ? toolbar() : nothing}${content()}</div>
  </div>`;
}

/** Renders a note for each way in which the answer of a large cluster is not exact. */
function accuracyNotes() {
  const { orderExact, searchExact } = pages.accuracy;
  return [orderExact === false && t.links.onlyTopSorted, searchExact === false && t.links.searchedByWords].map((text) =>
    text ? html`<p class="notice">${icon('info')}${text}</p>` : nothing,
  );
}

/** While a new list loads, "Select all" is disabled, because it would select the rows of the previous one. */
function toolbar() {
  const isSelecting = countSelected() > 0;
  return html`<div class="list-toolbar">
    ${
      pages.links.length > 0
        ? html`<label class="row-check"><input id="select-all" type="checkbox" aria-label=${t.links.selectAll} ?disabled=${pages.isOpening}
          .checked=${live(isSelecting && countSelected() === pages.links.length)}
          .indeterminate=${live(isSelecting && countSelected() < pages.links.length)}
          @change=${countSelected() < pages.links.length ? selectLoaded : clearSelection}></label>`
        : nothing
    }
    ${isSelecting ? bulkBar() : html`<span class="count" role="status">${count()}</span>${myLinksButton()}${filterMenu()}${orderField()}`}
  </div>`;
}

function count() {
  const { links, next, isLoading, failure } = pages;
  if (failure || (isLoading && links.length === 0)) {
    return nothing;
  }
  if (next === null) {
    return t.links.found(links.length);
  }
  return total?.isExact ? t.links.found(total.count) : t.links.foundAtLeast(Math.max(total?.count ?? 0, links.length));
}

function content() {
  if (pages.links.length > 0) {
    return html`${rows()}${end()}`;
  }
  if (!may('read')) {
    return empty(t.links.createOnly, nothing, 'lock');
  }
  if (pages.failure) {
    return failed(pages.failure, again);
  }
  if (pages.isLoading || pages.next !== null) {
    return loading();
  }
  if (isEmpty() && pages.hasArchived) {
    const archive = html`<a class="button quiet" href=${link('links', { archived: 'true' })}>${t.links.archivedLinks}</a>`;
    return empty(t.links.allArchived, archive, 'archive');
  }
  return isEmpty()
    ? empty(t.links.none, may('create') ? html`<p>${t.links.firstStep}</p>` : nothing, 'links')
    : nothingFound();
}

function end() {
  if (pages.failure) {
    return failed(pages.failure, again);
  }
  if (pages.links.length >= MAX_LINKS && pages.next !== null) {
    return html`<p class="state">${t.links.tooMany}</p>`;
  }
  return pages.isLoading && pages.next !== null ? loading() : nothing;
}

const again = () => void retry().then(() => afterDrawing(fill));

const nothingFound = () =>
  empty(
    isTrash() && route().query.size === (hasDomain() ? 2 : 1) ? t.links.trashIsEmpty : t.links.nothingFound,
    html`<button type="button" class="quiet" @click=${showAll}>${t.links.showAll}</button>`,
    isTrash() ? 'bin' : 'search',
  );
