// The input for a short code, with its domain and the result of its check.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { DEFAULT_DOMAIN, hostName } from '../api/domains.js';
import { BASE_PATH } from '../base-path.js';
import { domainSelect, hasDomainChoice } from '../fields/choices.js';
import { textOf } from '../fields/link-fields.js';
import { link as linkTo } from '../route.js';
import { t } from '../texts.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { hint } from './field.js';

/** @typedef {import('./form.js').LinkForm} LinkForm */

/** Returns a short link in the form's domain, without a scheme. */
export const shortLinkOf = (/** @type {import('./draft.js').Draft} */ { values }, code = values.shortCode) =>
  `${hostName(values.newDomain)}${BASE_PATH}/${code}`;

/**
 * @param {LinkForm} form
 * @param {{id: string, code: string, refusal: string | undefined, type: (text: string) => void, end: unknown,
 *   label?: string, text?: string | undefined, menu?: unknown, help?: unknown}} how end: a button or badge in the input
 */
export function codeInput({ draft, codeCheck }, { id, code, refusal, type, end, label, text = code, menu, help }) {
  const { error = refusal, suggestion, existing, warning, isAvailable } = codeCheck.verdictOf(code);
  const accept = () => {
    type(suggestion ?? code);
    focusOn(`#${id}`);
  };
  const remedy = existing
    ? html`<a href=${linkTo('link', { code: existing.shortCode, domain: existing.domain })}>${t.editor.viewLink}</a>`
    : suggestion &&
      html`<button type="button" class="bare link-like" @click=${accept}>${t.editor.useCode(suggestion)}</button>`;
  return html`<div class="code-input">${menu || html`<span class="host">${shortLinkOf(draft, '')}</span>`}
      <input id=${id} aria-label=${label ?? nothing} autocomplete="off" autocapitalize="off" spellcheck="false"
        ?disabled=${draft.isBatch} .value=${live(text)} aria-describedby="${id}-help" aria-invalid=${!!error}
        @input=${(/** @type {Event} */ event) => type(textOf(event))}
        @focus=${(/** @type {Event} */ { target }) => draft.hasRandomCode && /** @type {HTMLInputElement} */ (target).select()}>
      ${end}
    </div>
    <div id="${id}-help" aria-live="polite">${
      error
        ? html`<p class="error">${error} ${remedy}</p>`
        : warning
          ? html`<p class="hint takeover">${warning}</p>`
          : isAvailable
            ? html`<p class="hint available">${icon('check')} ${t.editor.codeAvailable}</p>`
            : hint(help)
    }</div>`;
}

export function primaryCode(/** @type {LinkForm} */ form, /** @type {unknown} */ end) {
  const { draft } = form;
  const { newDomain, shortCode } = draft.values;
  const move = (/** @type {string} */ name) => {
    draft.set('newDomain', name || DEFAULT_DOMAIN);
    draft.set('shortCode', draft.values.shortCode);
  };
  return codeInput(form, {
    id: draft.idOf('shortCode'),
    ...(draft.isBatch
      ? { code: '', help: t.editor.codesGenerated }
      : { code: shortCode, text: draft.typed('shortCode'), help: draft.isNew && !shortCode && t.editor.codeHint }),
    refusal: draft.errors['shortCode'],
    // The server ignores the spaces and slashes around a code.
    type: (text) => draft.set('shortCode', text.replace(/^[\s/]+|[\s/]+$/g, ''), text),
    end,
    menu:
      hasDomainChoice() &&
      domainSelect(draft.idOf('domain'), t.fields.newDomain.label, newDomain === DEFAULT_DOMAIN ? '' : newDomain, move),
  });
}
