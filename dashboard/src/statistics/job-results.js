// Keeps the latest results of jobs in memory, so that going back to a report does not need its job again.

import { currentUser } from '../api/session.js';
import { onRedraw } from '../ui/redraw.js';

/** @typedef {{statistics: Api.Statistics, clicks: Api.ClickPage, firstDay: string, campaigns: string[]}} Values */

/** @template T @typedef {{value: T, time: number}} Result */

/** A result can take a megabyte, and a comparison has up to ten. */
const MAX_RESULTS = 20;

/** A result lacks later clicks, so an older one is not opened again. */
const KEPT_MILLIS = 30 * 60_000;

/** @type {Map<string, Result<any>>} */
const results = new Map();

/** @template {keyof Values} K @param {K} kind @param {unknown} selection @param {Values[K]} value */
export function keepResult(kind, selection, value) {
  const key = JSON.stringify([kind, selection]);
  const result = { value, time: Date.now() };
  results.delete(key);
  results.set(key, result);
  [...results.keys()].slice(0, -MAX_RESULTS).forEach((oldest) => results.delete(oldest));
  return result;
}

/** @template {keyof Values} K @param {K} kind @param {unknown} selection @returns {Result<Values[K]> | null} */
export function keptResult(kind, selection) {
  const result = results.get(JSON.stringify([kind, selection]));
  return result && Date.now() - result.time < KEPT_MILLIS ? result : null;
}

export const forgetResults = () => results.clear();

onRedraw(() => currentUser() || forgetResults());
