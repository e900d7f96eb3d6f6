// Tests the dashboard's main flows in Firefox. The other test files cover the details in Chromium.

import assert from 'node:assert/strict';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from './support/browser.js';
import { firefoxTests } from './support/firefox.js';

/** @typedef {import('puppeteer-core').Page} Page */

const firefoxTest = firefoxTests({
  async prepare(server) {
    await server.add(
      { shortCode: 'menu', longUrl: 'https://example.org/menu', title: 'Lunch menu for Friday' },
      { shortCode: 'docs', longUrl: 'https://example.org/docs', title: 'Handbook' },
    );
    const time = new Date(Date.now() - 60_000).toISOString();
    await server.import(
      'clicks',
      ['DE', 'DE', 'FR'].map((country, index) => ({ time, shortCode: 'docs', country, visitor: index + 1 })),
    );
  },
});

const named = (/** @type {Page} */ page, /** @type {string} */ role, /** @type {string} */ name) =>
  page.locator(`::-p-aria([name="${name}"][role="${role}"])`);

const waitForText = (/** @type {Page} */ page, /** @type {string} */ text) =>
  page.waitForFunction((wanted) => document.body.innerText.includes(wanted), {}, text);

/** Types a text into a field, cuts it, and pastes it back, so that the field receives a real paste event. */
async function paste(/** @type {Page} */ page, /** @type {string} */ selector, /** @type {string} */ text) {
  await page.locator(selector).fill(text);
  await page.keyboard.down('Control');
  for (const key of /** @type {const} */ (['a', 'x', 'v'])) {
    await page.keyboard.press(key);
  }
  await page.keyboard.up('Control');
}

firefoxTest('a user signs in, pastes a URL and presses Enter', async ({ page, server }) => {
  await paste(page, 'main input[type=search]', 'https://example.org/pasted');
  await page.keyboard.press('Enter');
  await waitForText(page, 'example.org/pasted');
  assert.equal((await server.call('GET', 'links?search=pasted')).links[0].longUrl, 'https://example.org/pasted');
});

firefoxTest('the dialog creates a link with UTM parameters', async ({ page, server }) => {
  await named(page, 'button', 'Create link').click();
  await page.waitForSelector('dialog :focus');
  await page.keyboard.type('shop.example/sale');
  await named(page, 'button', 'UTM').click();
  await page.locator('#new-utm-source').fill('poster');
  await page.keyboard.press('Enter');
  await page.waitForSelector('dialog', { hidden: true });
  assert.equal(
    (await server.call('GET', 'links?search=shop.example')).links[0].longUrl,
    'https://shop.example/sale?utm_source=poster',
  );
});

firefoxTest('a link is found by words, and disabled in its menu', async ({ page, server }) => {
  await waitForText(page, 'Handbook');
  await page.locator('main input[type=search]').fill('for friday');
  await page.waitForFunction(() => !document.body.innerText.includes('Handbook'));
  await named(page, 'button', 'Actions for menu').click();
  await named(page, 'menuitem', 'Disable').click();
  await eventually(async () => (await server.call('GET', 'links/menu')).enabled, false);
});

firefoxTest('a link is edited, gets a rule, and its QR code is downloaded', async ({ page, server, directory }) => {
  const stored = () => server.call('GET', 'links/docs');
  await page.goto(`${server.url}/-/#/link?code=docs&tab=edit`);
  await named(page, 'button', 'Advanced').click();
  await named(page, 'textbox', 'Note').fill('For new colleagues');
  await named(page, 'button', 'Save').click();
  await eventually(async () => (await stored()).note, 'For new colleagues');

  await page.locator('main a[href$="tab=rules"]').click();
  await named(page, 'button', 'Add rule').click();
  await page.locator('.pick > button').click();
  await named(page, 'checkbox', 'an iPhone or iPad').click();
  await page.keyboard.press('Escape');
  await named(page, 'textbox', 'redirect to').fill('https://example.org/app');
  await named(page, 'button', 'Save').click();
  await eventually(
    async () => (await stored()).rules,
    [{ longUrl: 'https://example.org/app', conditions: [{ type: 'device', value: 'ios' }] }],
  );

  await page.locator('main a[href$="tab=qr"]').click();
  await named(page, 'button', 'Download PNG').click();
  const signature = async () =>
    (await readdir(directory)).includes('docs.png')
      ? (await readFile(join(directory, 'docs.png'))).toString('latin1', 1, 4)
      : '';
  await eventually(signature, 'PNG');
});

firefoxTest('the statistics draw a chart and a map', async ({ page, server }) => {
  await page.goto(`${server.url}/-/#/statistics`);
  await page.waitForFunction(() => {
    const canvas = document.querySelector('canvas');
    return (
      canvas?.width &&
      canvas
        .getContext('2d')
        ?.getImageData(0, 0, canvas.width, canvas.height)
        .data.some((byte) => byte > 0)
    );
  });
  await page.locator('.world-map [data-country=DE].clicked').hover();
  await page.waitForFunction(() =>
    /Germany\s+2 clicks/.test(document.querySelector('.world-map .tooltip')?.textContent ?? ''),
  );
});

firefoxTest('a file is previewed and imported', async ({ page, server, directory }) => {
  const file = join(directory, 'bitly.csv');
  await writeFile(
    file,
    'Bitlink,Title,Long URL,Engagements\nbit.ly/imported,Spring sale,https://example.org/spring,6941\n',
  );
  await named(page, 'link', 'Settings').click();
  await named(page, 'link', 'Import & export').click();
  await (await page.locator('input#file').waitHandle()).uploadFile(file);
  await waitForText(page, '6,941 clicks');
  await named(page, 'button', 'Start import').click();
  await named(page, 'link', 'View links').click();
  await page.waitForSelector('main a[href^="#/link?code=imported"]');
  assert.equal((await server.call('GET', 'links/imported')).title, 'Spring sale');
});
