// Connects an account that has a password to the OpenID Connect provider.

import { html, nothing } from '../lib/lit-html.js';
import { callJson } from '../api.js';
import { provider } from '../single-sign-on.js';
import { t } from '../texts.js';
import { card } from './cards.js';
import { Form } from './form.js';

/** @typedef {import('../types.js').Account & {signIn?: string}} Account */

function connect(/** @type {Account} */ { email }) {
  const texts = t.settings.identity;
  return Form.open({
    title: texts.connectTo(provider),
    action: texts.connect,
    // The hidden field tells password managers which entry to use.
    fields: (form) => html`<p>${texts.effects(provider)}</p>
      <input hidden autocomplete="username" value=${email}>
      ${form.input('currentPassword', t.settings.account.currentPassword, { type: 'password', autocomplete: 'current-password', isRequired: true })}`,
    async send(data) {
      const { url } = await callJson('POST', 'account/identity', { body: Object.fromEntries(data) });
      location.assign(url);
    },
  });
}

export function identityCard(/** @type {Account} */ account) {
  if (!provider || !account.hasPassword || account.signIn === 'proxy') {
    return nothing;
  }
  const texts = t.settings.identity;
  const isConnected = account.signIn === 'oidc';
  return card({
    id: 'own-identity',
    title: texts.title,
    about: isConnected ? texts.connected(provider) : texts.notConnected(provider),
    action: html`<button type="button" class="quiet" @click=${() => connect(account)}>${isConnected ? texts.reconnect : texts.connect}</button>`,
  });
}
