// Finds out from a link's history where its clicks went, so that an A/B test stays readable after it has ended.

import { get, path } from '../api/client.js';
import { getInZone } from '../api/zone.js';
import { isAbTest } from '../fields/conditions.js';

/**
 * @typedef {import('../api/client.js').Parameters} Selection
 *
 * @typedef {object} Default the destination of the clicks that matched no rule, during one span of time
 * @property {string} url empty if the history no longer has it
 * @property {boolean} isVariant whether it shared its visitors with the other variants of an A/B test
 *
 * @typedef {object} Destinations
 * @property {Record<string, string>} ruleTargets the URL of each rule that the link has ever had, by rule ID
 * @property {(Default & {clicks: number, isCurrent: boolean})[]} defaults the clicks that matched no rule. Empty if
 *   the default destination has not changed since the start of the period, and no A/B test has begun or ended.
 */

/** @type {Destinations} */
export const NO_DESTINATIONS = { ruleTargets: {}, defaults: [] };

/** The maximum number of changes of the default destination within a period. Each takes two requests. */
const MAX_CHANGES = 10;

/** The API's maximum page size. */
const MAX_LISTED = 1_000;

const [SECOND, MINUTE] = [1_000, 60_000];

const endOf = (/** @type {number} */ unit, /** @type {number} */ time) => (Math.floor(time / unit) + 1) * unit;
const timestamp = (/** @type {number} */ time) => new Date(time).toISOString();

/** @type {Default} */
const EXPIRED = { url: '', isVariant: false };

/** @typedef {Pick<Api.Link, 'longUrl' | 'rules'> & {version: number, changedAt: string}} Version */

const defaultOf = (/** @type {Version} */ { longUrl, rules }) => ({ url: longUrl, isVariant: rules.some(isAbTest) });
const keyOf = (/** @type {Default} */ { url, isVariant }) => `${isVariant} ${url}`;

/**
 * Loads the destinations of a link whose statistics have clicks on rules. If that fails, rules keep their IDs as names.
 *
 * @param {Selection} selection
 * @param {Api.Statistics} statistics
 * @param {AbortSignal} signal
 * @returns {Promise<Destinations>}
 */
export async function loadDestinations(selection, statistics, signal) {
  const rules = (statistics.by.rule?.values ?? []).filter(({ value }) => value);
  if (!selection['code'] || !('rule' in selection || rules.some(({ value }) => value !== 'default'))) {
    return NO_DESTINATIONS;
  }
  try {
    const { versions } = await get(path('links/{shortCode}/history', String(selection['code'])), {
      domain: selection['domain'],
    });
    const targets = versions.flatMap(({ ruleIds, rules: own }) =>
      (ruleIds ?? []).map((id, place) => [id, own[place]?.longUrl ?? '']),
    );
    const total = rules.find(({ value }) => value === 'default')?.clicks ?? 0;
    const defaults = total > 0 ? await loadDefaults(selection, statistics, versions, total, signal) : [];
    return { ruleTargets: Object.fromEntries(targets), defaults };
  } catch {
    return NO_DESTINATIONS;
  }
}

/**
 * Divides the clicks that matched no rule among the default destinations that the link had.
 *
 * @param {Selection} selection
 * @param {Api.Statistics} statistics
 * @param {Version[]} versions newest first
 * @param {number} total
 * @param {AbortSignal} signal
 */
async function loadDefaults(selection, statistics, versions, total, signal) {
  const [from, to] = [Date.parse(statistics.from), Date.parse(statistics.to)];
  const replaced = versions
    .flatMap((version, index) => {
      const [after, older] = [defaultOf(version), versions[index + 1]];
      const before = older ? defaultOf(older) : version.version > 1 ? EXPIRED : after;
      return keyOf(before) === keyOf(after) ? [] : [{ ...before, until: endOf(SECOND, Date.parse(version.changedAt)) }];
    })
    .filter(({ until }) => until > from)
    .reverse();
  if (replaced.length === 0 || replaced.filter(({ until }) => until < to).length > MAX_CHANGES) {
    return [];
  }
  const current = versions[0] ? defaultOf(versions[0]) : EXPIRED;
  const spans = [...replaced, { ...current, until: Infinity }];
  const sums = await Promise.all(
    spans.map(async ({ until }) => (until < to ? countBefore(selection, from, until, signal) : total)),
  );
  /** @type {Map<string, Destinations['defaults'][number]>} */
  const rows = new Map();
  let counted = 0;
  spans.forEach((span, index) => {
    const sum = Math.min(total, Math.max(counted, sums[index] ?? total));
    const clicks = (rows.get(keyOf(span))?.clicks ?? 0) + sum - counted;
    rows.set(keyOf(span), { url: span.url, isVariant: span.isVariant, clicks, isCurrent: span.url === current.url });
    counted = sum;
  });
  return [...rows.values()].filter(({ clicks }) => clicks);
}

/**
 * Counts the clicks that matched no rule before a time. Statistics count whole minutes, so the rest of the last minute
 * is taken from the click log and subtracted.
 *
 * @param {Selection} selection
 * @param {number} from
 * @param {number} until
 * @param {AbortSignal} signal
 */
async function countBefore(selection, from, until, signal) {
  const minute = endOf(MINUTE, until);
  const shared = { ...selection, interval: null, rule: 'default', to: timestamp(minute) };
  const [{ clicks: all }, { clicks: last }] = await Promise.all([
    getInZone('stats', { ...shared, from: timestamp(from), interval: 'year' }, signal),
    getInZone('clicks', { ...shared, from: timestamp(minute - MINUTE), limit: MAX_LISTED }, signal),
  ]);
  return all - last.filter(({ time }) => time && Date.parse(time) >= until).length;
}
