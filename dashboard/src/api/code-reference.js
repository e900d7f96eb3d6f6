// The references between a link and its previous codes. The API writes a code in another domain as DOMAIN:CODE.

import { DEFAULT_DOMAIN, hostName } from './domains.js';

/** @typedef {Api.Link} Link */

/** Returns the code and domain that a value of a link's movedTo or formerCodes refers to. */
export function resolveCode(/** @type {Pick<Link, 'domain'>} */ link, /** @type {string} */ reference) {
  const colon = reference.lastIndexOf(':');
  const name = colon < 0 ? link.domain : reference.slice(0, colon);
  return { shortCode: reference.slice(colon + 1), domain: name === DEFAULT_DOMAIN ? null : name };
}

/** Formats a reference. A code in another domain is shown with its host, and any other code with the prefix. */
export function codeLabel(/** @type {Link} */ link, /** @type {string} */ reference, prefix = '') {
  const { shortCode, domain } = resolveCode(link, reference);
  return domain === link.domain ? prefix + shortCode : `${hostName(domain)}/${shortCode}`;
}

/** Returns the code and domain that a link has now, or had in this version. */
export const currentKey = (/** @type {Link} */ link) => resolveCode(link, link.movedTo ?? link.shortCode);

/** Returns the references to a link's aliases and previous codes. */
export const otherCodes = (/** @type {Link} */ link) => [...link.aliases, ...link.formerCodes];

export const otherCodeLabels = (/** @type {Link} */ link) =>
  otherCodes(link).map((reference) => codeLabel(link, reference, '/'));

/** Returns whether a link lists this alias or previous code as its own. */
export const hasCode = (/** @type {Link} */ link, /** @type {Pick<Link, 'shortCode' | 'domain'>} */ code) =>
  otherCodes(link)
    .map((reference) => resolveCode(link, reference))
    .some((each) => each.shortCode === code.shortCode && each.domain === code.domain);
