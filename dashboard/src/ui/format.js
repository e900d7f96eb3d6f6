// Formats numbers, dates and URLs for display.

import { locale, t } from '../texts.js';
import { number } from '../numbers.js';
import { readablePath } from '../urls/international.js';

const short = new Intl.NumberFormat(locale, { notation: 'compact', maximumFractionDigits: 1 });
const days = new Intl.DateTimeFormat(locale, { dateStyle: 'medium' });
const moments = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' });
const either = new Intl.ListFormat(locale, { type: 'disjunction' });
const together = new Intl.ListFormat(locale, { style: 'narrow' });
const ago = new Intl.RelativeTimeFormat(locale, { numeric: 'auto' });

/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
const UNITS = [
  ['year', 31_557_600],
  ['month', 2_629_800],
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
];

export { number };

/** Formats 12,345 as 12.3K. */
export const shortNumber = (/** @type {number} */ value) => (value < 10_000 ? number(value) : short.format(value));

/** @param {string | number | Date} time */
export const day = (time) => days.format(new Date(time));

/** @param {string | number | Date} time */
export const moment = (time) => moments.format(new Date(time));

/** Formats a time relative to now, such as "3 hours ago" or "in 2 days". */
export function relative(/** @type {string | number | Date} */ time) {
  const seconds = (new Date(time).getTime() - Date.now()) / 1000;
  const [unit, length] = UNITS.find(([, each]) => Math.abs(seconds) >= each) ?? ['minute', 60];
  return Math.abs(seconds) < 60 ? t.common.now : ago.format(Math.round(seconds / length), unit);
}

/** Joins alternatives, as in "German, French or Italian". */
export const anyOf = (/** @type {string[]} */ names) => either.format(names);

/** Joins items, as in "a, b, c". */
export const listOf = (/** @type {string[]} */ names) => together.format(names);

const SIZES = ['byte', 'kilobyte', 'megabyte', 'gigabyte', 'terabyte'];

/** Formats a number of bytes, such as 3.4 MB. */
export function size(/** @type {number} */ bytes) {
  const step = bytes < 1 ? 0 : Math.min(SIZES.length - 1, Math.floor(Math.log10(bytes) / 3));
  return new Intl.NumberFormat(locale, {
    style: 'unit',
    unit: SIZES[step] ?? 'byte',
    unitDisplay: step === 0 ? 'long' : 'short',
    maximumFractionDigits: 1,
  }).format(bytes / 1000 ** step);
}

/** Strips the scheme, "www." and a bare trailing slash from a URL, and shows its letters as an address bar does. */
export const readable = (/** @type {string} */ url) =>
  readablePath(url)
    .replace(/^https?:\/\/(www\.)?/, '')
    .replace(/^([^/?#]+)\/$/, '$1');

/** Converts an API timestamp, which may be empty, to a datetime-local input value in the user's time zone. */
export function toLocal(/** @type {string} */ time) {
  const date = new Date(time);
  return (
    time && new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().replace(/(:00)?\.000Z$|Z$/, '')
  );
}

/** Converts the value of a datetime-local input to an API timestamp. */
export const fromLocal = (/** @type {string} */ local) => local && new Date(local).toISOString().replace('.000Z', 'Z');
