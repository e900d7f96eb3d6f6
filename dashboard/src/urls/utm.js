// Reads and writes the utm_* parameters of a URL, and leaves the rest of the URL unchanged.

export const UTM_NAMES = /** @type {const} */ (['source', 'medium', 'campaign', 'term', 'content']);

/** The end of the utm_content of a variant in an A/B test. */
export const VARIANT = /(?:^|-)variant-(([a-z])\2?)$/;

/** Splits a URL into the part before the query, the query parameters and the fragment. */
export function partsOf(/** @type {string} */ target) {
  const [, start = '', query = '', end = ''] = /^([^?#]*)\??([^#]*)(.*)$/s.exec(target) ?? [];
  return { start, pairs: query ? query.split('&') : [], end };
}

export const isOf = (/** @type {string} */ name) => (/** @type {string} */ pair) =>
  pair.split('=', 1)[0]?.toLowerCase() === `utm_${name}`;

export function readUtm(/** @type {string} */ target, /** @type {string} */ name) {
  const pair = partsOf(target).pairs.find(isOf(name)) ?? '';
  return new URLSearchParams(pair).values().next().value ?? '';
}

export function withoutUtm(/** @type {string} */ target) {
  const { start, pairs, end } = partsOf(target);
  const query = pairs.filter((pair) => !/^utm_/i.test(pair)).join('&');
  return start + (query && `?${query}`) + end;
}

/**
 * Returns the target URL with one UTM parameter set. An existing parameter is replaced in place, and a new one is
 * appended. An empty value removes the parameter.
 */
export function writeUtm(/** @type {string} */ target, /** @type {string} */ name, /** @type {string} */ value) {
  const { start, pairs, end } = partsOf(target);
  const place = pairs.findIndex(isOf(name));
  const at = place < 0 ? pairs.length : place;
  const pair = value ? [`utm_${name}=${encodeURIComponent(value)}`] : [];
  const query = [...pairs.slice(0, at), ...pair, ...pairs.slice(at + 1).filter((each) => !isOf(name)(each))].join('&');
  return start + (query && `?${query}`) + end;
}
