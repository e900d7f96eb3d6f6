// Periods and intervals for the statistics: presets, defaults and display names. Dates are in the user's time zone.

import { day } from '../ui/format.js';
import { locale, t } from '../texts.js';

/**
 * @typedef {object} Period
 * @property {string} from a date such as 2026-01-31, or an API timestamp
 * @property {string} to an inclusive date, or a timestamp
 *
 * @typedef {Api.Statistics['interval']} Interval
 */

const DAY_MILLIS = 86_400_000;

/** The minimum length of each interval in days. */
const LENGTHS = /** @type {const} */ ({ hour: 1 / 24, day: 1, week: 7, month: 28, year: 365 });

/** The maximum number of points in a chart. More points would make it unreadable. */
const MAX_POINTS = 1_000;

/** The earliest selectable date. No short link is older. */
export const FIRST_DAY = '2000-01-01';

/** Returns the local date, such as 2026-01-31. */
const dateOf = (/** @type {Date} */ date) =>
  [date.getFullYear(), date.getMonth() + 1, date.getDate()].map((part) => String(part).padStart(2, '0')).join('-');

/** The offset from UTC that decides which day it is, or null for that of the browser. @type {number | null} */
let offsetMillis = null;

/**
 * Makes "today" follow another time zone, as shared statistics do.
 *
 * @param {string | null} time a timestamp with the zone's current offset, or null for the browser's zone
 */
export function followZoneOf(time) {
  offsetMillis = time === null ? null : Date.parse(`${time.slice(0, 19)}Z`) - Date.parse(time);
}

/** Returns a date whose local year, month and day are those of today. */
function now() {
  return offsetMillis === null
    ? new Date()
    : new Date(`${new Date(Date.now() + offsetMillis).toISOString().slice(0, 10)}T12:00`);
}

/**
 * Returns a date in the current year. Out-of-range values roll over: month -1 is December of last year, and day 0 is
 * the last day of the previous month.
 */
const ofThisYear = (/** @type {number} */ ofMonth, date = 1) => dateOf(new Date(now().getFullYear(), ofMonth, date));

/** Adds months and days to a date. */
function shifted(/** @type {string} */ text, /** @type {number} */ months, /** @type {number} */ days) {
  const date = new Date(`${dayOf(text)}T12:00`);
  return dateOf(new Date(date.getFullYear(), date.getMonth() + months, date.getDate() + days));
}

export const daysAgo = (/** @type {number} */ days) => shifted(dateOf(now()), 0, -days);
const month = () => now().getMonth();

/** Returns 1 on a Monday, and 7 on a Sunday. */
const weekday = () => now().getDay() || 7;

export const today = () => daysAgo(0);

/** @type {Record<keyof typeof t.statistics.periods, () => Period>} */
const PRESETS = {
  today: () => ({ from: today(), to: today() }),
  '7d': () => ({ from: daysAgo(6), to: today() }),
  '30d': () => ({ from: daysAgo(DEFAULT_DAYS - 1), to: today() }),
  '90d': () => ({ from: daysAgo(89), to: today() }),
  lastWeek: () => ({ from: daysAgo(weekday() + 6), to: daysAgo(weekday()) }),
  month: () => ({ from: ofThisYear(month()), to: today() }),
  lastMonth: () => ({ from: ofThisYear(month() - 1), to: ofThisYear(month(), 0) }),
  year: () => ({ from: ofThisYear(0), to: today() }),
};

export const presets = /** @type {(keyof typeof PRESETS)[]} */ (Object.keys(PRESETS));

/** The default period, which matches the API's default. */
const DEFAULT_PRESET = '30d';
const DEFAULT_DAYS = 30;

export const ALL_TIME = 'all';

/** The first day of "All time" for the links that are shown. */
let allTimeStart = FIRST_DAY;

export function setAllTimeStart(/** @type {string} */ first) {
  allTimeStart = first;
}

/** Returns whether the URL selects a period, rather than leaving it to the default. */
export const hasPeriod = (/** @type {URLSearchParams} */ query) =>
  ['period', 'from', 'to'].some((name) => query.has(name));

/** Returns the URL's relative period, which is a preset or ALL_TIME, or null if the URL has fixed dates. */
export function relativePeriod(/** @type {URLSearchParams} */ query) {
  if (query.has('from') || query.has('to')) {
    return null;
  }
  return query.get('period') === ALL_TIME
    ? ALL_TIME
    : (presets.find((name) => name === query.get('period')) ?? DEFAULT_PRESET);
}

/**
 * Returns the period that the URL selects. If the URL has only an end date, the period has the default length.
 *
 * @returns {Period}
 */
export function periodOf(/** @type {URLSearchParams} */ query) {
  const relative = relativePeriod(query);
  if (relative) {
    return relative === ALL_TIME ? { from: allTimeStart, to: today() } : PRESETS[relative]();
  }
  const to = query.get('to') ?? today();
  return { from: query.get('from') ?? shifted(to, 0, 1 - DEFAULT_DAYS), to };
}

/** Returns the dates of the URL's period as a share stores them. The current month or year is included in full. */
export function fixedPeriod(/** @type {URLSearchParams} */ query) {
  const { from, to } = inDays(periodOf(query));
  const relative = relativePeriod(query);
  return `${from}/${relative === 'month' ? ofThisYear(month() + 1, 0) : relative === 'year' ? ofThisYear(12, 0) : to}`;
}

/** Returns the number of months in a period that consists of whole months, or else 0. */
const monthsIn = (/** @type {Period} */ period) =>
  [period.from, shifted(period.to, 0, 1)].every((date) => date.endsWith('-01'))
    ? Math.round(daysIn(period) / 30.44)
    : 0;

/**
 * Returns the URL parameters of the previous or next period, or null if there is none. Beside fixed dates, `period`
 * names the unit of the steps, so that 30 days do not turn into a month when they happen to cover one.
 *
 * @param {URLSearchParams} query
 * @param {-1 | 1} way
 */
export function adjacentPeriod(query, way) {
  const origin = relativePeriod(query) ?? query.get('period');
  const [first = '', last = ''] = fixedPeriod(query).split('/');
  const shown = { from: first, to: last };
  const isByDays = ['today', '7d', '30d', '90d', 'lastWeek', 'days'].includes(origin ?? '');
  const months = isByDays ? 0 : monthsIn(shown);
  const days = months ? 0 : Math.round(daysIn(shown));
  const from = shifted(first, way * months, way * days);
  const to = shifted(from, months, days - 1);
  if (relativePeriod(query) === ALL_TIME || !(FIRST_DAY <= from && from <= today() && from <= to)) {
    return null;
  }
  const calendarUnit = months === 1 ? 'month' : months === 12 && from.endsWith('-01-01') ? 'year' : null;
  const period = months ? calendarUnit : isByDays ? origin : 'days';
  const preset = presetFor(`${from}/${to}`, [period, period === 'month' && 'lastMonth']);
  const interval = intervalsFor(preset ? PRESETS[preset]() : { from, to }).find(
    (each) => each === query.get('interval'),
  );
  return { ...(preset ? { period: preset, from: null, to: null } : { period, from, to }), interval: interval ?? null };
}

/** Returns the candidate whose {@link fixedPeriod} is currently these dates. */
export const presetFor = (/** @type {string} */ dates, /** @type {unknown[]} */ candidates) =>
  presets.find((period) => candidates.includes(period) && fixedPeriod(new URLSearchParams({ period })) === dates);

/** Names a period that is some steps before a preset, as in "November 2026". The name of any other period is empty. */
export function steppedName(/** @type {URLSearchParams} */ query) {
  const unit = presets.find((name) => name === query.get('period'));
  if (!unit || relativePeriod(query)) {
    return '';
  }
  const period = inDays(periodOf(query));
  const isWhole = (unit === 'month' || unit === 'year') && monthsIn(period) === (unit === 'month' ? 1 : 12);
  return isWhole ? names[unit](`${period.from}T12:00`) : datesOf(query);
}

/** Returns whether a relative period names a day, month or year, and would later mean a different one. */
export const isCalendarPeriod = (/** @type {string} */ period) =>
  ['today', 'month', 'lastMonth', 'year'].includes(period);

/** @returns {Record<string, string>} the URL parameters for the period of a share */
export function periodParameters(/** @type {string} */ period) {
  const [from = '', to] = period.split('/');
  return to ? { from, to } : { period };
}

/** Names the period of a share, as in "Last 90 days (moving)". */
export function sharedPeriodName(/** @type {string} */ period) {
  const query = new URLSearchParams(periodParameters(period));
  const relative = relativePeriod(query);
  const { allTime, periods, sharing } = t.statistics;
  return relative === ALL_TIME ? allTime : relative ? sharing.moving(periods[relative]) : datesOf(query);
}

/** Formats the dates of the URL's period. */
export function datesOf(/** @type {URLSearchParams} */ query) {
  const { from, to } = inDays(periodOf(query));
  const [first, last] = [begin(from), begin(to)];
  return first <= last ? range.formatRange(first, last) : `${from} – ${to}`; // A URL can have invalid dates.
}

export const dayOf = (/** @type {string} */ moment) => moment.slice(0, 10);

/**
 * Converts a period that starts and ends at midnight to dates. An end timestamp is exclusive, but an end date is not.
 */
export const inDays = (/** @type {Period} */ { from, to }) => ({
  from: dayOf(from),
  to: to === dayOf(to) ? to : shifted(to, 0, -1),
});

/** Parses a date or timestamp. A date without a time starts at local midnight, not UTC. */
const begin = (/** @type {string} */ text) => new Date(text.length === 10 ? `${text}T00:00` : text).getTime();

function daysIn(/** @type {Period} */ { from, to }) {
  return (begin(to) - begin(from)) / DAY_MILLIS + (to.length === 10 ? 1 : 0);
}

/** Returns the intervals, such as hour or day, that divide a period into at least two and at most MAX_POINTS points. */
export function intervalsFor(/** @type {Period} */ period) {
  const days = daysIn(period);
  return /** @type {Interval[]} */ (Object.keys(LENGTHS)).filter((interval) => {
    const points = days / LENGTHS[interval];
    return points > 1 && points <= MAX_POINTS;
  });
}

/** @returns {Interval} */
export function defaultInterval(/** @type {Period} */ period) {
  const days = daysIn(period);
  return days <= 2.1 ? 'hour' : days <= 92 ? 'day' : days <= 366 ? 'week' : 'month';
}

/**
 * Parses a timestamp as local wall-clock time, ignoring its UTC offset. If the request used a fixed offset instead of a
 * named time zone, converting the timestamp could be off by an hour because of daylight saving time.
 */
const wallClock = (/** @type {string} */ time) => new Date(time.slice(0, 19));

const format = (/** @type {Intl.DateTimeFormatOptions} */ options) => {
  const formatter = new Intl.DateTimeFormat(locale, options);
  return (/** @type {string} */ time) => formatter.format(wallClock(time));
};

const shortDay = format({ day: 'numeric', month: 'short' });
const hour = format({ hour: '2-digit', minute: '2-digit' });
const longDay = format({ weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });

/** Formatters for the chart's axis labels, by interval. */
export const shortNames = {
  hour: (/** @type {string} */ time) => (wallClock(time).getHours() === 0 ? shortDay(time) : hour(time)),
  day: shortDay,
  week: shortDay,
  month: format({ month: 'short', year: 'numeric' }),
  year: format({ year: 'numeric' }),
};

/** Formatters for the labels in the tooltip and the table, by interval. */
export const names = {
  hour: format({ weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' }),
  day: longDay,
  week: (/** @type {string} */ time) => t.statistics.weekOf(day(wallClock(time))),
  month: format({ month: 'long', year: 'numeric' }),
  year: shortNames.year,
};

const range = new Intl.DateTimeFormat(locale, { dateStyle: 'medium' });
const timeRange = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' });

/** A day starts at 01:00 if daylight saving time skips its midnight. */
const isStartOfDay = (/** @type {string} */ time) => wallClock(time) <= wallClock(`${time.slice(0, 10)}T00:00:00`);

/**
 * Formats a period, as in "24 Nov – 23 Dec 2026". It has times unless it consists of whole days.
 *
 * @param {string} from the inclusive start
 * @param {string} until the exclusive end
 */
export const rangeName = (from, until) =>
  [from, until].every(isStartOfDay)
    ? range.formatRange(wallClock(from), new Date(wallClock(until).getTime() - 1))
    : timeRange.formatRange(wallClock(from), wallClock(until));
