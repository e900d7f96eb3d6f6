// Carries the period from one view of the statistics to the next. Filters only follow the links within a report, because
// they would hide the clicks of an unrelated link.

import { change } from '../route.js';
import { GENERAL_FILTERS } from './query.js';

const PERIOD = ['period', 'from', 'to', 'interval'];

/** @type {Record<string, string>} */
let remembered = {};

let isArriving = true;

/** @returns {Record<string, string>} the URL parameters that follow the user who drills down from a report */
export const following = (/** @type {URLSearchParams} */ query) =>
  Object.fromEntries([...query].filter(([name]) => [...PERIOD, 'bots', ...GENERAL_FILTERS].includes(name)));

/**
 * Remembers the period in the URL. If the user arrives from another view at a URL without a period or filters, the
 * remembered period is added to it instead.
 *
 * @param {URLSearchParams} query the URL's parameters
 * @returns {boolean} whether the URL has changed, in which case the view has already been shown with the new one
 */
export function restorePeriod(query) {
  const own = Object.entries(following(query));
  const isRestored = isArriving && own.length === 0 && Object.keys(remembered).length > 0;
  isArriving = false;
  if (isRestored) {
    change(remembered, { replace: true });
  } else {
    remembered = Object.fromEntries(own.filter(([name]) => PERIOD.includes(name)));
  }
  return isRestored;
}

/** Returns the view to its default period. */
export function dropPeriod() {
  change(Object.fromEntries(PERIOD.map((name) => [name, null])), { replace: true });
}

/** Makes the next view start with the remembered period. */
export function keepPeriod() {
  isArriving = true;
}
