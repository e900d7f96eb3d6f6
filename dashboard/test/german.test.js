// Tests that the German dashboard shows the server's English messages only under "Technische Details". Texts and
// settings that have no translation yet may appear in English.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { coverageOf, sampleArguments, textsIn } from '../tools/texts.js';
import { many } from '../src/numbers.js';
import { browserTests, eventuallyMatches } from './support/browser.js';
import { IS_CLUSTER } from './support/cluster.js';

/** @typedef {import('playwright-core').Page} Page */

const GERMAN = { locale: 'de-DE' };

/**
 * Matches English words that are common in the server's messages. A match means that the page shows untranslated text,
 * so the test data must not contain these words.
 */
const ENGLISH =
  /(?<![\w/-])(the|is|are|was not|not|and|or|of|to|for|with|from|has|have|must|line|code|columns?|rows?|days)(?![\w/-])/i;

const t = await textsIn('de');

/** The English texts that stand in for missing translations, split at their arguments. The longest come first. */
const UNTRANSLATED = (await coverageOf('de')).missing
  .flatMap(({ original }) =>
    typeof original === 'function' ? [1, 2].map((count) => original(...sampleArguments(original, count))) : original,
  )
  .flatMap((text) => String(text).split(/‹\w+›|\d+|\{\w+\}/))
  .map((part) => part.trim())
  .filter((part) => ENGLISH.test(part))
  .sort((one, other) => other.length - one.length);

const browserTest = browserTests({
  flags: ['-key-length', '6'],
  prepare: (server) => server.add({ shortCode: 'karte', longUrl: 'https://example.org/karte', tags: ['eins', 'zwei'] }),
});

/** Waits for a text, and then checks that nothing else on the page is in English. */
async function waitForText(/** @type {Page} */ page, /** @type {string} */ text) {
  await page.getByText(text).first().waitFor();
  const marked = await page.locator('span[lang=en]').allInnerTexts();
  const lines = [...marked, ...UNTRANSLATED]
    .reduce((rest, part) => rest.replaceAll(part, ''), await page.locator('body').innerText())
    .split('\n');
  assert.deepEqual(
    lines.filter((line) => ENGLISH.test(line)),
    [],
  );
}

async function choose(/** @type {Page} */ page, /** @type {string[]} */ ...lines) {
  await page.goto('about:blank');
  await page.goto('/-/#/moving');
  await page
    .getByLabel(t.transfer.choose)
    .setInputFiles({ name: 'liste.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n'), 'latin1') });
}

browserTest(
  'API errors are translated by their type, code and field',
  async ({ page }) => {
    const longUrl = 'https://example.org/';
    /** @type {[object, RegExp][]} */
    const cases = [
      [{ longUrl, shortCode: 'mein link' }, /keine Leerzeichen.*mein-link/],
      [{ longUrl, shortCode: 'wie?' }, /Das Zeichen „\?“/],
      [{ longUrl, shortCode: 'add' }, /reserviert/],
      [{ longUrl, shortCode: 'karte' }, /bereits vergeben/],
      [{ longUrl: 'https://' }, /Die URL ist ungültig/],
      [{ longUrl: 'mailto:a@example.org' }, /Diese Art von URL/],
      [{ longUrl: page.url() }, /zeigt auf diesen Server/],
      [{ longUrl: longUrl + 'x'.repeat(9000) }, /Die URL ist zu lang/],
      [{ longUrl, title: 'x'.repeat(5000) }, /Der Titel ist zu lang/],
      [
        { longUrl, validSince: '2031-01-02T00:00:00Z', validUntil: '2031-01-01T00:00:00Z' },
        /Das Ende muss nach dem Beginn/,
      ],
      [{ longUrl, rules: [{ longUrl, conditions: [{ type: 'country', value: 'Atlantis' }] }] }, /Wert einer Bedingung/],
    ];
    /** @type {string[][]} */
    const texts = await page.evaluate(
      async (bodies) => {
        const main = /** @type {HTMLScriptElement} */ (document.querySelector('script[type=module]'));
        const { callJson } = await import(new URL('api/client.js', main.src).href);
        const explain = (/** @type {any} */ problem) => [problem.message, ...Object.values(problem.errors)];
        return Promise.all(bodies.map((body) => callJson('POST', 'links', { body }).catch(explain)));
      },
      [...cases.map(([body]) => body), { longUrl, farbe: 'rot' }],
    );
    assert.match(String(texts.at(-1)?.[0]), ENGLISH, 'an error without a translation is the server’s own sentence');
    for (const [index, [, expected]] of cases.entries()) {
      assert.match(String(texts[index]?.[0]), expected);
      assert.doesNotMatch(String(texts[index]), ENGLISH);
    }

    await page.goto('/-/#/moving?job=999');
    await waitForText(page, 'Der Eintrag existiert nicht');
    await page.getByText(t.problems.details).click();
    await eventuallyMatches(() => page.locator('main [lang=en]').innerText(), ENGLISH);
  },
  GERMAN,
);

browserTest(
  'an import is explained in German',
  async ({ page }) => {
    await choose(page, '%PDF-1.7');
    await waitForText(page, 'Dieses Dateiformat wird nicht unterstützt');
    await choose(page, 'Wort,Wohin', 'buch,https://example.org/buch');
    await waitForText(page, t.transfer.chooseReading);
    await choose(page, 'Kurzcode,Ziel,Datum', 'mai,https://example.org/mai,05/06/2023');
    await waitForText(page, t.transfer.ambiguous);
    await choose(
      page,
      'Bitlink,Custom Link,Ziel,Titel,Klicks,Farbe',
      'bit.ly/3x Yz,go.example/gruss,https://example.org/gruss,Grüße,viele,rot',
      'bit.ly/karte,,https://example.org/anders,,7,',
      'bit.ly/post,,mailto:a@example.org,,,',
      'bit.ly/mein link,,https://example.org/,,,',
      'bit.ly/lang,,https://example.org/,,,,zu viel',
    );
    await waitForText(page, 'nicht in UTF-8 kodiert ist (Zeile 2)');
    await page.getByRole('combobox', { name: t.transfer.charset }).selectOption('Westeuropäisch (Windows)');
    for (const text of [
      t.transfer.checkLetters,
      'Der Wert „viele“',
      '3x Yz (Zeile 2)',
      'ein anderes Ziel',
      '„mailto:a@example.org“',
      'mehr Zellen',
    ]) {
      await waitForText(page, text);
    }
    assert.equal(await page.getByLabel('Farbe').locator(':checked').textContent(), 'Ignoriert');
    await page.getByLabel(t.transfer.policies.rename).check();
    await waitForText(page, 'den Kurzcode „karte-2“');
    await page.getByRole('button', { name: t.transfer.oldLinks.addAndImport('go.example') }).click();
    await waitForText(page, t.transfer.imported(many(2, t.common.links)));
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: t.transfer.saveReport }).click(),
    ]);
    assert.match(await readFile(await saved.path(), 'utf8'), /Zeile 4,post,abgelehnt,"?[^"]*URL[^"]*"?,"code ""post""/);
    await page.getByRole('button', { name: t.transfer.undoImport }).click();
    await waitForText(page, many(2, t.transfer.undoCounts.binned, ''));
    await page.getByRole('link', { name: t.transfer.back }).click();
    await waitForText(page, t.transfer.undoOf(0).replace('0', ''));
    await page.getByRole('button', { name: t.common.showAll }).click();
    await waitForText(page, 'Ein Datum ist mehrdeutig');
  },
  GERMAN,
);

browserTest(
  'the settings and their errors are in German',
  async ({ page }) => {
    const open = (/** @type {string} */ name) =>
      page.getByRole('navigation', { name: t.settings.title }).getByRole('link', { name }).click();
    await page.goto('/-/#/settings?part=secrets&new=true');
    await page.getByLabel(t.settings.newApiKey.name, { exact: true }).fill('Gestern');
    await page.getByLabel(t.settings.newApiKey.expires).fill('2020-01-01');
    await page.getByRole('button', { name: t.settings.newApiKey.create }).click();
    await waitForText(page, 'Das Datum muss in der Zukunft');

    await page.goto('/-/#/settings?part=domains&new=true');
    await page.getByLabel(t.settings.domainForm.name, { exact: true }).fill('go.example:8080');
    await page.keyboard.press('Enter');
    await waitForText(page, 'Geben Sie einen Hostnamen ohne Port ein');
    await page.keyboard.press('Escape');

    await open(t.settings.parts.webhooks);
    await page.getByRole('button', { name: t.webhooks.new }).click();
    await page.getByLabel(t.webhooks.form.url).fill('kein-schema');
    await page.keyboard.press('Enter');
    await waitForText(page, 'Geben Sie eine http- oder https-URL');
    await page.getByLabel(t.webhooks.form.url).fill(new URL(page.url()).origin);
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: t.webhooks.test }).click();
    await waitForText(page, t.webhooks.privateAddress);

    await open(t.settings.parts.tags);
    await page.getByRole('button', { name: / eins$/ }).click();
    await page.getByRole('menuitem', { name: t.settings.tags.rename }).click();
    await page.getByLabel(t.settings.tags.newName).fill('zwei');
    await page.keyboard.press('Enter');
    await waitForText(page, 'Es gibt bereits einen Tag mit diesem Namen.');
    await page.keyboard.press('Escape');

    for (const [name, text] of Object.entries({
      [t.settings.parts.account]: t.settings.sessions.current,
      [t.settings.parts.utm]: t.settings.utm.none,
      [t.settings.parts.shares]: t.settings.shares.none,
      [t.settings.parts.server]: 'Anfängliche Länge erzeugter Kurzcodes.',
    })) {
      await open(name);
      await waitForText(page, text);
    }
    await waitForText(page, IS_CLUSTER ? 'Alle Knoten des Clusters antworten.' : 'Es gibt kein aktuelles Backup.');
  },
  GERMAN,
);
