import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';

const browserTest = browserTests();

/** @typedef {import('playwright-core').Page} Page */

async function choose(/** @type {Page} */ page, /** @type {string} */ code, /** @type {string[]} */ ...actions) {
  for (const name of actions) {
    await page.getByRole('button', { name: new RegExp(`^Actions for .*/${code}$`) }).click();
    await page.getByRole('menuitem', { name, exact: true }).click();
  }
}

async function add(/** @type {Page} */ page, /** @type {string} */ code) {
  await page.getByRole('button', { name: 'Add short link' }).click();
  await page.getByLabel('New short code').and(page.locator(':focus')).fill(code);
}

async function save(/** @type {Page} */ page, { deletes = false, fails = false } = {}) {
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  if (deletes) {
    await page.getByRole('dialog').getByText('link keeps its clicks and history.').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  }
  await (fails
    ? page.getByText('Fix the highlighted').waitFor()
    : page.locator('.save-bar').waitFor({ state: 'hidden' }));
}

browserTest('aliases are added and removed on the link page, and a taken one is named', async ({ page, server }) => {
  await server.add({ shortCode: 'docs', longUrl: 'https://example.org/docs', aliases: ['manual', 'guide'] });
  await server.add({ shortCode: 'blog', longUrl: 'https://example.org/blog' });
  await page.goto('/-/#/link?code=docs&tab=edit');

  await choose(page, 'manual', 'Delete', 'Delete permanently');
  await add(page, 'help');
  await add(page, 'blog');
  await save(page, { deletes: true, fails: true });
  assert.deepEqual(await axeViolations(page), []);
  await page
    .getByRole('listitem')
    .filter({ has: page.getByLabel('Remove blog') })
    .getByText('already in use')
    .waitFor();
  assert.deepEqual((await server.call('GET', 'links/docs')).aliases, ['manual', 'guide']);

  await page.getByRole('button', { name: 'Remove blog' }).click();
  await save(page, { deletes: true });
  assert.deepEqual((await server.call('GET', 'links/docs')).aliases, ['guide', 'help']);
});

browserTest('links move to another domain from the form and from the selection bar', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'shop.example' });
  await server.add({ shortCode: 'menu', longUrl: 'https://example.org/moved/menu' });
  await server.add({ shortCode: 'news', longUrl: 'https://example.org/moved/news' });
  await page.goto('/-/#/link?code=menu&tab=edit');

  await page.getByLabel('Domain', { exact: true }).selectOption('shop.example');
  await page.getByText('This short code is available.').waitFor();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.waitForURL(/domain=shop\.example/);
  await page.getByRole('link', { name: 'History' }).click();
  await page.getByText('Moved to shop.example').waitFor();
  await page.getByText('Version 1').waitFor();

  await page.goto('/-/#/links?search=example.org/moved');
  await page
    .getByTitle(/\/menu$/)
    .getByText('+1 code')
    .waitFor();
  await page.locator('#select-all').check();
  await chooseForSelection(page, 'Edit', 'Move');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Domain').selectOption('shop.example');
  await dialog.getByLabel('Keep redirecting').uncheck();
  await dialog.getByRole('button', { name: 'Move' }).click();
  await page.getByText('1 link moved.').waitFor();
  const { movedTo, enabled } = await server.call('GET', 'links/news');
  assert.deepEqual({ movedTo, enabled }, { movedTo: 'shop.example:news', enabled: false });
});

browserTest('a renamed link has one row, and its previous code is managed on its page', async ({ page, server }) => {
  await server.add({ shortCode: 'returns', longUrl: 'https://example.org/returns', aliases: ['refund'] });
  await server.call('PATCH', 'links/returns', { shortCode: 'return' });
  const stateOf = async () => (await server.call('GET', 'links/returns')).state;

  await page.goto('/-/#/links?search=example.org/returns');
  await page.getByTitle('/refund, /returns').getByText('+2 codes').waitFor();
  await page.locator('#select-all').check();
  const download = page.waitForEvent('download');
  await chooseForSelection(page, 'More', 'CSV');
  // The file has a header and one row with all codes of the link, like the export of all links.
  assert.equal((await readFile(await (await download).path(), 'utf8')).trim().split('\n').length, 2);

  await page.goto('/-/#/link?code=returns&tab=edit');
  await choose(page, 'returns', 'Disable');
  assert.equal(await stateOf(), 'moved');
  await save(page);
  assert.equal(await stateOf(), 'disabled');
  await choose(page, 'returns', 'Delete');
  await save(page, { deletes: true });

  await page.goto('/-/#/links?state=binned');
  await page.getByText('Short code of /return', { exact: true }).waitFor();
  await page.getByRole('link', { name: 'returns', exact: true }).click();
  await choose(page, 'returns', 'Delete permanently');
  await save(page, { deletes: true });
  await page.getByRole('link', { name: 'also /refund', exact: true }).waitFor();
  assert.deepEqual((await server.call('GET', 'links/return')).formerCodes, []);
});

browserTest('one Save renames, adds and restores codes, and what fails stays in the form', async ({ page, server }) => {
  await server.add({ shortCode: 'one', longUrl: 'https://example.org/1', aliases: ['two', 'three'] });
  await server.add({ shortCode: 'used', longUrl: 'https://example.org/2' });
  await server.call('DELETE', 'links/three');
  const states = (/** @type {string[]} */ ...codes) =>
    Promise.all(codes.map(async (code) => (await server.call('GET', `links/${code}`)).state));
  await page.goto('/-/#/link?code=one&tab=edit');

  await choose(page, 'two', 'Disable', 'Make primary');
  await choose(page, 'one', 'Disable');
  await choose(page, 'three', 'Restore');
  await add(page, 'used');
  await save(page, { fails: true });
  await page.waitForURL(/code=two/);
  assert.deepEqual(await states('one', 'two', 'three'), ['disabled', 'active', 'binned']);

  await page.getByLabel('New short code').fill('four');
  await save(page);
  assert.deepEqual(await states('one', 'two', 'three', 'four'), ['disabled', 'active', 'moved', 'moved']);
});

browserTest('a code is replaced in one Save when the link has no room for more', async ({ page, server }) => {
  const aliases = Array.from({ length: 10 }, (_, index) => `full${index}`);
  await server.add({ shortCode: 'full', longUrl: 'https://example.org/full', aliases });
  await page.goto('/-/#/link?code=full&tab=edit');
  await choose(page, 'full0', 'Delete', 'Delete permanently');
  await add(page, 'full10');
  await save(page, { deletes: true });
  assert.deepEqual((await server.call('GET', 'links/full')).aliases, [...aliases.slice(1), 'full10']);
});

browserTest(
  'a move to or from a private domain shows before saving, and saving moves no row',
  async ({ page, server }) => {
    await server.call('POST', 'domains', { name: 'staff.example', private: true });
    await server.add({ shortCode: 'memo', longUrl: 'https://example.org/memo', aliases: ['memo2'] });
    await page.goto('/-/#/link?code=memo&tab=edit');
    const rows = async () =>
      (await page.locator('.other-code').allInnerTexts()).map((text) =>
        text.replace(/.*\//, '').replace(/\s+/g, ' ').trim(),
      );
    await eventually(rows, ['memo2 Active']);
    for (const domain of ['staff.example', '']) {
      await page.getByLabel('Domain', { exact: true }).selectOption(domain);
      await page.locator('.short-links').getByText('visitors must sign in').waitFor();
      await eventually(rows, ['memo2 Private', 'memo Private']);
      await save(page);
      await eventually(rows, ['memo2 Private', 'memo Private']);
    }
  },
);
