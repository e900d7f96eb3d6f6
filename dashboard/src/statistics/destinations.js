// Adds up a link's clicks by destination. A rule gets a new ID with each edit, such as another share or campaign, so its
// earlier IDs are recognized by their URL. Its utm_term and utm_content tell variants apart, and the campaign does not.

import { firstVariant, isAbTest } from '../fields/variants.js';
import { readUtm, UTM_NAMES, withoutUtm, writeUtm } from '../urls/utm.js';

/**
 * @typedef {Pick<Api.Link, 'longUrl' | 'rules' | 'ruleIds'> & {destinations: Api.Destinations}} Source
 *
 * @typedef {object} Destination
 * @property {'variant' | 'rule' | 'defaultTarget' | 'outsideTest' | 'earlierDefault' | 'earlierRule' | 'pastVariant' |
 *   'unknown'} kind
 * @property {number} [index] the index of a rule, or of a variant, which is 0 for A
 * @property {string} page the URL with only the UTM parameters that identify a variant, or the ID of an unknown rule
 * @property {boolean} isInTest
 * @property {boolean} [isKept] whether this variant of an ended test is now the link's destination
 */

const VARIANT_NAMES = ['term', 'content'];

const pageWith = (/** @type {string} */ url, names = VARIANT_NAMES) =>
  names.reduce((page, name) => writeUtm(page, name, readUtm(url, name)), withoutUtm(url));

export const isSameVariant = (/** @type {string} */ a, /** @type {string} */ b) => pageWith(a) === pageWith(b);

/** Identifies a variant. A source, medium or campaign counts only if the link's destination is known not to have had it. */
function variantPage(/** @type {Source} */ { longUrl, destinations: { defaults } }, /** @type {string} */ url) {
  const isOwn = (/** @type {string} */ name) =>
    defaults.some(({ variant }) => variant) &&
    [{ longUrl }, ...defaults].every((each) => readUtm(each.longUrl ?? '', name) !== readUtm(url, name));
  return pageWith(url, [...VARIANT_NAMES, ...UTM_NAMES.filter(isOwn)]);
}

/** Returns the index of the only current rule that an earlier one can have become, or -1. Stricter keys break ties. */
function successorOf(/** @type {Source} */ link, /** @type {Api.Destinations['rules'][number]} */ old) {
  const alike = link.rules.filter((rule) => isAbTest(rule) === old.variant);
  const keys = [old.variant ? pageWith : withoutUtm, (/** @type {string} */ url) => variantPage(link, url), String];
  const matches = keys.map((key) => alike.filter(({ longUrl }) => key(longUrl) === key(old.longUrl)));
  const match = matches.find((rules) => rules.length === 1)?.[0];
  return match ? link.rules.indexOf(match) : -1;
}

/** @param {Source} link @param {string} url @param {0 | 1} index 0 for A, as no other letter is stored @returns {Destination} */
function pastVariant(link, url, index) {
  const page = variantPage(link, url);
  const alike = [link.destinations.defaults, link.destinations.rules].flatMap((list, at) =>
    list
      .filter((each) => each.variant && isSameVariant(each.longUrl ?? '', link.longUrl))
      .map(({ longUrl }) => ({
        isExact: longUrl === link.longUrl,
        isThis: at === index && variantPage(link, longUrl ?? '') === page,
      })),
  );
  const isKept = alike.some(({ isThis, isExact }) => isThis && (isExact || alike.every((each) => each.isThis)));
  return { kind: 'pastVariant', index, page, isInTest: true, isKept: isKept && !link.rules.some(isAbTest) };
}

/** @param {Source} link @param {string} url @param {boolean} isInTest @returns {Destination} */
function ofDefault(link, url, isInTest) {
  if (isInTest) {
    const isA = isSameVariant(url, link.longUrl) && link.rules.some(isAbTest);
    return isA ? { kind: 'variant', index: 0, page: pageWith(url), isInTest } : pastVariant(link, url, 0);
  }
  const page = withoutUtm(url);
  const kind = page === withoutUtm(link.longUrl) ? 'defaultTarget' : 'earlierDefault';
  return { kind: link.destinations.defaults.some(({ variant }) => variant) ? 'outsideTest' : kind, page, isInTest };
}

/** Returns where the clicks with a rule ID went. @returns {Destination} */
export function destinationOf(/** @type {Source} */ link, /** @type {string} */ id) {
  const { longUrl, rules, ruleIds = [], destinations } = link;
  if (id === 'default') {
    return destinations.defaults.length > 0
      ? { kind: 'defaultTarget', page: '', isInTest: false }
      : ofDefault(link, longUrl, rules.some(isAbTest));
  }
  const old = destinations.rules.find((rule) => rule.id === id);
  const index = old && !ruleIds.includes(id) ? successorOf(link, old) : ruleIds.indexOf(id);
  const [rule, first] = [rules[index], firstVariant(rules)];
  const page = withoutUtm((rule ?? old)?.longUrl ?? id);
  if (rule) {
    return index < first
      ? { kind: 'rule', index, page, isInTest: isAbTest(rule) }
      : { kind: 'variant', index: index - first + 1, page: pageWith(rule.longUrl), isInTest: true };
  }
  return old?.variant
    ? pastVariant(link, old.longUrl, 1)
    : { kind: old ? 'earlierRule' : 'unknown', page, isInTest: false };
}

/** @param {Source} link @param {{value: string, clicks: number}[]} values the clicks by rule ID */
export function countDestinations(link, values) {
  const { defaults } = link.destinations;
  /** @type {Map<string, Destination & {key: string, clicks: number, ids: string[]}>} */
  const rows = new Map();
  const add = (/** @type {Destination} */ destination, /** @type {string} */ id, /** @type {number} */ more) => {
    const key = JSON.stringify(destination);
    const { clicks = 0, ids = [] } = rows.get(key) ?? {};
    rows.set(key, { ...destination, key, clicks: clicks + more, ids: [...new Set([...ids, id])].sort() });
  };
  for (const { value, clicks } of values) {
    if (value === 'default' && defaults.length > 0) {
      defaults.forEach((each) => add(ofDefault(link, each.longUrl ?? '', each.variant), value, each.clicks));
    } else if (value) {
      add(destinationOf(link, value), value, clicks);
    }
  }
  return [...rows.values()];
}
