// The compared subjects in the URL, as in #/statistics?compare=code%3Dapp&compare=tag%3Dsale.

import { DEFAULT_DOMAIN } from '../api/domains.js';
import { link } from '../route.js';
import { following } from './following.js';

/**
 * @typedef {{code?: string, domain?: string | null, tag?: string, utmCampaign?: string}} Reference a link, a tag, a
 *   campaign or a domain
 */

/** The maximum number of compared items. More lines would be hard to tell apart. */
export const MAX_COMPARED = 5;

/** @returns {Record<string, string>} the API parameters that select a reference's clicks */
export function parametersOf(/** @type {Reference} */ { code, domain, tag, utmCampaign }) {
  if (code) {
    return { code, ...(domain && domain !== DEFAULT_DOMAIN && { domain }) };
  }
  return tag ? { tag } : utmCampaign ? { utmCampaign } : domain ? { domain } : {};
}

export const referenceText = (/** @type {Reference} */ reference) =>
  new URLSearchParams(parametersOf(reference)).toString();

/** @returns {Reference[]} what the URL compares, without duplicates */
export function comparedItems(/** @type {URLSearchParams} */ query) {
  const fields = (/** @type {string} */ text) => Object.fromEntries(new URLSearchParams(text));
  const texts = query
    .getAll('compare')
    .map((text) => referenceText(fields(text)))
    .filter(Boolean);
  return [...new Set(texts)].slice(0, MAX_COMPARED).map(fields);
}

/**
 * Returns the URL of a comparison. An empty one has compare=true, because empty parameters are dropped.
 *
 * @param {Reference[]} references
 * @param {URLSearchParams} query provides the period and the filters
 */
export function comparisonUrl(references, query) {
  const values = references.length > 0 ? references.map(referenceText) : ['true'];
  return link(
    'statistics',
    new URLSearchParams([...values.map((value) => ['compare', value]), ...Object.entries(following(query))]),
  );
}
