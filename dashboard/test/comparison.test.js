// Tests the view that compares the statistics of up to five links.

import assert from 'node:assert/strict';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const PERIOD = 'from=2025-03-04&to=2025-03-06';

const browserTest = browserTests({
  // The test clicks are from 2025. This flag keeps the details of each click for 100 years, because a cluster needs
  // those details to count visitors.
  flags: ['-click-days', '36500'],
  async prepare(server) {
    const longUrl = 'https://example.org/';
    await server.call('POST', 'domains', { name: 'shop.example' });
    await server.add(
      { longUrl, shortCode: 'sale', title: 'Poster' },
      { longUrl, shortCode: 'sale', domain: 'shop.example', title: 'Newsletter' },
      ...['a', 'b', 'c', 'd'].map((shortCode) => ({ longUrl, shortCode })),
    );
    const clicks = [
      { day: 1, country: 'DE' },
      { day: 4, country: 'DE', referrer: 'l.facebook.com' },
      { day: 4, country: 'FR', referrer: 'm.facebook.com' },
      { day: 5, country: 'FR', referrer: 't.co', domain: 'shop.example' },
    ];
    await server.import(
      'clicks',
      clicks.map(({ day, ...more }, index) => ({
        time: `2025-03-0${day}T12:00:00Z`,
        shortCode: 'sale',
        visitor: index + 1,
        ...more,
      })),
    );
  },
});

const hasRows = (/** @type {Page} */ page, /** @type {string[]} */ expected) =>
  eventually(async () => {
    const rows = await page.getByRole('table', { name: 'Comparison' }).locator('tbody tr').allInnerTexts();
    return rows.map((row) => row.replace(/\s+/g, ' ').replace(' /', '/').trim());
  }, expected);

browserTest(
  'links are added by search and removed by their chips, and the period and filters apply',
  async ({ page }) => {
    const search = page.getByRole('combobox', { name: 'Add a link' });
    await page.goto(`/-/#/statistics?${PERIOD}&country=FR`);
    await page.getByRole('link', { name: 'Compare' }).click();
    await search.fill('nothing');
    await page.getByText('No matches').waitFor();
    await search.fill('poster');
    await page.getByRole('option', { name: 'Poster' }).click();
    await search.fill('sale');
    await page.getByRole('option', { name: 'Newsletter', selected: true }).waitFor();
    assert.equal(await page.getByRole('option', { name: 'Poster' }).count(), 0);
    await search.press('Enter');
    await hasRows(page, ['Poster sale 1 1 – Facebook', 'Newsletter shop.example/sale 1 1 – X']);
    await eventuallyMatches(() => page.url(), /compare=code%3Dsale&compare=code%3Dsale%26domain%3Dshop.example/);

    await page.getByRole('button', { name: 'Remove filter Country: France' }).click();
    await hasRows(page, ['Poster sale 2 2 +100% Facebook', 'Newsletter shop.example/sale 1 1 – X']);
    await page.locator('line-chart .u-over').hover({ position: { x: 5, y: 50 } });
    await page
      .locator('line-chart')
      .getByText(/4 Mar 2025\s+Poster 2\s*Newsletter 0/)
      .waitFor();

    await page.getByRole('button', { name: 'Remove Poster from the comparison' }).click();
    await hasRows(page, ['Newsletter shop.example/sale 1 1 – X']);
    await page.getByRole('button', { name: 'Remove Newsletter from the comparison' }).click();
    await page.getByText('What worked best?').waitFor();
  },
);

browserTest('domains are compared, and all time starts with their first click', async ({ page, server }) => {
  await page.goto('/-/#/statistics?domain=shop.example&period=all');
  await page.getByRole('link', { name: 'Compare' }).click();
  await page.getByText(/^Clicks, 5 Mar 2025/).waitFor();
  await page.getByRole('combobox', { name: 'Add a link' }).fill('localhost');
  await page.getByRole('option', { name: /^localhost:\d+ Domain/ }).click();
  await page.getByText(/^Clicks, 1 Mar 2025/).waitFor();
  await hasRows(page, ['shop.example Domain 1 1 – X', `${new URL(server.url).host} Domain 3 3 – Facebook`]);
});

browserTest(
  'a URL compares at most five different links, and a missing link does not hide the others',
  async ({ page }) => {
    const links = ['gone', 'a', 'a', 'b', 'c', 'sale', 'd'].map((code) => `compare=code%3D${code}`);
    await page.goto(`/-/#/statistics?${PERIOD}&${links.join('&')}`);
    await hasRows(page, [
      'gone This link does not exist.',
      ...['a', 'b', 'c'].map((code) => `${code} 0 0 – –`),
      'Poster sale 2 2 +100% Facebook',
    ]);
    await page.getByText('You can compare up to 5 items.').waitFor();
    const colours = await page
      .locator('.chip .swatch')
      .evaluateAll((swatches) => swatches.map((each) => getComputedStyle(each).backgroundColor));
    assert.equal(new Set(colours).size, 5);
  },
);
