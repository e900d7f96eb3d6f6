// Adds up a link's clicks by the page that visitors were sent to.

import { firstVariant } from '../fields/variants.js';
import { readUtm, withoutUtm, writeUtm } from '../urls/utm.js';

/**
 * @typedef {Pick<Api.Link, 'longUrl' | 'rules' | 'ruleIds'> & {destinations: Api.Destinations}} Source
 * @typedef {{value: string, clicks: number}} RuleClicks the clicks with one rule ID
 */

/** Removes the campaign from a URL. Its utm_term and utm_content stay, because they tell variants apart. */
const withoutCampaign = (/** @type {string} */ url) =>
  ['term', 'content'].reduce((page, name) => writeUtm(page, name, readUtm(url, name)), withoutUtm(url));

export const isSameVariant = (/** @type {string} */ a, /** @type {string} */ b) =>
  withoutCampaign(a) === withoutCampaign(b);

/** Divides the clicks of a rule ID by URL. Only the default destination can have had several. */
function partsOf(/** @type {Source} */ link, /** @type {RuleClicks} */ { value, clicks }) {
  const { defaults, rules } = link.destinations;
  if (value === 'default') {
    return defaults.length > 0 ? defaults : [{ longUrl: link.longUrl, clicks }];
  }
  const rule = link.rules[link.ruleIds?.indexOf(value) ?? -1] ?? rules.find(({ id }) => id === value);
  return [{ longUrl: rule?.longUrl, clicks }];
}

/** Returns one row for each page, with its rule IDs. The page is empty if the link's history no longer has it. */
export function countDestinations(/** @type {Source} */ link, /** @type {RuleClicks[]} */ values) {
  /** @type {Map<string, {key: string, page: string, clicks: number, ids: string[]}>} */
  const rows = new Map();
  for (const entry of values.filter(({ value }) => value)) {
    for (const part of partsOf(link, entry)) {
      const page = withoutCampaign(part.longUrl ?? '');
      const key = page || entry.value;
      const { clicks = 0, ids = [] } = rows.get(key) ?? {};
      rows.set(key, { key, page, clicks: clicks + part.clicks, ids: [...new Set([...ids, entry.value])].sort() });
    }
  }
  return [...rows.values()];
}

/**
 * Returns the clicks of each variant of the running test, starting with A. A rule gets a new ID with each edit, so an
 * earlier ID counts for the only variant with its URL.
 *
 * @param {Source} link
 * @param {RuleClicks[]} values the clicks since the test began
 */
export function countVariants({ longUrl, rules, ruleIds = [], destinations }, values) {
  const variants = rules.slice(firstVariant(rules));
  const keys = [withoutCampaign, (/** @type {string} */ url) => writeUtm(url, 'campaign', ''), String];
  const ruleOf = (/** @type {string} */ id) => {
    const old = destinations.rules.find((rule) => rule.id === id && rule.variant);
    const matches = old && keys.map((key) => variants.filter((rule) => key(rule.longUrl) === key(old.longUrl)));
    return rules[ruleIds.indexOf(id)] ?? matches?.find(({ length }) => length === 1)?.[0];
  };
  return [
    destinations.defaults.length > 0
      ? destinations.defaults.filter((each) => each.variant && isSameVariant(each.longUrl ?? '', longUrl))
      : values.filter(({ value }) => value === 'default'),
    ...variants.map((rule) => values.filter(({ value }) => ruleOf(value) === rule)),
  ].map((parts) => parts.reduce((sum, { clicks }) => sum + clicks, 0));
}
