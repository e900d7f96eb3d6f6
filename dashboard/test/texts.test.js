// Checks that every UI text is used, how a language is selected, and that a translation cannot break the page.
// An incomplete translation is reported, and never fails a test.

import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { language, languages, locale, selectLanguage } from '../src/language.js';
import { many } from '../src/numbers.js';
import { withFallback } from '../src/texts/fallback.js';
import { coverageOf, english, pairs, sampleArguments, serverCodes, translated, translationOf } from '../tools/texts.js';

const WEB = `${import.meta.dirname}/../src/`;

/** Expands a script's aliases for groups of texts, such as `const texts = t.settings.tags`, to the full keys. */
function withoutAliases(/** @type {string} */ script) {
  const aliases = [...script.matchAll(/const (\w+) = (t(?:\.\w+)+);/g)];
  const code = script.replace(/const \w+ = t(\.\w+)+;|typeof t(\.\w+)+/g, '');
  const inFull = aliases.map(([, alias, group]) =>
    code.replaceAll(new RegExp(`\\b${alias}(?=[.[)}])`, 'g'), String(group)),
  );
  return [code, ...inFull].join('\n');
}

async function scripts() {
  const files = (await readdir(WEB, { recursive: true })).filter((file) => /^(?!lib|texts\/).*\.js$/.test(file));
  return (await Promise.all(files.map((file) => readFile(WEB + file, 'utf8')))).map(withoutAliases).join('\n');
}

test('each text is used', async () => {
  const uses = [...new Set([...(await scripts()).matchAll(/\bt((?:\.\w+)+)/g)].map(([, use]) => `${use}.`))];
  // A text counts as used if a script refers to its key, as in t.common.save, or to its group, as in
  // t.links.states[state].
  const isUsed = (/** @type {string} */ path) =>
    uses.some((use) => `.${path}.`.startsWith(use) || use.startsWith(`.${path}.`));
  assert.deepEqual(
    pairs(english, {})
      .map(({ key }) => key)
      .filter((path) => !isUsed(path)),
    [],
  );
});

/** Runs a function while the dashboard also has these languages. */
function withLanguages(/** @type {string[]} */ tags, /** @type {() => void} */ run) {
  const added = tags.filter((tag) => !(tag in languages));
  added.forEach((tag) => (languages[tag] = { name: tag }));
  try {
    run();
  } finally {
    added.forEach((tag) => delete languages[tag]);
  }
}

test('the language and its formats are selected by full language tags', () => {
  /** @type {[chosen: string | null, preferred: string, expected: string][]} */
  const cases = [
    [null, 'fr-CA,en', 'fr fr-CA'],
    [null, 'nl,es-419,es', 'es es-419'],
    [null, 'ja', 'ja ja'],
    [null, 'zh', 'zh-Hans zh'],
    [null, 'zh-CN,zh', 'zh-Hans zh-CN'],
    [null, 'zh-SG', 'zh-Hans zh-SG'],
    [null, 'zh-Hans-HK', 'zh-Hans zh-Hans-HK'],
    [null, 'zh-TW', 'en en'],
    [null, 'zh-Hant', 'en en'],
    [null, 'zh-HK,ja', 'ja ja'],
    [null, 'zh-TW,zh,en-US', 'en en-US'],
    [null, 'zh-TW,zh-CN', 'zh-Hans zh-CN'],
    [null, 'fry,est,den', 'en en'],
    [null, 'not a tag,DE-at', 'de DE-at'],
    ['de', 'fr,de-CH', 'de de-CH'],
    ['en', 'de-DE', 'en en'],
    ['zh-Hans', 'zh-TW,en', 'zh-Hans zh-Hans'],
    ['constructor', 'es-MX', 'es es-MX'],
  ];
  for (const [chosen, preferred, expected] of cases) {
    selectLanguage(chosen, preferred.split(','));
    assert.equal(`${language} ${locale}`, expected, `${chosen} and ${preferred}`);
  }
});

test('a count takes the form of its plural category', () => {
  const forms = { zero: 'zero', one: 'one', two: 'two', few: 'few', many: 'many', other: 'other' };
  const formsIn = (/** @type {string} */ tag, /** @type {number[]} */ counts) => {
    selectLanguage(tag, []);
    return counts.map((count) => many(count, forms)).join();
  };
  withLanguages(['ar', 'pl'], () => {
    assert.equal(formsIn('pl', [1, 2, 5, 22]), 'one,few,many,few');
    assert.equal(formsIn('ar', [0, 1, 2, 3, 11, 100]), 'zero,one,two,few,many,other');
    assert.equal(formsIn('ja', [0, 1, 2]), 'other,other,other');
    assert.equal(formsIn('fr', [0, 1, 2, 1_000_000]), 'one,one,other,many');
    assert.equal(many(1_000_000, { other: 'liens : #' }), 'liens : 1\u202f000\u202f000');
    assert.equal(many(0, ['link', 'links']), '0 links', 'an English text keeps its own rule');
  });
});

test('a missing or malformed text falls back to English at any depth', () => {
  const greet = (/** @type {string} */ name) => `Hello, ${name}`;
  const group = { text: 'Text', greet, links: ['link', 'links'], columns: ['A', 'B', 'C'] };
  const shown = (/** @type {unknown} */ inner) => {
    const texts = withFallback({ outer: { inner: group } }, { outer: { inner }, obsolete: 'x' }).outer.inner;
    return { ...texts, greet: texts.greet('Ada') };
  };
  const inEnglish = { ...group, greet: 'Hello, Ada' };
  for (const inner of [
    undefined,
    null,
    'text',
    { text: null, greet: 'Salut', links: 'liens', columns: ['A'], obsolete: 'x' },
    { text: () => 'Texte', greet: () => 'Salut', links: { one: '# lien' }, columns: { other: '#' } },
    { text: {}, greet: (/** @type {any} */ name) => name.first.last, links: [1, 2] },
    { greet: (/** @type {string} */ name) => [name] },
  ]) {
    assert.deepEqual(shown(inner), inEnglish);
  }
  assert.deepEqual(
    shown({ text: '', greet: (/** @type {string} */ name) => `Salut ${name}`, links: { other: '#件' } }),
    { ...inEnglish, text: '', greet: 'Salut Ada', links: { other: '#件' } },
  );
});

test('a translation adds texts for the server’s codes, if they have the right type', () => {
  const types = { busy: 'Occupé', failed: () => 'Erreur' };
  const { problems } = withFallback(english, { problems: { types, codes: { 'empty-code': 'Vide' } } });
  assert.deepEqual([problems.types, problems.codes], [{ busy: 'Occupé' }, {}]);
});

test('the codes of the server’s messages are found for the report', async () => {
  for (const [table, codes] of Object.entries(await serverCodes())) {
    assert.ok(codes.length > 10, table);
  }
});

const argumentsIn = (/** @type {string} */ text) => [...new Set(text.match(/‹\w+›|\b(137|248|359|470|999)\b/g))].sort();

for (const tag of translated) {
  test(`the function texts of ${tag} show the same arguments as in English`, async (context) => {
    context.diagnostic((await coverageOf(tag)).summary);
    const faults = [];
    for (const { key, original, text, isUsed } of pairs(english, await translationOf(tag))) {
      if (!isUsed || typeof text !== 'function') {
        continue;
      }
      for (const count of [undefined, 0, 1, 2, 1_000_000]) {
        const values = original ? sampleArguments(original, count) : ['‹0›'];
        const [expected, actual] = [original?.(...values), text(...values)];
        const isBroken = /undefined|NaN|\[object/.test(actual ?? (expected ? 'undefined' : ''));
        if (isBroken || (expected && String(argumentsIn(actual)) !== String(argumentsIn(expected)))) {
          faults.push(`${key}: ${actual}`);
        }
      }
    }
    assert.deepEqual(faults, []);
  });
}
