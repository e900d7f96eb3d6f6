// The list's filters for owners and authors. Their pickers and dialogs load on demand.

import { authorName } from '../api/api-keys.js';
import { icon } from '../ui/icons.js';
import { lazy } from '../lazy.js';
import { html, nothing } from '../lib/lit-html.js';
import { groupOf, ownerLabel } from '../api/ownership.js';
import { may } from '../api/permissions.js';
import { change, route } from '../route.js';
import { currentUser } from '../api/session.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { pages } from './pages.js';

/**
 * The names of the owners and authors that the list has been filtered by, by ID or number.
 *
 * @type {Map<string | null, string>}
 */
const names = new Map();

export const rememberName = (/** @type {string | null} */ value, /** @type {string} */ name) => names.set(value, name);

/** Returns the name for the value of an owner filter. The URL has only a user's ID, but their links have their name. */
export function ownerText(/** @type {string} */ value) {
  if (value === 'mine' || value === 'none') {
    return value === 'mine' ? t.links.mine : t.links.noOwner;
  }
  if (value === 'me' || value === currentUser()?.owner) {
    return currentUser()?.name ?? value;
  }
  const link = pages.links.find(({ owner }) => owner === value);
  if (link) {
    rememberName(value, ownerLabel(link));
  }
  return groupOf(value) ?? names.get(value) ?? (value.startsWith('user:') ? t.links.otherUser : value);
}

export function authorText(/** @type {string} */ number) {
  const name = authorName(Number(number)) ?? pages.links.find(({ author }) => String(author) === number)?.authorName;
  if (name) {
    rememberName(number, name);
  }
  return names.get(number) ?? number;
}

export const hasMyLinksButton = () => !!currentUser()?.owner && may('seeOthersLinks');

export function myLinksButton() {
  const isOn = route().query.get('owner') === 'mine';
  return hasMyLinksButton()
    ? html`<button type="button" id="my-links" class="quiet" aria-pressed=${isOn} title=${t.links.mineHint}
        @click=${() => change({ owner: isOn ? null : 'mine' })}>${icon('user')}<span>${t.links.mine}</span></button>`
    : nothing;
}

/** Returns the owner that the list is filtered by, if there is exactly one. */
export function filteredOwner() {
  const value = route().query.get('owner') ?? '';
  return /^(user:|group:|none$)/.test(value) ? { value, name: ownerText(value) } : null;
}

export const handOver = () =>
  lazy(() => import('../owners/dialogs.js'))
    .then(({ showHandover }) => showHandover(filteredOwner()))
    .catch(toastError);
