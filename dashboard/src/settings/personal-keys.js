// The list of a user's personal API keys, for the user and for administrators.

import { html } from '../lib/lit-html.js';
import { callJson, path } from '../api/client.js';
import { confirm } from '../ui/dialogs.js';
import { t } from '../texts.js';
import { facts, item, items } from './cards.js';
import { lastUse, limitsOf, scopeBadges } from './permissions.js';
import { showOutcome } from './outcome.js';

/** @typedef {Api.PersonalKey} PersonalKey */

/**
 * @param {PersonalKey[]} keys
 * @param {number | null} owner the number of the keys' user, or null for the signed-in user
 * @param {() => Promise<void>} reload called after a key was revoked
 * @param {(id: string) => void} [onRevoked]
 */
export function personalKeys(keys, owner, reload, onRevoked) {
  const texts = t.settings.apiKeys;

  async function revoke(/** @type {PersonalKey} */ { id, name }) {
    if (await confirm(texts.revokeTitle(name), texts.revokeText, texts.revoke)) {
      const where = owner === null ? path('account/keys/{id}', id) : path('users/{number}/keys/{id}', owner, id);
      await showOutcome(
        callJson('DELETE', where).then(() => onRevoked?.(id)),
        texts.revoked(name),
        reload,
      );
    }
  }

  const row = (/** @type {PersonalKey} */ key) =>
    item({
      title: html`<strong><bdi>${key.name}</bdi></strong> ${scopeBadges(key)}`,
      details: facts(lastUse(key), ...limitsOf(key)),
      actions: html`<button type="button" class="quiet" aria-label=${texts.revokeOne(key.name)} @click=${() => revoke(key)}>${texts.revoke}</button>`,
    });
  return items(keys.map(row));
}
