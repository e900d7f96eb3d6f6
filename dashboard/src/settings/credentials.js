// The password and the personal API keys of the signed-in user.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, get } from '../api/client.js';
import { focusOn } from '../ui/focus.js';
import { Remote } from '../api/remote.js';
import { isSsoOnly } from '../api/session.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { addButton, card } from './cards.js';
import { confirmationFields } from './confirmation.js';
import { createdApiKey } from './created-api-key.js';
import { Form } from './form.js';
import { identityCard } from './identity.js';
import { askForPersonalKey } from './new-api-key.js';
import { passkeysCard } from './passkeys.js';
import { personalKeys } from './personal-keys.js';
import { loadSessions } from './sessions.js';
import { twoFactorCard } from './two-factor.js';

/** @typedef {Api.User} Account */

/** @type {Remote<Account>} */
export const ownAccount = new Remote(() => get('account'));

/** @type {Api.PersonalKey | null} the key that was just created, with its value */
let created = null;

export function forgetCreatedKey() {
  created = null;
}

async function changePassword(/** @type {Account} */ account) {
  const texts = t.settings.account;
  const isChanged = await Form.open({
    title: texts.changePassword,
    action: t.common.save,
    fields: (form) => html`${confirmationFields(form, account)}
      ${form.newPassword('newPassword', t.session.newPassword)}`,
    async send(data) {
      await callJson('POST', 'account/password', { body: Object.fromEntries(data) });
      return true;
    },
  });
  if (isChanged) {
    toast(texts.passwordChanged);
    await loadSessions();
  }
}

async function createKey(/** @type {Account} */ account) {
  const key = await askForPersonalKey(account);
  if (key) {
    created = key;
    void ownAccount.load();
    focusOn('#created-key');
  }
}

function closeCreatedKey() {
  forgetCreatedKey();
  focusOn('#add-item');
}

const passwordCards = (
  /** @type {Account} */ account,
) => html`${twoFactorCard(account, () => Promise.all([ownAccount.load(), loadSessions()]))}
  ${passkeysCard(account, () => ownAccount.load())}
  ${identityCard(account)}`;

function cards(/** @type {Account} */ account) {
  const texts = t.settings.account;
  const change = html`<button type="button" class="quiet" @click=${() => changePassword(account)}>${texts.changePassword}</button>`;
  const usesPassword = account.hasPassword && !isSsoOnly;
  const password = usesPassword
    ? { about: texts.passwordAbout(account.email), action: change }
    : { about: texts.noPassword };
  return html`${card({ id: 'own-password', title: t.session.password, ...password })}
    ${usesPassword ? passwordCards(account) : nothing}
    ${card(
      {
        id: 'own-keys',
        title: texts.keys,
        action: addButton(t.settings.apiKeys.new, () => createKey(account)),
      },
      personalKeys(
        account.keys,
        null,
        () => ownAccount.load(),
        (id) => id === created?.id && forgetCreatedKey(),
      ),
    )}`;
}

export const credentials = () =>
  html`${created ? createdApiKey(created, closeCreatedKey) : nothing}${ownAccount.show(cards)}`;
