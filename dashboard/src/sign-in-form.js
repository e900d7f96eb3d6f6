// The parts that the sign-in page and the invitation page share.

import { html } from './lib/lit-html.js';
import { Problem } from './api.js';
import { brand } from './brand.js';
import { redraw } from './redraw.js';
import { signIn } from './session.js';
import { t } from './texts.js';

export const PASSWORD_LENGTH = { min: 12, max: 256 };

/** The state of a form that starts a session. */
export class SignInForm {
  error = '';
  isBusy = false;

  /**
   * @param {import('./session.js').Credentials} credentials
   * @param {string} refusal the error to show if the server rejects the credentials
   */
  async attempt(credentials, refusal) {
    this.isBusy = true;
    this.error = '';
    redraw();
    try {
      await signIn(credentials);
    } catch (problem) {
      this.error = problem instanceof Problem ? explain(problem, refusal) : t.common.offline;
    }
    this.isBusy = false;
    redraw();
  }

  /**
   * Signs in and opens the dashboard. If that fails, the form's password field gets the focus.
   *
   * @param {SubmitEvent} event
   * @param {(data: FormData) => import('./session.js').Credentials} read
   * @param {string} refusal
   */
  async submit(event, read, refusal) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    await this.attempt(read(new FormData(form)), refusal);
    if (this.error) {
      /** @type {HTMLInputElement} */ (form.querySelector('[type=password]')).focus();
    } else {
      location.reload();
    }
  }
}

const explain = (/** @type {Problem} */ problem, /** @type {string} */ refusal) =>
  problem.errors['password'] ?? ([401, 422].includes(problem.status) ? refusal : problem.message);

export const passwordOf = (/** @type {FormData} */ data) => ({ password: String(data.get('password')), remember: data.has('remember') });

export const rememberBox = () => html`<label class="choice"><input type="checkbox" name="remember">${t.session.remember}</label>`;

/**
 * @param {string} title
 * @param {unknown} content
 * @param {unknown} footer
 */
export const signInPage = (title, content, footer) => html`<main id="main" class="sign-in">
  <p class="brand">${brand()}</p>
  <div class="card">
    <h1>${title}</h1>
    <p class="hint">${t.session.server(location.host)}</p>
    ${content}
  </div>
  ${footer}
</main>`;
