// Reads and changes the UTM fields of a destination, and keeps them when the destination changes.

import { isOf, partsOf, readUtm, UTM_NAMES, writeUtm } from './utm.js';

/** @typedef {Record<typeof UTM_NAMES[number], string | null>} UtmValues */

/** Matches an HTTP URL, or one without a scheme. The parameters mean nothing to mailto: or to an app. */
const WEB_URL = /^(https?:|[^:/?#]+([/?#]|$)|\/\/|(localhost|[^:/]+\.[^:/]+):\d)/i;

export const isWebUrl = (/** @type {string} */ url) => WEB_URL.test(url);

const utmNamesOf = (/** @type {string} */ url) => UTM_NAMES.filter((name) => readUtm(url, name));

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

/** Returns a URL without the UTM parameters that appear in fields. Others stay, such as utm_id. */
export const pageOf = (/** @type {string} */ url) => withUtm(url, utmOf(''));

/** Returns the names of the parameters that a URL gets or changes in another form of it. */
export const addedUtm = (/** @type {string} */ url, /** @type {string} */ result) =>
  utmNamesOf(result).filter((name) => readUtm(url, name) !== readUtm(result, name));

/** Lists some parameters of a URL for people, as in "utm_source=news, utm_term=red shoes". */
export const describeUtm = (/** @type {string} */ url, /** @type {string[]} */ names) =>
  names.map((name) => `utm_${name}=${readUtm(url, name)}`).join(', ');

/** Returns a URL with those UTM parameters of the previous destination that it lacks, in their original spelling. */
export function keepUtm(/** @type {string} */ url, /** @type {string} */ previous) {
  if (url === pageOf(previous)) {
    return previous;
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
