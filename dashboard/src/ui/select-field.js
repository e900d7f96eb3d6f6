// A labelled select element.

import { html } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';

/** @typedef {readonly [value: string, name: string]} Option */

const option = (/** @type {Option} */ [value, name], /** @type {string} */ chosen) =>
  html`<option value=${value} .selected=${live(value === chosen)}>${name}</option>`;

/**
 * @param {string} label
 * @param {string} chosen
 * @param {readonly (Option | readonly [group: string, options: readonly Option[]])[]} options
 * @param {(value: string) => unknown} choose
 */
export const selectField = (label, chosen, options, choose) => html`<label>${label}
  <select @change=${(/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value)}>
    ${options.map(([key, content]) => (typeof content === 'string' ? option([key, content], chosen) : html`<optgroup label=${key}>${content.map((each) => option(each, chosen))}</optgroup>`))}
  </select></label>`;
