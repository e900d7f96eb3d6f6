// The list of a link's aliases, with an input to add one. Changes are saved with the rest of the form.

import { html, nothing } from '../lib/lit-html.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';
import { describedBy, field, idOf } from './field.js';

/** @typedef {import('./draft.js').Draft} Draft */

const ID = idOf('aliases');

/** Moves the typed codes into the list. Codes cannot contain whitespace, so it separates them. */
function add(/** @type {Draft} */ draft) {
  const input = /** @type {HTMLInputElement | null} */ (document.getElementById(ID));
  const typed = input?.value.split(/\s+/).filter(Boolean) ?? [];
  if (input && typed.length > 0) {
    input.value = '';
    draft.set('aliases', [...new Set([...draft.value('aliases'), ...typed])]);
  }
}

/** Enter adds the typed code instead of submitting the form. The save shortcut adds it first. */
function onKey(/** @type {Draft} */ draft, /** @type {KeyboardEvent} */ event) {
  if (event.key === 'Enter') {
    event.preventDefault();
    add(draft);
  } else if (event.key === 's' && (event.ctrlKey || event.metaKey)) {
    add(draft);
  }
}

function remove(/** @type {Draft} */ draft, /** @type {string} */ alias) {
  draft.set(
    'aliases',
    draft.value('aliases').filter((each) => each !== alias),
  );
  focusOn(`#${ID}`);
}

/** @param {Draft} draft */
export function aliasField(draft) {
  const aliases = draft.value('aliases');
  const chip = (/** @type {string} */ alias) => html`<li class="chip"><bdi>${alias}</bdi>
    <button type="button" class="bare" aria-label=${t.link.aliases.remove(alias)} @click=${() => remove(draft, alias)}>${icon('close')}</button></li>`;
  return field(
    draft,
    'aliases',
    html`<div class="alias-input">
        <input id=${ID} autocomplete="off" autocapitalize="none" spellcheck="false"
          aria-describedby=${describedBy('aliases')} aria-invalid=${'aliases' in draft.errors}
          @keydown=${(/** @type {KeyboardEvent} */ event) => onKey(draft, event)} @blur=${() => add(draft)}>
        <button type="button" class="quiet" @click=${() => add(draft)}>${t.link.aliases.add}</button>
      </div>
      ${aliases.length > 0 ? html`<ul class="chips">${aliases.map(chip)}</ul>` : nothing}`,
  );
}
