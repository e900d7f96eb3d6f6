// The forms for a new API key: its name, scopes and restrictions.

import { html, nothing } from '../lib/lit-html.js';
import { callJson } from '../api/client.js';
import { allDomains } from '../api/domains.js';
import { redraw } from '../ui/redraw.js';
import { isSsoOnly, may } from '../api/session.js';
import { tagField } from '../fields/tag-field.js';
import { t } from '../texts.js';
import { confirmationFields, confirmationOf } from './confirmation.js';
import { domainsField, domainsOf } from './domains-field.js';
import { checkbox, Form, textOf } from './form.js';
import { hasCompatibleApi, keyTypeFields, keyTypeValues } from './key-type.js';

const SCOPES = /** @type {const} */ (['create', 'read', 'write', 'admin']);
const DEFAULT_SCOPES = ['create', 'read'];

/** Whether the admin scope is selected. An admin key cannot be restricted. */
let isAdmin = false;

/** @type {import('./key-type.js').KeyType} */
let keyType = 'standard';

/** The tags that the key is restricted to. An empty list allows all links. @type {string[]} */
let tags = [];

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
function create(/** @type {FormData} */ data) {
  const quota = textOf(data, 'creationsPerHour');
  return callJson('POST', 'secrets', {
    body: {
      ...commonFields(data),
      ...keyTypeValues(data, keyType),
      domains: domainsOf(data),
      tags: isAdmin ? [] : tags,
      creationsPerHour: quota ? Number(quota) : null,
    },
  });
}

function chooseScope(/** @type {Event} */ event) {
  const box = /** @type {HTMLInputElement} */ (event.target);
  if (box.value === 'admin') {
    isAdmin = box.checked;
    redraw();
  }
}

function chooseType(/** @type {import('./key-type.js').KeyType} */ type) {
  keyType = type;
  isAdmin &&= type === 'standard';
  redraw();
}

/** A key for Shlink and YOURLS clients cannot have the admin scope. */
const offeredScopes = () => SCOPES.filter((scope) => may(scope) && (scope !== 'admin' || keyType === 'standard'));

function keepTags(/** @type {string[]} */ now) {
  tags = now;
  redraw();
}

const scopes = (/** @type {Form} */ form) => html`<fieldset aria-describedby="scopes-error" @change=${chooseScope}>
  <legend>${t.settings.newApiKey.scopes}</legend>
  <div class="field-grid">
    ${offeredScopes().map((scope) =>
      checkbox('scopes', t.settings.scopes[scope], {
        value: scope,
        hint: t.settings.scopeHints[scope],
        isChecked: DEFAULT_SCOPES.includes(scope),
        isDisabled: isAdmin && scope !== 'admin',
        isInvalid: 'scopes' in form.errors,
      }),
    )}
  </div>
  ${form.notes('scopes')}
</fieldset>`;

/** Shows the form, and returns the new key, or null if the user cancels. */
export function askForApiKey() {
  const texts = t.settings.newApiKey;
  const tagsInput = tagField('tags');
  isAdmin = false;
  keyType = 'standard';
  tags = [];
  allDomains.refresh();
  const fields = (/** @type {Form} */ form) => html`
    ${form.input('name', texts.name, { isRequired: true })}
    ${hasCompatibleApi() ? keyTypeFields(form, keyType, chooseType) : nothing}
    ${scopes(form)}
    <fieldset class="settings-form" ?disabled=${isAdmin} ?hidden=${isAdmin}>
      ${domainsField(form, texts.domainsHint)}
      <div class="field">
        <label for="tags">${texts.tags}</label>
        ${tagsInput(tags, keepTags, { describedBy: 'tags-error', isInvalid: 'tags' in form.errors })}
        ${form.notes('tags')}
      </div>
      ${form.input('creationsPerHour', texts.quota, { placeholder: texts.noQuota, type: 'number' })}
    </fieldset>
    ${form.input('expiresAt', texts.expires, { type: 'date' })}
    ${
      hasCompatibleApi()
        ? nothing
        : html`<details><summary>${t.settings.keyType.more}</summary><div class="settings-form">${keyTypeFields(form, keyType, chooseType)}</div></details>`
    }`;
  return Form.open({ title: t.settings.apiKeys.new, action: texts.create, fields, send: create });
}

/**
 * Shows the form for a personal API key, which has no restrictions other than its scopes.
 *
 * @param {Api.User} account
 * @returns {Promise<Api.PersonalKey | null>} null if the user cancels
 */
export function askForPersonalKey(account) {
  const texts = t.settings.newApiKey;
  isAdmin = false;
  keyType = 'standard';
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
