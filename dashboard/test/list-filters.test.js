// Tests that the list shows only links that match its filters.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';
import { shorten } from './support/shorten.js';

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

const hasCount = (/** @type {Page} */ page, /** @type {string} */ text) =>
  eventually(() => page.locator('.count').innerText(), text);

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

browserTest(
  'a row has the whole short link, then the title and destination, and links to its campaign',
  async ({ page }) => {
    const row = page.getByRole('listitem').filter({ hasText: 'x7Kq2Zp' });
    assert.match(await row.innerText(), /^localhost:\d+\s*\/x7Kq2Zp\s+Spring\s+example\.org/);
    assert.deepEqual(await axeViolations(page), []);
    await row.getByRole('link', { name: 'Campaign: spring' }).click();
    await page.waitForURL(/statistics\?utmCampaign=spring&period=all/);
  },
);

browserTest('the list and Top links tell links apart by their utm_content or utm_term', async ({ page, server }) => {
  const variant = {
    longUrl: 'https://example.org/?utm_content=side-variant-b',
    conditions: [{ type: 'share', value: '50' }],
  };
  await server.add(
    { shortCode: 'banner1', longUrl: 'https://example.org/?utm_campaign=fall&utm_term=shoes&utm_content=top' },
    { shortCode: 'banner2', longUrl: 'https://example.org/?utm_content=side-variant-a', rules: [variant] },
    { shortCode: 'banner3', longUrl: 'https://example.org/?utm_term=red+shoes' },
  );
  for (const code of ['banner1', 'banner2', 'banner3']) {
    await server.click(code);
  }
  await server.clicksCounted();
  const labels = async () => (await page.locator('.utm-label:visible').allInnerTexts()).sort();
  for (const view of ['links?search=banner', 'statistics']) {
    await page.goto(`/-/#/${view}`);
    await page
      .locator(view === 'statistics' ? '.link-label' : '.row-name')
      .first()
      .waitFor();
    await eventually(labels, ['red shoes', 'side', 'top']);
    assert.deepEqual(await axeViolations(page), []);
  }
});

browserTest('the row of an expired link shows where its visitors go', async ({ page, server }) => {
  const expiredUrl = 'https://example.org/recording';
  await server.add({ shortCode: 'webinar', longUrl, expiredUrl, validUntil: '2020-01-01T00:00:00Z' });
  await page.goto('/-/#/links?search=webinar');
  await eventually(() => page.locator('.row-target').allInnerTexts(), ['example.org/recording']);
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
  await page.route(/v1\/links\?.*order=created/, (route) => route.fulfill({ status: 503, json: {} }));
  await page.goto('/-/#/links?domain=DEFAULT&order=created');
  await eventually(() => page.getByLabel('Sort by').inputValue(), 'newest');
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
