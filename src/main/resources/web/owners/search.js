// The searches behind the pickers for owners and authors.

import { get } from '../api.js';
import { otherPeople } from '../links/choices.js';
import { groupOf, mayChange, ownerIcon } from '../ownership.js';
import { currentUser } from '../session.js';
import { t } from '../texts.js';

/**
 * @typedef {import('./picker.js').Option} Option
 * @typedef {import('./picker.js').Search} Search
 */

/** The number of matches to request. The user finds the others by typing more. */
const LIMIT = 20;

const matching = (/** @type {Option[]} */ options, /** @type {string} */ text) =>
  options.filter(({ name }) => name.toLowerCase().includes(text.toLowerCase()));

/** @returns {Option} */
const optionOf = (/** @type {{owner: string, name: string, email?: string | null}} */ { owner, name, email = null }) => ({
  value: owner,
  name,
  detail: groupOf(owner) ? t.owners.group : owner === currentUser()?.owner ? t.owners.you : email,
  icon: ownerIcon(owner),
});

/** Returns the signed-in user and their groups. */
function ownOptions() {
  const { owner, owners = [], name = '' } = currentUser() ?? {};
  const groups = owners.filter((each) => each !== owner);
  return [...(owner ? [owner] : []), ...groups].map((each) => optionOf({ owner: each, name: groupOf(each) ?? name }));
}

/**
 * Returns a search for users and groups. The signed-in user and their groups come first.
 *
 * @param {() => Option[]} [special] options that are not owners, such as "No owner"
 * @returns {Search}
 */
export const ownerSearch = (special = () => []) => async (text, signal) => {
  const first = matching([...special(), ...ownOptions()], text);
  /** @type {Option[]} */
  const found = (await get('owners', { search: text, limit: LIMIT }, signal)).owners.map(optionOf);
  return [...first, ...found.filter(({ value }) => !first.some((each) => each.value === value))];
};

/** Searches for the new owner of a link. A member cannot leave a link without one. */
export const newOwnerSearch = ownerSearch(() => (currentUser()?.changesOnlyOwnLinks ? [] : [{ value: null, name: t.links.noOwner, icon: 'close' }]));

/** Returns a warning if a member cannot change the links of this owner, or an empty string. */
export const giveAwayWarning = (/** @type {string | null} */ owner) =>
  currentUser()?.changesOnlyOwnLinks && !mayChange({ owner }) ? t.owners.givesAway : '';

/** Searches for users and API keys by their author numbers. This requires the admin scope. @type {Search} */
export async function authorSearch(text, signal) {
  /** @type {{users: import('../types.js').Account[]}} */
  const { users } = await get('users', { search: text, limit: LIMIT }, signal);
  const { number: own, name: ownName = '' } = currentUser() ?? {};
  /** @type {Option[]} */
  const keys = otherPeople().map(({ number, name }) => ({ value: String(number), name, detail: t.session.apiKey, icon: 'key' }));
  const first = matching([{ value: null, name: t.links.anyone, icon: 'filter' }, { value: String(own), name: ownName, detail: t.owners.you }], text);
  const found = users.map(({ number, name, email }) => ({ value: String(number), name, detail: email }));
  return [...first, ...found.filter(({ value }) => !first.some((each) => each.value === value)), ...matching(keys, text).slice(0, LIMIT)];
}
