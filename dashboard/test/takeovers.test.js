import assert from 'node:assert/strict';
import { browserTests } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests();

const confirmation = (/** @type {Page} */ page) => page.getByRole('dialog', { name: /^Take over/ });
const answer = (/** @type {Page} */ page, /** @type {string} */ name) =>
  confirmation(page).getByRole('button', { name, exact: true }).click();

browserTest(
  'the create dialog names the link that a code takes visitors from, and asks first',
  async ({ page, server }) => {
    await server.add({ shortCode: 'SummerFest', longUrl: 'https://example.org/fest' });
    await page.getByRole('button', { name: 'Create link' }).first().click();
    await page.locator('#new-longUrl').fill('https://example.org/party');
    await page.locator('#new-shortCode').fill('summerfest');
    await page.getByText(/\/summerfest currently opens the link \S+\/SummerFest\.$/).waitFor();

    await page.locator('#new-submit').click();
    await answer(page, 'Cancel');
    await confirmation(page).waitFor({ state: 'detached' });
    assert.equal((await server.call('GET', 'links?search=party')).links.length, 0);

    await page.locator('#new-submit').click();
    await answer(page, 'Take over');
    await page.locator('#copy-result').waitFor();
    assert.equal((await server.call('GET', 'links/summerfest')).longUrl, 'https://example.org/party');
  },
);

browserTest('an edit and a bulk move ask before they take over a URL', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'shop.example' });
  await server.add({ shortCode: 'docs', longUrl: 'https://example.org/docs', extraPath: 'append' });
  await server.add({ shortCode: 'Menu', domain: 'shop.example', longUrl: 'https://example.org/shop' });
  await server.add({ shortCode: 'menu', longUrl: 'https://example.org/lunch' });
  await page.goto('/-/#/link?code=menu&tab=edit');

  await page.getByRole('button', { name: 'Add short link' }).click();
  await page.getByLabel('New short code').fill('docs/menu');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await answer(page, 'Take over');
  await page.getByText('Changes saved.').waitFor();
  await page.getByLabel('Domain', { exact: true }).selectOption('shop.example');
  await page.getByText('shop.example').filter({ hasText: 'currently opens' }).waitFor();
  await page.getByRole('button', { name: 'Discard' }).click();

  await page.goto('/-/#/links?search=example.org/lunch');
  await page.getByTitle('/docs/menu').waitFor();
  await page.locator('#select-all').check();
  await chooseForSelection(page, 'Edit', 'Move');
  await page.getByRole('dialog').getByLabel('Domain').selectOption('shop.example');
  await page.getByRole('dialog').getByRole('button', { name: 'Move' }).click();
  await confirmation(page)
    .getByText(/\/menu currently opens the link shop\.example\S*\/Menu/)
    .waitFor();
  assert.equal((await server.call('GET', 'links/menu')).movedTo, null);
  await answer(page, 'Take over');
  await page.getByText(/links? moved\./).waitFor();
});
