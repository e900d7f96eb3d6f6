// A control that the user's role does not allow stays on the page, and says why when it is used.

import { lazy } from '../lazy.js';
import { html } from '../lib/lit-html.js';
import { icon } from './icons.js';
import { toastError } from './toasts.js';

/** @typedef {import('../api/permissions.js').Limit} Limit */

export const explain = (/** @type {Limit} */ limit) =>
  lazy(() => import('./limit-dialog.js')).then(({ showLimit }) => showLimit(limit), toastError);

export const lockedButton = (/** @type {Limit} */ limit, /** @type {string} */ label) =>
  html`<button type="button" class="quiet locked" @click=${() => explain(limit)}>${icon('lock')}<span>${label}</span></button>`;

/** @param {Limit} limit @param {string} label @param {unknown} control */
export const unlessLimited = (limit, label, control) => (limit ? lockedButton(limit, label) : control);
