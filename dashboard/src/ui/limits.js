// A control that the user's role or a cluster does not allow stays on the page, and says why when it is used.

import { mayChange } from '../api/ownership.js';
import { may } from '../api/session.js';
import { lazy } from '../lazy.js';
import { html } from '../lib/lit-html.js';
import { t } from '../texts.js';
import { icon } from './icons.js';
import { toastError } from './toasts.js';

/** @typedef {string | (() => string)} Limit the reason, or '' for none. A function can use texts that load later. */

export const scopeLimit = (/** @type {Parameters<typeof may>[0]} */ scope) => (may(scope) ? '' : () => t.limits[scope]);

export const changeLimit = (/** @type {Api.Link} */ link) =>
  scopeLimit('write') || (mayChange(link) ? '' : () => t.limits.notOwner);

export const explain = (/** @type {Limit} */ limit) =>
  lazy(() => import('./limit-dialog.js')).then(({ showLimit }) => showLimit(limit), toastError);

export const attempt = (/** @type {Limit} */ limit, /** @type {() => unknown} */ action) =>
  limit ? explain(limit) : action();

export const lockedButton = (/** @type {Limit} */ limit, /** @type {string} */ label) =>
  html`<button type="button" class="quiet locked" @click=${() => explain(limit)}>${icon('lock')}<span>${label}</span></button>`;

/** @param {Limit} limit @param {string} label @param {unknown} control */
export const unlessLimited = (limit, label, control) => (limit ? lockedButton(limit, label) : control);
