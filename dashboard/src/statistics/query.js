// Builds the API query for statistics from the URL: which links, which period and which filters.

import { EMPTY } from '../api/client.js';
import { zone } from '../api/zone.js';
import { defaultInterval, periodOf, relativePeriod } from './period.js';

/**
 * A Choice selects the clicks on one link, a tag, a domain or all links, or the visits that matched no link.
 *
 * @typedef {{code?: string, domain?: string, tag?: string, orphans?: boolean}} Choice
 *
 * @typedef {Api.Statistics} Statistics
 * @typedef {Statistics['previous']} Totals
 * @typedef {Statistics['periods'][number]} Point
 * @typedef {Api.ClickBreakdown['values'][number]} Value
 *
 * @typedef {typeof FILTERS[number] | 'link' | 'tag' | 'expiredLink'} Dimension
 *
 * @typedef {typeof METRICS[number]} Metric
 */

/** What the chart can show. The first is the default. */
export const METRICS = /** @type {const} */ (['clicks', 'visitors']);

/** The filters that apply to any selection of links. */
export const GENERAL_FILTERS = /** @type {const} */ ([
  'source',
  'channelGroup',
  'channel', // Only bookmarks have this filter, which does not separate ads.
  'referrer',
  'referrerPage',
  'utmCampaign',
  'utmSource',
  'utmMedium',
  'country',
  'fullRegion',
  'fullCity',
  'region', // Only bookmarks have these two filters, which select all places with a name.
  'city',
  'device',
  'browser',
  'system',
  'language',
]);

/** All filters. Rules belong to one link, and only unmatched visits have a path. */
const FILTERS = /** @type {const} */ (['rule', 'target', 'path', ...GENERAL_FILTERS]);

/** Returns the dimension that this one divides further and whose texts it shares, or else the dimension itself. */
export function baseOf(/** @type {Dimension} */ dimension) {
  switch (dimension) {
    case 'channelGroup':
      return 'channel';
    case 'fullRegion':
      return 'region';
    case 'fullCity':
      return 'city';
    default:
      return dimension;
  }
}

/** The filter value in the URL that selects "unknown". The API expects an empty value, but the router drops those. */
export const UNKNOWN = ',';

/** @returns {[Dimension, string][]} the filters in the URL */
export const filtersOf = (/** @type {URLSearchParams} */ query) =>
  FILTERS.flatMap((dimension) => {
    const value = query.get(dimension);
    return value ? [/** @type {[Dimension, string]} */ ([dimension, value])] : [];
  });

/** Returns the campaign that the URL filters by, or null. The clicks without a campaign are not one. */
export function campaignOf(/** @type {URLSearchParams} */ query) {
  const campaign = query.get('utmCampaign');
  return campaign === UNKNOWN ? null : campaign;
}

/**
 * Returns the API parameters that select clicks.
 *
 * @param {Choice} choice
 * @param {URLSearchParams} query the URL's parameters
 * @returns {import('../api/client.js').Parameters}
 */
export const selection = (choice, query) => ({
  ...choice,
  orphans: choice.orphans || null,
  ...periodOf(query),
  zone,
  bots: query.get('bots'),
  ...Object.fromEntries(filtersOf(query).map(([dimension, value]) => [dimension, value === UNKNOWN ? EMPTY : value])),
});

/**
 * @param {URLSearchParams} query
 * @param {boolean} [hasHours] whether the server can count by hour
 */
export function intervalOf(query, hasHours = true) {
  const interval = /** @type {import('./period.js').Interval} */ (
    query.get('interval') ?? defaultInterval(periodOf(query))
  );
  return interval === 'hour' && !hasHours ? 'day' : interval;
}

/**
 * Returns the parameters that a report has besides its selection. The server needs the names of "This month" and
 * "This year" to compare them with the same days of the month or year before.
 *
 * @param {URLSearchParams} query
 * @param {boolean} [hasHours] whether the server can count by hour
 */
export const timeAxis = (query, hasHours = true) => ({
  period: ['month', 'year'].find((name) => name === relativePeriod(query)) ?? null,
  interval: intervalOf(query, hasHours),
});

/** Returns whether there is something to show: clicks, or their drop to zero. */
export const hasFigures = (/** @type {Statistics} */ { clicks, comparison }) =>
  clicks > 0 || !!comparison?.previous.clicks;

/** Returns whether two URLs differ at most in how they present the same clicks. */
export function isSameReport(/** @type {URLSearchParams} */ one, /** @type {URLSearchParams} */ other) {
  const text = (/** @type {URLSearchParams} */ query) =>
    JSON.stringify([...query].filter(([name]) => name !== 'tabs' && name !== 'metric').sort());
  return text(one) === text(other);
}

export const metricOf = (/** @type {URLSearchParams} */ query) =>
  METRICS.find((each) => each === query.get('metric')) ?? METRICS[0];

/** Returns the points of the chart, without those in the future. */
export const pointsOf = (/** @type {Statistics} */ { periods }) =>
  periods.filter(({ from }) => new Date(from).getTime() <= Date.now());

export const isRunning = (/** @type {Statistics} */ { to }) => Date.parse(to) > Date.now();
