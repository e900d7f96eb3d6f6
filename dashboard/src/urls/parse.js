// Distinguishes URLs from search terms, because both are entered in the same field, and splits lists of URLs. The
// server does the final validation.

import { readableUrl } from './international.js';

/** Matches the characters that often surround a URL in text: whitespace, invisible characters, quotes and brackets. */
const AROUND = /^[\s\p{Cf}<("'“”„‘‚«‹[]+|[\s\p{Cf}>)"'“”’»›\],;.]+$/gu;

const WITH_SCHEME = /^([a-z][a-z\d+.-]*:\/\/|(mailto|tel|sms):)\S/i;

/** A host name with a top-level domain, an optional port and an optional path. */
const WITH_HOST = /^(\/\/)?[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)*\.(\p{L}{2,}|xn--[a-z\d-]+)\.?(:\d+)?([/?#].*)?$/iu;

/** localhost and IP addresses only count as URLs if they have a port or a path. */
const LOCAL = /^(\/\/)?(localhost|\d{1,3}(\.\d{1,3}){3}|\[[\da-f:.]+\])(:\d+([/?#].*)?|\/.*)$/i;

/** Whether a host name works only on the machine that uses it. */
export const isLoopback = (/** @type {string} */ host) =>
  /(^|\.)localhost$|^(127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(host);

/** Common file extensions. Without this check, "report.pdf" would look like a host name. */
const FILE_ENDING =
  /\.(pdf|docx?|xlsx?|pptx?|od[tsp]|txt|csv|md|html?|aspx?|php|png|jpe?g|gif|svg|webp|mp[34]|mov|zip)([?#].*)?$/i;

/**
 * Whether a text is a URL that can be shortened. This server's own short URLs are treated as search terms instead.
 *
 * @param {string} text
 * @param {string[]} own the hosts of this server, each followed by the base path
 */
export function isUrl(text, own) {
  const bare = text.replace(AROUND, '');
  const rest = readableUrl(bare.replace(/^https?:\/\//i, '').toLowerCase());
  if (own.map((host) => readableUrl(host.toLowerCase())).some((host) => rest === host || rest.startsWith(`${host}/`))) {
    return false;
  }
  const isFileName = !/[/:]|^www\./i.test(bare) && FILE_ENDING.test(bare);
  return !isFileName && [WITH_SCHEME, WITH_HOST, LOCAL].some((form) => form.test(bare));
}

/** Whether a URL is written as the list shows it, such as "example.com/docs". Users also type those to search. */
export const lacksScheme = (/** @type {string} */ url) => !WITH_SCHEME.test(url.replace(AROUND, ''));

/** Removes the quotes or brackets around a URL. If the URL has none at its start, those at its end are part of it. */
export const unwrap = (/** @type {string} */ url) => (url.search(AROUND) === 0 ? url.replace(AROUND, '') : url);

/**
 * Returns whether a word is the start of a URL. Neighboring words are ignored, so that a list of URLs is split in the
 * same places after its lines have been joined.
 */
const beginsUrl = (/** @type {string} */ word) => isUrl(word, []);

/** Whether the words after a URL complete a file name in its path, as in "/my report.pdf". */
function isContinuedBy(/** @type {string} */ url, /** @type {string} */ words) {
  return /[^/]\/[^/]/.test(url) && !/[?#]|\/$/.test(url) && !FILE_ENDING.test(url) && FILE_ENDING.test(words);
}

/** Matches the last word of a parameter's value together with the next parameter, as in "sale&x=1". */
const VALUE_END = /^[\p{L}\p{N}][^&?=/]*&[\w.[\]-]+=/u;

/** Returns how many of these words belong to the URL that the first one begins. */
function countUrlWords(/** @type {string[]} */ words) {
  const [first = '', ...rest] = words;
  if (rest.length === 0 || !beginsUrl(first) || /[,;:>"]$/.test(first)) {
    return 1;
  }
  if (/\?.*=/.test(first)) {
    return 2 + rest.findLastIndex((word) => VALUE_END.test(word));
  }
  return isContinuedBy(first, rest.join(' ').replace(/[,;]$/, '')) ? words.length : 1;
}

/** Matches a list item marker, such as "1." or "(2)". */
const ITEM_NUMBER = /^\(?\d+[.)]$/;

/** Splits a line before each URL. Each part is a list of words. */
function splitLine(/** @type {string} */ line) {
  /** @type {string[][]} */
  const parts = [];
  for (const word of line.match(/\S+/g) ?? []) {
    const last = parts.at(-1);
    if (last && !beginsUrl(word)) {
      last.push(word);
    } else {
      parts.push([word]);
    }
  }
  return parts;
}

/** Matches a line. Tab-separated cells count as separate lines. */
const LINE = /[^\n\r\t\v\f\u0085\u2028\u2029]+/g;

/** Returns the non-blank lines of a text. */
export const linesOf = (/** @type {string} */ text) => (text.match(LINE) ?? []).filter((line) => line.trim());

const hasText = (/** @type {string} */ words) => /[\p{L}\p{N}]/u.test(words.replace(ITEM_NUMBER, ''));

/**
 * Encodes the spaces inside the URLs of a text, so that each URL is one word. A space belongs to a URL if it is in a
 * file name, or in a value that another parameter follows. A tab or a line break always ends a URL.
 */
export const encodeSpacesInUrls = (/** @type {string} */ text) =>
  text.replace(LINE, (line) => {
    const parts = /\S\s+\S/.test(line) ? splitLine(line) : [];
    const isInside = parts.flatMap((words) => {
      const count = countUrlWords(words);
      return words.map((_, index) => index < count - 1);
    });
    let index = 0;
    return line.replace(/(\S+)(\s*)/g, (all, word, space) => (isInside[index++] ? word + encodeURI(space) : all));
  });

/**
 * Finds the URLs in a text.
 * @param {string} text
 * @returns {{urls: string[], skipped: string[]}} the URLs, and all other text except bullets and punctuation
 */
export function findUrls(text) {
  const urls = [];
  const skipped = [];
  for (const [first = '', ...rest] of linesOf(encodeSpacesInUrls(text)).flatMap(splitLine)) {
    if (beginsUrl(first)) {
      urls.push(first.replace(/[,;]$/, ''));
      skipped.push(rest.join(' ').replace(/[,;]$/, ''));
    } else {
      skipped.push([first, ...rest].join(' '));
    }
  }
  return { urls, skipped: skipped.filter(hasText) };
}

/** Whether a text is a list of URLs, as opposed to a search query that happens to include host names. */
export function hasSeveralUrls(/** @type {string} */ text) {
  const { urls } = findUrls(text);
  const [firstWord = ''] = text.match(/\S+/) ?? [];
  return urls.length > 1 && (isUrl(firstWord, []) || urls.some((url) => url.includes('://')));
}
