// A dialog with a form that the server validates. Each error appears next to its field, and the first invalid field
// gets the focus.

import { html, nothing } from '../lib/lit-html.js';
import { Problem } from '../api/client.js';
import { PASSWORD_LENGTH } from '../api/session.js';
import { openDialog } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { hasSeveralUrls } from '../urls/parse.js';

/** Rejects a form before it is sent. */
export class InvalidField extends Error {
  constructor(/** @type {string} */ field, /** @type {string} */ message) {
    super(message);
    this.errors = { [field]: message };
  }
}

/** Keeps a form open without an error, after the user has declined a confirmation. */
export class Declined extends Error {}

/** Rejects a field that contains several URLs, which the server would accept as one URL with encoded spaces. */
function requireSingleUrls(/** @type {HTMLFormElement} */ form) {
  const field = [...form.querySelectorAll('input')].find(
    ({ inputMode, value }) => inputMode === 'url' && hasSeveralUrls(value),
  );
  if (field) {
    throw new InvalidField(field.name, t.common.oneUrl);
  }
}

export const textOf = (/** @type {FormData} */ data, /** @type {string} */ name) => String(data.get(name) ?? '').trim();

/**
 * Renders a checkbox with its hint.
 *
 * @param {string} name
 * @param {string} label
 * @param {{value?: string, hint?: string, isChecked?: boolean, isDisabled?: boolean, isInvalid?: boolean}} [more]
 */
export const checkbox = (
  name,
  label,
  { value, hint, isChecked, isDisabled, isInvalid } = {},
) => html`<label class="choice">
  <input type="checkbox" name=${name} value=${value ?? nothing} ?checked=${isChecked} ?disabled=${isDisabled}
    aria-invalid=${isInvalid ? 'true' : nothing}>
  <span>${label}${hint ? html`<small class="hint">${hint}</small>` : nothing}</span>
</label>`;

export class Form {
  /** @type {Record<string, string>} errors by field name */
  errors = {};

  /** The values after the user's last change, for fields that depend on others. It is empty until then. */
  data = new FormData();

  /** An error that does not belong to a single field. */
  #problem = '';

  #isBusy = false;

  /**
   * Shows the form until it has been sent successfully or the user dismisses it.
   *
   * @template T
   * @param {object} how
   * @param {string} how.title
   * @param {string | (() => string)} how.action the label of the submit button
   * @param {(form: Form) => unknown} how.fields
   * @param {(data: FormData) => Promise<T>} how.send
   * @returns {Promise<T | null>} the result of send, or null if the form was dismissed
   */
  static open({ title, action, fields, send }) {
    const form = new Form();
    return openDialog(
      title,
      (/** @type {(result: T | null) => void} */ close) => html`<form class="settings-form"
        @change=${(/** @type {Event} */ event) => form.#read(event)}
        @submit=${(/** @type {SubmitEvent} */ event) => form.#submit(event, async (data) => close(await send(data)))}>
        ${fields(form)}
        <p class="error" role="alert">${form.#problem || nothing}</p>
        <div class="actions">
          <button type="button" class="quiet" @click=${() => close(null)}>${t.common.cancel}</button>
          <button type="submit" ?disabled=${form.#isBusy}>${typeof action === 'string' ? action : action()}</button>
        </div>
      </form>`,
    );
  }

  #read(/** @type {Event} */ event) {
    this.data = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    redraw();
  }

  async #submit(/** @type {SubmitEvent} */ event, /** @type {(data: FormData) => Promise<void>} */ send) {
    event.preventDefault();
    if (this.#isBusy) {
      return;
    }
    const element = /** @type {HTMLFormElement} */ (event.target);
    this.errors = {};
    this.#problem = '';
    this.#isBusy = true;
    redraw();
    try {
      requireSingleUrls(element);
      await send(new FormData(element));
    } catch (error) {
      this.#show(error, element);
    } finally {
      this.#isBusy = false;
      redraw();
    }
  }

  #show(/** @type {unknown} */ error, /** @type {HTMLFormElement} */ element) {
    if (error instanceof Declined) {
      focusOn('.settings-form [type=submit]');
      return;
    }
    if (!(error instanceof Problem || error instanceof InvalidField)) {
      throw error;
    }
    const fields = Object.keys(error.errors);
    if (fields.length > 0 && fields.every((field) => element.elements.namedItem(field))) {
      this.errors = error.errors;
      // An invalid field must be visible to get the focus.
      fields.forEach((field) => element.querySelector(`details:has([name="${field}"])`)?.setAttribute('open', ''));
      focusOn('.settings-form [aria-invalid=true]:enabled');
    } else {
      this.#problem = error.message;
    }
  }

  /** Renders the error and the hint of a field, with the IDs NAME-error and NAME-hint. */
  notes(/** @type {string} */ name, hint = '') {
    return html`<p class="error" id="${name}-error">${this.errors[name] ?? nothing}</p>
      <p class="hint" id="${name}-hint">${hint || nothing}</p>`;
  }

  /**
   * Renders a labelled input with its hint and error. The server checks the length, because maxlength counts UTF-16
   * units.
   *
   * @param {string} name the field name in the API
   * @param {string} label
   * @param {object} [more]
   * @param {string} [more.hint]
   * @param {string} [more.placeholder]
   * @param {string} [more.type]
   * @param {string} [more.keyboard] the inputmode
   * @param {string} [more.autocomplete]
   * @param {string | null | undefined} [more.value] the initial value
   * @param {boolean} [more.isRequired]
   */
  input(
    name,
    label,
    { hint, placeholder, type = 'text', keyboard, autocomplete = 'off', value, isRequired = false } = {},
  ) {
    return html`<div class="field">
      <label for=${name}>${label}</label>
      <input id=${name} name=${name} type=${type} value=${value ?? ''} placeholder=${placeholder ?? nothing} ?required=${isRequired}
        inputmode=${keyboard ?? nothing} min=${type === 'number' ? 1 : nothing}
        autocomplete=${autocomplete} spellcheck="false" autocapitalize="none"
        aria-invalid=${name in this.errors ? 'true' : nothing} aria-describedby="${name}-error ${name}-hint">
      ${this.notes(name, hint)}
    </div>`;
  }

  newPassword(/** @type {string} */ name, /** @type {string} */ label) {
    const hint = t.session.passwordHint(PASSWORD_LENGTH);
    return this.input(name, label, { type: 'password', autocomplete: 'new-password', hint, isRequired: true });
  }

  /**
   * Renders a labelled text area for the content of a file, with its hint and error.
   *
   * @param {string} name the field name in the API
   * @param {string} label
   * @param {{hint: string, value: string | null | undefined}} more
   */
  code(name, label, { hint, value }) {
    return html`<div class="field">
      <label for=${name}>${label}</label>
      <textarea class="code" id=${name} name=${name} rows="5" .value=${value ?? ''} spellcheck="false" autocapitalize="none"
        aria-invalid=${name in this.errors ? 'true' : nothing} aria-describedby="${name}-error ${name}-hint"></textarea>
      ${this.notes(name, hint)}
    </div>`;
  }
}
