// The sign-in page. Users sign in with a password, a passkey, an API key or a one-time sign-in link.

import { html, nothing } from './lib/lit-html.js';
import { siteName } from './brand.js';
import { passkeyButton } from './passkey-button.js';
import { hasNoAccess, currentUser, isSsoOnly } from './session.js';
import { PasswordForm, rememberBox, SignInForm, signInPage } from './sign-in-form.js';
import { signOnForm } from './single-sign-on.js';
import { t } from './texts.js';

const TOKEN = /^#signin=([0-9A-Za-z_-]+)$/;

const byPassword = new PasswordForm();
const byKey = new SignInForm();

/**
 * Signs in with the one-time token in the URL. The token is removed first, so that it does not stay in the browser history.
 *
 * @returns {Promise<boolean>} whether the URL had a token
 */
export async function takeToken() {
  const token = TOKEN.exec(location.hash)?.[1];
  if (!token) {
    return false;
  }
  history.replaceState(null, '', '#/');
  await byKey.attempt({ token }, t.session.linkUsed);
  return true;
}

/** Pasting a sign-in link into an open dashboard only changes the fragment, and does not reload the page. */
addEventListener('hashchange', async () => {
  if ((await takeToken()) && currentUser()) {
    location.reload();
  }
});

const submitPassword = (/** @type {SubmitEvent} */ event) =>
  byPassword.submitPassword(event, (data) => ({ email: String(data.get('email')).trim() }), t.session.wrongPassword);

const submitKey = (/** @type {SubmitEvent} */ event) =>
  byKey.submit(event, (data) => ({ secret: String(data.get('secret')).trim() }), t.session.invalidKey);

// The email field is a text field, because type="email" rejects or rewrites internationalized addresses.
const passwordForm = () => html`<form @submit=${submitPassword}>
  <div class="field">
    <label for="email">${t.session.email}</label>
    <input id="email" name="email" inputmode="email" required autocomplete="username" autocapitalize="none" spellcheck="false" autofocus>
  </div>
  <div class="field">
    <label for="password">${t.session.password}</label>
    <input id="password" name="password" type="password" required autocomplete="current-password" aria-describedby="password-error">
    <p id="password-error" class="error" role="alert">${byPassword.error || nothing}</p>
  </div>
  ${rememberBox()}
  <button type="submit" ?disabled=${byPassword.isBusy}>${t.session.withEmail}</button>
  ${passkeyButton()}
</form>`;

const keyForm = () => html`<form @submit=${submitKey}>
  <div class="field">
    <label for="secret">${t.session.apiKey}</label>
    <input id="secret" name="secret" type="password" required autocomplete="section-key current-password" spellcheck="false"
      maxlength="512" aria-describedby="error">
    <p id="error" class="error" role="alert">${byKey.error || (hasNoAccess() ? t.session.noAccess : nothing)}</p>
  </div>
  <button type="submit" class="quiet" ?disabled=${byKey.isBusy}>${t.session.withKey}</button>
</form>`;

const help = () => html`<section class="help">
  <h2>${t.session.helpTitle}</h2>
  <ul>
    <li>${isSsoOnly ? t.singleSignOn.only : t.session.helpUser}</li>
    <li>${t.session.helpFile} <code>admin-secret</code>.</li>
    <li>${t.session.helpCommand} <code>goto signin</code></li>
  </ul>
</section>`;

export const signInView = {
  title: () => t.session.signIn,
  render: () => byPassword.codePage() ?? signInPage(t.session.title(siteName), html`${signOnForm()}${isSsoOnly ? nothing : passwordForm()}${keyForm()}`, help()),
};
