import { afterDrawing } from './redraw.js';

/**
 * Focuses an element after the next render.
 * @param {string} selector
 */
export function focusOn(selector) {
  afterDrawing(() => /** @type {HTMLElement | null} */ (document.querySelector(selector))?.focus());
}
