// Tests the dialog that finds and replaces text in destination URLs.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests } from './support/browser.js';

/** @typedef {import('./support/browser.js').Page} Page */

const browserTest = browserTests();

const press = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();

async function open(/** @type {Page} */ page) {
  await page.locator('[popovertarget=tools]').click();
  await page.getByText('Find and replace').click();
}

async function preview(/** @type {Page} */ page, /** @type {string} */ find, /** @type {string} */ replace) {
  await page.getByLabel('Find', { exact: true }).fill(find);
  await page.getByLabel('Replace with').fill(replace);
  await press(page, 'Preview');
}

browserTest('a replacement is previewed, run on the filtered links, and undone later', async ({ page, server }) => {
  await server.add({ shortCode: 'docs', longUrl: 'https://old.example/docs', tags: ['site'] });
  await server.add({ shortCode: 'long', longUrl: 'https://old.example/'.padEnd(8_192, 'x'), tags: ['site'] });
  await server.add({ shortCode: 'other', longUrl: 'https://old.example/other' });
  const target = async (/** @type {string} */ code) => (await server.call('GET', `links/${code}`)).longUrl;
  await page.goto('/-/#/links?tag=site');
  await open(page);
  await preview(page, 'https://old.example', 'newer.example');
  await page.getByText('must be a host').waitFor();
  await preview(page, 'old.example', 'newer.example');
  await page.getByText('1 link will be changed. 1 link will be skipped.').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await press(page, 'Replace');
  await page.getByRole('dialog').getByText('1 link changed. 1 link skipped.').waitFor();
  await page.getByRole('list', { name: 'Skipped links' }).getByText('too long').waitFor();
  assert.deepEqual(
    [await target('docs'), await target('other')],
    ['https://newer.example/docs', 'https://old.example/other'],
  );

  await page.reload();
  await open(page);
  await page.getByText('Recent replacements').click();
  await press(page, '"old.example" → "newer.example"');
  await press(page, 'Undo');
  await page.getByText('1 link restored.').waitFor();
  assert.equal(await target('docs'), 'https://old.example/docs');
});

browserTest(
  'only the selected links are changed, and editing the form discards the preview',
  async ({ page, server }) => {
    await server.add({ shortCode: 'first', longUrl: 'https://picked.example/1' });
    await server.add({ shortCode: 'second', longUrl: 'https://picked.example/2' });
    await page.reload();
    await page.getByRole('checkbox', { name: /second/ }).check();
    await open(page);
    await preview(page, 'picked.example', 'b.example');
    await page.getByText('1 link will be changed.').waitFor();
    await page.getByLabel('Replace with').fill('c.example');
    await page.getByRole('button', { name: 'Replace', exact: true, disabled: true }).waitFor();
  },
);

browserTest('a host that the list shows without www. is offered with it', async ({ page, server }) => {
  await server.add({ longUrl: 'https://www.shop.example/boots' });
  await open(page);
  await preview(page, 'shop.example', 'store.example');
  await page.getByText('0 links will be changed.').waitFor();
  await press(page, 'Find www.shop.example');
  await page.getByText('1 link will be changed.').waitFor();
  await press(page, 'Replace');
  await page.getByRole('dialog').getByText('1 link changed.').waitFor();
  await page.goto('/-/#/moving');
  await page.getByRole('listitem').filter({ hasText: 'www.shop.example' }).getByText('1 link changed').waitFor();
});
