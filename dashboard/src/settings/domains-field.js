// The checkboxes that restrict an API key, a user or a webhook to domains.

import { html, nothing } from '../lib/lit-html.js';
import { allDomains, domainName } from '../api/domains.js';
import { t } from '../texts.js';
import { checkbox } from './form.js';

/**
 * A chosen domain is listed even if it has been deleted, so that saving the form never lifts the restriction by accident.
 *
 * @param {import('./form.js').Form} form
 * @param {string} hint
 * @param {string[]} [chosen]
 */
export function domainsField(form, hint, chosen = []) {
  const names = [...new Set([...chosen, ...(allDomains.value ?? []).map(({ name }) => name)])];
  const box = (/** @type {string} */ name) =>
    checkbox('domains', domainName(name), {
      value: name,
      isChecked: chosen.includes(name),
      isInvalid: 'domains' in form.errors,
    });
  return names.length < 2 && chosen.length === 0
    ? nothing
    : html`<fieldset aria-describedby="domains-error domains-hint">
        <legend>${t.settings.newApiKey.domains}</legend>
        <div class="field-grid">${names.map(box)}</div>
        ${form.notes('domains', hint)}
      </fieldset>`;
}

/** Returns the chosen domains as the API expects them, where null allows all domains. */
export const domainsOf = (/** @type {FormData} */ data) => (data.has('domains') ? data.getAll('domains') : null);
