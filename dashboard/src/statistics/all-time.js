// Finds the period that covers every click.

import { getInZone } from '../zone.js';
import { dateOf, dayOf, FIRST_DAY, inDays, today } from './period.js';
import { selection } from './query.js';

/**
 * Returns a function that requests the statistics of all clicks on some links, including those by bots.
 *
 * @param {import('./query.js').Choice} choice
 * @returns {import('./report.js').Request}
 */
export const unfiltered = (choice) => (parameters) => getInZone('stats', { ...selection(choice, new URLSearchParams()), bots: 'include', ...parameters });

/**
 * Returns the first day of "All time". That is the day on which the link was created, unless it has older, imported
 * clicks. In that case, and for several links, it is the start of the first month with a click.
 *
 * @param {import('./report.js').Request} request requests the statistics without filters
 * @param {string} [createdAt] when the link was created, if there is only one
 */
export async function firstDay(request, createdAt) {
  const latest = createdAt && Date.parse(createdAt) < Date.now() ? dateOf(new Date(createdAt)) : today();
  try {
    const { periods } = await request({ ...inDays({ from: FIRST_DAY, to: `${latest}T00:00` }), interval: 'month' });
    return dayOf(periods.find(({ clicks }) => clicks > 0)?.from ?? latest);
  } catch {
    return FIRST_DAY; // This covers every click too. If the error persists, the request for the statistics reports it.
  }
}
