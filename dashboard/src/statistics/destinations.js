// Adds up a link's clicks by destination. A rule gets a new ID with each edit, such as another share or campaign, so its
// earlier IDs are recognized by their URL without UTM parameters.

import { firstVariant, isAbTest } from '../fields/variants.js';
import { readUtm, withoutUtm } from '../urls/utm.js';

/**
 * @typedef {Pick<Api.Link, 'longUrl' | 'rules' | 'ruleIds'> & {destinations: Api.Destinations}} Source
 *
 * @typedef {object} Destination
 * @property {'variant' | 'rule' | 'defaultTarget' | 'outsideTest' | 'earlierDefault' | 'earlierRule' | 'pastVariant' |
 *   'unknown'} kind
 * @property {number} [index] the index of a rule, or of a variant, which is 0 for A
 * @property {string} page the URL without UTM parameters, or the ID of an unknown rule
 * @property {boolean} isInTest
 */

/** Returns the index of the only current rule that an earlier one can have become, or -1. */
function successorOf(/** @type {Source} */ { rules }, /** @type {Api.Destinations['rules'][number]} */ old) {
  const alike = rules.filter((rule) => isAbTest(rule) === old.variant && isSamePage(rule.longUrl, old.longUrl));
  const [match, other] = alike.filter(
    ({ longUrl }) => alike.length === 1 || readUtm(longUrl, 'content') === readUtm(old.longUrl, 'content'),
  );
  return match && !other ? rules.indexOf(match) : -1;
}

export const isSamePage = (/** @type {string} */ one, /** @type {string} */ other) =>
  withoutUtm(one) === withoutUtm(other);

/** @param {Source} link @param {string} url @param {boolean} isInTest @returns {Destination} */
function ofDefault(link, url, isInTest) {
  const [page, isCurrent] = [withoutUtm(url), isSamePage(url, link.longUrl)];
  const hasTest = link.destinations.defaults.some(({ variant }) => variant);
  return isInTest
    ? { kind: isCurrent || !link.rules.some(isAbTest) ? 'variant' : 'pastVariant', index: 0, page, isInTest }
    : { kind: hasTest ? 'outsideTest' : isCurrent ? 'defaultTarget' : 'earlierDefault', page, isInTest };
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
      : { kind: 'variant', index: index - first + 1, page, isInTest: true };
  }
  if (!old?.variant) {
    return { kind: old ? 'earlierRule' : 'unknown', page, isInTest: false };
  }
  // The order of a past test's variants is not stored, so only a single one is known to have been B.
  const isB =
    !rules.some(isAbTest) && destinations.rules.every((each) => !each.variant || isSamePage(each.longUrl, page));
  return { kind: isB ? 'variant' : 'pastVariant', index: 1, page, isInTest: true };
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
