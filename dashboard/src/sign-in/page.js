// The sign-in page. Users sign in with a password, a passkey, an API key or a one-time sign-in link.

import { html, nothing } from '../lib/lit-html.js';
import { get } from '../api/client.js';
import { isBranded, siteName } from '../ui/brand.js';
import { passkeyButton } from './passkey-button.js';
import { route } from '../route.js';
import {
  completeSignIn,
  currentInterruption,
  hasNoAccess,
  currentUser,
  isSsoOnly,
  signInMethods,
} from '../api/session.js';
import { PasswordForm, rememberBox, SignInForm, signInPage } from './form.js';
import { provider, signInTabUrl, signOnForm } from './single-sign-on.js';
import { t, withMarkup } from '../texts.js';
import { languageMenu } from '../ui/language-menu.js';

const TOKEN = /^#signin=([0-9A-Za-z_-]+)$/;

/** Marks a tab that has used a sign-in link, as the operator of a new server does. */
const USED_LINK = 'goto-used-sign-in-link';

export const hasUsedSignInLink = () => sessionStorage.getItem(USED_LINK) !== null;

const byPassword = new PasswordForm();
const byKey = new SignInForm();

/** Whether the API key's form has had a message to show. It then stays open. */
let showsKeyForm = false;

/**
 * Signs in with the one-time token in the URL. The token is removed first, so that it does not stay in the browser
 * history.
 *
 * @param {string} [next] the fragment that takes the token's place
 * @returns {Promise<boolean>} whether the URL had a token
 */
export async function takeToken(next = '#/') {
  const token = TOKEN.exec(location.hash)?.[1];
  if (!token) {
    return false;
  }
  history.replaceState(null, '', next);
  // This uses up the session that index.html has preloaded, which would be outdated after signing in.
  await get('session').catch(() => {});
  await byKey.attempt({ token }, t.session.linkUsed);
  sessionStorage.setItem(USED_LINK, 'true');
  return true;
}

/** Pasting a sign-in link into an open dashboard only changes the fragment, and does not reload the page. */
addEventListener('hashchange', async ({ oldURL }) => {
  const { hash } = new URL(oldURL);
  if ((await takeToken(hash.startsWith('#/visit?') ? hash : undefined)) && currentUser()) {
    await completeSignIn();
  }
});

const submitPassword = (/** @type {SubmitEvent} */ event) =>
  byPassword.submitPassword(event, (data) => ({ email: String(data.get('email')).trim() }), t.session.wrongPassword);

const submitKey = (/** @type {SubmitEvent} */ event) =>
  byKey.submitOnce(event, (form) =>
    byKey.send(form, (data) => ({ secret: String(data.get('secret')).trim() }), t.session.invalidKey),
  );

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
  <details class="forgot" ?open=${!!byPassword.error}>
    <summary>${t.session.forgot}</summary>
    <p class="hint">${t.session.forgotHelp} ${isForVisitors() ? nothing : t.session.forgotOperator}</p>
  </details>
  ${rememberBox()}
  <button type="submit" ?disabled=${byPassword.isBusy}>${t.session.signIn}</button>
  ${signInMethods().passkey ? passkeyButton() : nothing}
</form>`;

const keyForm = (/** @type {boolean} */ isOnly) => html`<form @submit=${submitKey}>
  <div class="field">
    <label for="secret">${t.session.apiKey}</label>
    <input id="secret" name="secret" type="password" required autocomplete="section-key current-password" spellcheck="false"
      maxlength="512" aria-describedby="error">
    <p id="error" class="error" role="alert">${byKey.error || (hasNoAccess() ? t.session.noAccess : nothing)}</p>
  </div>
  <button type="submit" class=${isOnly ? nothing : 'quiet'} ?disabled=${byKey.isBusy}>${t.session.withKey}</button>
</form>`;

/** Visitors of a private link or a branded domain are not told how to operate the server. */
const isForVisitors = () => isBranded || wantedLink() !== '';

const operatorHelp = () => html`<ul class="help">
  <li>${withMarkup(t.session.helpFile, html`<code>admin-secret</code>`)}</li>
  <li>${t.session.helpCommand} <code>goto signin</code></li>
</ul>`;

/**
 * Returns the private link that has led here, if any. Anyone can write the fragment, so it must look like a short URL.
 */
function wantedLink() {
  const { name, query } = route();
  const domain = query.get('domain');
  const url = `${domain === 'DEFAULT' ? location.host : domain}${query.get('path')}`;
  return name === 'visit' && /^[a-z\d.:-]+\/[\w%./~+-]{0,200}$/.test(url) ? url : '';
}

function forms() {
  const interruption = currentInterruption();
  if (interruption && currentUser()?.signedInBy === 'proxy' && !hasNoAccess()) {
    // The proxy signs the user in when a page is opened. The new tab then tells this one.
    return html`<a class="button" href=${signInTabUrl()} target="_blank" rel="noopener"
        @click=${() => (interruption.isSigningIn = true)}>${t.session.signIn}</a>
      <p class="hint">${t.singleSignOn.newTab}</p>`;
  }
  const { password, passkey } = signInMethods();
  if (!provider && !password && !passkey) {
    return html`${isSsoOnly ? html`<p class="help">${t.singleSignOn.only}</p>` : nothing}${keyForm(true)}
      ${isForVisitors() ? html`<p class="help">${t.session.helpUser}</p>` : operatorHelp()}`;
  }
  showsKeyForm ||= !!byKey.error || hasNoAccess();
  return html`${signOnForm()}${password || passkey ? passwordForm() : nothing}
    <details class="other-methods" ?open=${showsKeyForm}>
      <summary>${t.session.otherMethods}</summary>
      <p class="help">${isSsoOnly ? t.singleSignOn.only : t.session.helpUser}</p>
      ${keyForm(false)}${isForVisitors() ? nothing : operatorHelp()}
    </details>`;
}

function signedOutNotice() {
  const interruption = currentInterruption();
  return interruption
    ? html`<p class="notice" role="alert">${interruption.hasChanges ? t.session.signedOutWithChanges : t.session.signedOut}</p>`
    : nothing;
}

export const signInView = {
  title: () => t.session.signIn,
  render: () =>
    byPassword.codePage() ??
    signInPage(
      wantedLink() ? t.session.toOpen(wantedLink()) : t.session.title(siteName),
      [signedOutNotice(), forms()],
      // Choosing a language reloads the page, which would discard the input behind the lock screen.
      currentInterruption() ? nothing : languageMenu(),
    ),
};
