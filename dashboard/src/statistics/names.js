// Display names for the values of a dimension, such as "Germany" for DE.

import { countryName, languageName, products } from '../ui/names.js';
import { t } from '../texts.js';
import { countDestinations } from './destinations.js';
import { baseOf, UNKNOWN } from './query.js';
import { listOf, readable } from '../ui/format.js';

/** @typedef {import('./destinations.js').Source | null} Rules the selected link, if there is one */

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
    case 'fullRegion':
      return placeName(value, 1);
    case 'fullCity':
      return placeName(value, 2);
    case 'language':
      return languageName(value);
    case 'target':
      return value === '0' ? t.statistics.defaultTarget : t.rules.rule(Number(value));
    case 'rule':
      return rules ? listOf(countDestinations(rules, [{ value, clicks: 0 }]).map(destinationName)) : value;
    case 'source':
      return value === QR_SOURCE ? t.statistics.qrCode : value;
    case 'channelGroup':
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

/** Turns Portland|Maine|US into "Portland, Maine, United States". */
const placeName = (/** @type {string} */ value, /** @type {number} */ countryIndex) =>
  value
    .split('|')
    .map((part, index) => (index === countryIndex ? countryName(part) : part.replace(/%7C|%25/g, decodeURIComponent)))
    .filter(Boolean)
    .join(', ');

export const destinationName = (/** @type {{key: string, page: string}} */ { key, page }) =>
  readable(page) || (key === 'default' ? t.statistics.earlierDefault : t.statistics.formerRule(key));

/**
 * Returns the display names of a filter's values.
 *
 * @param {import('./query.js').Dimension} dimension
 * @param {string} values
 * @param {Rules} rules
 */
export const namesOf = (dimension, values, rules) =>
  listOf([
    ...new Set(
      (values === UNKNOWN || FREE_TEXT.includes(baseOf(dimension)) ? [values] : values.split(',')).map((value) =>
        nameOf(dimension, value, rules),
      ),
    ),
  ]);
