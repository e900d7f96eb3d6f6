// The page that an invitation link or a password reset link opens. The user chooses a password and is signed in.

import { html, nothing } from '../lib/lit-html.js';
import { focusOn } from '../ui/focus.js';
import { currentInterruption, currentUser, isSsoOnly, PASSWORD_LENGTH } from '../api/session.js';
import { PasswordForm, rememberBox, signInPage } from './form.js';
import { provider, signOnForm } from './single-sign-on.js';
import { t } from '../texts.js';
import { languageMenu } from '../ui/language-menu.js';

let fragment = '';
let token = '';
let email = '';
let form = new PasswordForm();

export const hasInvitation = () => token !== '';

export function forgetInvitation() {
  token = fragment = '';
}

/** Moves the invitation from the URL into memory, so that its token does not stay in the browser history. */
export function takeInvitation() {
  const parameters = new URLSearchParams(location.hash.slice(1));
  const found = location.hash.startsWith('#invitation=') && parameters.get('invitation');
  if (found) {
    fragment = location.hash;
    history.replaceState(null, '', '#/');
    token = found;
    email = parameters.get('email') ?? '';
    form = new PasswordForm();
    focusOn('#password');
  }
}

addEventListener('hashchange', takeInvitation);

const submit = (/** @type {SubmitEvent} */ event) =>
  form.submitPassword(event, () => ({ invitation: token }), t.session.invitationUsed);

// The password has no maxlength, because browsers would silently shorten a pasted password.
function fields() {
  const user = !currentInterruption() && currentUser();
  return html`<form @submit=${submit}>
    ${user ? html`<p class="notice">${t.session.replacesSession(user.name)}</p>` : nothing}
    <div class="field">
      <label for="email">${t.session.email}</label>
      <input id="email" name="email" readonly autocomplete="username" .value=${email}>
    </div>
    <div class="field">
      <label for="password">${t.session.newPassword}</label>
      <input id="password" name="password" type="password" required autocomplete="new-password" minlength=${PASSWORD_LENGTH.min}
        autofocus aria-describedby="password-error password-hint">
      <p id="password-error" class="error" role="alert">${form.error || nothing}</p>
      <p id="password-hint" class="hint">${t.session.passwordHint(PASSWORD_LENGTH)}</p>
    </div>
    ${rememberBox()}
    <button type="submit" ?disabled=${form.isBusy}>${t.session.setPassword}</button>
    <button type="button" class="quiet" @click=${() => location.reload()}>${t.common.cancel}</button>
  </form>`;
}

// Without a provider, a proxy has already signed the user in, and reloading opens the dashboard.
const signOnInstead = () => html`<p class="notice">${t.singleSignOn.invitation(email)}</p>
  ${provider ? signOnForm() : html`<button type="button" @click=${() => location.reload()}>${t.session.signIn}</button>`}`;

const title = () => (isSsoOnly ? t.session.signIn : t.session.choosePassword);

/** Choosing a language reloads the page, which then needs the invitation again. */
const footer = () => (currentInterruption() ? nothing : languageMenu(() => history.replaceState(null, '', fragment)));

export const invitationView = {
  title,
  render: () => form.codePage() ?? signInPage(title(), isSsoOnly ? signOnInstead() : fields(), footer()),
};
