// Offers an account to an administrator who has signed in with an API key, as long as the server has no users.

import { html, nothing } from '../lib/lit-html.js';
import { focusOn } from '../ui/focus.js';
import { Remote } from '../api/remote.js';
import { callJson, path, Problem } from '../api/client.js';
import { completeSignIn, firstUser, isSsoOnly, signIn } from '../api/session.js';
import { couldUseAccount } from '../api/permissions.js';
import { rememberBox } from '../sign-in/form.js';
import { toastError } from '../ui/toasts.js';
import { t } from '../texts.js';
import { card } from './cards.js';
import { Form } from './form.js';
import { runRequiredSetup } from './two-factor.js';
import { identityFields, profileOf } from './user-form.js';

const DISMISSED = 'goto-first-user-dismissed';

const hasNoUsers = new Remote(async () => !(await firstUser()));

const isWanted = () => couldUseAccount() && !localStorage.getItem(DISMISSED);

export function updateFirstUserOffer() {
  if (isWanted()) {
    hasNoUsers.refresh();
  }
}

/**
 * Invites the user and accepts the invitation.
 *
 * @param {FormData} data
 * @returns {Promise<() => unknown>} the step that follows once the form has closed
 */
async function register(data) {
  const { name, email } = profileOf(data);
  const password = String(data.get('newPassword'));
  if (!isSsoOnly) {
    await callJson('POST', 'password-checks', { body: { name, email, newPassword: password } });
  }
  const user = await callJson('POST', 'users', { body: { name, email, role: 'admin' } });
  // The link's host is the server's public one, which may not be the one in this browser.
  const { hash } = new URL(user.invitationUrl ?? '');
  if (isSsoOnly) {
    return () => location.assign(hash);
  }
  const credentials = { password, remember: data.has('remember') };
  try {
    await signIn({ invitation: new URLSearchParams(hash.slice(1)).get('invitation') ?? '', ...credentials });
    return completeSignIn;
  } catch (error) {
    if (error instanceof Problem && error.type === 'two-factor-setup-required') {
      return () => runRequiredSetup(user.email, credentials).then(completeSignIn, toastError);
    }
    // A failed sign-in must not leave an account behind that blocks the next attempt.
    await callJson('DELETE', path('users/{number}', user.number));
    throw error;
  }
}

export async function createOwnAccount() {
  const finish = await Form.open({
    title: t.settings.firstUser.title,
    action: t.settings.firstUser.create,
    fields: (form) => html`${identityFields(form)}
      ${isSsoOnly ? nothing : [form.newPassword('newPassword', t.session.password), rememberBox()]}`,
    send: register,
  });
  await finish?.();
}

function dismiss() {
  localStorage.setItem(DISMISSED, 'true');
  focusOn('#part');
}

export function firstUserOffer() {
  if (!hasNoUsers.value || !isWanted()) {
    return nothing;
  }
  const texts = t.settings.firstUser;
  const action = html`<button type="button" @click=${createOwnAccount}>${texts.accept}</button>
    <button type="button" class="quiet" @click=${dismiss}>${texts.dismiss}</button>`;
  return card({ id: 'first-user', title: texts.title, about: texts.about, action });
}
