// Saves the changes to a link: the save bar, conflict handling and the prompt before leaving.

import { html, nothing } from '../lib/lit-html.js';
import { currentKey } from '../api/code-reference.js';
import { openDialog } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { many, t } from '../texts.js';
import { toastError, toast } from '../ui/toasts.js';
import { resolveConflict } from './conflict.js';
import { getLink } from './draft.js';
import { INVALID } from '../link-editor/errors.js';
import { incompleteInputs } from '../link-editor/field.js';
import { currentTab, openTab, tabOfField } from './tabs.js';

/** @typedef {import('./draft.js').SavedDraft} Draft */

export const FORM_ID = 'link-form';

/** How often one save merges a newer version and tries again, before it asks the user. */
const MAX_MERGES = 3;

const form = () => /** @type {HTMLFormElement | null} */ (document.getElementById(FORM_ID));

/**
 * Saves the draft. If another user saved first, the changes are merged, or the conflict dialog is shown.
 *
 * @param {Draft} draft
 * @param {number} [merges] the number of merges so far
 * @returns {Promise<boolean>} whether no unsaved changes remain
 */
async function save(draft, merges = 0) {
  if ((!draft.isDirty && incompleteInputs(draft).length === 0) || draft.isBusy) {
    return !draft.isDirty;
  }
  draft.destination.finish();
  const outcome = await draft.save();
  if (outcome === 'saved') {
    toast(t.link.done.saved);
  }
  if (outcome !== 'outdated') {
    return outcome === 'saved';
  }
  try {
    const current = await getLink(draft.link);
    return await (merges < MAX_MERGES && draft.merge(current) ? save(draft, merges + 1) : settle(draft, current));
  } catch (error) {
    toastError(error);
    return false;
  }
}

/** Shows the conflict dialog, then keeps or discards the user's changes. @returns {Promise<boolean>} */
async function settle(/** @type {Draft} */ draft, /** @type {Api.Link} */ current) {
  const theirs = current.movedTo ? await getLink(currentKey(current)) : current;
  const winner = await resolveConflict(draft.link, theirs);
  if (winner) {
    draft.link = theirs;
  }
  if (winner === 'theirs') {
    toast(t.link.done.discarded, { undo: draft.discard() });
  }
  return winner === 'mine' ? save(draft) : winner === 'theirs';
}

/**
 * Returns a selector for what gets the focus when the save bar closes: the form that was edited last, or the open tab.
 */
function placeOf(/** @type {Draft} */ draft) {
  const name = Object.keys(draft.changes).at(-1) ?? '';
  return tabOfField(name) === currentTab() ? `#${draft.idOf(currentTab())}` : '.link-tabs [aria-current]';
}

/** Opens a tab that has an invalid field, preferably the current one, and focuses that field. */
export function revealErrors(/** @type {Draft} */ draft) {
  const tabs = Object.keys(draft.errors).filter(Boolean).map(tabOfField);
  const tab = tabs.find((each) => each === currentTab()) ?? tabs[0];
  if (tab) {
    openTab(tab);
    focusOn(`#${FORM_ID} > :not([hidden]) ${INVALID}`);
  }
}

/** Saves the form, or leads the user to the field that prevents it. */
export async function submit(/** @type {Event} */ event, /** @type {Draft} */ draft) {
  event.preventDefault();
  const place = placeOf(draft);
  const isByButton = !!document.activeElement?.closest('.save-bar');
  if (!(await save(draft))) {
    // The user may have left the page while the request was running.
    if (form()) {
      revealErrors(draft);
    }
  } else if (isByButton) {
    focusOn(place);
  }
}

function discard(/** @type {Draft} */ draft) {
  incompleteInputs(draft).forEach((each) => (each.value = ''));
  focusOn(placeOf(draft));
  toast(t.link.done.discarded, { undo: draft.discard() });
}

/** Saves the link when the user presses Ctrl+S or Cmd+S. The shortcut also works inside a textarea. */
export function saveByKey(/** @type {KeyboardEvent} */ event) {
  if ((event.ctrlKey || event.metaKey) && event.key === 's') {
    event.preventDefault();
    // Like a click on Save, this leaves the field first, which turns the text in the tag input into a tag.
    const field = /** @type {HTMLElement} */ (event.target);
    field.blur();
    field.focus({ preventScroll: true });
    form()?.requestSubmit();
  }
}

/** @param {Draft} draft */
export function saveBar(draft) {
  const count = Object.keys(draft.changes).length;
  const wrong = draft.errors[''] ?? (Object.keys(draft.errors).length > 0 ? t.link.invalid : '');
  return html`<div class="save-bar" ?hidden=${count === 0} ?data-unsaved=${count > 0}>
    <p role="status" ?hidden=${wrong !== ''}>${count > 0 ? many(count, t.link.changes) : nothing}</p>
    <p class="error" role="alert">${wrong || nothing}</p>
    <div class="actions">
      <button type="button" class="quiet" @click=${() => discard(draft)}>${t.link.discard}</button>
      <button type="submit" form=${FORM_ID} aria-disabled=${draft.isBusy}>${t.common.save}</button>
    </div>
  </div>`;
}

/**
 * Asks whether to save or discard unsaved changes.
 *
 * @param {Draft} draft
 * @returns {Promise<boolean>} false if the user keeps editing or saving fails
 */
export async function askBeforeLeaving(draft) {
  const choice = await openDialog(
    t.link.leaving.title(draft.link.shortCode),
    (/** @type {(choice: 'save' | 'discard' | null) => void} */ close) => html`<div class="actions">
        <button type="button" class="quiet" @click=${() => close(null)}>${t.link.leaving.stay}</button>
        <button type="button" class="quiet" @click=${() => close('discard')}>${t.link.discard}</button>
        <button type="button" autofocus @click=${() => close('save')}>${t.common.save}</button>
      </div>`,
  );
  return choice === 'discard' || (choice === 'save' && save(draft));
}
