// Maps the URL's parameters to the API query for the list. Both use the same names.

import { route, go, link } from '../route.js';

/** The domain is not among the filters, because it selects the list that they narrow. */
const FILTERS = [
  'search',
  'tag',
  'tagsMode',
  'state',
  'broken',
  'archived',
  'anonymous',
  'targetHost',
  'author',
  'owner',
  'createdAfter',
  'createdBefore',
  'job',
];

/** The longest search text that the server accepts. */
const LONGEST_SEARCH = 8_192;

let lastQuery = new URLSearchParams();

/** Returns the URL of the list with the search, filters and order that it had last. */
export const lastListUrl = () => link('links', lastQuery);

export function rememberList(/** @type {URLSearchParams} */ query) {
  lastQuery = new URLSearchParams(query);
  lastQuery.delete('domain');
}

export const DEFAULT_ORDER = 'created';

/**
 * Returns the API query for the list.
 *
 * @param {URLSearchParams} query the URL's parameters
 */
export function listQuery(query) {
  const wanted = new URLSearchParams(
    [...query].filter(
      ([name, value]) => [...FILTERS, 'domain', 'order'].includes(name) && value && value.length <= LONGEST_SEARCH,
    ),
  );
  // The list's click counts include imported visits, so its order has to include them too.
  if (wanted.get('order') === 'clicks') {
    wanted.set('order', 'visits');
  } else if (!wanted.has('order')) {
    wanted.set('order', DEFAULT_ORDER);
  }
  if (wanted.has('search')) {
    wanted.set('partialUrl', 'true');
  }
  // Only the default list and "My links" hide archived links. A search or another filter finds them.
  if (FILTERS.every((name) => !wanted.has(name) || (name === 'owner' && wanted.get(name) === 'mine'))) {
    wanted.set('archived', 'false');
  }
  return wanted;
}

export const isFiltered = (/** @type {URLSearchParams} */ query) => FILTERS.some((name) => query.get(name));

/** Returns the URL of the list with these tag filters. By default, links must match all tags. */
export function withTags(/** @type {string[]} */ tags) {
  const { query } = route();
  query.delete('tag');
  new Set(tags).forEach((tag) => query.append('tag', tag));
  return tagged(query);
}

/** Returns the URL of the list with an additional tag filter. */
export const withTag = (/** @type {string} */ tag) => withTags([...route().query.getAll('tag'), tag]);

/**
 * Returns the URL of the list without one of its filters.
 *
 * @param {string} name
 * @param {string} [value] the value to remove; by default, all values are removed
 */
export function without(name, value) {
  const { query } = route();
  query.delete(name, value);
  return tagged(query);
}

function tagged(/** @type {URLSearchParams} */ query) {
  if (query.getAll('tag').length < 2) {
    query.delete('tagsMode');
  } else if (!query.has('tagsMode')) {
    query.set('tagsMode', 'all');
  }
  return link('links', query);
}

/**
 * Returns the URL of a link's page.
 *
 * @param {Api.Link} target
 * @param {'edit'} [tab]
 */
export const pageOf = ({ shortCode, domain }, tab) => link('link', { code: shortCode, domain, tab });

/** Clears all filters, and keeps the sort order. */
export const showAll = () => go(link('links', { order: route().query.get('order') }));
