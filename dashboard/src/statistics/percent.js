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

/** Formats a change in percent with its sign, such as +25%. */
export const percentChange = (/** @type {number} */ percent) => percents.format(percent / 100);
