// Tests that the selected domain receives new links, and that the list shows only links that match its filters.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { looksGenerated } from '../src/link-list/generated-code.js';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';

/** @typedef {import('playwright-core').Page} Page */

const longUrl = 'https://example.org/?utm_campaign=spring';

const browserTest = browserTests({
  async prepare(server) {
    await server.call('POST', 'domains', { name: 'goto.test', private: true });
    await server.call('POST', 'domains', { name: 'shop.example' });
    await server.add(
      { shortCode: 'x7Kq2Zp', title: 'Spring', longUrl },
      { shortCode: 'wiki', domain: 'goto.test', longUrl },
    );
  },
});

const selector = (/** @type {Page} */ page) => page.getByRole('main').getByRole('combobox', { name: 'Domain' });
const hasCount = (/** @type {Page} */ page, /** @type {string} */ text) =>
  eventually(() => page.locator('.count').innerText(), text);

/** Shortens URLs in the field above the list, and waits for their short links on a host. */
async function shorten(/** @type {Page} */ page, /** @type {string} */ urls, /** @type {string} */ host) {
  await page.getByRole('searchbox').fill(urls);
  await page.locator('#omnibox-help').getByText(host).waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.link-result').getByText(`//${host}`).first().waitFor();
}

browserTest('the selected domain filters the list and receives new links', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name: 'Create link' }).click();
  await dialog.getByLabel('Destination URL').fill('example.org/draft');
  await page.keyboard.press('Escape');
  await page.locator('dialog').waitFor({ state: 'detached' });
  await selector(page).selectOption('shop.example');
  await page.getByText('No links yet').waitFor();
  await shorten(page, 'https://example.org/1 https://example.org/2', 'shop.example');
  await hasCount(page, '2 links');

  await page.getByRole('button', { name: 'Create link' }).click();
  await eventually(() => dialog.getByLabel('Domain').inputValue(), 'shop.example');
  await dialog.getByLabel('Domain').selectOption('goto.test');
  await dialog.getByRole('button', { name: 'Create link' }).click();
  await page.locator('.link-result').getByText('//goto.test').waitFor();
  await hasCount(page, '2 links');

  await page.goto('/-/');
  await shorten(page, 'example.org/remembered', 'goto.test');
});

browserTest(
  "on a private domain's host, new links are private unless another domain is selected",
  async ({ page, server }) => {
    await selector(page).selectOption('DEFAULT');
    await selector(page).selectOption('All domains');
    await shorten(page, 'example.org/reorg', 'goto.test');

    const { secret } = await server.call('POST', 'secrets', { name: 'Kiosk', scopes: ['create'] });
    await page.context().clearCookies();
    await page.reload();
    await page.getByLabel('API key').fill(secret);
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')]);
    await shorten(page, 'example.org/kiosk', 'goto.test');
  },
  { insecure: true },
);

browserTest('no link is created while the domains cannot be loaded', async ({ page, server }) => {
  await page.route('**/v1/domains', (route) => route.abort());
  await page.reload();
  await page.getByRole('searchbox').fill('example.org/unsure');
  await page.keyboard.press('Enter');
  await page.getByText('The server cannot be reached').waitFor();
  assert.deepEqual((await server.call('GET', 'links?search=unsure')).links, []);
});

browserTest('links that fail a filter leave the list, and only changed links are counted', async ({ page, server }) => {
  await server.add(...['one', 'two', 'three'].map((shortCode) => ({ shortCode, longUrl, tags: ['sale'] })));
  await page.goto('/-/#/links?domain=DEFAULT&tag=sale&state=active');
  await shorten(page, 'example.org/untagged', 'localhost');
  await hasCount(page, '3 links');

  await page.getByLabel('Select one').check();
  await chooseForSelection(page, 'Edit', 'Move');
  await page.getByRole('dialog').getByRole('button', { name: 'Move' }).click();
  await hasCount(page, '2 links');

  await page.locator('#select-all').check();
  await server.call('PATCH', 'links/two', { enabled: false });
  await chooseForSelection(page, 'More', 'Disable');
  await page.getByText('1 link disabled.').waitFor();
  await hasCount(page, '0 links');
});

browserTest('Archived is a status, and filters that cannot narrow the list are hidden', async ({ page, server }) => {
  await server.add({ shortCode: 'old', longUrl, archived: true });
  await page.goto('/-/#/links?domain=DEFAULT&state=disabled');
  await page.getByRole('button', { name: 'Filter', exact: true }).click();
  await page.getByLabel('Status').selectOption('Archived');
  await eventually(() => page.locator('.row-name a').allInnerTexts(), ['old']);
  assert.deepEqual(await page.locator('#filters label').allInnerTexts(), ['Tags', 'Status', 'Destination host']);
});

browserTest('a row with a generated code leads with its title, and links to its campaign', async ({ page }) => {
  const row = page.getByRole('listitem').filter({ hasText: 'x7Kq2Zp' });
  assert.match(await row.innerText(), /^Spring\s+x7Kq2Zp/);
  assert.deepEqual(await axeViolations(page), []);
  await row.getByRole('link', { name: 'Campaign: spring' }).click();
  await page.waitForURL(/statistics\?utmCampaign=spring&period=all/);
});

browserTest('a domain that was opened by its URL keeps receiving new links', async ({ page }) => {
  await page.goto('/-/#/links?domain=goto.test');
  await page.getByRole('navigation').getByRole('link', { name: 'Links' }).click();
  await shorten(page, 'example.org/internal', 'goto.test');
});

browserTest('a domain that is newer than the page receives the links of its list', async ({ page, server }) => {
  await selector(page).waitFor();
  await server.call('POST', 'domains', { name: 'late.example' });
  await page.goto('/-/#/links?domain=late.example&new=true');
  await eventually(() => page.getByRole('dialog').getByLabel('Domain').inputValue(), 'late.example');
});

browserTest('a link that returns to the list is not selected', async ({ page }) => {
  await page.getByLabel('Select x7Kq2Zp').check();
  await page.getByRole('button', { name: 'Archive', exact: true }).click();
  await page.getByLabel('Select x7Kq2Zp').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo' }).click();
  assert.equal(await page.getByLabel('Select x7Kq2Zp').isChecked(), false);
});

browserTest('the focus stays on an edited link when the reload moves its row', async ({ page, server }) => {
  await page.getByRole('button', { name: 'Actions for x7Kq2Zp' }).click();
  await server.add({ shortCode: 'newer', longUrl });
  await page.getByRole('menuitem', { name: 'Disable' }).click();
  await page.getByLabel('Select newer').waitFor();
  await eventually(() => page.locator('li:focus-within .row-name a').allInnerTexts(), ['x7Kq2Zp']);
});

browserTest('the sort menu names the order that the server has used', async ({ page }) => {
  await page.route(/v1\/links\?.*order=created/, (route) => route.fulfill({ status: 501, json: {} }));
  await page.goto('/-/#/links?domain=DEFAULT&order=created');
  await eventually(() => page.getByLabel('Sort by').inputValue(), 'newest');
});

test('codes that people choose do not look generated', () => {
  const generated = ['x7Kq2Zp', 'QhTzaPw', 'k3mp9wxa', 'akqzmpwe', '3xYz9'];
  const chosen = ['handbook', 'OrgChart', 'orgChart', 'sale2026', 'q3plan', 'SALE25', 'spring-26', 'b2b', 'menü'];
  assert.deepEqual([...generated, ...chosen].filter(looksGenerated), generated);
});

browserTest('the move dialog marks private domains, and its button says what happens to privacy', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  for (const { code, label, name } of [
    { code: 'x7Kq2Zp', label: 'goto.test (private)', name: 'Move and make private' },
    { code: 'x7Kq2Zp', label: 'shop.example', name: 'Move' },
    { code: 'goto.test/wiki', label: 'shop.example', name: 'Move and keep private' },
  ]) {
    await page.getByLabel(`Select ${code}`).check();
    await chooseForSelection(page, 'Edit', 'Move');
    await dialog.getByRole('combobox').selectOption({ label });
    await dialog.getByRole('button', { name, exact: true }).waitFor();
    await dialog.getByRole('button', { name: 'Cancel' }).click();
  }
});

browserTest('the variants of an A/B test do not count as rules', async ({ page, server }) => {
  const rules = ['b', 'c'].map((name) => ({ longUrl: longUrl + name, conditions: [{ type: 'share', value: '50' }] }));
  await server.add({ shortCode: 'split', longUrl, rules });
  await page.goto('/-/#/links?search=split');
  await eventually(() => page.locator('.row-badges .badge').allInnerTexts(), ['A/B test']);
});
