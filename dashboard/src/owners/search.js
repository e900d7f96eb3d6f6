// The searches behind the pickers for owners and authors.

import { allApiKeys } from '../api/api-keys.js';
import { get } from '../api/client.js';
import { unaccented } from '../ui/accents.js';
import { pages } from '../link-list/pages.js';
import { groupOf, ownerIcon, ownerLabel } from '../api/ownership.js';
import { may } from '../api/permissions.js';
import { currentUser } from '../api/session.js';
import { recentEvents } from '../settings/creators.js';
import { t } from '../texts.js';

/**
 * @typedef {import('./picker.js').Option} Option
 * @typedef {import('./picker.js').Search} Search
 */

/** The number of matches from each source. The user finds the others by typing more. */
const LIMIT = 20;

/** Keeps the first option of each value. */
function unique(/** @type {Option[]} */ options) {
  const seen = new Set();
  return options.filter(({ value }) => !seen.has(value) && seen.add(value));
}

/** @type {(options: () => Option[]) => Search} */
export const among = (options) => async (text) =>
  unique(options())
    .filter(({ name }) => unaccented(name).includes(unaccented(text)))
    .slice(0, LIMIT);

/** @type {(...searches: Search[]) => Search} */
export const inOrder =
  (...searches) =>
  async (text, signal) =>
    unique((await Promise.all(searches.map((each) => each(text, signal)))).flat());

/** @returns {Option} */
const optionOf = (
  /** @type {{owner: string, name: string, email?: string | null}} */ { owner, name, email = null },
) => ({
  value: owner,
  name,
  detail: groupOf(owner) ? t.owners.group : owner === currentUser()?.owner ? t.owners.you : email,
  icon: ownerIcon(owner),
});

/** The signed-in user and their groups. */
const ownOwners = among(() => {
  const { owner, owners = [], name = '' } = currentUser() ?? {};
  return [...(owner ? [owner] : []), ...owners].map((each) => optionOf({ owner: each, name: groupOf(each) ?? name }));
});

/** The enabled users and their groups. @type {Search} */
const directory = async (search, signal) =>
  may('searchOwners') ? (await get('owners', { search, limit: LIMIT }, signal)).owners.map(optionOf) : [];

/** The owners of the links in the list, who include disabled and deleted users. */
const listedOwners = among(() =>
  pages.links.flatMap((link) => (link.owner ? [optionOf({ owner: link.owner, name: ownerLabel(link) })] : [])),
);

const noOwner = (/** @type {string | null} */ value) => among(() => [{ value, name: t.links.noOwner, icon: 'close' }]);

export const activeOwners = inOrder(ownOwners, directory);

/** The owners whose links the user can see. @type {Search} */
export const currentOwners = (text, signal) =>
  (may('seeOthersLinks') ? inOrder(noOwner('none'), activeOwners, listedOwners) : ownOwners)(text, signal);

/** Returns the creators of shares, and for an administrator also the recently deleted users. */
async function formerOwners() {
  const [{ shares }, deletions] = await Promise.all([get('shares'), may('admin') ? recentEvents('user.deleted') : []]);
  const deleted = deletions.map(({ target, changes }) => ({
    owner: String(changes.find(({ field }) => field === 'id')?.from),
    name: target?.name ?? '',
    email: t.links.deletedUser,
  }));
  const creators = shares.map(({ createdBy, createdByName }) => ({
    owner: createdBy ?? '',
    name: createdByName ?? '',
  }));
  return [...deleted, ...creators].filter(({ owner }) => /^(user|group):/.test(owner)).map(optionOf);
}

/** Returns a search for the owners that a handover can start from, who include disabled and deleted users. */
export function previousOwners() {
  const former = formerOwners().catch(() => []);
  /** @type {Search} */
  const accounts = async (search, signal) =>
    (may('admin') ? (await get('users', { search, limit: LIMIT }, signal)).users : []).map(({ id, name, email }) =>
      optionOf({ owner: id, name, email }),
    );
  /** @type {Search} */
  const others = (text, signal) => former.then((options) => among(() => options)(text, signal));
  return inOrder(noOwner('none'), activeOwners, accounts, others, listedOwners);
}

/** A member cannot leave a link without an owner. @type {Search} */
export const newOwners = (text, signal) =>
  (may('chooseAnyOwner') ? inOrder(noOwner(null), activeOwners) : activeOwners)(text, signal);

/** A member cannot create a link for someone else. @type {Search} */
export const ownersOfNewLink = (text, signal) => (may('chooseAnyOwner') ? newOwners : ownOwners)(text, signal);

/** Returns a warning if a member cannot change the links of this owner, or an empty string. */
export const giveAwayWarning = (/** @type {string | null} */ owner) =>
  may('change', { owner }) ? '' : t.owners.givesAway;

/** @type {Search} */
async function users(search, signal) {
  /** @type {Api.User[]} */
  const found = may('admin') ? (await get('users', { search, limit: LIMIT }, signal)).users : [];
  return found.map(({ number, name, email }) => ({ value: String(number), name, detail: email }));
}

/** The authors by number. Only admins find all users and API keys. Others find the authors of the links in the list. */
export const authors = inOrder(
  among(() => [{ value: String(currentUser()?.number), name: currentUser()?.name ?? '', detail: t.owners.you }]),
  users,
  among(() =>
    pages.links.flatMap(({ author, authorName }) => (authorName ? [{ value: String(author), name: authorName }] : [])),
  ),
  among(() =>
    otherPeople().map(({ number, name }) => ({ value: String(number), name, detail: t.session.apiKey, icon: 'key' })),
  ),
);

/** Returns the other users' API keys, for the author filter. Only administrators can see them. */
export function otherPeople() {
  const { secrets = [], revoked = [] } = allApiKeys.value ?? {};
  return [...secrets, ...revoked].filter(({ number }) => number !== currentUser()?.number);
}
