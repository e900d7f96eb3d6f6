// Finds the period that covers every click.

import { Problem } from '../api/client.js';
import { isLimitedToDomains, isLimitedToTags } from '../api/permissions.js';
import { redraw } from '../ui/redraw.js';
import { getInZone } from '../api/zone.js';
import { isTooLarge } from './job.js';
import { keepResult, keptResult } from './job-results.js';
import { ALL_TIME, FIRST_DAY, inDays, relativePeriod, setAllTimeStart, today } from './period.js';

/**
 * @typedef {import('./report.js').Request} Request
 * @typedef {import('../api/client.js').Parameters} Subject
 * @typedef {{subject: Subject, day: string, estimate?: string | undefined, isRefused?: boolean}} Start
 */

/** A link can join a tag or a domain after its first click, which their estimates then lack. */
const canGainLinks = (/** @type {Subject} */ { tag, domain, orphans }) =>
  !orphans && !!(tag || domain || isLimitedToDomains() || isLimitedToTags());

/** Returns the days of the first period that has clicks, if there is one. */
function firstPeriod(/** @type {Api.Statistics} */ { periods }, /** @type {string} */ lastDay) {
  const index = periods.findIndex(({ clicks }) => clicks > 0);
  const first = periods[index];
  return first && inDays({ from: first.from, to: periods[index + 1]?.from ?? lastDay });
}

/**
 * Finds the day of the first click, or today if there is none. It finds the month first, and then the day.
 *
 * @returns {Promise<Start>}
 */
async function findStart(/** @type {Subject} */ subject, /** @type {Request} */ request) {
  const kept = keptResult('firstDay', subject);
  if (kept) {
    return { subject, day: kept.value };
  }
  let days = { from: FIRST_DAY, to: today() };
  let estimate;
  try {
    for (const interval of ['month', 'day']) {
      const statistics = await request({ ...subject, ...days, interval });
      estimate ??= canGainLinks(subject) ? statistics.estimate : undefined;
      const first = firstPeriod(statistics, days.to);
      if (!first) {
        // A month can have only deleted clicks, which an estimate still counts.
        return { subject, day: interval === 'month' ? today() : days.from, estimate };
      }
      days = first;
    }
  } catch (error) {
    // A missing link has no clicks. If another error persists, the request for the statistics reports it.
    const day = error instanceof Problem && error.status === 404 ? today() : days.from;
    return { subject, day, estimate, isRefused: isTooLarge(error) };
  }
  return { subject, day: days.from, estimate };
}

/** @type {Request} */
const withBots = (parameters) => getInZone('stats', { ...parameters, bots: 'include' });

/** The first days of the subjects that are shown. @type {{key: string, starts: Promise<Start[]>, isDone?: boolean, estimate?: string | undefined} | null} */
let lookup = null;

function useStarts(/** @type {NonNullable<typeof lookup>} */ current, /** @type {Start[]} */ starts) {
  setAllTimeStart(starts.map(({ day }) => day).sort()[0] ?? today());
  current.isDone = true;
  current.estimate = starts.find(({ estimate }) => estimate)?.estimate;
}

/**
 * Loads statistics as soon as the dates of the URL's period are known. Only "All time" needs requests for that.
 *
 * @param {URLSearchParams} query
 * @param {Subject[]} subjects "All time" starts with the first click on any of these
 * @param {() => unknown} load
 */
export function whenDatesAreKnown(query, subjects, load, request = withBots) {
  if (relativePeriod(query) !== ALL_TIME) {
    load();
    return;
  }
  const key = JSON.stringify(subjects);
  if (lookup?.key !== key) {
    lookup = { key, starts: Promise.all(subjects.map((each) => findStart(each, request))) };
  }
  const current = lookup;
  void current.starts.then((starts) => {
    if (current === lookup) {
      useStarts(current, starts);
      load();
      redraw();
    }
  });
}

/** Returns whether the URL's period is "All time", and its first day is still being looked up. */
export const isFindingDates = (/** @type {URLSearchParams} */ query) =>
  relativePeriod(query) === ALL_TIME && !lookup?.isDone;

/** Returns the API's reason if the URL's period is "All time", and may start after the first click. */
export const estimateOfDates = (/** @type {URLSearchParams} */ query) =>
  relativePeriod(query) === ALL_TIME ? lookup?.estimate : undefined;

/**
 * Finds the start of "All time" with a job, if requests could not. It finds only the week, which takes one pass.
 *
 * @param {URLSearchParams} query
 * @param {import('./job.js').Requests} requests
 */
export async function countDates(query, requests) {
  const current = lookup;
  if (!current || relativePeriod(query) !== ALL_TIME) {
    return;
  }
  const starts = await current.starts;
  for (const [index, { subject, estimate, isRefused }] of starts.entries()) {
    if (estimate || isRefused) {
      const weeks = await requests.statistics({
        ...subject,
        from: FIRST_DAY,
        to: today(),
        interval: 'week',
        bots: 'include',
      });
      const day = firstPeriod(weeks, today())?.from ?? today();
      keepResult('firstDay', subject, day);
      starts[index] = { subject, day };
    }
  }
  if (current === lookup) {
    useStarts(current, starts);
  }
}

/** Discards the first day of "All time", because other links will be shown. */
export function forgetFirstDay() {
  lookup = null;
}
