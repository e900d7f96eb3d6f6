// The page that an invitation link or a password reset link opens. The user chooses a password and is signed in.

import { html, nothing } from '../lib/lit-html.js';
import { callJson } from '../api/client.js';
import { focusOn } from '../ui/focus.js';
import { currentInterruption, currentUser, isSsoOnly, PASSWORD_LENGTH } from '../api/session.js';
import { PasswordForm, rememberBox, signInPage } from './form.js';
import { provider, signOnForm } from './single-sign-on.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { languageMenu } from '../ui/language-menu.js';

/** The tab stores the fragment of its invitation, which a reload would otherwise lose. */
const STORED = 'goto-invitation';

let isUsed = false;
let fragment = '';
let token = '';
let email = '';
let form = new PasswordForm();

export const hasInvitation = () => token !== '';

export function forgetInvitation() {
  token = fragment = '';
  sessionStorage.removeItem(STORED);
}

function leave() {
  sessionStorage.removeItem(STORED);
  location.reload();
}

/** Returns true if in doubt, because setting the password checks again. */
const isValid = async (/** @type {string} */ invitation) =>
  isSsoOnly ||
  (await callJson('POST', 'session/invitation-check', { body: { invitation } }).catch(() => ({ valid: true }))).valid;

async function open(/** @type {string} */ hash) {
  const parameters = new URLSearchParams(hash.slice(1));
  const found = parameters.get('invitation') ?? '';
  [fragment, token, email, isUsed] = [hash, found, parameters.get('email') ?? '', false];
  form = new PasswordForm();
  focusOn('#password');
  if (!(await isValid(found)) && token === found && !form.isBusy) {
    isUsed = true;
    redraw();
  }
}

/** Moves the invitation out of the URL, so that its token does not stay in the browser history. */
async function takeInvitation() {
  const { hash } = location;
  if (/^#invitation=[^&]/.test(hash)) {
    history.replaceState(null, '', '#/');
    if (!isSsoOnly) {
      sessionStorage.setItem(STORED, hash);
    }
    await open(hash);
  }
}

/** Opens the invitation in the URL, or the one that was open before a reload, unless that has just been accepted. */
export async function loadInvitation() {
  const stored = location.hash === '#/' && sessionStorage.getItem(STORED);
  if (!stored) {
    forgetInvitation();
    return takeInvitation();
  }
  await open(stored);
  if (isUsed) {
    forgetInvitation();
  }
}

addEventListener('hashchange', () => void takeInvitation());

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
    <button type="button" class="quiet" @click=${leave}>${t.common.cancel}</button>
  </form>`;
}

// Without a provider, a proxy has already signed the user in, and reloading opens the dashboard.
const signOnInstead = () => html`<p class="notice">${t.singleSignOn.invitation(email)}</p>
  ${provider ? signOnForm() : html`<button type="button" @click=${() => location.reload()}>${t.session.signIn}</button>`}`;

const usedNotice = () => html`<p class="notice" role="alert">${t.session.invitationUsed}</p>
  <button type="button" @click=${leave}>${currentUser() ? t.common.close : t.session.signIn}</button>`;

const title = () => (isSsoOnly || isUsed ? t.session.signIn : t.session.choosePassword);

/** Choosing a language reloads the page, which then needs the invitation again. */
const footer = () => (currentInterruption() ? nothing : languageMenu(() => history.replaceState(null, '', fragment)));

export const invitationView = {
  title,
  render: () =>
    form.codePage() ?? signInPage(title(), isSsoOnly ? signOnInstead() : isUsed ? usedNotice() : fields(), footer()),
};
