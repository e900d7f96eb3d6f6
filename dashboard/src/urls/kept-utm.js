// Finds the UTM parameters that the link form offers to keep for the URLs in its destination field.

import { encodeSpacesInUrls, unwrap } from './parse.js';
import { addedUtm, keepUtm, utmOf, withUtm } from './utm-fields.js';
import { readUtm, UTM_NAMES, withoutUtm } from './utm.js';

/**
 * @typedef {Partial<import('./utm-fields.js').UtmValues>} Changes
 *
 * @typedef {object} Offer
 * @property {string[]} names the parameters that some URL gets
 * @property {boolean} isPreselected
 * @property {boolean} skipsCampaigns whether a URL with its own campaign gets fewer of them
 * @property {(url: string) => string} apply
 */

/** Matches a URL's scheme, the start of its query and its fragment, and its UTM names, each with or without a value. */
const OUTLINE = /^[^/?#]*:\/*|[?#]|(?<=[?&])utm_\w+(?:=(?=[^&#]))?/gi;

/** Returns a query with only these parameters of a URL. */
export const onlyUtm = (/** @type {string} */ url, /** @type {string[]} */ names) =>
  withUtm(
    keepUtm('', url),
    Object.fromEntries(UTM_NAMES.filter((name) => !names.includes(name)).map((name) => [name, null])),
  );

const hasCampaign = (/** @type {string} */ url) => ['source', 'medium', 'campaign'].some((name) => readUtm(url, name));

/**
 * Offers the parameters of the previous destination that the URLs lack. The offer is preselected, except for parameters
 * that the user has deleted, and for a URL with its own campaign. That URL still gets the values in `chosen`.
 *
 * @param {string[]} all
 * @param {string} previous
 * @param {Changes} chosen what the user has entered in the UTM fields
 * @returns {Offer}
 */
export function offerFor(all, previous, chosen) {
  // A list can be long, but URLs with the same outline all get the same parameters.
  const urls = [...new Map(all.map((url) => [url.match(OUTLINE)?.join(), url])).values()];
  const [page, values] = [withoutUtm(previous), utmOf(previous)];
  const available = UTM_NAMES.filter((name) => values[name]);
  const entered = onlyUtm(
    previous,
    available.filter((name) => chosen[name] === values[name]),
  );
  const isDeletion = (/** @type {string} */ url) =>
    page && withoutUtm(url) === page && addedUtm(previous, url).length === 0;
  const suggest = (/** @type {string} */ url) =>
    isDeletion(url) ? url : keepUtm(url, hasCampaign(url) ? entered : previous);
  const keepAll = (/** @type {string} */ url) => keepUtm(url, previous);
  const addedBy = (/** @type {(url: string) => string} */ apply) =>
    available.filter((name) => urls.some((url) => !readUtm(url, name) && readUtm(apply(url), name)));
  const names = addedBy(suggest);
  if (names.length === 0) {
    return { names: addedBy(keepAll), isPreselected: false, skipsCampaigns: false, apply: keepAll };
  }
  const skipped = names.filter((name) => !readUtm(entered, name));
  const skipsCampaigns = urls.some((url) => skipped.some((name) => !readUtm(url, name)) && hasCampaign(url));
  return { names, isPreselected: true, skipsCampaigns, apply: suggest };
}

/**
 * Changes the UTM parameters that the URLs in a text already have. An empty value removes only the value that its field
 * has shown, so that clearing a field keeps each URL's own.
 *
 * @param {string} text
 * @param {string} shown a URL with the values of the fields before the changes
 * @param {Changes} changes
 */
export const withUtmInList = (text, shown, changes) =>
  encodeSpacesInUrls(text).replace(/\S+/g, (word) => {
    const url = unwrap(word.replace(/[,;]$/, ''));
    const own = Object.entries(changes).filter(
      ([name, value]) => readUtm(url, name) && (value || readUtm(url, name) === readUtm(shown, name)),
    );
    // Brackets and quotes are left out, because they could not be told from the end of the new value.
    return own.length > 0 ? withUtm(url, Object.fromEntries(own)) : word;
  });
