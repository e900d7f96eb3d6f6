// Who owns a link, and whether the signed-in user may change it.

import { get } from './client.js';
import { Remote } from './remote.js';
import { currentUser, isLimitedKey, may } from './session.js';
import { t } from '../texts.js';

/** @typedef {Pick<Api.Link, 'owner' | 'ownerName'>} Owned */

const GROUP = 'group:';

const hasUsers = new Remote(async () => (await get('owners', { limit: 1 })).owners.length > 0);

/** Whether the user may look up users and groups. Viewers and restricted API keys see only the owners of links. */
export const maySearchOwners = () => (may('create') || may('write')) && !isLimitedKey();

/** Finds out whether the server has users, unless the session already shows that it has. */
export function checkForUsers() {
  if (!currentUser()?.owner && maySearchOwners()) {
    hasUsers.refresh();
  }
}

/** Whether the server has users. Without them, the dashboard offers nothing about owners. */
export const usesOwners = () => !!currentUser()?.owner || (!!hasUsers.value && maySearchOwners());

/** Whether the user may change every link, and not only those that they or their groups own. */
export const mayChangeAll = () => may('write') && !currentUser()?.changesOnlyOwnLinks;

export const mayChange = (/** @type {{owner: string | null}} */ { owner }) =>
  mayChangeAll() || (may('write') && !!currentUser()?.owners.includes(owner ?? ''));

/** Returns the name of a group, or null if the owner is not a group. */
export const groupOf = (/** @type {string | null} */ owner) =>
  owner?.startsWith(GROUP) ? owner.slice(GROUP.length) : null;

export const ownerIcon = (/** @type {string | null} */ owner) => (groupOf(owner) ? 'group' : 'user');

export const ownerLabel = (/** @type {Owned} */ { owner, ownerName }) =>
  ownerName ?? (owner ? t.links.deletedUser : t.links.noOwner);
