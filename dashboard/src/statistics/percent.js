// Formats the percentages of a report.

import { locale } from '../texts.js';

const parts = new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 0 });
const percents = new Intl.NumberFormat(locale, {
  style: 'percent',
  maximumFractionDigits: 0,
  signDisplay: 'exceptZero',
});

/** Formats a share as a percentage, such as 25%. A share that would round to zero is <1%. */
export function share(/** @type {number} */ part, /** @type {number} */ all) {
  const fraction = part / Math.max(all, 1);
  return fraction > 0 && fraction < 0.005 ? `<${parts.format(0.01)}` : parts.format(fraction);
}

/** A larger increase says only that the previous period had almost no clicks. */
const MAX_PERCENT = 999;

/** Returns the change from a count above zero, in whole percent. Only a drop to zero is -100%. */
export const changeInPercent = (/** @type {number} */ now, /** @type {number} */ then) =>
  Math.max(Math.round((100 * (now - then)) / then), now > 0 ? -99 : -100);

/** Formats a change in percent with its sign, such as +25%. */
export const percentChange = (/** @type {number} */ percent) =>
  percent > MAX_PERCENT ? `>${share(MAX_PERCENT, 100)}` : percents.format(percent / 100);
