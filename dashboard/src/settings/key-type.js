// The fields that make a new API key one for Shlink and YOURLS clients.

import { html, nothing } from '../lib/lit-html.js';
import { hasFeature } from '../api/session.js';
import { t } from '../texts.js';
import { checkbox, textOf } from './form.js';

/** @typedef {keyof typeof t.settings.keyType.types} KeyType */

const texts = t.settings.keyType;

export const hasCompatibleApi = () => hasFeature('shlinkApi') || hasFeature('yourlsApi');

/** Names the settings that turn the Shlink and YOURLS APIs on, unless one of them is on. */
export const apisOffHint = () =>
  hasCompatibleApi()
    ? nothing
    : html`<p class="hint">${texts.off} <code>-shlink-api on</code> ${texts.or} <code>-yourls-api on</code></p>`;

export const keyTypeOf = (/** @type {FormData} */ data) => /** @type {KeyType} */ (data.get('keyType') ?? 'standard');

export function keyTypeFields(/** @type {import('./form.js').Form} */ form) {
  const type = keyTypeOf(form.data);
  return html`<div class="field">
      <label for="keyType">${texts.label}</label>
      <select id="keyType" name="keyType" aria-describedby="keyType-hint">
        ${Object.entries(texts.types).map(([value, label]) => html`<option value=${value}>${label}</option>`)}
      </select>
      ${form.notes('keyType', type === 'standard' ? '' : texts.compatibleHint)}${apisOffHint()}
    </div>
    ${type === 'existing' ? form.input('value', texts.value, { isRequired: true }) : nothing}
    ${type === 'hashed' ? form.input('valueSha256', texts.hash, { hint: texts.hashHint, isRequired: true }) : nothing}
    ${type === 'existing' || type === 'generated' ? checkbox('timeLimitedTokens', texts.tokens, { hint: texts.tokensHint }) : nothing}`;
}

/** Returns the request fields for a type of key. */
export function keyTypeValues(/** @type {FormData} */ data) {
  const type = keyTypeOf(data);
  return type === 'standard'
    ? {}
    : {
        compatibilityOnly: true,
        timeLimitedTokens: data.has('timeLimitedTokens'),
        ...(type === 'existing' && { value: textOf(data, 'value') }),
        ...(type === 'hashed' && { valueSha256: textOf(data, 'valueSha256') }),
      };
}
