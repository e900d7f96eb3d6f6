// Two-factor authentication: the setup of an authenticator app, and the recovery codes.

import { html, nothing } from '../lib/lit-html.js';
import { callJson } from '../api/client.js';
import { copy } from '../ui/copy.js';
import { openDialog } from '../ui/dialogs.js';
import { save } from '../ui/files.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { card, facts, item, items } from './cards.js';
import { confirmationFields, confirmationOf } from './confirmation.js';
import { Form, textOf } from './form.js';

/**
 * @typedef {Api.User} Account
 * @typedef {Api.TwoFactorSetup} Setup
 */

/** From this number of unused recovery codes down, the account page shows a warning. */
const FEW_CODES = 2;

function showRecoveryCodes(/** @type {string[]} */ codes) {
  const texts = t.settings.twoFactor;
  const text = `${codes.join('\n')}\n`;
  return openDialog(
    texts.saveCodes,
    (close) => html`<div class="settings-form">
      <p class="notice warning">${icon('warning')}<span>${texts.saveCodesText}</span></p>
      <ul class="recovery-codes" aria-label=${texts.recoveryCodes}>${codes.map((code) => html`<li translate="no">${code}</li>`)}</ul>
      <div class="actions">
        <button type="button" class="quiet" @click=${() => copy(text, t.common.copied(texts.recoveryCodes))}>${t.common.copy}</button>
        <button type="button" class="quiet" @click=${() => save(`${location.hostname}-recovery-codes.txt`, 'text/plain', text)}>${texts.download}</button>
        <button type="button" @click=${() => close(null)}>${t.settings.createdApiKey.done}</button>
      </div>
    </div>`,
  );
}

/**
 * Shows the QR code, asks for the app's first code, and shows the recovery codes. The user then has a new session.
 *
 * @param {Setup} setup
 * @param {{intro?: string, remember?: boolean}} [more]
 */
async function finishSetup({ secret, qrCode, setupToken }, { intro, remember } = {}) {
  const texts = t.settings.twoFactor;
  const image = URL.createObjectURL(new Blob([qrCode], { type: 'image/svg+xml' }));
  const enabled = await Form.open({
    title: texts.setUpTitle,
    action: t.twoFactor.verify,
    fields: (form) => html`<p>${intro} ${texts.scan}</p>
      <img class="setup-qr" src=${image} alt=${texts.qrCode} width="200" height="200">
      <p class="hint">${texts.typeKey} <code class="setup-key" translate="no">${secret.replace(/.{4}(?=.)/g, '$& ')}</code></p>
      ${form.input('code', t.twoFactor.code, { keyboard: 'numeric', autocomplete: 'one-time-code', hint: t.twoFactor.codeHint, isRequired: true })}`,
    send: (data) =>
      callJson('POST', 'session/two-factor', { body: { setupToken, code: textOf(data, 'code'), remember } }),
  });
  URL.revokeObjectURL(image);
  if (enabled) {
    await showRecoveryCodes(enabled.recoveryCodes);
  }
}

/** Runs the setup that the server demands before it signs a user in. */
export async function runRequiredSetup(
  /** @type {string} */ email,
  /** @type {{password: string, remember: boolean}} */ { password, remember },
) {
  const setup = await callJson('POST', 'session/two-factor-setup', { body: { email, password } });
  await finishSetup(setup, { intro: t.settings.twoFactor.required, remember });
}

/**
 * Sends a request that needs the user's password and current code.
 *
 * @template {'account/two-factor-setup' | 'account/recovery-codes' | 'account/two-factor-removal'} T
 * @param {Account} account
 * @param {T} where
 * @param {{title: string, text: string, action: string}} texts
 * @returns an object with the response, or null if the form was dismissed
 */
const confirmed = (account, where, { title, text, action }) =>
  Form.open({
    title,
    action,
    fields: (form) => html`<p>${text}</p>${confirmationFields(form, account)}`,
    async send(data) {
      /** @type {Api.Target<'POST'>} */
      const target = where;
      return {
        response: /** @type {Api.Result<'POST', T>} */ (await callJson('POST', target, { body: confirmationOf(data) })),
      };
    },
  });

async function setUp(/** @type {Account} */ account) {
  const texts = t.settings.twoFactor;
  const text = account.twoFactor ? texts.replaceText : texts.setUpText;
  const setup = await confirmed(account, 'account/two-factor-setup', {
    title: texts.setUpTitle,
    text,
    action: t.settings.passkeys.next,
  });
  if (setup) {
    await finishSetup(setup.response);
  }
}

async function replaceCodes(/** @type {Account} */ account) {
  const texts = t.settings.twoFactor;
  const created = await confirmed(account, 'account/recovery-codes', {
    title: texts.newCodes,
    text: texts.newCodesText,
    action: t.settings.passkeys.next,
  });
  if (created) {
    await showRecoveryCodes(created.response.recoveryCodes);
  }
}

async function turnOff(/** @type {Account} */ account) {
  const texts = t.settings.twoFactor;
  if (
    await confirmed(account, 'account/two-factor-removal', {
      title: texts.turnOffTitle,
      text: texts.turnOffText,
      action: texts.turnOff,
    })
  ) {
    toast(texts.turnedOff);
  }
}

/** Renders the card of the signed-in user, who must have a password. */
export function twoFactorCard(/** @type {Account} */ account, /** @type {() => Promise<unknown>} */ reload) {
  const texts = t.settings.twoFactor;
  const run = async (/** @type {(account: Account) => Promise<void>} */ change) => {
    await change(account);
    await reload();
    focusOn('#own-two-factor');
  };
  const button = (/** @type {string} */ label, /** @type {(account: Account) => Promise<void>} */ change) =>
    html`<button type="button" class="quiet" @click=${() => run(change)}>${label}</button>`;
  const head = { id: 'own-two-factor', title: t.twoFactor.title };
  if (!account.twoFactor) {
    return card({ ...head, about: texts.aboutOff, action: button(texts.setUp, setUp) });
  }
  const left = account.recoveryCodesLeft ?? 0;
  return card(
    { ...head, action: button(texts.turnOff, turnOff) },
    items([
      item({ title: html`<strong>${texts.app}</strong>`, actions: button(texts.replace, setUp) }),
      item({
        title: html`<strong>${texts.recoveryCodes}</strong> ${left <= FEW_CODES ? html`<span class="badge warning">${texts.fewCodes}</span>` : nothing}`,
        details: facts(texts.codesLeft(left)),
        actions: button(texts.newCodes, replaceCodes),
      }),
    ]),
  );
}
