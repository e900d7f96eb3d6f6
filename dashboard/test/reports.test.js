// Tests a marketer's reporting tasks on the data of a sample company. The main tasks also check how many steps the user
// needs, starting from the link list.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { addCompany } from './support/company.js';
import { columnOf, downloadRanking, pick } from './support/statistics.js';

/** @typedef {import('playwright-core').Page} Page */

const daysAgo = (/** @type {number} */ days) => new Date(Date.now() - days * 86_400_000).toISOString();

const browserTest = browserTests({
  async prepare(server) {
    await addCompany(server);
    await server.add({ longUrl: 'https://example.org/', shortCode: 'summer', title: '=1+1, "Summer"' });
    await server.import(
      'clicks',
      [60, 61, 62].map((days) => ({ time: daysAgo(days), shortCode: 'summer', utmCampaign: 'last_summer' })),
    );
  },
});

/**
 * Starts counting the user's steps. A click, a selection from a list and typing into a field are one step each.
 *
 * @returns {Promise<() => Promise<number>>}
 */
async function countSteps(/** @type {Page} */ page) {
  const steps = await page.evaluateHandle(() => {
    const counter = { count: 0 };
    addEventListener('click', ({ isTrusted }) => (counter.count += Number(isTrusted)), true);
    addEventListener('input', () => counter.count++, true);
    return counter;
  });
  return () => steps.evaluate(({ count }) => count);
}

const card = (/** @type {Page} */ page, /** @type {string} */ name) => page.getByRole('region', { name, exact: true });
const shownClicks = async (/** @type {Page} */ page) =>
  Number((await page.locator('.figures strong').first().innerText()).replaceAll(',', ''));
const openStatistics = (/** @type {Page} */ page) =>
  page.getByRole('navigation').getByRole('link', { name: 'Statistics' }).click();

/** Returns the API's click count for a campaign in the last `days` days. */
async function clicksOf(
  /** @type {import('./support/server.js').Goto} */ server,
  /** @type {string} */ utmCampaign,
  days = 30,
) {
  const zone = 'Europe/Berlin';
  const today = Date.parse(new Date().toLocaleDateString('sv', { timeZone: zone }));
  const from = new Date(today - (days - 1) * 86_400_000).toISOString().slice(0, 10);
  return (await server.call('GET', `stats?${new URLSearchParams({ utmCampaign, zone, from })}`)).clicks;
}

const sumOf = (/** @type {string[]} */ lines) => columnOf(lines, 'Clicks').reduce((sum, each) => sum + each, 0);

browserTest("a campaign's clicks are found in two steps", async ({ page, server }) => {
  const steps = await countSteps(page);
  await openStatistics(page);
  await card(page, 'Campaigns').getByRole('button', { name: 'Winter sale' }).click();
  await eventually(() => shownClicks(page), await clicksOf(server, 'Winter sale'));
  assert.equal(await steps(), 2);
});

browserTest('a past campaign is found by its name, and opens on the time since its first click', async ({ page }) => {
  await openStatistics(page);
  await page.getByLabel('Clicks on').click();
  await page.getByRole('option', { name: 'Winter sale Campaign' }).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await pick(page, 'last summer', 'last_summer Campaign');
  await eventually(() => shownClicks(page), 3);
  assert.match(page.url(), /statistics\?utmCampaign=last_summer&period=all$/);
  assert.equal(await page.getByLabel('Clicks on').inputValue(), 'Campaign: last_summer');
  assert.equal(await page.locator('.trend, .chip').count(), 0);
  await page.getByLabel('Period').selectOption('Custom range');
  const first = new Date(daysAgo(62)).toLocaleDateString('sv', { timeZone: 'Europe/Berlin' });
  await eventually(() => page.getByLabel('Start date').inputValue(), first);
});

browserTest('two campaigns are compared in five steps', async ({ page, server }) => {
  const steps = await countSteps(page);
  await openStatistics(page);
  await card(page, 'Campaigns').getByRole('button', { name: 'Winter sale' }).click();
  await page.getByRole('link', { name: 'Compare' }).click();
  await page.locator('#picker:focus').waitFor();
  await page.keyboard.insertText('trail f');
  await page.getByRole('option', { name: 'Trail film Campaign' }).click();
  const expected = [await clicksOf(server, 'Winter sale'), await clicksOf(server, 'Trail film')];
  await eventually(
    () => page.locator('.compared tbody td:first-of-type').allTextContents(),
    expected.map((count) => count.toLocaleString('en')),
  );
  assert.equal(await steps(), 5);

  await page.getByRole('combobox', { name: 'Add a link' }).fill('partn');
  await page.getByRole('option', { name: 'partners Tag' }).click();
  await page.getByRole('row', { name: /^partners Tag \d/ }).waitFor();
  assert.deepEqual(await axeViolations(page), []);
});

browserTest('the clicks per link of a period are downloaded in four steps', async ({ page }) => {
  const steps = await countSteps(page);
  await openStatistics(page);
  await page.getByLabel('Period').selectOption('Last 90 days');
  const lines = await downloadRanking(page, 'Top links');
  assert.equal(await steps(), 4);

  assert.match(page.url(), /statistics\?period=90d$/);
  assert.equal(lines[0], 'Short link,Title,Clicks,Percent,Previous period,Change (%)');
  assert.ok(lines.length > 300 && !lines.at(-1)?.startsWith('Other'), 'every link has a row');
  await eventually(() => shownClicks(page), sumOf(lines));
  assert.match(lines.find((line) => line.includes('/summer,')) ?? '', /,"'=1\+1, ""Summer""",3,/);

  await card(page, 'Top links').getByRole('button', { name: 'Show all' }).click();
  await page.getByRole('dialog').getByRole('searchbox').fill('1+1');
  await eventually(() => page.getByRole('dialog').locator('tbody tr').count(), 1);
  assert.deepEqual(await axeViolations(page), []);
  await page.getByRole('dialog').getByRole('link').click();
  await eventually(() => shownClicks(page), 3);
});

browserTest('a campaign report is shared in six steps, and opens with the same numbers', async ({ page, server }) => {
  const steps = await countSteps(page);
  await openStatistics(page);
  await page.getByLabel('Period').selectOption('Last 90 days');
  await card(page, 'Campaigns').getByRole('button', { name: 'Winter sale' }).click();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('dialog').getByLabel('Name').fill('Winter sale for the board');
  await page.getByRole('button', { name: 'Create URL' }).click();
  const url = await page.getByLabel('Read-only URL').inputValue();
  assert.equal(await steps(), 6);
  assert.deepEqual(await axeViolations(page), []);

  await page.goto('about:blank');
  await page.context().clearCookies();
  await page.goto(url);
  await page.getByRole('heading', { name: 'Winter sale for the board' }).waitFor();
  const clicks = await clicksOf(server, 'Winter sale', 90);
  await eventually(() => shownClicks(page), clicks);
  assert.equal(sumOf(await downloadRanking(page, 'Top links')), clicks);
  await page.getByLabel('Period').selectOption('Last 30 days');
  await eventually(() => shownClicks(page), await clicksOf(server, 'Winter sale'));
});

browserTest('a link without recent clicks opens on all time, unless the user chooses a period', async ({ page }) => {
  await page.goto('/-/#/link?code=summer');
  await eventually(() => page.getByLabel('Period').inputValue(), 'all');
  await eventually(() => shownClicks(page), 3);
  await page.getByLabel('Period').selectOption('Last 30 days');
  await page.getByText('No clicks in this period').waitFor();
});

browserTest(
  'a printed report is light, names its selection, and has no controls',
  async ({ page }) => {
    await page.goto('/-/#/statistics?tag=sale&period=90d&bots=include');
    await page.locator('.legend > span').nth(1).waitFor();
    await page.pdf();
    await page.emulateMedia({ media: 'print' });
    await eventuallyMatches(() => page.locator('main').innerText(), /Tag: sale · .*\d{4}.*Bots: Included.*Top links/s);
    assert.equal(
      await page
        .locator('select:visible, nav:visible, summary:visible, button.quiet:visible, button.bare:visible')
        .count(),
      0,
    );
    assert.equal(await page.locator('line-chart svg polyline:visible').count(), 2);
    assert.equal(await page.locator('h1').evaluate((title) => getComputedStyle(title).color), 'rgb(23, 29, 28)');
  },
  { colorScheme: 'dark' },
);

browserTest('well-known sources and browsers have logos, which load with the report', async ({ page }) => {
  const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  assert.ok(!loaded.some((name) => name.endsWith('logos.svg')));
  await openStatistics(page);
  const logo = card(page, 'Sources').locator('.product-logo').first();
  const image = await logo.evaluate((tile) => getComputedStyle(tile).backgroundImage.slice(5, -2));
  assert.match((await fetch(image)).headers.get('Content-Type') ?? '', /^image\/svg\+xml/);
});
