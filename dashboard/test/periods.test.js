// Tests the arrows that step through the periods of a report.

import assert from 'node:assert/strict';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests({
  prepare: (server) => server.add({ longUrl: 'https://example.org/', shortCode: 'docs' }),
});

const arrow = (/** @type {Page} */ page, /** @type {string} */ way) =>
  page.getByRole('button', { name: `${way} period` });

/** Waits for the name of the period, or for the dates of a custom range. */
const shows = (/** @type {Page} */ page, /** @type {string} */ name) =>
  eventually(async () => {
    const dates = await Promise.all((await page.locator('.days input').all()).map((field) => field.inputValue()));
    return dates.join('/') || (await page.locator('.period option:checked').innerText()).replace(/\s?–\s?/, '–');
  }, name);

/** Steps back through these periods, and then forward to the first one. */
async function walk(/** @type {Page} */ page, /** @type {string[]} */ names) {
  await shows(page, names[0] ?? '');
  for (const name of names.slice(1)) {
    await arrow(page, 'Previous').click();
    await shows(page, name);
  }
  for (const name of names.toReversed().slice(1)) {
    await arrow(page, 'Next').click();
    await shows(page, name);
  }
}

browserTest('the arrows step back, and return to the same choice', async ({ page }) => {
  await page.clock.setFixedTime('2025-12-30T12:00:00Z');
  for (const [query, ...names] of [
    ['period=today', 'Today', '29 Dec 2025'],
    ['period=month', 'This month', 'Last month', 'October 2025'],
    ['period=year', 'This year', '2024', '2023'],
    // These steps happen to cover November, and then include the end of daylight saving time.
    ['period=30d', 'Last 30 days', '1–30 Nov 2025', '2–31 Oct 2025'],
    ['from=2025-12-01&to=2025-12-30', '2025-12-01/2025-12-30', '2025-11-01/2025-11-30', '2025-10-02/2025-10-31'],
    ['from=2025-10-01&to=2025-12-31', '2025-10-01/2025-12-31', '2025-07-01/2025-09-30', '2025-04-01/2025-06-30'],
  ]) {
    await page.goto(`/-/#/statistics?${query}`);
    await walk(page, names);
    assert.ok(await arrow(page, 'Next').isDisabled(), query);
  }
  for (const query of ['period=all', 'period=month&from=x-01&to=y', 'from=2025-03-01&to=2025-01-31']) {
    await page.goto('about:blank');
    await page.goto(`/-/#/statistics?${query}`);
    assert.ok(await arrow(page, 'Previous').isDisabled(), query);
  }
});

browserTest('Last week runs from Monday to Sunday, in a page and in a share', async ({ page, server }) => {
  const { url } = await server.call('POST', 'shares', { shortCode: 'docs', period: 'lastWeek' });
  for (const now of ['2025-12-22T12:00:00Z', '2025-12-28T12:00:00Z']) {
    await page.clock.setFixedTime(now);
    for (const view of ['/-/#/statistics?period=lastWeek', url]) {
      await page.goto('about:blank');
      await page.goto(view);
      await walk(page, ['Last week', '8–14 Dec 2025']);
    }
  }
});

browserTest('a link, a comparison and a share step by months, which the URL keeps', async ({ page, server }) => {
  const { url } = await server.call('POST', 'shares', { shortCode: 'docs', period: '2024-04-01/2024-04-30' });
  await page.clock.setFixedTime('2024-04-10T12:00:00Z');
  for (const view of ['/-/#/link?code=docs&period=month', '/-/#/statistics?compare=code%3Ddocs&period=month', url]) {
    await page.goto('about:blank');
    await page.goto(view);
    await walk(page, ['This month', 'Last month', 'February 2024']);
    await page.goBack();
    await page.goBack();
    await page.reload();
    await shows(page, 'February 2024');
    assert.match(page.url(), /from=2024-02-01&to=2024-02-29/);
  }
});

browserTest('a period follows to a link, unless it ended before the link existed', async ({ page, server }) => {
  await server.add(...['new', 'imported'].map((shortCode) => ({ shortCode, longUrl: 'https://example.org/' })));
  const now = new Date();
  const time = new Date(now.getFullYear(), now.getMonth() - 1, 15).toISOString();
  await server.import('clicks', [{ time, shortCode: 'imported' }]);
  await server.click('new');
  await server.clicksCounted();

  for (const [code, period] of [
    ['imported', 'Last month'],
    ['new', 'Last 30 days'],
  ]) {
    await page.goto('/-/#/statistics?period=lastMonth');
    await shows(page, 'Last month');
    await page.goto(`/-/#/link?code=${code}`);
    await page.locator('.link-page .figures').waitFor();
    await shows(page, period ?? '');
  }

  await page.locator('.period select').selectOption('lastMonth');
  await page.getByText('No clicks in this period').waitFor();
  await shows(page, 'Last month');
});

browserTest('the figures are marked as loading until the first day of all time is found', async ({ page, server }) => {
  const { url } = await server.call('POST', 'shares', { shortCode: 'docs' });
  for (const view of ['/-/#/link?code=docs&period=7d', '/-/#/statistics?compare=code%3Ddocs', url]) {
    const found = Promise.withResolvers();
    await page.goto('about:blank');
    await page.goto(view);
    await page.locator('.numbers[aria-busy=false]').waitFor();
    await page.route(/stats\?.*interval=month/, (route) => found.promise.then(() => route.continue()), { times: 1 });

    await page.locator('.period select').selectOption('all');
    await page.locator('.numbers[aria-busy=true]').waitFor();
    found.resolve(null);
    await page.locator('.numbers[aria-busy=false]').waitFor();
  }
});
