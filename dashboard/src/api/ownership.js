// Who owns a link, and whether the server has users who could own one.

import { get } from './client.js';
import { Remote } from './remote.js';
import { currentUser } from './session.js';
import { may } from './permissions.js';
import { t } from '../texts.js';

/** @typedef {Pick<Api.Link, 'owner' | 'ownerName'>} Owned */

const GROUP = 'group:';

const hasUsers = new Remote(async () => (await get('owners', { limit: 1 })).owners.length > 0);

/** Finds out whether the server has users, unless the session already shows that it has. */
export function checkForUsers() {
  if (!currentUser()?.owner && may('searchOwners')) {
    hasUsers.refresh();
  }
}

/** Whether the server has users. Without them, the dashboard offers nothing about owners. */
export const usesOwners = () => !!currentUser()?.owner || (!!hasUsers.value && may('searchOwners'));

/** Returns the name of a group, or null if the owner is not a group. */
export const groupOf = (/** @type {string | null} */ owner) =>
  owner?.startsWith(GROUP) ? owner.slice(GROUP.length) : null;

export const ownerIcon = (/** @type {string | null} */ owner) => (groupOf(owner) ? 'group' : 'user');

export const ownerLabel = (/** @type {Owned} */ { owner, ownerName }) =>
  ownerName ?? (owner ? t.links.deletedUser : t.links.noOwner);
