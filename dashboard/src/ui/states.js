// The loading, error and empty states of a view.

import { html, nothing } from '../lib/lit-html.js';
import { Problem } from '../api/client.js';
import { iconTile } from './labels.js';
import { isTranslated, t } from '../texts.js';

/** @typedef {import('../lib/lit-html.js').TemplateResult} Template */

export const loading = () => html`<p class="state" role="status"><span class="spinner"></span>${t.common.loading}</p>`;

/**
 * Offers the server's English messages beside a translation, which is less detailed. English users see them directly.
 *
 * @param {(string | null | undefined)[]} originals
 */
export function technicalDetails(...originals) {
  const lines = originals.filter((each) => each);
  return isTranslated && lines.length > 0
    ? html`<details class="technical"><summary>${t.problems.details}</summary>${lines.map((line) => html`<p lang="en">${line}</p>`)}</details>`
    : nothing;
}

/**
 * Renders an error, with an optional retry button.
 *
 * @param {unknown} error a {@link Problem}; any other error is a bug, and is shown too
 * @param {() => void} [retry]
 * @returns {Template}
 */
export function failed(error, retry) {
  const isKnown = error instanceof Problem;
  const title =
    isKnown && error.isOffline
      ? t.common.offline
      : isKnown && error.status === 403
        ? t.common.forbidden
        : t.common.failed;
  const message = error instanceof Error ? error.message : String(error);
  const hasMessage = message !== title && (isKnown || !isTranslated);
  return html`<div class="state" role="alert">
    ${iconTile('warning')}
    <p><strong>${title}</strong></p>
    ${hasMessage ? html`<p>${message}</p>` : nothing}
    ${technicalDetails(isKnown ? (error.original === message ? '' : error.original) : message)}
    ${retry ? html`<button type="button" class="quiet" @click=${retry}>${t.common.retry}</button>` : nothing}
  </div>`;
}

/**
 * @param {string} title
 * @param {unknown} [more] a suggested next step
 * @param {import('./icons.js').IconName} [picture]
 * @returns {Template}
 */
export const empty = (title, more = nothing, picture = 'info') =>
  html`<div class="state">${iconTile(picture)}<p><strong>${title}</strong></p>${more}</div>`;
