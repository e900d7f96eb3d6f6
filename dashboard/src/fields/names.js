// Display names of devices, browsers, languages, countries, sites and rules.

import { html } from '../lib/lit-html.js';
import { countryName, languageName, products } from '../ui/names.js';
import { language, t } from '../texts.js';
import { firstVariant, letterOf } from './variants.js';

/** @typedef {import('../ui/names.js').Option} Option */

/** @type {Option[]} */
export const devices = ['ios', 'android', 'mobile', 'windows', 'macos', 'linux', 'chromeos', 'desktop'].map((value) => [
  value,
  nameOf('device', value),
]);

/** @type {Option[]} */
export const browsers = ['chrome', 'firefox', 'safari', 'edge', 'opera', 'samsung', 'other'].map((value) => [
  value,
  nameOf('browser', value),
]);

/**
 * @param {'device' | 'browser' | 'language' | 'preferredLanguage' | 'mainLanguage' | 'firstLanguage' | 'country'} type
 * @param {string} value
 * @returns {string} the value itself if it has no name
 */
export function nameOf(type, value) {
  switch (type) {
    case 'device':
      return /** @type {Record<string, string>} */ (t.rules.names)[value] ?? value;
    case 'browser':
      return value === 'other' ? t.rules.names.other : (products[value] ?? value);
    case 'language':
    case 'preferredLanguage':
    case 'mainLanguage':
    case 'firstLanguage':
      return languageName(value);
    case 'country':
      return countryName(value);
  }
}

const WEEKDAY = new Intl.DateTimeFormat(language, { weekday: 'short' });

/** Names a day of the week, where 0 is Monday. The year 2024 began on a Monday. */
export const dayName = (/** @type {number} */ day) => WEEKDAY.format(new Date(2024, 0, 1 + day));

/** Returns the host of a URL without "www.", or an empty string if it has none. */
export const hostOf = (/** @type {string} */ url) =>
  URL.canParse(url) ? new URL(url).hostname.replace(/^www\./, '') : '';

/** Renders a URL that wraps between its parts. */
export const breakable = (/** @type {string} */ url) => url.split(/(?=[/?&])/).map((part) => html`${part}<wbr>`);

export const variantName = (/** @type {number} */ index) => t.rules.variant(letterOf(index));

/** Names a stored rule as the editor shows it, such as "Rule 1" or "Variant B". */
export const ruleName = (/** @type {import('../types.js').Rule[]} */ rules, /** @type {number} */ index) =>
  index < firstVariant(rules) ? t.rules.rule(index + 1) : variantName(index - firstVariant(rules) + 1);
