// Fetches pages of the link list. If the server cannot sort them by date, they are sorted by arrival.

import { get, Problem } from '../api/client.js';
import { getInZone } from '../api/zone.js';

/**
 * @typedef {{query: URLSearchParams, position: string}} Cursor a position is only valid for the query that returned it
 * @typedef {{[Name in 'orderExact' | 'searchExact']?: Api.LinkPage[Name] | undefined}} Accuracy false where a cluster
 *   has too many links for an exact answer
 * @typedef {{links: Api.Link[], next: Cursor | null, query: URLSearchParams, accuracy: Accuracy}} Page
 */

/** The number of days in a row's sparkline. */
const DAYS = 30;

export const hasLinks = async (/** @type {Record<string, string>} */ filters) =>
  (await get('links', new URLSearchParams({ ...filters, limit: '1' }))).links.length > 0;

/**
 * @param {Cursor} cursor
 * @param {number} limit
 * @param {AbortSignal} signal
 * @returns {Promise<Page>}
 */
export async function fetchNextPage({ query, position }, limit, signal) {
  const paging = new URLSearchParams({ days: String(DAYS), limit: String(limit), cursor: position });
  const { links, next, orderExact, searchExact } = await getInZone(
    'links',
    new URLSearchParams([...query, ...paging]),
    signal,
  );
  return {
    links,
    next: next === null ? null : { query, position: next },
    query,
    accuracy: { orderExact, searchExact },
  };
}

/**
 * @param {URLSearchParams} query
 * @param {number} limit
 * @param {AbortSignal} signal
 * @returns {Promise<Page>}
 */
export async function fetchFirstPage(query, limit, signal) {
  try {
    return await fetchNextPage({ query, position: '' }, limit, signal);
  } catch (error) {
    // A server may be unable to sort very many links by date for a while.
    if (!(error instanceof Problem && error.status === 503 && query.get('order') === 'created')) {
      throw error;
    }
    const simpler = new URLSearchParams(query);
    simpler.set('order', 'newest');
    return fetchFirstPage(simpler, limit, signal);
  }
}
