// Loads the texts without a browser, and compares a translation with English.

import { readFile } from 'node:fs/promises';
import { languages, selectLanguage } from '../src/language.js';
import { views } from '../src/texts/en-views.js';
import { en } from '../src/texts/en.js';
import { fits, isGroup, SERVER_TABLES, withFallback } from '../src/texts/fallback.js';

/** @typedef {Record<string, unknown>} Group */

export const english = { ...en, ...views };

/** The tags of all languages except English. */
export const translated = Object.keys(languages).filter((tag) => tag !== 'en');

/** Returns a language's own texts, and selects its plural rules and number format. @returns {Promise<Group>} */
export async function translationOf(/** @type {string} */ tag) {
  const module = await languages[tag]?.load?.();
  const lazy = await module?.loadViews?.();
  selectLanguage(tag, []);
  return { ...module?.texts, ...lazy?.views };
}

/** Returns the texts that the dashboard shows in a language. */
export const textsIn = async (/** @type {string} */ tag) => withFallback(english, await translationOf(tag));

/**
 * Pairs each text with its translation, by a key such as common.save. Either one may be undefined.
 *
 * @param {Group} originals
 * @param {unknown} translation
 * @returns {{key: string, original: any, text: any, isUsed: boolean}[]}
 */
export function pairs(originals, translation, path = '') {
  const given = isGroup(translation) ? translation : {};
  return Object.keys({ ...originals, ...given }).flatMap((name) => {
    const [key, original, text] = [path ? `${path}.${name}` : name, originals[name], given[name]];
    return isGroup(original)
      ? pairs(original, text, key)
      : [{ key, original, text, isUsed: fits(original, text) || typeof text === SERVER_TABLES[path] }];
  });
}

/**
 * Returns arguments for an English function text, by the types in its source. No two of them are alike.
 *
 * @param {Function} original
 * @param {number} [count] the value of all numbers
 */
export const sampleArguments = (original, count) =>
  Array.from({ length: original.length }, (_, index) => {
    const type = [...String(original).matchAll(/@type \{(.*?)\} \*\//g)][index]?.[1] ?? 'string';
    const [text, number] = [`‹${index}›`, count ?? 137 + 111 * index];
    /** @type {Record<string, unknown>} */
    const samples = {
      number,
      boolean: true,
      'string[]': [text, `‹${index}b›`],
      '{min: number, max: number}': { min: number, max: 999 },
      'Api.Job': { kind: 'import', state: 'failed' },
      'Api.JobRow': { code: 'invalid-url', values: [text] },
    };
    return samples[type] ?? text;
  });

const source = (/** @type {string} */ file) => readFile(new URL(`../../${file}`, import.meta.url), 'utf8');

/** Reads a Java source file. The first segment of the name selects the module: "api/link/X" is in goto-api. */
const javaSource = (/** @type {string} */ name) =>
  source(`goto-${name.split('/')[0]}/src/main/java/gotourl/${name}.java`);

const found = (/** @type {string} */ text, /** @type {RegExp} */ pattern) => [
  ...new Set([...text.matchAll(pattern)].map(([, match = '']) => match.toLowerCase().replaceAll('_', '-'))),
];

const constantsOf = async (/** @type {string} */ name) =>
  found(await javaSource(name), /^ +([A-Z][A-Z_]+)(?:\(\d+, |[,;]$)/gm);

/** Returns the codes of the server's messages, by the table that translates them. */
export const serverCodes = async () => ({
  'problems.types': await constantsOf('api/message/Problem'),
  'problems.codes': found(
    (await javaSource('api/link/FieldValidation')) + (await javaSource('api/message/ApiTypes')),
    /"([a-z]+(?:-[a-z]+)+)"/g,
  ),
  'settings.server.translation.settings': found(await source('docs/reference/settings.md'), /^\| `-([a-z\d-]+)/gm),
  // Changed fields and kept cells are shown with the labels of the fields.
  'reports.js': (await constantsOf('transfer/model/Diagnostic')).filter(
    (code) =>
      !['none', 'changed-fields', 'kept-value', 'edit-conflict', 'respelled-cell', 'ignored-edit'].includes(code),
  ),
});

/** Returns the texts that a language lacks, and those that it has in vain because English has changed. */
export async function coverageOf(/** @type {string} */ tag) {
  const all = pairs(english, await translationOf(tag));
  const { CODES = {} } = await import(`../src/texts/${tag}/reports.js`).catch(() => ({}));
  const known = new Set([
    ...all.filter(({ isUsed }) => isUsed).map(({ key }) => key),
    ...Object.keys(CODES).map((code) => `reports.js.${code}`),
  ]);
  const texts = all.filter(({ original }) => original !== undefined);
  const missing = texts.filter(({ isUsed }) => !isUsed);
  const obsolete = all.filter(({ text, isUsed }) => text !== undefined && !isUsed).map(({ key }) => key);
  const messages = Object.entries(await serverCodes()).flatMap(([table, codes]) =>
    codes.filter((code) => !known.has(`${table}.${code}`)).map((code) => `${table}: ${code}`),
  );
  const summary =
    `${tag}: ${texts.length - missing.length} of ${texts.length} texts translated, ${obsolete.length} obsolete, ` +
    `${messages.length} server messages in English`;
  return { missing, obsolete, messages, summary };
}
