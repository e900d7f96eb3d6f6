// Validates rules and conditions, and formats them as sentences.

import { anyOf, moment, number } from '../ui/format.js';
import { t } from '../texts.js';
import { zone } from '../api/zone.js';
import { dayName, nameOf } from './names.js';
import { areComplete, readHours, runsOf } from './weekly-hours.js';

/**
 * @typedef {import('../types.js').Rule} Rule
 * @typedef {import('../types.js').Condition} Condition
 * @typedef {Condition['type']} Type
 */

/** The placeholder for a missing start or end of a date range. */
const OPEN = '..';

/** A rough URL check: text on both sides of a dot, colon or slash. The server does the full validation. */
const TARGET = /^\/*[^\s.:/]+[.:/]+[^\s.:/]/;

/** The initial value of each type of condition. @type {Record<Type, Condition>} */
export const EMPTY = {
  device: { type: 'device', value: '' },
  browser: { type: 'browser', value: '' },
  language: { type: 'language', value: '' },
  preferredLanguage: { type: 'preferredLanguage', value: '' },
  mainLanguage: { type: 'mainLanguage', value: '' },
  firstLanguage: { type: 'firstLanguage', value: '' },
  country: { type: 'country', value: '' },
  region: { type: 'region', value: '' },
  city: { type: 'city', value: '' },
  time: { type: 'time', name: zone, value: 'mon-fri 09:00-17:00' },
  date: { type: 'date', value: `${OPEN}/${OPEN}` },
  query: { type: 'query', name: '', value: null },
  share: { type: 'share', value: '50' },
  address: { type: 'address', value: '' },
};

/** The types of new conditions. The others for languages also match one that the browser accepts as a fallback. */
const types = /** @type {Type[]} */ (Object.keys(EMPTY)).filter(
  (type) => !['language', 'preferredLanguage', 'mainLanguage'].includes(type),
);

/**
 * Returns the types that a condition can be given, which include those that the link's rules already use. A link that
 * ranks its languages offers that type first, because a visitor's fallback language would win over an unranked rule.
 */
export function typesFor(/** @type {Rule[]} */ rules) {
  const used = rules.flatMap(({ conditions }) => conditions.map(({ type }) => type));
  const isRanked = used.includes('preferredLanguage');
  const usual = types.map((type) => (isRanked && type === 'firstLanguage' ? 'preferredLanguage' : type));
  return [...new Set([...usual, ...types, ...used])];
}

export const isAboutLanguage = (/** @type {Condition} */ { type }) => /language$/i.test(type);

/** Returns a condition of another type. It keeps its languages if both types have them. @returns {Condition} */
export const withType = (/** @type {Condition} */ condition, /** @type {Type} */ type) =>
  isAboutLanguage(condition) && isAboutLanguage(EMPTY[type]) ? { ...condition, type } : EMPTY[type];

export const valuesOf = (/** @type {Condition} */ { value }) => (value ? value.split(',') : []);

/** Returns the start and end of a period as API timestamps. An open end is an empty string. */
export const endsOf = (/** @type {Condition} */ { value }) =>
  (value ?? '').split('/').map((end) => (end === OPEN ? '' : end));

export const period = (/** @type {string[]} */ ends) => ends.map((end) => end || OPEN).join('/');

/** Returns whether the text is an IP address or a CIDR range such as 10.0.0.0/8. */
function isNetwork(/** @type {string} */ text) {
  const [address = '', bits = '0', more] = text.trim().split('/');
  const isFour = /^\d+(\.\d+){3}$/.test(address);
  const host = isFour ? address : `[${address}]`;
  return (
    more === undefined &&
    /^\d{1,3}$/.test(bits) &&
    Number(bits) <= (isFour ? 32 : 128) &&
    URL.canParse(`http://${host}/`)
  );
}

export function isComplete(/** @type {Condition} */ condition) {
  const value = condition.value ?? '';
  switch (condition.type) {
    case 'query':
      return !!condition.name;
    case 'share':
      return /^\d+(\.\d{1,2})?$/.test(value) && Number(value) <= 100;
    case 'address':
      return value.split(',').every(isNetwork);
    case 'date': {
      const [from, until] = endsOf(condition);
      return from && until ? new Date(from) < new Date(until) : !!(from || until);
    }
    case 'time':
      return readHours(value).every(areComplete);
    default:
      return !!value.trim();
  }
}

export const isTarget = (/** @type {string} */ text) => TARGET.test(text.trim());

export const isWhole = (/** @type {Rule} */ { longUrl, conditions }) =>
  isTarget(longUrl) && conditions.length > 0 && conditions.every(isComplete);

function hoursText(/** @type {import('./weekly-hours.js').Hours} */ { days, from, until }) {
  const names = runsOf(days).map((run) => run.map(dayName).join('–'));
  return names.join('/') + (from && ` ${from}–${until}`);
}

function valueText(/** @type {Condition} */ condition) {
  const { type, name, value } = condition;
  switch (type) {
    case 'device':
    case 'browser':
    case 'language':
    case 'preferredLanguage':
    case 'mainLanguage':
    case 'firstLanguage':
    case 'country':
      return anyOf(valuesOf(condition).map((each) => nameOf(type, each)));
    case 'address':
      return anyOf(valuesOf(condition));
    case 'region':
    case 'city':
      return value ?? '';
    case 'time':
      return `${anyOf(readHours(value).map(hoursText))} (${name})`;
    case 'query':
      return `?${name}${value === null ? '' : `=${value}`}`;
    case 'share':
      return value ? number(Number(value)) : '';
    case 'date': {
      const [from, until] = endsOf(condition);
      if (from && until) {
        return t.rules.periods.between(moment(from), moment(until));
      }
      return from ? t.rules.periods.from(moment(from)) : until ? t.rules.periods.until(moment(until)) : '';
    }
  }
}

/** Formats a condition, as in "the device is an iPhone or iPad". */
export function conditionText(/** @type {Condition} */ condition) {
  const { label, end } = t.rules.conditions[condition.type];
  return t.rules.phrase(label, valueText(condition), end);
}

/** Formats a rule, as in "If the language is German, redirect to https://example.com/de". */
export const ruleText = (/** @type {Rule} */ { longUrl, conditions }) =>
  t.rules.sentence(conditions.map(conditionText), longUrl);
