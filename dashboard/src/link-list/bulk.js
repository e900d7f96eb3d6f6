// The bar of actions for the selected links.

import { number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { lazy } from '../lazy.js';
import { html, nothing } from '../lib/lit-html.js';
import { menu, SEPARATOR } from '../ui/menu.js';
import { usesOwners } from '../api/ownership.js';
import { limitOf, may } from '../api/permissions.js';
import { afterDrawing, redraw } from '../ui/redraw.js';
import { link as linkTo } from '../route.js';
import { hasFeature } from '../api/session.js';
import { Remote } from '../api/remote.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { deletePermanently, dismissMarks, keepFocus, progress, restore, trash } from './actions.js';
import { ownDomains } from '../fields/choices.js';
import { loadAll } from './pages.js';
import { canSelectRest, clearSelection, selectedLinks, selectLoaded } from './selection.js';
import { qrCodesItem } from './tools.js';
import { lockedButton } from '../ui/limits.js';

/** @typedef {Api.Link} Link */
/** @typedef {import('../ui/icons.js').IconName} IconName */

const MAX_COMPARED = 5;

/** Loads when the bar first appears, because the first page does not need it. */
const tagInput = new Remote(async () => {
  const { tagField } = await lazy(() => import('../fields/tag-field.js'));
  afterDrawing(() =>
    /** @type {HTMLElement | null} */ (document.querySelector('#tag-menu:popover-open input'))?.focus(),
  );
  return tagField('bulk-tags', { hasAutofocus: true });
});

let isTagInputRequested = false;

/** @type {string[]} the tags to add or remove */
let tags = [];

/** Loads the edits and runs one. */
export const withEdits = (/** @type {(edits: typeof import('./bulk-edit.js')) => unknown} */ run) =>
  lazy(() => import('./bulk-edit.js'))
    .then(run)
    .catch(toastError);

const labelled = (/** @type {IconName} */ picture, /** @type {string} */ text) =>
  html`${icon(picture)}<span>${text}</span>`;

const button = (/** @type {IconName} */ picture, /** @type {string} */ text, /** @type {() => unknown} */ press) =>
  html`<button type="button" class="quiet" title=${text} @click=${press}>${labelled(picture, text)}</button>`;

export function bulkBar() {
  if (progress) {
    const { done, total } = progress;
    return html`<label class="bulk-progress">${t.links.progress(number(done), number(total))}
      <progress max=${total} value=${done}></progress></label>`;
  }
  if (!isTagInputRequested) {
    isTagInputRequested = true;
    void tagInput.load();
  }
  const links = selectedLinks();
  const own = links.filter((link) => may('change', link));
  const readOnly = may('write') ? links.length - own.length : 0;
  return html`<span class="count"><span role="status">${t.links.selected(links.length)}${
    readOnly > 0 ? html` <span class="read-only">${t.links.readOnly(readOnly)}</span>` : nothing
  }</span>
      ${canSelectRest() ? html`<button type="button" class="bare link-like" @click=${selectRest}>${t.links.selectRest}</button>` : nothing}</span>
    <div class="bulk-actions">
      ${own.length > 0 ? changeButtons(own) : lockedButtons(links)}
      ${moreMenu(links, own)}
      <button type="button" class="bare icon-only" aria-label=${t.links.clearSelection} @click=${() => {
        clearSelection();
        afterDrawing(keepFocus);
      }}>${icon('close')}</button>
    </div>`;
}

/** @param {Link[]} links @param {Link[]} own those that the user may change */
function moreMenu(links, own) {
  const content = labelled('more', t.links.more);
  return menu({ id: 'bulk-menu', label: t.links.more, content, classes: 'quiet' }, () => {
    const limit = own.length > 0 ? '' : (links.map((link) => limitOf('change', link))[0] ?? '');
    const enables = !(limit ? links : own).some((link) => link.enabled);
    const isLive = links.some((link) => link.state !== 'binned');
    const broken = own.filter((link) => link.broken);
    const canCompare = hasFeature('clicks') && links.length > 1 && links.length <= MAX_COMPARED;
    return [
      canCompare && { label: t.links.compare, icon: 'compare', href: comparisonOf(links) },
      isLive && {
        label: enables ? t.links.enable : t.links.disable,
        icon: enables ? 'check' : 'off',
        run: () => withEdits((edits) => edits.setEnabled(own, enables)),
        limit,
      },
      broken.length > 0 && { label: t.links.dismiss, icon: 'broken', run: () => dismissMarks(broken) },
      isLive && SEPARATOR,
      { label: t.links.exportAs('CSV'), icon: 'download', run: () => download('saveCsv', links) },
      { label: t.links.exportAs('NDJSON'), icon: 'download', run: () => download('saveLines', links) },
      qrCodesItem(),
    ];
  });
}

const download = (/** @type {'saveCsv' | 'saveLines'} */ format, /** @type {Link[]} */ links) =>
  lazy(() => import('./files.js'))
    .then((files) => files[format](links))
    .catch(toastError);

async function selectRest() {
  await loadAll();
  selectLoaded();
}

function comparisonOf(/** @type {Link[]} */ links) {
  const references = links.map(
    ({ shortCode, domain }) => new URLSearchParams({ code: shortCode, ...(domain && { domain }) }),
  );
  return linkTo('statistics', new URLSearchParams(references.map((reference) => ['compare', reference.toString()])));
}

function lockedButtons(/** @type {Link[]} */ links) {
  const limit = links.map((link) => limitOf('change', link))[0] ?? '';
  const labels = links.every((link) => link.state === 'binned')
    ? [t.common.restore, t.links.deletePermanently]
    : [t.links.tags, t.common.edit, t.links.archive, t.common.delete];
  return labels.map((label) => lockedButton(limit, label));
}

const changeButtons = (/** @type {Link[]} */ links) =>
  links.every((link) => link.state === 'binned')
    ? html`${button('undo', t.common.restore, () => restore(links))}
        ${button('bin', t.links.deletePermanently, () => deletePermanently(links))}`
    : html`${tagMenu()}
        ${editMenu(links.filter((link) => !link.movedTo))}
        ${archiveButton(links.filter((link) => !link.movedTo))}
        ${button('bin', t.common.delete, () => trash(links))}`;

/** Aliases and previous codes are left out, because they have the settings of their links. */
function editMenu(/** @type {Link[]} */ links) {
  const open = (/** @type {'changeDestination' | 'setExpiry' | 'showMove' | 'showChangeOwner'} */ dialog) => () =>
    withEdits((edits) => edits[dialog](links));
  const content = html`${icon('edit')}<span>${t.common.edit} ${icon('expand')}</span>`;
  return links.length === 0
    ? nothing
    : menu({ id: 'edit-menu', label: t.common.edit, content, classes: 'quiet' }, () => [
        { label: t.links.changeDestination, icon: 'destination', run: open('changeDestination') },
        { label: t.links.setExpiry, icon: 'clock', run: open('setExpiry') },
        ownDomains().length > 1 && {
          label: t.links.changeDomain,
          icon: 'globe',
          run: open('showMove'),
        },
        usesOwners() && { label: t.links.changeOwner, icon: 'user', run: open('showChangeOwner') },
      ]);
}

/** Offers to unarchive the links if all of them are archived. */
function archiveButton(/** @type {Link[]} */ links) {
  const archives = links.some((link) => !link.archived);
  return links.length > 0
    ? button('archive', archives ? t.links.archive : t.links.unarchive, () =>
        withEdits((edits) => edits.setArchived(links, archives)),
      )
    : nothing;
}

/** Leaving the input would close its suggestions, which moves the buttons away from a click that has begun. */
const keepTyping = (/** @type {Event} */ event) => event.preventDefault();

const tagMenu =
  () => html`<button type="button" class="quiet" popovertarget="tag-menu">${labelled('tag', t.links.tags)}</button>
  <div id="tag-menu" class="popover" popover role="group" aria-label=${t.links.tags}>
    <form @submit=${changeTags}>
      <div class="field">
        <label for="bulk-tags">${t.links.tagsToChange}</label>
        ${tagInput.show((input) =>
          input(tags, (now) => {
            tags = now;
            redraw();
          }),
        )}
      </div>
      <div class="actions" @mousedown=${keepTyping}>
        <button>${t.links.addTags}</button>
        <button id="remove-tags" class="quiet">${t.links.removeTags}</button>
      </div>
    </form>
  </div>`;

async function changeTags(/** @type {SubmitEvent} */ event) {
  event.preventDefault();
  // This also takes the focus from the input, which turns its remaining text into a tag.
  document.getElementById('tag-menu')?.hidePopover();
  const names = tags;
  const isRemoval = event.submitter?.id === 'remove-tags';
  tags = [];
  if (names.length > 0) {
    const links = selectedLinks().filter((link) => may('change', link));
    const isDone = await withEdits(({ editTags }) => editTags(links, names, isRemoval));
    if (!isDone) {
      tags = names;
      redraw();
    }
  }
}
