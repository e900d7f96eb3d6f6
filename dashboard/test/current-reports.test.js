// Tests that an open report stays current: it follows the clock, and says "Live" only while it keeps up.

import assert from 'node:assert/strict';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const clicks = (/** @type {string} */ shortCode, /** @type {string} */ time, /** @type {number} */ count) =>
  Array.from({ length: count }, () => ({ time, shortCode }));

const browserTest = browserTests({
  async prepare(server) {
    await server.add(
      ...['weekly', 'tapped', 'reset', 'slow'].map((shortCode) => ({ shortCode, longUrl: 'https://example.org/' })),
      ...['first', 'second'].map((shortCode) => ({ shortCode, longUrl: 'https://example.org/', tags: ['race'] })),
      { shortCode: 'over', longUrl: 'https://example.org/', validUntil: '2001-01-01T00:00:00Z' },
    );
    await server.import('clicks', [
      ...clicks('weekly', '2025-12-03T12:00:00Z', 1),
      ...clicks('weekly', '2025-12-10T12:00:00Z', 2),
      ...clicks('weekly', '2025-12-21T12:00:00Z', 6),
      ...clicks('reset', '2025-06-10T12:00:00Z', 4),
    ]);
    for (const code of ['tapped', 'slow', 'first', 'first', 'second']) {
      await server.click(code);
    }
  },
});

const showsClicks = (/** @type {Page} */ page, /** @type {string} */ count) =>
  eventually(() => page.locator('.figures strong').first().textContent(), count);

const live = (/** @type {Page} */ page) => page.getByText('Live', { exact: true });

browserTest('a report, a comparison and a share move on at midnight on a Sunday', async ({ page, server }) => {
  const share = async (/** @type {string} */ period) =>
    (await server.call('POST', 'shares', { shortCode: 'weekly', zone: 'Europe/Berlin', period })).url;
  /** @param {string} url @param {string} selector */
  async function open(url, selector = '.figures dd') {
    const tab = await page.context().newPage();
    await tab.goto(url);
    return { tab, read: async () => (await tab.locator(selector).first().innerText()).replace(/\s+/g, ' ').trim() };
  }
  await page.clock.install({ time: '2025-12-21T23:50:00+01:00' });
  const views = [
    await open('/-/#/link?code=weekly&period=lastWeek'),
    await open(await share('lastWeek')),
    await open(await share('today')),
    await open('/-/#/statistics?compare=code%3Dweekly&period=lastWeek', '.compared td'),
  ];
  const figures = () => Promise.all(views.map(({ read }) => read()));
  await eventually(figures, ['2 +100%', '2 +100%', '6', '2']);

  await page.clock.fastForward('10:00');

  await eventually(figures, ['6 +200%', '6 +200%', '0 -100%', '6']);
  const report = views[0]?.tab ?? page;
  await report.getByRole('button', { name: 'Statistics options' }).click();
  const [file] = await Promise.all([
    report.waitForEvent('download'),
    report.getByRole('menuitem', { name: 'Download chart data' }).click(),
  ]);
  assert.equal(file.suggestedFilename(), 'goto-statistics-2025-12-15-2025-12-21.csv');
  await Promise.all(views.map(({ tab }) => tab.close()));
});

browserTest(
  'new clicks are shown after a tap on a card',
  async ({ page, server }) => {
    await page.goto('/-/#/link?code=tapped');
    await page.getByRole('button', { name: 'OS', exact: true }).tap();
    await page.locator('.numbers[aria-busy=false] #by-system').waitFor({ state: 'attached' });
    await server.click('tapped');
    await showsClicks(page, '2');
  },
  { hasTouch: true, isMobile: true, viewport: { width: 375, height: 667 } },
);

browserTest('rows keep their order under the mouse, but their figures change', async ({ page, server }) => {
  await page.goto('/-/#/statistics?tag=race');
  const card = page.getByRole('region', { name: 'Top links' });
  const rows = () => card.locator('.name, .count').allInnerTexts();
  await card.getByRole('link', { name: 'first' }).hover();
  await server.click('second');
  await server.click('second');
  await eventually(rows, ['first', '2', 'second', '3']);
  await page.mouse.move(0, 0);
  await eventually(rows, ['second', '3', 'first', '2']);
});

browserTest('a finished period follows a reset elsewhere', async ({ page, server }) => {
  await page.goto('/-/#/link?code=reset&from=2025-06-01&to=2025-06-30');
  await showsClicks(page, '4');
  await server.call('DELETE', 'clicks?code=reset');
  await page.getByText('No clicks yet').waitFor();
});

browserTest('a report shows its time instead of Live while it is slow or cannot be refreshed', async ({ page }) => {
  await page.clock.install();
  const refresh = () => page.evaluate(() => dispatchEvent(new Event('focus')));
  await page.goto('/-/#/link?code=slow');
  /** @type {((route: import('playwright-core').Route) => Promise<void>)[]} */
  const obstacles = [(route) => page.clock.fastForward(3_000).then(() => route.continue()), (route) => route.abort()];
  for (const obstacle of obstacles) {
    await eventually(
      () =>
        refresh()
          .then(() => live(page).waitFor({ timeout: 2_000 }))
          .then(
            () => true,
            () => false,
          ),
      true,
    );
    await page.route(/stats\?/, obstacle);
    await refresh();
    await page.getByText(/^As of /).waitFor();
    assert.equal(await live(page).count(), 0);
    await showsClicks(page, '1');
    await page.unrouteAll({ behavior: 'wait' });
  }
});

browserTest("an expired link's page says how often it is still opened", async ({ page, server }) => {
  await server.click('over');
  await server.click('over');
  await eventually(async () => (await server.call('GET', 'stats?code=over')).inactiveClicks, 2);
  await page.goto('/-/#/link?code=over');
  await page.getByText('This link had 2 visits in this period while it was inactive.').waitFor();
  assert.equal(await page.getByText('Share your link').count(), 0);
});
