// Renders one field of the link form with its label, hint and error.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { fieldTexts, textOf } from '../fields/link-fields.js';
import { t } from '../texts.js';
import { toLocal } from '../ui/format.js';
import { redraw } from '../ui/redraw.js';

/**
 * @typedef {import('./draft.js').Draft} Draft
 * @typedef {keyof typeof t.fields} Name
 */

export const hint = (/** @type {unknown} */ text) => html`<p class="hint">${text || nothing}</p>`;

/** @type {(draft: Draft, name: Name) => {describedBy: string, isInvalid: boolean}} */
export const ariaOf = (draft, name) => ({ describedBy: `${draft.idOf(name)}-help`, isInvalid: name in draft.errors });

/** @type {(draft: Draft, name: Name, more?: unknown) => unknown} */
const help = (draft, name, more = hint(fieldTexts(name).hint)) => html`<div id="${draft.idOf(name)}-help"
  aria-live="polite">${draft.errors[name] ? html`<p class="error">${draft.errors[name]}</p>` : nothing}${more}</div>`;

/** @type {(draft: Draft, name: Name, control: unknown, more?: unknown) => unknown} more: replaces the hint */
export const field = (draft, name, control, more) => html`<div class="field">
  <label for=${draft.idOf(name)}>${fieldTexts(name).label}</label>${control}${help(draft, name, more)}
</div>`;

/**
 * Renders a single-line input. It has no maxlength, because browsers silently truncate pasted text.
 *
 * @param {Draft} draft
 * @param {Name} name
 * @param {{type?: string, min?: number, placeholder?: string, read?: (text: string) => any, more?: unknown}} [how]
 */
export const input = (draft, name, { type = 'text', min, placeholder, read = (text) => text || null, more } = {}) =>
  field(
    draft,
    name,
    html`<input id=${draft.idOf(name)} name=${name} type=${type === 'url' ? 'text' : type} min=${min ?? nothing}
      inputmode=${type === 'url' ? type : nothing} autocapitalize=${type === 'url' ? 'off' : nothing} spellcheck=${type === 'text'}
      autocomplete=${type === 'password' ? 'new-password' : 'off'} placeholder=${placeholder || nothing}
      .value=${live(draft.typed(name) ?? String(draft.values[name] || ''))}
      aria-describedby="${draft.idOf(name)}-help" aria-invalid=${name in draft.errors} @blur=${reportIncomplete(draft)}
      @input=${(/** @type {Event} */ event) => draft.set(name, read(textOf(event)), textOf(event))}>`,
    more,
  );

/** @type {(draft: Draft, name: Name, read?: (text: string) => string) => unknown} */
export const textarea = (draft, name, read = String) =>
  field(
    draft,
    name,
    html`<textarea id=${draft.idOf(name)} rows="2" .value=${live(draft.values[name] ?? '')}
      aria-describedby="${draft.idOf(name)}-help" aria-invalid=${name in draft.errors}
      @input=${(/** @type {Event} */ event) => draft.set(name, read(textOf(event)) || null)}></textarea>`,
  );

/** @type {(draft: Draft, name: Name) => unknown} */
export const checkbox = (draft, name) => html`<div class="field">
  <label class="choice"><input type="checkbox" id=${draft.idOf(name)} .checked=${live(!!draft.values[name])}
    aria-describedby="${draft.idOf(name)}-help" aria-invalid=${name in draft.errors}
    @change=${() => draft.set(name, !draft.values[name])}>${fieldTexts(name).label}</label>
  ${help(draft, name)}
</div>`;

/** @type {<T>(draft: Draft, name: string, options: [T, string][], chosen: T, choose: (value: T) => void) => unknown} */
export const select = (draft, name, options, chosen, choose) => html`<select id=${draft.idOf(name)}
  aria-describedby=${name in t.fields ? `${draft.idOf(name)}-help` : nothing} aria-invalid=${name in draft.errors}
  @change=${(/** @type {Event} */ event) => options.forEach(([value]) => String(value ?? '') === textOf(event) && choose(value))}>
  ${options.map(([value, label]) => html`<option value=${value ?? ''} .selected=${live(value === chosen)}>${label}</option>`)}
</select>`;

/** Renders a date with an optional time. Without one, the link is active for the whole day. */
export function dateAndTime(/** @type {Draft} */ draft, /** @type {'validSince' | 'validUntil'} */ name) {
  const id = draft.idOf(name);
  const parts = () => (draft.typed(name) ?? (toLocal(draft.values[name] ?? '') || 'T')).split('T');
  const type = (/** @type {number} */ part) => (/** @type {Event} */ event) => {
    const [date, time] = parts().with(part, textOf(event));
    const local = `${date}T${time || (name === 'validUntil' ? '23:59:59' : '00:00')}`;
    draft.set(name, date ? new Date(local).toISOString() : null, `${date}T${time}`);
  };
  const [date, time] = parts();
  return field(
    draft,
    name,
    html`<div class="date-and-time" @focusout=${reportIncomplete(draft)}>
      <input id=${id} name=${name} type="date" max="9999-12-31" .value=${live(date)} @input=${type(0)}
        aria-describedby="${id}-help" aria-invalid=${name in draft.errors}>
      <input name=${name} type="time" step="any" ?disabled=${!date} .value=${live(date && time)} @input=${type(1)}
        aria-label=${t.common.labelled(t.fields[name].label, t.editor.time)}>
    </div>`,
  );
}

/** Returns the inputs with an incomplete date or number, which the browser reports as an empty value. */
export const incompleteInputs = (/** @type {Draft} */ draft) =>
  [...(document.getElementById(draft.idOf('form'))?.querySelectorAll('input') ?? [])].filter(
    ({ validity, disabled }) => validity.badInput && !disabled,
  );

export const incompleteError = (/** @type {HTMLInputElement} */ { type }) =>
  type === 'number' ? t.editor.noNumber : t.editor.incompleteDate;

const reportIncomplete = (/** @type {Draft} */ draft) => (/** @type {Event} */ event) => {
  const element = /** @type {HTMLInputElement} */ (event.target);
  if (element.validity.badInput) {
    draft.errors[element.name] = incompleteError(element);
  } else if (draft.errors[element.name] === incompleteError(element)) {
    delete draft.errors[element.name];
  }
  redraw();
};
