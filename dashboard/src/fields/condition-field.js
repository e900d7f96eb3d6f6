// Renders a rule condition as an editable phrase, such as: the device is [an iPhone or iPad].

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { fromLocal, toLocal } from '../ui/format.js';
import { countries, languageOf, languages } from '../ui/names.js';
import { t } from '../texts.js';
import { zone } from '../api/zone.js';
import { choiceField } from './multi-select.js';
import { endsOf, isAboutLanguage, isComplete, period, valuesOf, withType } from './conditions.js';
import { hoursField } from './hours-field.js';
import { textOf } from './link-fields.js';
import { browsers, devices, nameOf } from './names.js';

/**
 * @typedef {import('./conditions.js').Condition} Condition
 * @typedef {import('./conditions.js').Type} Type
 *
 * @typedef {object} Field
 * @property {string} id
 * @property {number} number the position, starting at 1
 * @property {Condition} condition
 * @property {Type[]} types the types that it can be given
 * @property {(how: (condition: Condition) => Condition) => void} change
 */

const OPTIONS = {
  device: () => devices,
  browser: () => browsers,
  language: languages,
  preferredLanguage: languages,
  mainLanguage: languages,
  firstLanguage: languages,
  country: countries,
};

const EXAMPLES = { region: 'Bavaria', city: 'Munich', address: '10.0.0.0/8' };

const toggled = (/** @type {string[]} */ values, /** @type {string} */ value) =>
  values.includes(value) ? values.filter((each) => each !== value) : [...values, value];

/** @param {Field} field */
export function conditionField(field) {
  const { id, number, condition, types, change } = field;
  const { type } = condition;
  return html`<select aria-label=${t.rules.condition(number)} id=${id}
      @change=${(/** @type {Event} */ event) => change((now) => withType(now, /** @type {Type} */ (textOf(event))))}>
      ${types.map((each) => html`<option value=${each} .selected=${live(each === type)}>${t.rules.conditions[each].label}</option>`)}
    </select>
    ${valueField(field)}
    <span>${t.rules.conditions[type].end || nothing}</span>
    <span class="hint" id="${id}-hint">${isComplete(condition) ? nothing : html`<strong>${t.rules.missing[type]}</strong> `}${type === 'date' ? t.rules.inZone(zone) : nothing}</span>`;
}

/** @param {Field} field */
function valueField(field) {
  const { id, condition, change } = field;
  const { type } = condition;
  const describedBy = `${id}-hint`;
  const set = (/** @type {Partial<Condition>} */ changes) => change((now) => ({ ...now, ...changes }));
  switch (type) {
    case 'device':
    case 'browser':
    case 'language':
    case 'preferredLanguage':
    case 'mainLanguage':
    case 'firstLanguage':
    case 'country':
      return choiceField({
        id: `${id}-value`,
        label: t.rules.conditions[type].label,
        chosen: valuesOf(condition),
        options: OPTIONS[type],
        nameOf: (value) => nameOf(type, value),
        toggle: (value) => change((now) => ({ ...now, value: toggled(valuesOf(now), value).join(',') })),
        find: isAboutLanguage(condition) ? languageOf : undefined,
        hint: t.rules.hints[type],
        describedBy,
      });
    case 'time':
      return hoursField(field, describedBy);
    case 'region':
    case 'city':
    case 'address':
      return html`<input aria-label=${t.rules.conditions[type].label} aria-describedby=${describedBy} autocomplete="off"
        spellcheck="false" maxlength="1024" placeholder=${EXAMPLES[type]} .value=${live(condition.value ?? '')}
        @input=${(/** @type {Event} */ event) => set({ value: textOf(event) })}>`;
    case 'share':
      return html`<input type="number" aria-label=${t.rules.percent} aria-describedby=${describedBy} min="0" max="100"
        step="0.01" .value=${live(condition.value ?? '')}
        @input=${(/** @type {Event} */ event) => set({ value: textOf(event) })}>`;
    case 'query':
      return html`<span>?</span><input aria-label=${t.rules.parameter} aria-describedby=${describedBy} autocomplete="off"
          spellcheck="false" placeholder="ref" .value=${live(condition.name ?? '')}
          @input=${(/** @type {Event} */ event) => set({ name: textOf(event) })}>
        <span>=</span><input aria-label=${t.rules.value} aria-describedby=${describedBy} autocomplete="off"
          spellcheck="false" placeholder=${condition.value === '' ? t.rules.emptyValue : t.rules.anyValue}
          .value=${live(condition.value ?? '')} @input=${(/** @type {Event} */ event) => set({ value: textOf(event) || null })}>`;
    case 'date':
      return periodField(field, describedBy);
  }
}

/** @param {Field} field @param {string} describedBy */
function periodField({ condition, change }, describedBy) {
  const ends = endsOf(condition);
  return [t.rules.from, t.rules.until].map((label, index) => {
    const set = (/** @type {string} */ local) =>
      change((now) => ({ ...now, value: period(endsOf(now).with(index, fromLocal(local))) }));
    return html`<label>${label} <input type="datetime-local" aria-describedby=${describedBy} max="9999-12-31T23:59" step="any"
      .value=${live(toLocal(ends[index] ?? ''))} @input=${(/** @type {Event} */ event) => set(textOf(event))}></label>`;
  });
}
