// The forms for a new API key: its name, scopes and restrictions.

import { html, nothing } from '../lib/lit-html.js';
import { callJson } from '../api/client.js';
import { allDomains } from '../api/domains.js';
import { isSsoOnly } from '../api/session.js';
import { may } from '../api/permissions.js';
import { t } from '../texts.js';
import { confirmationFields, confirmationOf } from './confirmation.js';
import { domainsField, domainsOf } from './domains-field.js';
import { checkbox, Form, textOf } from './form.js';
import { hasCompatibleApi, keyTypeFields, keyTypeOf, keyTypeValues } from './key-type.js';
import { TagsField } from './tags-field.js';

const SCOPES = /** @type {const} */ (['create', 'read', 'write', 'admin']);
const DEFAULT_SCOPES = ['create', 'read'];

/** Whether the admin scope is selected. An admin key cannot be restricted. */
const isAdmin = (/** @type {FormData} */ data) =>
  keyTypeOf(data) === 'standard' && data.getAll('scopes').includes('admin');

/** Returns the end of a day in the user's time zone, so that the key is still valid on its expiration date. */
function endOf(/** @type {string} */ date) {
  const time = new Date(`${date}T00:00`);
  time.setDate(time.getDate() + 1);
  return time.toISOString();
}

function commonFields(/** @type {FormData} */ data) {
  const expires = textOf(data, 'expiresAt');
  return { name: textOf(data, 'name'), scopes: data.getAll('scopes'), expiresAt: expires ? endOf(expires) : null };
}

/** @returns {Promise<import('../api/api-keys.js').CreatedApiKey>} */
function create(/** @type {FormData} */ data, /** @type {string[]} */ tags) {
  const quota = textOf(data, 'creationsPerHour');
  return callJson('POST', 'secrets', {
    body: {
      ...commonFields(data),
      ...keyTypeValues(data),
      domains: domainsOf(data),
      tags: isAdmin(data) ? [] : tags,
      creationsPerHour: quota ? Number(quota) : null,
    },
  });
}

/** A key for Shlink and YOURLS clients cannot have the admin scope. */
const offeredScopes = (/** @type {FormData} */ data) =>
  SCOPES.filter((scope) => may(scope) && (scope !== 'admin' || keyTypeOf(data) === 'standard'));

const scopes = (/** @type {Form} */ form) => html`<fieldset aria-describedby="scopes-error">
  <legend>${t.settings.newApiKey.scopes}</legend>
  <div class="field-grid">
    ${offeredScopes(form.data).map((scope) =>
      checkbox('scopes', t.settings.scopes[scope], {
        value: scope,
        hint: t.settings.scopeHints[scope],
        isChecked: DEFAULT_SCOPES.includes(scope),
        isDisabled: isAdmin(form.data) && scope !== 'admin',
        isInvalid: 'scopes' in form.errors,
      }),
    )}
  </div>
  ${form.notes('scopes')}
</fieldset>`;

/** Shows the form, and returns the new key, or null if the user cancels. */
export function askForApiKey() {
  const texts = t.settings.newApiKey;
  const tags = new TagsField([]);
  allDomains.refresh();
  const fields = (/** @type {Form} */ form) => html`
    ${form.input('name', texts.name, { isRequired: true })}
    ${hasCompatibleApi() ? keyTypeFields(form) : nothing}
    ${scopes(form)}
    <fieldset class="settings-form" ?disabled=${isAdmin(form.data)} ?hidden=${isAdmin(form.data)}>
      ${domainsField(form, texts.domainsHint)}
      ${tags.render(form)}
      ${form.input('creationsPerHour', texts.quota, { placeholder: texts.noQuota, type: 'number' })}
    </fieldset>
    ${form.input('expiresAt', texts.expires, { type: 'date' })}
    ${
      hasCompatibleApi()
        ? nothing
        : html`<details><summary>${t.settings.keyType.more}</summary><div class="settings-form">${keyTypeFields(form)}</div></details>`
    }`;
  return Form.open({
    title: t.settings.apiKeys.new,
    action: texts.create,
    fields,
    send: (data) => create(data, tags.names),
  });
}

/**
 * Shows the form for a personal API key, which has no restrictions other than its scopes.
 *
 * @param {Api.User} account
 * @returns {Promise<Api.PersonalKey | null>} null if the user cancels
 */
export function askForPersonalKey(account) {
  const texts = t.settings.newApiKey;
  return Form.open({
    title: t.settings.apiKeys.new,
    action: texts.create,
    fields: (form) => html`${form.input('name', texts.name, { isRequired: true })}
      ${scopes(form)}
      ${form.input('expiresAt', texts.expires, { type: 'date' })}
      ${account.hasPassword && !isSsoOnly ? confirmationFields(form, account) : nothing}`,
    send: (data) => callJson('POST', 'account/keys', { body: { ...commonFields(data), ...confirmationOf(data) } }),
  });
}
