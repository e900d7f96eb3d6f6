// Toast notifications at the bottom of the screen, optionally with an Undo button.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from './icons.js';
import { redraw } from './redraw.js';
import { markStale } from '../api/stale.js';
import { t } from '../texts.js';

const SHOWN_MILLIS = 8_000;

/**
 * @typedef {object} Toast
 * @property {string} text
 * @property {(() => unknown) | undefined} undo
 * @property {boolean} isError
 */

/** @type {Toast[]} */
let toasts = [];

/**
 * Shows a toast, and returns a function that hides it. It stays visible while it is hovered or focused.
 *
 * @param {string} text
 * @param {{undo?: () => unknown, isError?: boolean}} [more]
 */
export function toast(text, { undo, isError = false } = {}) {
  const shown = { text, undo, isError };
  toasts = [...toasts.slice(-2), shown];
  redraw();
  const leave = () => (document.querySelector('.toasts:is(:hover, :focus-within)') ? later() : remove(shown));
  const later = () => setTimeout(leave, SHOWN_MILLIS);
  later();
  return () => remove(shown);
}

export function toastError(/** @type {unknown} */ error) {
  toast(error instanceof Error && error.message ? error.message : t.common.offline, { isError: true });
}

function remove(/** @type {Toast} */ shown) {
  toasts = toasts.filter((each) => each !== shown);
  redraw();
}

async function runUndo(/** @type {Toast} */ shown) {
  remove(shown);
  try {
    await shown.undo?.();
  } catch (error) {
    toastError(error);
  }
  // The undo may have been triggered from a toast that another view created, so reload the current view.
  markStale();
}

export const toastRegion = () => html`<div class="toasts" role="status" aria-live="polite">
  ${toasts.map(
    (each) => html`<div class=${each.isError ? 'toast error' : 'toast'}>
      <span>${each.text}</span>
      ${each.undo ? html`<button type="button" class="quiet" @click=${() => runUndo(each)}>${t.common.undo}</button>` : nothing}
      <button type="button" class="bare" aria-label=${t.common.close} @click=${() => remove(each)}>${icon('close')}</button>
    </div>`,
  )}
</div>`;
