// Shows what an action will affect, as the server's dry run of that action reports it.

import { html, nothing } from '../lib/lit-html.js';
import { confirm } from '../ui/dialogs.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';

/** @typedef {Api.Effect} Effect */

export const DRY_RUN = { dryRun: true };

function group(/** @type {Effect} */ { type, count, items }) {
  /** @type {Record<string, string>} */
  const headings = t.effects.types;
  return html`<h3>${headings[type] ?? type}</h3>
    <ul>
      ${items.map(({ name }) => html`<li><bdi translate="no">${name}</bdi></li>`)}
      ${count > items.length ? html`<li class="soft">${t.effects.hidden(count - items.length)}</li>` : nothing}
    </ul>`;
}

/** Renders the effects. The list can get the focus, because a long one scrolls. */
export const effectList = (/** @type {Effect[]} */ effects, hasChanged = false) => html`
  ${hasChanged ? html`<p class="notice warning" role="alert">${icon('warning')}${t.effects.changed}</p>` : nothing}
  ${effects.length > 0 ? html`<section class="effects" tabindex="0" aria-label=${t.effects.title}>${effects.map(group)}</section>` : nothing}`;

/** Returns whether a list has an effect that the user has not seen. */
export const hasNewEffect = (/** @type {Effect[]} */ effects, /** @type {Effect[]} */ seen) =>
  effects.some((effect) => !JSON.stringify(seen).includes(JSON.stringify(effect)));

/**
 * Asks the user to confirm an action with its effects, and asks again if those have changed in the meantime.
 *
 * @param {object} how
 * @param {string} how.title
 * @param {string} how.text
 * @param {string} how.action the label of the confirm button
 * @param {() => Promise<{effects?: Effect[]} | null>} how.dryRun
 * @param {boolean} [how.hasUndo] whether an action without effects needs no confirmation
 * @param {(error: unknown) => void} [how.onError]
 * @returns {Promise<Effect[] | null>} the effects, or null if the user declined or the server refused the action
 */
export async function confirmEffects({ title, text, action, dryRun, hasUndo = false, onError = toastError }) {
  /** @type {Effect[] | null} */
  let seen = null;
  try {
    for (;;) {
      const effects = (await dryRun())?.effects ?? [];
      if ((seen || hasUndo) && !hasNewEffect(effects, seen ?? [])) {
        return effects;
      }
      if (!(await confirm(title, text, action, effectList(effects, seen !== null)))) {
        return null;
      }
      seen = effects;
    }
  } catch (error) {
    onError(error);
    return null;
  }
}
