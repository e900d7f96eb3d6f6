// Tests that an open report and its click log follow new clicks.

import assert from 'node:assert/strict';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests({
  prepare: (server) =>
    server.add(
      ...['late', 'slow', 'broken', 'quiet', 'log'].map((shortCode) => ({
        shortCode,
        longUrl: 'https://example.org/',
      })),
    ),
});

const showsClicks = (/** @type {Page} */ page, /** @type {string} */ count) =>
  eventually(() => page.locator('.figures strong').first().textContent(), count);

/** Returns a response of the stream, after which the browser reconnects at once. */
const event = (/** @type {number} */ total) => ({
  contentType: 'text/event-stream',
  body: `retry: 10\ndata: ${JSON.stringify({ total, bots: 0 })}\n\n`,
});

browserTest("a click between a report's request and its stream's first event is shown", async ({ page, server }) => {
  const clicked = Promise.withResolvers();
  await page.route(/stats\/live/, (route) => clicked.promise.then(() => route.continue()));
  await page.goto('/-/#/statistics?code=late');
  await page.getByText('No clicks yet').waitFor();

  await server.click('late');
  await server.clicksCounted();
  await eventually(async () => (await server.call('GET', 'links/late')).clicks.total, 1);
  clicked.resolve(null);

  await showsClicks(page, '1');
});

browserTest('a click that is announced while the report is on its way is shown', async ({ page, server }) => {
  let total = 0;
  let announcements = 0;
  await page.route(/stats\/live/, (route) => ((announcements += total), route.fulfill(event(total))));
  await page.route(
    /stats\?/,
    async (route) => {
      const response = await route.fetch();
      await server.click('slow');
      await server.clicksCounted();
      total = 1;
      await eventually(async () => announcements > 1, true);
      await route.fulfill({ response });
    },
    { times: 1 },
  );
  await page.goto('/-/#/statistics?code=slow&period=today');

  await showsClicks(page, '1');
});

browserTest('a click while the stream is unavailable is shown once it is back', async ({ page, server }) => {
  await page.clock.install();
  const responses = [event(0), { status: 503 }];
  await page.route(/stats\/live/, (route) => (responses.length ? route.fulfill(responses.shift()) : route.continue()));
  await page.goto('/-/#/statistics?code=broken');
  await page.getByText('No clicks yet').waitFor();
  await eventually(async () => responses.length, 0);

  await server.click('broken');
  await server.clicksCounted();

  await eventually(async () => {
    await page.clock.fastForward(30_000);
    return (await page.locator('.figures strong').allTextContents())[0];
  }, '1');
});

browserTest('a report is requested once if no click was missed', async ({ page }) => {
  await page.clock.install();
  await page.goto('/-/#/statistics?code=late&period=today');
  await page.locator('.numbers').waitFor();
  await page.clock.pauseAt(Date.now() + 60_000);
  let requests = 0;
  page.on('request', (request) => (requests += Number(/stats\?.*code=quiet/.test(request.url()))));

  const answered = page.waitForResponse(/stats\?.*code=quiet/);
  await page.goto('/-/#/statistics?code=quiet&period=today');
  await answered;
  await page.clock.resume();
  await page.getByText('No clicks yet').waitFor();
  await page.clock.runFor(50_000);

  assert.equal(requests, 1);
});

browserTest('an open click log gets new rows, and keeps its pages, focus and position', async ({ page, server }) => {
  await page.clock.install();
  const start = Math.floor(Date.now() / 1000) * 1000 - 3_600_000;
  /** Imports clicks, of which three share each second, and returns their times from newest to oldest. */
  const add = async (/** @type {number} */ first, /** @type {number} */ count) => {
    const numbers = Array.from({ length: count }, (_, index) => first + count - index);
    const time = (/** @type {number} */ number) => new Date(start + Math.floor(number / 3) * 1000).toISOString();
    await server.import(
      'clicks',
      numbers.map((visitor) => ({ time: time(visitor), shortCode: 'log', visitor })),
    );
    return numbers.map(time);
  };
  const lists = (/** @type {string[]} */ times) =>
    eventually(async () => {
      await page.clock.fastForward(20_000);
      return page.locator('.click-log time').evaluateAll((all) => all.map((each) => each.getAttribute('datetime')));
    }, times);
  const old = await add(0, 110);
  await page.goto('/-/#/statistics?code=log');
  await page.getByText('Click log').click();
  await page.getByRole('button', { name: 'Load more' }).click();
  await lists(old.slice(0, 100));
  await page.mouse.move(0, 0);
  await page.locator('.click-log li button').nth(70).focus();
  const row = page.locator('.click-log li:has(:focus)');
  const position = async () => [
    await row.locator('time').getAttribute('datetime'),
    Math.round(((await row.boundingBox())?.y ?? NaN) / 10),
  ];
  const before = await position();

  const few = await add(120, 2);
  await lists([...few, ...old.slice(0, 100)]);
  const many = await add(130, 60);
  await lists([...many, ...few, ...old.slice(0, 100)]);

  assert.deepEqual(await position(), before);
  await page.getByRole('button', { name: 'Load more' }).click();
  await lists([...many, ...few, ...old]);
});
