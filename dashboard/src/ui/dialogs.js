// Modal dialogs. The native dialog element traps the focus and restores it afterwards.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from './icons.js';
import { onRedraw } from './redraw.js';
import { render } from './render.js';
import { t } from '../texts.js';

/** @typedef {import('../lib/lit-html.js').TemplateResult} Template */

let opened = 0;

/** The open dialogs, from the bottom one up. Each function hides its dialog, and returns one that shows it again. */
const hiders = /** @type {Set<() => () => void>} */ (new Set());

/** Takes all dialogs out of the document without ending them, and returns a function that puts them back. */
export function hideDialogs() {
  const shows = [...hiders].reverse().map((hide) => hide());
  return () => shows.toReversed().forEach((show) => show());
}

/**
 * Shows a dialog. It closes when the user navigates to another view.
 *
 * @template T
 * @param {string} title
 * @param {(close: (result: T | null) => void) => Template} content rendered again whenever the page is
 * @param {{isWide?: boolean}} [how]
 * @returns {Promise<T | null>} the argument of close, or null if the user dismissed the dialog
 */
export function openDialog(title, content, { isWide = false } = {}) {
  const dialog = document.createElement('dialog');
  const titleId = `dialog-title-${++opened}`;
  dialog.setAttribute('aria-labelledby', titleId);
  dialog.classList.toggle('wide', isWide);
  /** @type {T | null} */
  let result = null;
  let isHidden = false;
  let isClosed = false;
  const close = (/** @type {T | null} */ value) => {
    result = value;
    isClosed = true;
    dialog.close();
  };
  const dismiss = () => isHidden || close(null);
  const show = () => {
    document.body.append(dialog);
    dialog.showModal();
  };
  const hide = () => {
    dialog.close();
    // Closing has returned the focus to the element that opened the dialog.
    const opener = /** @type {HTMLElement | null} */ (document.activeElement);
    isHidden = true;
    dialog.remove();
    return () => {
      isHidden = false;
      opener?.focus({ preventScroll: true });
      show();
      if (isClosed) {
        dialog.close();
      }
    };
  };
  // The close button comes last, so that the first field gets the focus.
  const draw = () =>
    render(
      html`<h2 id=${titleId}>${title}</h2>${content(close)}
        <button type="button" class="bare icon-only dismiss" aria-label=${t.common.closeDialog} @click=${dismiss}>${icon('close')}</button>`,
      dialog,
    );
  draw();
  const stopDrawing = onRedraw(draw);
  addEventListener('popstate', dismiss);
  hiders.add(hide);
  show();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      if (isHidden || dialog.open) {
        return;
      }
      hiders.delete(hide);
      stopDrawing();
      removeEventListener('popstate', dismiss);
      dialog.remove();
      resolve(result);
    });
  });
}

/**
 * Asks the user to confirm an action that cannot be undone.
 *
 * @param {string} title such as "Permanently delete docs?"
 * @param {string} text the consequences of the action
 * @param {string} action the label of the confirm button
 * @param {unknown} [more] follows the text
 * @returns {Promise<boolean>}
 */
export async function confirm(title, text, action, more = nothing) {
  const choice = await openDialog(
    title,
    (/** @type {(result: boolean | null) => void} */ close) => html`<p>${text}</p>${more}
      <div class="actions">
        <button type="button" class="quiet" autofocus @click=${() => close(false)}>${t.common.cancel}</button>
        <button type="button" class="danger" @click=${() => close(true)}>${action}</button>
      </div>`,
  );
  return choice === true;
}
