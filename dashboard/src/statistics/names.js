// Display names for the values of a dimension, such as "Germany" for DE.

import { countryName, languageName, products } from '../ui/names.js';
import { t } from '../texts.js';
import { UNKNOWN } from './query.js';
import { listOf } from '../ui/format.js';

/**
 * @typedef {Pick<Api.Link, 'rules' | 'ruleIds'> & {earlierRules?: Api.Destinations['rules']} | null} Rules the selected
 *   link's rules, if there is a link, and its earlier rules
 */

/** The API's source for scans of a QR code. It is the only source that is not a proper name. */
export const QR_SOURCE = 'QR code';

/** Dimensions whose values can contain commas. The filters of all others are comma-separated lists. */
const FREE_TEXT = ['referrerPage', 'path', 'source', 'utmCampaign', 'utmSource', 'utmMedium', 'region', 'city', 'tag'];

/**
 * @param {import('./query.js').Dimension} dimension
 * @param {string} value '' if it is unknown
 * @param {Rules} [rules]
 * @returns {string}
 */
export function nameOf(dimension, value, rules = null) {
  if (!value || value === UNKNOWN) {
    return t.statistics.unknowns[dimension] ?? t.statistics.unknown;
  }
  switch (dimension) {
    case 'country':
      return countryName(value);
    case 'language':
      return languageName(value);
    case 'target':
      return value === '0' ? t.statistics.defaultTarget : t.rules.rule(Number(value));
    case 'rule':
      return ruleName(value, rules);
    case 'source':
      return value === QR_SOURCE ? t.statistics.qrCode : value;
    case 'channel':
      return t.statistics.channels[value] ?? value;
    case 'path':
      return `/${value}`;
    case 'browser':
      return products[value] ?? t.statistics.apps[value] ?? t.statistics.devices[value] ?? value;
    case 'system':
    case 'device':
      return products[value] ?? t.statistics.devices[value] ?? value;
    default:
      return value;
  }
}

export const targetName = (/** @type {string} */ url) => url.replace(/^https?:\/\//, '');

/** Names a rule by its current position and destination. Editing a rule changes its ID. */
function ruleName(/** @type {string} */ id, /** @type {Rules} */ link) {
  if (id === 'default') {
    return t.statistics.defaultTarget;
  }
  const place = link?.ruleIds?.indexOf(id) ?? -1;
  const current = link?.rules[place]?.longUrl;
  const earlier = link?.earlierRules?.find((rule) => rule.id === id);
  if (current) {
    return t.common.labelled(t.rules.rule(place + 1), targetName(current));
  }
  const kind = earlier?.variant ? t.statistics.earlierVariant : t.statistics.earlierRule;
  return earlier ? t.common.labelled(kind, targetName(earlier.longUrl)) : t.statistics.formerRule(id);
}

/**
 * Returns the display names of a filter's values.
 *
 * @param {import('./query.js').Dimension} dimension
 * @param {string} values
 * @param {Rules} rules
 */
export const namesOf = (dimension, values, rules) =>
  listOf(
    (values === UNKNOWN || FREE_TEXT.includes(dimension) ? [values] : values.split(',')).map((value) =>
      nameOf(dimension, value, rules),
    ),
  );
