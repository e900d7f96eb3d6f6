// Tests the choice of a language, what it loads, input methods, and each translation on a phone.

import assert from 'node:assert/strict';
import { languages } from '../src/language.js';
import { textsIn, translated } from '../tools/texts.js';
import { browserTests, eventually } from './support/browser.js';
import { overflows } from './support/overflows.js';
import { addSample } from './support/sample.js';

/** @typedef {import('playwright-core').Page} Page */

let sharedHash = '';

const browserTest = browserTests({
  async prepare(server) {
    await addSample(server);
    const rules = [
      { longUrl: 'https://example.com/app', conditions: [{ type: 'device', value: 'ios,android' }] },
      { longUrl: 'https://example.com/b', conditions: [{ type: 'share', value: '50' }] },
    ];
    await server.call('PATCH', 'links/menu', { rules });
    sharedHash = new URL((await server.call('POST', 'shares', { tag: 'print' })).url).hash;
  },
});

const click = (/** @type {Page} */ page, /** @type {string} */ selector) => page.locator(selector).first().click();

const languageOf = (/** @type {Page} */ page) => page.locator('html').getAttribute('lang');

async function choose(/** @type {Page} */ page, /** @type {string} */ tag) {
  await click(page, '[popovertarget=language-menu]');
  await page.getByRole('menuitemradio', { name: languages[tag]?.name ?? '' }).click();
  await page.locator(`html[lang=${tag}] [popovertarget=language-menu]`).waitFor();
}

browserTest(
  'the language can be chosen without a session, and is remembered',
  async ({ page }) => {
    await page.goto('/-/');
    await choose(page, 'de');
    await page.getByLabel((await textsIn('de')).session.apiKey).waitFor();

    await page.route('**/session/invitation-check', (route) => route.fulfill({ json: { valid: true } }));
    await page.goto('/-/#invitation=token&email=ada%40example.org');
    await page.locator('#email[readonly]').waitFor();
    await choose(page, 'en');
    assert.equal(await page.getByLabel('Email').inputValue(), 'ada@example.org');

    await page.goto('about:blank');
    await page.goto(`/-/${sharedHash}`);
    await choose(page, 'de');
    await page.getByRole('heading', { name: (await textsIn('de')).statistics.shared.tag('print') }).waitFor();
  },
  { signedIn: false },
);

browserTest(
  'the dashboard is in English if its translation cannot be loaded',
  async ({ page }) => {
    await page.route('**/texts/de/**', (route) => route.abort());
    await page.goto('/-/');
    await page.getByLabel('API key').waitFor();
    assert.equal(await languageOf(page), 'en');
  },
  { signedIn: false, locale: 'de-AT' },
);

browserTest('an input method keeps its text and its keys', async ({ page }) => {
  const browser = await page.context().newCDPSession(page);
  const compose = (/** @type {string} */ text) =>
    browser.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
  await page.getByRole('searchbox').focus();
  for (const text of ['ni', 'ni ', 'ni hao']) {
    await compose(text);
    await page.waitForURL((url) => url.hash.endsWith(`search=${text.trim().replace(' ', '+')}`));
  }
  await page.keyboard.insertText('你好');
  await eventually(() => page.getByRole('searchbox').inputValue(), '你好');

  await page.goto('/-/#/link?code=menu&tab=rules');
  await page.getByLabel('Condition 1', { exact: true }).first().selectOption('country');
  await click(page, '.pick > button');
  const search = page.locator('.pick-list input[type=search]');
  await search.fill('Japan');
  // The second form is Safari's.
  for (const state of [{ isComposing: true }, { keyCode: 229 }]) {
    await search.dispatchEvent('keydown', { key: 'Enter', ...state });
    await search.dispatchEvent('keydown', { key: 'Escape', ...state });
  }
  await search.press('End');
  assert.equal(await search.inputValue(), 'Japan');
  await search.press('Enter');
  await page.getByRole('button', { name: 'the country is Japan' }).waitFor();
  await page.getByRole('button', { name: 'Discard' }).click();
});

/** Returns the labels of the buttons and tabs whose content is wider than they are. */
const clipped = (/** @type {Page} */ page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('button, a.button, nav a')]
      .filter((each) => each.checkVisibility() && each.scrollWidth > each.clientWidth + 1)
      .map((each) => `clipped: ${each.textContent?.trim()}`),
  );

/** The screens: a name, a route, a selector that matches once it has loaded, and what to click and wait for there. */
const SCREENS = [
  ['list', 'links', '.link-rows li'],
  ['selection', 'links', '.link-rows li', '#select-all', '[popovertarget=tag-menu]'],
  ['create', 'links?new=1', '#new-shortCode'],
  ['edit', 'link?code=menu&tab=edit', '#link-shortCode'],
  ['rules', 'link?code=menu&tab=rules', '.rule', '.try summary', '.try .answer ol'],
  ['qr', 'link?code=menu&tab=qr', '.qr-preview img'],
  ['link', 'link?code=menu', '.breakdowns li'],
  ['statistics', 'statistics', '.breakdowns li'],
  ['share', 'statistics?tag=print', '.breakdowns li', '.toolbar-actions > button', 'dialog .shares'],
  ['account', 'settings?part=account', '.items li'],
  ['import', 'moving', 'main label.button'],
  ['domains', 'settings?part=domains', '.items li'],
  ['server', 'settings?part=server', '.items .badge.good'],
];

for (const tag of translated) {
  browserTest(
    `${tag} loads no other translation, and fits a phone`,
    async ({ page, server }) => {
      const t = await textsIn(tag);
      const folders = new Set();
      page.on('request', (request) => folders.add(/\/texts\/([\w-]+)\//.exec(request.url())?.[1] ?? 'en'));
      /** @type {string[]} */
      const faults = [];
      const check = async (/** @type {string} */ screen) => {
        const broken = (await page.locator('body').innerText()).match(/.*(undefined|NaN|\[object).*/g) ?? [];
        const found = [...(await overflows(page)), ...(await clipped(page)), ...broken];
        faults.push(...found.map((fault) => `${screen}: ${fault}`));
        if (process.env['SCREENSHOTS']) {
          await page.screenshot({ path: `${process.env['SCREENSHOTS']}/${tag}-${screen}.png` });
        }
      };

      await page.goto('/-/');
      await page.getByLabel(t.session.apiKey).fill('wrong');
      await page.keyboard.press('Enter');
      await page.getByText(t.session.invalidKey).waitFor();
      assert.equal(await languageOf(page), tag);
      await check('sign-in');
      await page.getByLabel(t.session.apiKey).fill(server.secret);
      await page.keyboard.press('Enter');
      await page.getByRole('link', { name: t.sections.statistics, exact: true }).waitFor();

      for (const [screen = '', route, loaded = '', control, opened = ''] of SCREENS) {
        await page.goto(`/-/#/${route}`);
        await page.locator(loaded).first().waitFor();
        if (control) {
          await click(page, control);
          await page.locator(opened).first().waitFor();
        }
        await check(screen);
        await page.keyboard.press('Escape');
      }
      await page.goto(`/-/${sharedHash}`);
      await page.locator('.shared-bar + main .breakdowns li').first().waitFor();
      await check('shared');

      assert.deepEqual(faults, []);
      assert.deepEqual([...folders].sort(), ['en', tag].sort());
    },
    { signedIn: false, locale: tag, viewport: { width: 390, height: 844 } },
  );
}
