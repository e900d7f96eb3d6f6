// The compared links in the URL, as in #/statistics?compare=code%3Dapp&compare=code%3Dsale%26domain%3Dshop.example.

import { DEFAULT_DOMAIN } from '../domains.js';
import { link } from '../route.js';
import { following } from './following.js';

/** @typedef {{code: string, domain: string | null}} Reference */

/** The maximum number of compared links. More lines would be hard to tell apart. */
export const MAX_COMPARED = 5;

export const referenceText = (/** @type {Reference} */ { code, domain }) => new URLSearchParams({ code, ...(domain && { domain }) }).toString();

/** @returns {Reference[]} the links that the URL compares, without duplicates */
export function comparedLinks(/** @type {URLSearchParams} */ query) {
  const references = query.getAll('compare').flatMap((text) => {
    const fields = new URLSearchParams(text);
    const [code, domain] = [fields.get('code'), fields.get('domain')];
    return code ? [{ code, domain: domain && domain !== DEFAULT_DOMAIN ? domain : null }] : [];
  });
  return [...new Map(references.map((each) => [referenceText(each), each])).values()].slice(0, MAX_COMPARED);
}

/**
 * Returns the URL of a comparison. Without links, it has compare=true, because empty parameters are dropped.
 *
 * @param {Reference[]} references
 * @param {URLSearchParams} query provides the period and the filters
 */
export function comparisonUrl(references, query) {
  const values = references.length > 0 ? references.map(referenceText) : ['true'];
  return link('statistics', new URLSearchParams([...values.map((value) => ['compare', value]), ...Object.entries(following(query))]));
}
