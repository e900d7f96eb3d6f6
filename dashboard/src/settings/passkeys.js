// The passkeys of a user, for the user and for administrators.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, path } from '../api/client.js';
import { confirm } from '../ui/dialogs.js';
import { relative } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { allowsPasskeys } from '../sign-in/passkey-button.js';
import { currentUser } from '../api/session.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { createCredential, PasskeyError } from '../sign-in/webauthn.js';
import { isLoopback } from '../urls/parse.js';
import { card, facts, item, items } from './cards.js';
import { confirmationFields, confirmationOf } from './confirmation.js';
import { Form, InvalidField, textOf } from './form.js';
import { lastUse } from './permissions.js';
import { showOutcome } from './outcome.js';

/**
 * @typedef {Api.User} Account
 * @typedef {Api.Passkey} Passkey
 * @typedef {() => Promise<void>} Reload
 */

const nameField = (/** @type {Form} */ form, value = '') =>
  form.input('name', t.settings.users.name, { value, hint: t.settings.passkeys.nameHint, isRequired: true });

async function register(/** @type {FormData} */ data) {
  const name = textOf(data, 'name');
  if (!name) {
    // Otherwise the authenticator would keep a passkey that the server then refuses.
    throw new InvalidField('name', t.settings.passkeys.nameMissing);
  }
  const { publicKey } = await callJson('POST', 'account/passkey-options', { body: confirmationOf(data) });
  const credential = await createCredential(publicKey).catch((error) => {
    throw error instanceof PasskeyError ? new InvalidField('credential', error.message) : error;
  });
  return callJson('POST', 'account/passkeys', { body: { name, credential } });
}

async function add(/** @type {Account} */ account, /** @type {Reload} */ reload) {
  const texts = t.settings.passkeys;
  const added = await Form.open({
    title: texts.add,
    action: texts.next,
    fields: (form) => html`${nameField(form)}
      ${confirmationFields(form, account)}`,
    send: register,
  });
  if (added) {
    toast(texts.added(added.name));
    await reload();
  }
}

async function rename(/** @type {Passkey} */ { id, name }, /** @type {Reload} */ reload) {
  const renamed = await Form.open({
    title: t.settings.passkeys.renameOne(name),
    action: t.common.save,
    fields: (form) => nameField(form, name),
    send: (data) => callJson('PATCH', path('account/passkeys/{id}', id), { body: { name: textOf(data, 'name') } }),
  });
  if (renamed) {
    await reload();
  }
}

async function remove(
  /** @type {Passkey} */ { id, name },
  /** @type {number | null} */ owner,
  /** @type {Reload} */ reload,
) {
  const texts = t.settings.passkeys;
  if (await confirm(texts.removeTitle(name), texts.removeText, texts.remove)) {
    const where = owner === null ? path('account/passkeys/{id}', id) : path('users/{number}/passkeys/{id}', owner, id);
    await showOutcome(callJson('DELETE', where), texts.removed(name), reload);
  }
}

/**
 * @param {Passkey[]} passkeys
 * @param {number | null} owner the user's number, or null for the signed-in user, who can also rename passkeys
 * @param {Reload} reload
 */
function list(passkeys, owner, reload) {
  const texts = t.settings.passkeys;
  const renameButton = (/** @type {Passkey} */ passkey) =>
    html`<button type="button" class="quiet" aria-label=${texts.renameOne(passkey.name)} @click=${() => rename(passkey, reload)}>${texts.rename}</button>`;
  const row = (/** @type {Passkey} */ passkey) =>
    item({
      title: html`<strong><bdi>${passkey.name}</bdi></strong> ${passkey.synced ? html`<span class="badge">${texts.synced}</span>` : nothing}`,
      details: facts(texts.created(relative(passkey.createdAt)), lastUse(passkey)),
      actions: html`${owner === null ? renameButton(passkey) : nothing}
        <button type="button" class="quiet" aria-label=${texts.removeOne(passkey.name)} @click=${() => remove(passkey, owner, reload)}>${texts.remove}</button>`,
    });
  return items(passkeys.map(row));
}

/** Renders the signed-in user's own passkeys, or nothing if they have none and cannot add one. */
export function passkeysCard(/** @type {Account} */ account, /** @type {Reload} */ reload) {
  const texts = t.settings.passkeys;
  const base = new URL(currentUser()?.baseUrl ?? location.origin);
  const isHere = base.hostname === 'localhost' ? location.hostname === base.hostname : location.origin === base.origin;
  const isReachable = !isLoopback(base.hostname) || isLoopback(location.hostname);
  const canWork = allowsPasskeys(base) && (isHere ? 'PublicKeyCredential' in window : isReachable);
  if (!canWork && account.passkeys.length === 0) {
    return nothing;
  }
  const action =
    !canWork || !isHere
      ? nothing
      : html`<button type="button" class="quiet" @click=${() => add(account, reload)}>${icon('add')}${texts.add}</button>`;
  return card(
    {
      id: 'own-passkeys',
      title: texts.title,
      about: canWork && (isHere ? texts.about : texts.elsewhere(base.origin)),
      action,
    },
    list(account.passkeys, null, reload),
  );
}

/** Renders a user's passkeys in the list of users. */
export const passkeysOf = (/** @type {Account} */ { number, passkeys }, /** @type {Reload} */ reload) =>
  passkeys.length > 0
    ? html`<details><summary>${t.settings.passkeys.count(passkeys.length)}</summary>${list(passkeys, number, reload)}</details>`
    : nothing;
