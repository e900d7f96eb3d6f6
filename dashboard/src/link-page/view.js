// The page of one link: its header, and tabs for statistics, editing, redirect rules, the QR code and history.

import { html, nothing } from '../lib/lit-html.js';
import { change, go, link as linkTo } from '../route.js';
import { Problem } from '../api/client.js';
import { currentKey, hasCode } from '../api/code-reference.js';
import { copyShortUrl } from '../ui/copy.js';
import { DEFAULT_DOMAIN } from '../api/domains.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { lastListUrl } from '../link-list/query.js';
import { checkForUsers } from '../api/ownership.js';
import { may } from '../api/permissions.js';
import { redraw } from '../ui/redraw.js';
import { markStale } from '../api/stale.js';
import { empty, failed, loading } from '../ui/states.js';
import { statisticsPanel } from '../statistics/panel.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { utmTemplates } from '../fields/utm-builder.js';
import { findCode, keyOf } from './codes.js';
import { SavedDraft, getLink } from './draft.js';
import { keyed } from '../lib/directives/keyed.js';
import { LinkForm } from '../link-editor/form.js';
import { rulesEditor, rulesText } from '../link-editor/rules.js';
import { shortLinks } from './short-links.js';
import { testResults } from './test-results.js';
import { head } from './head.js';
import { linkHistory } from './history.js';
import { qrCode } from '../qr/panel.js';
import { askBeforeLeaving, FORM_ID, revealErrors, saveBar, saveByKey, submit } from './saving.js';
import { ruleTester } from './rule-tester.js';
import { currentTab, openTab, tabBar } from './tabs.js';

/** @typedef {{shortCode: string, domain: string | null}} Choice */

/** The link selected by the URL's parameters. */
let choice = /** @type {Choice} */ ({ shortCode: '', domain: null });

/** @type {SavedDraft | null} null while loading or after an error */
let draft = null;

/** @type {LinkForm | undefined} */
let editor;

/** @type {unknown} */
let failure = null;
let parameters = new URLSearchParams();
let request = new AbortController();

const isShown = (/** @type {Choice} */ { shortCode, domain }) =>
  shortCode === choice.shortCode && domain === choice.domain;

/** Returns the link of an alias or previous code. A code that no visible link lists has a page of its own. */
async function linkOf(/** @type {Api.Link} */ named) {
  const link = named.movedTo && (await findCode(keyOf(currentKey(named))));
  return link && hasCode(link, named) ? link : named;
}

async function load() {
  request.abort();
  request = new AbortController();
  const { signal } = request;
  draft = null;
  failure = null;
  redraw();
  try {
    const named = await getLink(choice, signal);
    const link = await linkOf(named);
    if (!signal.aborted) {
      draft = new SavedDraft(link);
      if (link !== named) {
        followCode();
        if (named.state !== 'moved') {
          change({ tab: 'edit' }, { replace: true }); // This tab shows that the code is disabled or in the trash.
        }
      } else if (link.movedTo) {
        loadTab(); // The tab in the URL may not exist for a previous code.
      }
    }
  } catch (error) {
    if (!signal.aborted) {
      failure = error;
    }
  }
  redraw();
}

/** Reloads the link, and merges it with any unsaved edits. */
async function reload(/** @type {SavedDraft} */ open) {
  const before = open.link;
  const isIdle = () => draft === open && open.link === before && !open.isBusy;
  try {
    const link = await getLink(before);
    if (isIdle() && link.movedTo && !before.movedTo && !open.isDirty) {
      void load(); // Someone else has changed the short code.
    } else if (isIdle()) {
      open.merge(link);
    }
  } catch (error) {
    if (error instanceof Problem && error.status === 404 && isIdle() && !open.isDirty) {
      void load();
    } else {
      toastError(error);
    }
  }
}

/** Closes the current link. If it has unsaved changes, the user can save them, discard them or return to the form. */
function closeDraft() {
  const [left, at] = [draft, Object.fromEntries(parameters)];
  request.abort();
  draft = null;
  choice = { shortCode: '', domain: null };
  if (left?.isDirty && left.link.state !== 'binned') {
    void askBeforeLeaving(left).then((mayLeave) => {
      if (mayLeave) {
        markStale(); // The next view loaded its data before these changes were saved, so that data is now out of date.
      } else {
        request.abort();
        draft = left;
        choice = left.link;
        go(linkTo('link', { ...at, code: choice.shortCode, domain: choice.domain }, at['in'] ?? ''));
        revealErrors(left);
        redraw();
      }
    });
  }
}

/** Updates the URL after the short code or the domain has changed. */
function followCode() {
  if (draft && !isShown(draft.link)) {
    choice = draft.link;
    change({ code: choice.shortCode, domain: choice.domain }, { replace: true });
  }
}

const card = (/** @type {'rules' | 'history'} */ tab, /** @type {unknown} */ content) =>
  html`<section class="card link-card" aria-labelledby="card-${tab}">
    <h2 id="card-${tab}" tabindex="-1">${t.link.tabs[tab]}</h2>${content}
  </section>`;

/**
 * The form stays in the page while other tabs are open. It holds input that is not part of the draft yet, such as half
 * a date, and the save bar submits it.
 */
function form(/** @type {SavedDraft} */ open, /** @type {boolean} */ isLocked) {
  const tab = currentTab(open.link);
  const results = tab === 'rules' ? testResults(open) : null;
  const rules = may('change', open.link)
    ? rulesEditor(open, results)
    : rulesText(open.link.rules, open.link.longUrl, results);
  editor = editor?.draft === open ? editor : new LinkForm(open);
  return html`<form id=${FORM_ID} class="link-form" novalidate aria-label=${t.link.formLabel(open.link.shortCode)}
    ?hidden=${tab !== 'edit' && tab !== 'rules'} @submit=${(/** @type {Event} */ event) => submit(event, open).then(followCode)}>
    ${may('write') ? nothing : html`<p class="notice">${icon('info')}${t.link.readOnly}</p>`}
    <fieldset class="card link-card" ?hidden=${tab !== 'edit'} ?disabled=${isLocked}
      >${keyed(open, editor.render(shortLinks(open, editor), { isLocked }))}</fieldset>
    <fieldset ?hidden=${tab !== 'rules'} ?disabled=${isLocked}>${card('rules', rules)}</fieldset>
  </form>`;
}

/** Renders the part of the current tab that is not in the form. */
function tabContent(/** @type {SavedDraft} */ open) {
  const { link } = open;
  switch (currentTab(link)) {
    case 'statistics':
      return statisticsPanel.render(link);
    case 'edit':
      return nothing;
    case 'rules':
      return ruleTester(link);
    case 'qr':
      return html`<section class="card link-card" aria-label=${t.qr.title}>${qrCode(link)}</section>`;
    case 'history':
      return card(
        'history',
        linkHistory(link, (restored) => open.adopt(restored)),
      );
  }
}

function page(/** @type {SavedDraft} */ open) {
  const isLocked = !may('change', open.link) || open.link.state === 'binned';
  return html`<div class="link-page" @keydown=${saveByKey}>
    ${head(open)} ${tabBar(open)} ${open.link.movedTo ? nothing : form(open, isLocked)} ${tabContent(open)}
    ${isLocked ? nothing : saveBar(open)}
  </div>`;
}

/**
 * Loads the data of the current tab. The statistics hold a live connection, so they only run while they are visible.
 */
function loadTab() {
  const tab = currentTab(draft?.link);
  if (tab === 'statistics') {
    statisticsPanel.show({ code: choice.shortCode, ...(choice.domain && { domain: choice.domain }) }, parameters);
  } else {
    statisticsPanel.leave();
  }
  if (tab === 'edit') {
    utmTemplates.refresh();
    checkForUsers();
  }
}

function editDestination() {
  openTab('edit');
  focusOn('#link-longUrl');
}

function render() {
  if (draft) {
    return page(draft);
  }
  if (failure instanceof Problem && failure.status === 404) {
    return html`<h1 class="hidden">${t.link.title}</h1>
      ${empty(t.link.missing(choice.shortCode), html`<p><a href=${lastListUrl()}>${t.link.back}</a></p>`, 'search')}`;
  }
  return failure ? failed(failure, load) : loading();
}

/** @type {import('../main.js').View} */
export const linkView = {
  title: () => draft?.link.title || choice.shortCode || t.link.title,
  show(query) {
    const domain = query.get('domain');
    const requested = { shortCode: query.get('code') ?? '', domain: domain === DEFAULT_DOMAIN ? null : domain };
    if (!isShown(requested)) {
      closeDraft();
      choice = requested;
      void load();
    }
    parameters = query;
    loadTab();
  },
  refresh() {
    statisticsPanel.refresh();
    if (draft) {
      void reload(draft);
    } else if (failure) {
      void load();
    }
  },
  render,
  keys: () =>
    draft
      ? [
          { key: 'c', label: t.link.keys.copy, press: () => draft && copyShortUrl(draft.link) },
          { key: 'e', label: t.link.keys.edit, press: editDestination },
          { key: 'q', label: t.link.keys.qr, press: () => openTab('qr') },
        ]
      : [],
  leave() {
    statisticsPanel.leave();
    closeDraft();
  },
};

addEventListener('beforeunload', (event) => {
  if (draft?.isDirty) {
    event.preventDefault();
  }
});
