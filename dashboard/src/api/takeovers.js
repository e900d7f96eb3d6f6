// Asks the server which published URLs a change would take over, and lets the user decide before it is saved.

import { call, Problem, warningsOf } from './client.js';
import { openDialog } from '../ui/dialogs.js';
import { html, nothing } from '../lib/lit-html.js';
import { t } from '../texts.js';

/** @typedef {import('./client.js').Warning} Warning */

const SHOWN = 10;

export const isTakeover = (/** @type {Warning} */ { code }) => code.startsWith('hides-');

/**
 * Sends a request as a dry run, and returns its takeovers. Throws a Problem if the server would refuse the request.
 *
 * @param {'POST' | 'PATCH'} method
 * @param {'links' | Api.Path<'links/{shortCode}'>} where
 * @param {{query?: {domain: string | null}, body: object}} request
 * @returns {Promise<Warning[]>}
 */
export async function dryRun(method, where, { query, body }) {
  const response = await call(method, where, { query: { ...query, dryRun: true }, body, hidesWarnings: true });
  await response.text(); // An unread body would keep the request open.
  return warningsOf(response).filter(isTakeover);
}

/**
 * Returns the takeovers of a request, or null if its dry run failed, in which case the real request reports the error.
 *
 * @param {Parameters<typeof dryRun>} request
 */
export async function findTakeovers(...request) {
  try {
    return await dryRun(...request);
  } catch (error) {
    if (error instanceof Problem) {
      return null;
    }
    throw error;
  }
}

/** Describes a takeover. The message has its URL and the other link's, each before a punctuation mark. */
export function describeTakeover(/** @type {Warning} */ { message }) {
  const [url = '', other = ''] = [...message.matchAll(/https?:\/\/(\S+)[,.]/g)].map(([, text = '']) => decodeURI(text));
  return t.common.takeover.text(url, other);
}

/** Asks whether to take over these URLs, and returns true at once if there are none. */
export async function confirmTakeovers(/** @type {Warning[]} */ warnings) {
  if (warnings.length === 0) {
    return true;
  }
  const texts = t.common.takeover;
  const choice = await openDialog(
    texts.title(warnings.length),
    (/** @type {(result: boolean | null) => void} */ close) => html`<ul class="takeovers">
        ${warnings.slice(0, SHOWN).map((warning) => html`<li>${describeTakeover(warning)}</li>`)}
        ${warnings.length > SHOWN ? html`<li>${t.links.andMore(warnings.length - SHOWN)}</li>` : nothing}
      </ul>
      <p>${texts.consequence}</p>
      <div class="actions">
        <button type="button" class="quiet" autofocus @click=${() => close(false)}>${t.common.cancel}</button>
        <button type="button" class="danger" @click=${() => close(true)}>${texts.action}</button>
      </div>`,
  );
  return choice === true;
}
