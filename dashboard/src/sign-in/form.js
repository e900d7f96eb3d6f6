// The parts that the sign-in page and the invitation page share.

import { html, nothing } from '../lib/lit-html.js';
import { Problem } from '../api/client.js';
import { brand, brandText } from '../ui/brand.js';
import { focusOn } from '../ui/focus.js';
import { lazy } from '../lazy.js';
import { redraw } from '../ui/redraw.js';
import { completeSignIn, currentInterruption, signIn } from '../api/session.js';
import { t } from '../texts.js';
import { readableHost } from '../urls/international.js';

/** The state of a form that starts a session. */
export class SignInForm {
  error = '';
  isBusy = false;

  /** The type of the problem with which the server has refused the last attempt. */
  problem = '';

  #isSubmitting = false;
  #isReloading = false;

  /**
   * Handles a submission, unless an earlier one is under way or has already signed the user in. Invitations and
   * codes work only once, and the button is not disabled until the next frame.
   *
   * @param {SubmitEvent} event
   * @param {(form: HTMLFormElement) => Promise<void>} handle
   */
  async submitOnce(event, handle) {
    event.preventDefault();
    if (this.#isSubmitting || this.#isReloading) {
      return;
    }
    this.#isSubmitting = true;
    try {
      await handle(/** @type {HTMLFormElement} */ (event.target));
    } finally {
      this.#isSubmitting = false;
    }
  }

  /**
   * @param {import('../api/session.js').Credentials} credentials
   * @param {string} refusal the error to show if the server rejects the credentials
   */
  async attempt(credentials, refusal) {
    this.isBusy = true;
    this.error = '';
    this.problem = '';
    redraw();
    try {
      await signIn(credentials);
    } catch (problem) {
      this.problem = problem instanceof Problem ? problem.type : '';
      this.error = problem instanceof Problem ? explain(problem, refusal) : t.common.offline;
    }
    this.isBusy = false;
    redraw();
  }

  /**
   * Signs in and opens the dashboard. If that fails, the form's password field gets the focus.
   *
   * @param {HTMLFormElement} form
   * @param {(data: FormData) => import('../api/session.js').Credentials} read
   * @param {string} refusal
   */
  async send(form, read, refusal) {
    await this.attempt(read(new FormData(form)), refusal);
    if (this.error) {
      /** @type {HTMLInputElement} */ (form.querySelector('[type=password], #code')).focus();
    } else {
      this.#isReloading = !currentInterruption();
      await completeSignIn();
    }
  }
}

/** A form whose password may have to be followed by a code, or by the setup of two-factor authentication. */
export class PasswordForm extends SignInForm {
  /** The accepted credentials that still need a code. @type {import('../api/session.js').PasswordCredentials | null} */
  #pending = null;

  #refusal = '';
  #usesRecoveryCode = false;

  /**
   * @param {SubmitEvent} event
   * @param {(data: FormData) => {email: string} | {invitation: string}} identify
   * @param {string} refusal
   */
  async submitPassword(event, identify, refusal) {
    await this.submitOnce(event, async (form) => {
      const data = new FormData(form);
      const credentials = { ...identify(data), password: String(data.get('password')), remember: data.has('remember') };
      await this.send(form, () => credentials, refusal);
      if (this.problem === 'code-required') {
        this.#pending = credentials;
        this.#refusal = refusal;
        this.#askForCode(false);
      } else if (this.problem === 'two-factor-setup-required') {
        await this.#setUp(String(data.get('email')).trim(), credentials);
      }
    });
  }

  #askForCode(/** @type {boolean} */ usesRecoveryCode) {
    this.#usesRecoveryCode = usesRecoveryCode;
    this.error = '';
    focusOn('#code');
  }

  async #setUp(/** @type {string} */ email, /** @type {{password: string, remember: boolean}} */ credentials) {
    this.error = '';
    try {
      const { runRequiredSetup } = await lazy(() => import('../settings/two-factor.js'));
      await runRequiredSetup(email, credentials);
      await completeSignIn();
    } catch (error) {
      this.error = /** @type {Error} */ (error).message;
      redraw();
    }
  }

  /** Renders the page that asks for the code, or returns null if none is needed. */
  codePage() {
    const pending = this.#pending;
    if (!pending) {
      return null;
    }
    const texts = t.twoFactor;
    const isRecovery = this.#usesRecoveryCode;
    const submit = (/** @type {SubmitEvent} */ event) =>
      this.submitOnce(event, async (element) => {
        await this.send(element, (data) => ({ ...pending, code: String(data.get('code')) }), this.#refusal);
        if (!this.error) {
          this.#pending = null;
        }
      });
    const cancel = () => {
      this.#pending = null;
      this.error = '';
      focusOn('#password');
    };
    const form = html`<form @submit=${submit}>
      <div class="field">
        <label for="code">${isRecovery ? texts.recoveryCode : texts.code}</label>
        <input id="code" name="code" required inputmode=${isRecovery ? 'text' : 'numeric'} autocomplete=${isRecovery ? 'off' : 'one-time-code'}
          autocapitalize="none" spellcheck="false" aria-describedby="code-error code-hint">
        <p id="code-error" class="error" role="alert">${this.error || nothing}</p>
        <p id="code-hint" class="hint">${isRecovery ? texts.recoveryHint : texts.codeHint}</p>
      </div>
      <button type="submit" ?disabled=${this.isBusy}>${texts.verify}</button>
      <button type="reset" class="quiet" @click=${() => this.#askForCode(!isRecovery)}>${isRecovery ? texts.useApp : texts.useRecoveryCode}</button>
      <button type="button" class="quiet" @click=${() => (currentInterruption() ? cancel() : location.reload())}>${t.common.cancel}</button>
    </form>`;
    return signInPage(texts.title, form);
  }
}

const explain = (/** @type {Problem} */ problem, /** @type {string} */ refusal) =>
  problem.errors['password'] ??
  (problem.type === 'unauthenticated' || problem.status === 422 ? refusal : problem.message);

let isRemembered = true;

function remember(/** @type {Event} */ event) {
  isRemembered = /** @type {HTMLInputElement} */ (event.target).checked;
  redraw();
}

/** A page with single sign-on has two of these boxes, which share their state. */
export const rememberBox = () =>
  html`<label class="choice"><input type="checkbox" name="remember" .checked=${isRemembered} @change=${remember}>${t.session.remember}</label>`;

/**
 * @param {string} title
 * @param {unknown} content
 * @param {unknown} [footer]
 */
export const signInPage = (title, content, footer = nothing) => html`<main id="main" class="sign-in">
  <p class="brand">${brand()}</p>
  <div class="card">
    <h1>${title}</h1>
    <p class="hint">${t.session.server(readableHost(location.host))}</p>
    ${content}
  </div>
  ${footer}
  ${brandText()}
</main>`;
