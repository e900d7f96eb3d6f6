// The English texts of the owner picker and of the dialogs that change owners.

import { many } from '../../numbers.js';

export const owners = {
  owners: {
    changeTitle: (/** @type {number} */ count) => `Change the owner of ${many(count, ['link', 'links'])}`,
    currentOwner: 'Current owner',
    givesAway: 'With this owner, you can no longer make changes.',
    group: 'Group',
    handedOver: (/** @type {number} */ count) => `${many(count, ['link', 'links'])} handed over.`,
    handoverIntro:
      'All of this owner’s links go to the new owner, including those in the trash. So do the shared statistics that keep working. No URL changes.',
    handoverTitle: (/** @type {string} */ name) => `Hand over links: ${name}`,
    matches: 'Matches',
    newOwner: 'New owner',
    noLinks: 'There were no links to hand over.',
    noMatches: 'No matches',
    ownedBy: (/** @type {string} */ name) =>
      `This link belongs to ${name}. Only its owner, editors and admins can change it.`,
    ownedByDeleted: 'This link belongs to a deleted user. Only editors and admins can change it.',
    ownedByGroup: (/** @type {string} */ name) =>
      `This link belongs to the group ${name}. Only its members, editors and admins can change it.`,
    required: 'Select a user or a group from the list.',
    sameOwner: 'This is the current owner. Select another one.',
    search: 'Search by name or email',
    sharesHandedOver: (/** @type {number} */ count) => `${many(count, ['share', 'shares'])} handed over.`,
    stillOwns: (/** @type {string} */ name) =>
      `${name} still owns links, which keep working. You can hand them over to a user or a group now, or later.`,
    stillShares: (/** @type {string} */ name) =>
      `${name} still has shared statistics, which keep working. You can hand them over to a user or a group now, or later.`,
    stopped: (/** @type {number} */ count) =>
      `The handover was stopped after ${many(count, ['link', 'links'])}. Start it again for any that remain.`,
    unowned: 'This link has no owner. Only editors and admins can change it.',
    you: 'You',
  },
};
