// Tests how the rows of a report show their change from the previous period.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { downloadRanking } from './support/statistics.js';

const WEEK = '/-/#/statistics?from=2025-03-31&to=2025-04-06';

const clicks = (/** @type {string} */ shortCode, /** @type {string} */ day, /** @type {number} */ count) =>
  Array.from({ length: count }, () => ({ time: `2025-${day}T12:00:00Z`, shortCode, country: 'DE' }));

const browserTest = browserTests({
  async prepare(server) {
    await server.add(
      { longUrl: 'https://example.org/?utm_content=top', shortCode: 'größe', title: 'Banner' },
      { longUrl: 'https://example.org/?utm_content=side', shortCode: 'down', title: 'Banner' },
      { longUrl: 'https://example.org/', shortCode: 'fresh' },
    );
    await server.import('clicks', [
      ...clicks('größe', '03-26', 2),
      ...clicks('größe', '04-02', 5),
      ...clicks('down', '03-26', 4),
      ...clicks('down', '04-02', 3),
      ...clicks('fresh', '04-02', 2),
    ]);
  },
});

const marks = (/** @type {import('playwright-core').Page} */ page) =>
  page.getByRole('region', { name: 'Top links' }).locator('.change').allTextContents();

browserTest('a card marks each change, and its table and file have the figures', async ({ page, server }) => {
  /** @type {string[]} */
  const comparisons = [];
  page.on('request', (request) => request.url().includes('compare=true') && comparisons.push(request.url()));
  await page.goto(WEEK);
  await eventually(() => marks(page), ['+150%', '-25%', 'New']);
  assert.equal(comparisons.length, 1);
  assert.deepEqual(await axeViolations(page), []);

  assert.deepEqual(await downloadRanking(page, 'Top links'), [
    'Short link,Title,Clicks,Percent,Previous period,Change (%)',
    `${server.url}/größe,Banner · top,5,50,2,150`,
    `${server.url}/down,Banner · side,3,30,4,-25`,
    `${server.url}/fresh,,2,20,0,New`,
  ]);
  await page.getByRole('button', { name: 'Show all: Countries' }).click();
  await page.getByRole('dialog').getByRole('cell', { name: '+67%' }).waitFor();
  assert.deepEqual(await axeViolations(page), []);
});

browserTest('no row is marked after a period without clicks', async ({ page }) => {
  await page.goto(WEEK);
  await eventually(async () => (await marks(page)).length, 3);
  await page.getByRole('button', { name: 'Previous period' }).click();
  await eventually(
    () => page.getByRole('region', { name: 'Top links' }).locator('.count').allTextContents(),
    ['4', '2'],
  );
  assert.deepEqual(await marks(page), []);
});

browserTest("a cluster's estimate marks its changes as estimates", async ({ page }) => {
  await page.route(/compare=true/, async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), estimate: 'aggregates' } }),
  );
  await page.goto(WEEK);
  await eventually(() => marks(page), ['≈+150%', '≈-25%', '≈New']);
});

browserTest('Share offers all links first, and its readers see the changes', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'shop.example' });
  await server.call('POST', 'domains', { name: 'team.example', private: true });
  await page.goto(WEEK);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await eventually(
    async () => (await page.getByRole('dialog').getByRole('option').first().innerText()).trim(),
    'All links',
  );
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Create URL' }).click();
  await page.getByRole('button', { name: 'Copy' }).waitFor();

  const [share] = (await server.call('GET', 'shares')).shares;
  assert.deepEqual(share.domains.toSorted(), ['DEFAULT', 'shop.example']);
  await page.getByRole('button', { name: 'New URL' }).click();
  await page.getByRole('dialog').getByRole('checkbox').first().uncheck();
  await page.getByRole('button', { name: 'Create URL' }).click();
  await eventually(() => page.getByRole('button', { name: 'Copy' }).count(), 2);
  await page.goto(share.url);
  await eventually(() => marks(page), ['+150%', '-25%', 'New']);
});
