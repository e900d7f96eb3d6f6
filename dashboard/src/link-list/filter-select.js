// A select element for a URL parameter. It also shows a value that is not among its choices.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { t } from '../texts.js';

/**
 * @param {'selectedDomain' | 'order' | 'state'} name
 * @param {string[][]} choices values and their names
 * @param {string} chosen
 * @param {(value: string) => void} choose
 */
export const filterSelect = (name, choices, chosen, choose) => html`<div class="field">
  <label for="filter-${name}">${t.links[name]}</label>
  <select id="filter-${name}" @change=${(/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value)}>
    ${choices.map(([value, text]) => html`<option value=${value} .selected=${live(value === chosen)}>${text}</option>`)}
    ${choices.some(([value]) => value === chosen) ? nothing : html`<option value=${chosen} .selected=${true}>${chosen}</option>`}
  </select>
</div>`;
