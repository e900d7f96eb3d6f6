// Splits a destination into its page and its UTM fields, and puts them together again.

import { isOf, partsOf, readUtm, UTM_NAMES, writeUtm } from './utm.js';

/** @typedef {Record<typeof UTM_NAMES[number], string | null>} UtmValues */

/** Matches an HTTP URL, or one without a scheme. The parameters mean nothing to mailto: or to an app. */
const WEB_URL = /^(https?:|[^:/?#]+([/?#]|$)|\/\/|(localhost|[^:/]+\.[^:/]+):\d)/i;

export const isWebUrl = (/** @type {string} */ url) => WEB_URL.test(url);

export const utmNamesOf = (/** @type {string} */ url) => UTM_NAMES.filter((name) => readUtm(url, name));

export const hasUtm = (/** @type {string} */ url) => utmNamesOf(url).length > 0;

/** Returns the UTM parameters of a URL. */
export const utmOf = (/** @type {string} */ target) =>
  /** @type {UtmValues} */ (Object.fromEntries(UTM_NAMES.map((name) => [name, readUtm(target, name) || null])));

/** Returns a URL with some UTM parameters changed. Those that it already has keep their spelling. */
export const withUtm = (/** @type {string} */ target, /** @type {Partial<UtmValues>} */ changes) =>
  Object.entries(changes).reduce(
    (url, [name, value]) => (readUtm(url, name) === (value ?? '') ? url : writeUtm(url, name, value ?? '')),
    target,
  );

export const dropUtm = (/** @type {string} */ url, /** @type {readonly string[]} */ names) =>
  withUtm(url, Object.fromEntries(names.map((name) => [name, null])));

/** Returns a URL without the UTM parameters that appear in fields. Others stay, such as utm_id. */
export const pageOf = (/** @type {string} */ url) => dropUtm(url, UTM_NAMES);

/** Returns the host of a URL, which may lack its scheme or be incomplete. */
const siteOf = (/** @type {string} */ url) => /^(?:[^/?#]*\/\/)?([^/?#]*)/.exec(url)?.[1]?.toLowerCase();

/**
 * Returns whether an entered URL replaces the previous destination's UTM parameters. It does if it sets a parameter
 * that the destination already has, or any parameter on another site.
 */
export const replacesUtm = (/** @type {string} */ url, /** @type {string} */ previous) =>
  utmNamesOf(url).some((name) => readUtm(previous, name) || siteOf(url) !== siteOf(previous));

/**
 * Returns a URL with those UTM parameters of the previous destination that it lacks, in their original spelling.
 *
 * @param {string} url
 * @param {string} previous
 * @param {string} [saved] is returned as it is if the result has its page and its UTM values
 */
export function keepUtm(url, previous, saved = previous) {
  if (url === pageOf(saved) && UTM_NAMES.every((name) => readUtm(saved, name) === readUtm(previous, name))) {
    return saved;
  }
  const names = UTM_NAMES.filter((name) => readUtm(previous, name) && !readUtm(url, name));
  // The parameters of a web page would break a URL such as tel:+123.
  if (
    names.length === 0 ||
    (url && (isWebUrl(previous) || !pageOf(previous)) && !isWebUrl(url) && !url.includes('://'))
  ) {
    return url;
  }
  const isKept = (/** @type {string} */ pair) => names.some((name) => isOf(name)(pair));
  const { start, pairs, end } = partsOf(url);
  return `${start}?${[...pairs.filter((pair) => !isKept(pair)), ...partsOf(previous).pairs.filter(isKept)].join('&')}${end}`;
}
