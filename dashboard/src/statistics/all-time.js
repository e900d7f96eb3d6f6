// Finds the period that covers every click.

import { Problem } from '../api/client.js';
import { redraw } from '../ui/redraw.js';
import { getInZone } from '../api/zone.js';
import { ALL_TIME, FIRST_DAY, inDays, relativePeriod, setAllTimeStart, today } from './period.js';

/** @typedef {import('./report.js').Request} Request */

/** Returns the day of the first click, or today if there is none. It finds the month first, and then the day. */
async function firstDay(/** @type {Request} */ request) {
  let days = { from: FIRST_DAY, to: today() };
  try {
    for (const interval of ['month', 'day']) {
      const { periods } = await request({ ...days, interval });
      const index = periods.findIndex(({ clicks }) => clicks > 0);
      const first = periods[index];
      if (!first) {
        return today();
      }
      days = inDays({ from: first.from, to: periods[index + 1]?.from ?? days.to });
    }
  } catch (error) {
    // A missing link has no clicks. If another error persists, the request for the statistics reports it.
    return error instanceof Problem && error.status === 404 ? today() : days.from;
  }
  return days.from;
}

/** @type {Request} */
const withBots = (parameters) => getInZone('stats', { ...parameters, bots: 'include' });

/** The first days of the subjects that are shown. @type {{key: string, days: Promise<string[]>} | null} */
let lookup = null;

/**
 * Loads statistics as soon as the dates of the URL's period are known. Only "All time" needs requests for that.
 *
 * @param {URLSearchParams} query
 * @param {import('../api/client.js').Parameters[]} subjects "All time" starts with the first click on any of these
 * @param {() => unknown} load
 */
export function whenDatesAreKnown(query, subjects, load, request = withBots) {
  if (relativePeriod(query) !== ALL_TIME) {
    load();
    return;
  }
  const key = JSON.stringify(subjects);
  if (lookup?.key !== key) {
    lookup = { key, days: Promise.all(subjects.map((each) => firstDay((period) => request({ ...each, ...period })))) };
  }
  const current = lookup;
  void current.days.then((days) => {
    if (current === lookup) {
      setAllTimeStart(days.toSorted()[0] ?? today());
      load();
      redraw();
    }
  });
}

/** Discards the first day of "All time", because other links will be shown. */
export function forgetFirstDay() {
  lookup = null;
}
