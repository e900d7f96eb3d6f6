// Tests the states of a report's job. A cluster's refusals are simulated, and cluster-reports.test.js has real ones.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests({
  async prepare(server) {
    await server.add({ shortCode: 'sale', longUrl: 'https://example.org/', tags: ['shop'] });
    const time = (/** @type {number} */ i) => new Date(Date.now() - 2 * 86_400_000 - i * 1000).toISOString();
    await server.import(
      'clicks',
      Array.from({ length: 1010 }, (_, i) => ({ time: time(i), shortCode: 'sale', utmCampaign: 'spring' })),
    );
  },
});

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });

const refuse = (/** @type {Page} */ page, /** @type {RegExp} */ url) =>
  page.route(url, (route) => route.fulfill({ status: 501, json: {} }));

const hasReport = (/** @type {Page} */ page) => page.locator('.figures').getByText('1,010').first().waitFor();

browserTest('a job reports a cut stream and a problem, and waits for a busy server', async ({ page }) => {
  const responses = [
    { body: '{"progress":{"pass":1,"done":1,"total":2}}\n{"stat' },
    { body: '{"problem":{"status":422,"detail":"Too many values."}}\n' },
    { status: 503, headers: { 'Retry-After': '1' }, json: {} },
  ];
  await refuse(page, /stats\?/);
  await page.route(/stats\/job/, (route) =>
    responses.length > 0 ? route.fulfill(responses.shift()) : route.continue(),
  );
  await page.goto('/-/#/statistics');
  for (const text of ['The connection was lost', 'Too many values.', 'Waiting for the server']) {
    await button(page, 'Run report').click();
    await page.getByText(text).waitFor();
  }
  await hasReport(page);
});

browserTest('Cancel, another period and leaving end a job', async ({ page }) => {
  await refuse(page, /stats\?/);
  await page.route(/stats\/job/, () => {});
  await page.goto('/-/#/statistics');
  for (const end of [
    () => button(page, 'Cancel').click(),
    () => page.goto('/-/#/statistics?period=7d'),
    () => page.goto('/-/#/links'),
  ]) {
    await Promise.all([page.waitForRequest(/stats\/job/), button(page, 'Run report').click()]);
    await page.getByRole('progressbar').waitFor();
    assert.deepEqual(await axeViolations(page), []);
    await Promise.all([page.waitForEvent('requestfailed', (request) => request.url().includes('/job')), end()]);
  }
});

browserTest('a refresh repeats no refused request, and keeps the result of a job', async ({ page }) => {
  let requests = 0;
  page.on('request', (request) => (requests += Number(/stats(\/job)?\?/.test(request.url()))));
  const refresh = () =>
    Promise.all([page.waitForResponse(/v1\/tags/), page.evaluate(() => dispatchEvent(new Event('focus')))]);
  await refuse(page, /stats\?/);
  await page.goto('/-/#/statistics');
  await button(page, 'Run report').waitFor();
  await refresh();
  await button(page, 'Run report').click();
  await hasReport(page);
  await refresh();
  await hasReport(page);
  assert.equal(requests, 3); // The report with and without its comparison, and the job.
});

browserTest('the click log needs one job for each 1,000 clicks', async ({ page }) => {
  let jobs = 0;
  page.on('request', (request) => (jobs += Number(request.url().includes('clicks/job'))));
  await refuse(page, /clicks\?/);
  await page.goto('/-/#/statistics');
  await page.getByText('Click log').click();
  await button(page, 'Run report').click();
  const rows = () => page.locator('ol.clicks li').count();
  for (let shown = 50; shown <= 1000; shown += 50) {
    await eventually(rows, shown);
    await page.locator('.click-log').getByText('Load more').dispatchEvent('click');
  }
  await eventually(rows, 1010);
  assert.equal(jobs, 2);
});

browserTest('a job finds the campaigns for the picker', async ({ page }) => {
  await refuse(page, /stats\?.*by=utmCampaign&/);
  await page.goto('/-/#/statistics');
  await page.getByLabel('Clicks on').fill('spr');
  await page.getByRole('option', { name: 'Find more campaigns' }).click();
  await button(page, 'Run report').click();
  await page.getByRole('option', { name: 'spring' }).click();
  await page.waitForURL(/utmCampaign=spring/);
});

browserTest('a share explains a refusal and marks an estimate, but offers no job', async ({ page, server }) => {
  await page.route(/shared-stats/, async (route) => {
    const json = await (await route.fetch()).json();
    const hasToday = Date.parse(json.from) <= Date.now() && Date.now() < Date.parse(json.to);
    await route.fulfill(hasToday ? { status: 501, json: {} } : { json: { ...json, estimate: 'a-later-reason' } });
  });
  await page.goto((await server.call('POST', 'shares', { tag: 'shop', zone: 'Europe/Berlin' })).url);
  await page.getByText('This report is too large').waitFor();
  await button(page, 'Previous period').click();
  await button(page, 'Estimate').click();
  await page.locator(':popover-open').getByText('may differ from an exact count').waitFor();
  assert.equal(await button(page, 'Count exactly').count(), 0);
});

browserTest('a share says so where it hides values, even if it shows none', async ({ page, server }) => {
  await page.route(/shared-stats/, async (route) => {
    const json = await (await route.fetch()).json();
    const utmCampaign = { values: [], others: json.clicks, valuesHidden: true };
    await route.fulfill({ json: { ...json, estimate: 'aggregates', by: { ...json.by, utmCampaign } } });
  });
  const { url } = await server.call('POST', 'shares', { tag: 'shop' });
  await page.goto(`${url}&tabs=utmCampaign`);
  await hasReport(page);
  const card = page.locator('section[aria-labelledby="by-utmCampaign"]');
  await card.getByText('they may come from private links').waitFor();
  assert.equal(await page.getByText('they may come from private links').count(), 1);
});

browserTest('the share dialog warns of a share that can be too large', async ({ page }) => {
  await page.route('**/api/v1/shares', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'goto-warning': 'share-too-large="…"' } });
  });
  await page.goto('/-/#/statistics?utmCampaign=spring');
  await button(page, 'Share').click();
  await page.getByRole('dialog').locator('[type=submit]').click();
  await page.getByRole('dialog').getByText('readers can get an error').waitFor();
});

browserTest('an exact report catches up with clicks that the live total had first', async ({ page }) => {
  await page.clock.install();
  let clicks = 7;
  await page.route(/stats\?/, async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), clicks } }),
  );
  const shows = (/** @type {string} */ count) =>
    eventually(() => page.locator('.figures strong').first().textContent(), count);
  await page.route(/stats\/live/, async (route) => {
    await shows('7');
    clicks = 8;
    const events = [7, 9].map((total) => `data: ${JSON.stringify({ total, bots: 0, estimate: 'aggregates' })}\n\n`);
    await route.fulfill({ contentType: 'text/event-stream', body: `retry: 600000\n${events.join('')}` });
  });
  await page.goto('/-/#/statistics');
  await shows('8');
  clicks = 9;
  await page.clock.fastForward(20_000);
  await shows('9');
});
