// Sign-in through the OpenID Connect provider. The server reports a failure in the fragment of the dashboard's URL.

import { html, nothing } from '../lib/lit-html.js';
import { BASE_PATH } from '../base-path.js';
import { currentInterruption, currentUser, isSsoOnly } from '../api/session.js';
import { rememberBox } from './form.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';

/** The provider's name, or an empty string if there is none. */
export const provider = document.body.dataset['provider'] ?? '';

let error = '';

/** The page outside the dashboard that a failed sign-in was meant to open. */
let returnPath = '';

/** Whether a text, which anyone can put into the fragment, is a path of this server. */
function isOwnPage(/** @type {string} */ path) {
  return /^\/(?![/\\])[!-~]*$/.test(path) && new URL(path, location.href).pathname.startsWith(`${BASE_PATH}/`);
}

/** Moves the failure from the URL into memory, and restores the page that the user came from. */
export function takeSignOnError() {
  if (!provider || !location.hash.startsWith('#sso-error=')) {
    return;
  }
  const parameters = new URLSearchParams(location.hash.slice(1));
  const texts = t.singleSignOn.errors;
  error = Object.entries(texts).find(([reason]) => reason === parameters.get('sso-error'))?.[1] ?? texts.invalid;
  if (isSsoOnly && parameters.get('sso-error') === 'email-taken') {
    error = t.singleSignOn.notInvited;
  }
  const from = parameters.get('return') ?? '';
  const isView = from.startsWith(`${location.pathname}#/`);
  history.replaceState(null, '', isView ? from : '#/');
  returnPath = isView || from === location.pathname ? '' : from;
  if (currentUser() && parameters.get('sso-error') === 'expired' && isOwnPage(returnPath)) {
    location.replace(returnPath); // Another tab has signed in meanwhile.
  } else if (currentUser()) {
    toast(error, { isError: true });
    error = '';
  }
}

/** The fragment of a tab that was opened only to sign in. It names the host on which the first tab is waiting. */
const SIGNED_IN = '#signed-in=';

export const signInTabUrl = () => location.pathname + SIGNED_IN + location.host;

/** Closes such a tab. The waiting tab has been told about the session, unless it is on another host. */
export function closeSignOnTab() {
  const { hash, host } = location;
  if (hash.startsWith(SIGNED_IN)) {
    history.replaceState(null, '', '#/');
    if (currentUser() && hash === SIGNED_IN + host) {
      window.close();
    }
  }
}

// The Content Security Policy does not let a form's submission redirect to another site.
function submit(/** @type {SubmitEvent} */ event) {
  event.preventDefault();
  const interruption = currentInterruption();
  const here = location.pathname + location.search + location.hash;
  const query = new URLSearchParams({
    return: interruption ? signInTabUrl() : returnPath || here,
    remember: String(new FormData(/** @type {HTMLFormElement} */ (event.target)).has('remember')),
  });
  const start = `${BASE_PATH}/-/oidc/start?${query}`;
  if (interruption) {
    // Leaving the page would lose its input.
    interruption.isSigningIn = true;
    window.open(start, '_blank', 'noopener');
  } else {
    location.assign(start);
  }
}

export const signOnForm = () =>
  provider
    ? html`<form @submit=${submit}>
        ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
        <button type="submit">${t.singleSignOn.signIn(provider)}</button>
        ${currentInterruption() ? html`<p class="hint">${t.singleSignOn.newTab}</p>` : nothing}
        ${rememberBox()}
      </form>`
    : nothing;
