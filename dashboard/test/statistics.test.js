import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { notInCluster } from './support/cluster.js';
import { pick } from './support/statistics.js';

const PHONE = {
  'User-Agent':
    'Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.1 Mobile/15E148 Safari/604.1',
  'Accept-Language': 'de-DE,de;q=0.9',
  Referer: 'https://news.example/today',
};
const COMPUTER = {
  'User-Agent': 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0',
  'Accept-Language': 'fr',
  Referer: 'https://blog.example/<img/src=x/onerror=alert(1)>',
};
const ROBOT = { 'User-Agent': 'Mozilla/5.0 (compatible; Googlebot/2.1; +http://www.google.com/bot.html)' };

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests({
  // Some test clicks are old. This flag keeps the details of each click for 100 years, because a cluster needs those
  // details to count visitors.
  flags: ['-click-days', '36500'],
  async prepare(server) {
    await server.add(
      { longUrl: 'https://example.org/menu', shortCode: 'menu', title: 'Lunch menu', tags: ['food'] },
      { longUrl: 'https://example.org/docs', shortCode: 'docs' },
      { longUrl: 'https://example.org/live', shortCode: 'live' },
      { longUrl: 'https://example.org/new', shortCode: 'new' },
      { longUrl: 'https://example.org/forget', shortCode: 'forget' },
      { longUrl: 'https://example.org/trend', shortCode: 'trend' },
    );
    const visitorsByDay = {
      '2025-03-01': [1],
      '2025-03-02': [2, 3, 4],
      '2025-03-04': [5, 5, 5, 5],
      '2025-03-05': [6, 6],
    };
    const clicks = Object.entries(visitorsByDay).flatMap(([day, visitors]) =>
      visitors.map((visitor, index) => ({ time: `${day}T12:0${index}:00Z`, shortCode: 'trend', visitor })),
    );
    await server.import('clicks', clicks);
    for (const [code, headers] of /** @type {const} */ ([
      ['menu', PHONE],
      ['menu', PHONE],
      ['menu', COMPUTER],
      ['docs', COMPUTER],
      ['docs', ROBOT],
      ['no-such-link', PHONE],
    ])) {
      await server.click(code, headers);
    }
  },
});

/** Opens the statistics page. By default it shows the link "menu", because no test adds clicks to that link. */
const open = (/** @type {Page} */ page, query = 'code=menu') => page.goto(`/-/#/statistics?${query}`);

/** Waits until a summary figure above the chart, such as "Clicks", shows the given value. */
const figure = (/** @type {Page} */ page, /** @type {string} */ title, /** @type {string} */ value) =>
  page
    .locator('.figures div', { has: page.getByText(title, { exact: true }) })
    .getByText(value, { exact: true })
    .waitFor();

const list = (/** @type {Page} */ page, /** @type {string} */ title) =>
  page.getByRole('region', { name: title, exact: true });

const tab = (/** @type {Page} */ page, /** @type {string} */ title) =>
  page.getByRole('button', { name: title, exact: true });

async function chooseOption(/** @type {Page} */ page, /** @type {string} */ name) {
  await page.getByRole('button', { name: 'Statistics options' }).click();
  await page.getByRole('menu').getByText(name).click();
}

const tooltipSays = (/** @type {Page} */ page, /** @type {string} */ text) =>
  eventually(
    async () => (await page.locator('line-chart').getByRole('status').innerText()).replace(/[\s,]+/g, ' ').trim(),
    text,
  );

browserTest('clicks and visitors are counted by source, device and language', async ({ page }) => {
  await open(page);
  await figure(page, 'Clicks', '3');
  await figure(page, 'Visitors', '2');
  await list(page, 'Sources').getByRole('button', { name: 'news.example 2 67%' }).waitFor();
  await list(page, 'Devices').getByRole('button', { name: 'Mobile 2 67%' }).waitFor();
  await tab(page, 'Languages').click();
  await list(page, 'Languages').getByRole('button', { name: 'French 1 33%' }).waitFor();
});

browserTest('a click on a row filters everything, and a click on the filter removes it', async ({ page }) => {
  await open(page);
  await list(page, 'Browsers').getByRole('button', { name: 'Firefox' }).click();
  await figure(page, 'Clicks', '1');
  await list(page, 'Devices').getByRole('button', { name: 'Desktop 1 100%' }).waitFor();
  await eventuallyMatches(() => page.url(), /[?&]browser=firefox/);
  assert.equal(await page.getByText('All-time clicks').count(), 0);
  await page.getByRole('button', { name: 'Remove filter Browser: Firefox' }).click();
  await figure(page, 'Clicks', '3');
  assert.doesNotMatch(page.url(), /browser=/);
});

browserTest('rows work by keyboard, and keep the focus', async ({ page }) => {
  await open(page);
  await tab(page, 'OS').press('Enter');
  const row = list(page, 'OS').getByRole('button', { name: 'Linux' });
  await row.press('Enter');
  await figure(page, 'Clicks', '1');
  await eventually(() => row.evaluate((element) => element === document.activeElement), true);
  await row.press('Enter');
  await figure(page, 'Clicks', '3');
});

browserTest('an unknown value is a filter as well', async ({ page }) => {
  await open(page, 'code=trend&from=2025-03-04&to=2025-03-06');
  await list(page, 'Browsers').getByRole('button', { name: 'Unknown' }).click();
  await page.getByRole('button', { name: 'Remove filter Browser: Unknown' }).waitFor();
  await page.reload();
  await figure(page, 'Clicks', '6');
});

browserTest('new clicks are counted without a reload, also the very first', async ({ page, server }) => {
  await open(page, 'code=live');
  await page.getByText('No clicks yet').waitFor();
  assert.equal(await page.getByText('-clicks off').count(), 0);
  await server.click('live', PHONE);
  await figure(page, 'All-time clicks', '1');
  await figure(page, 'Clicks', '1');
  await server.click('live', COMPUTER);
  await figure(page, 'All-time clicks', '2');
});

browserTest('a link without clicks offers to copy its short URL', async ({ page, server }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, 'code=new');
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  await page.getByText(`Copied: ${server.url}/new`).waitFor();
});

browserTest('the chart is drawn, says what it shows, and has a table of the same numbers', async ({ page }) => {
  await open(page);
  await page.locator('line-chart canvas').waitFor();
  await page.getByRole('group', { name: /^Chart: Clicks, .* Peak: .*, 3\./ }).waitFor();
  await page.getByText('View as table').click();
  const rows = page.getByRole('table').getByRole('row');
  await eventually(() => rows.count(), 31);
  await eventuallyMatches(async () => (await rows.last().textContent()) ?? '', /\s3\s+2\s*$/);
});

browserTest(
  'trends and the tooltip compare with the previous period, for the mouse and the keyboard',
  async ({ page }) => {
    await open(page, 'code=trend&from=2025-03-04&to=2025-03-06');
    await page.locator('.figures .trend.good:has(svg)').getByText('+50%').waitFor();
    await page.locator('.figures .trend.bad:has(svg)').getByText('-50%').waitFor();
    await page.getByText(/^1\s?–\s?3 Mar 2025$/).waitFor();
    await page.locator('line-chart .u-over').hover({ position: { x: 5, y: 50 } });
    await tooltipSays(page, 'Clicks Tue 4 Mar 2025 4 Sat 1 Mar 2025 1');
    await tab(page, 'Visitors').click();
    await page.getByRole('group', { name: /^Chart: Visitors/ }).press('Home');
    await page.keyboard.press('ArrowRight');
    await tooltipSays(page, 'Visitors Wed 5 Mar 2025 1 Sun 2 Mar 2025 3');
    await page.keyboard.press('Escape');
    await tooltipSays(page, '');
  },
);

browserTest(
  'filters follow from a report to a link, but only the period follows by way of the list',
  async ({ page }) => {
    const chip = page.getByRole('button', { name: 'Remove filter Source: news.example' });
    const section = (/** @type {string} */ name) =>
      page.getByRole('banner').getByRole('link', { name, exact: true }).click();
    await open(page, '');
    await page.getByLabel('Period').selectOption('Last 7 days');
    await list(page, 'Sources').getByRole('button', { name: 'news.example' }).click();
    await chip.waitFor();
    await list(page, 'Top links').getByRole('link', { name: 'Lunch menu' }).click();
    await page.getByRole('heading', { name: 'Statistics', level: 1 }).waitFor({ state: 'detached' });
    await figure(page, 'Clicks', '2');
    await section('Links');
    await page.getByRole('link', { name: 'menu', exact: true }).click();
    await figure(page, 'Clicks', '3');
    await eventually(() => page.getByLabel('Period').inputValue(), '7d');
    assert.equal(await chip.count(), 0);
  },
);

browserTest(
  'on a phone, the chart is in the upper half, and a tap shows the numbers of the unfinished day',
  async ({ page }) => {
    await open(page, '');
    const area = page.locator('line-chart .u-over');
    const width = await area.evaluate((element) => element.clientWidth);
    await eventually(() => area.evaluate((element) => element.getBoundingClientRect().bottom <= innerHeight / 2), true);
    await area.tap({ position: { x: width - 2, y: 50 } });
    await page
      .locator('line-chart')
      .getByText(/\(so far\)\s+\d+$/)
      .waitFor();
  },
  // This test needs the full browser. After a tap, Chromium's headless shell moves the mouse back to the corner, which
  // closes the tooltip.
  { fullBrowser: true, hasTouch: true, viewport: { width: 390, height: 844 } },
);

browserTest('the chart follows the colours of the device', async ({ page }) => {
  await open(page);
  const canvas = page.locator('line-chart canvas');
  const picture = () => canvas.evaluate((element) => /** @type {HTMLCanvasElement} */ (element).toDataURL());
  const light = await picture();
  await page.emulateMedia({ colorScheme: 'dark' });
  await eventually(async () => (await picture()) === light, false);
});

browserTest('a period is selected from a list, and is kept in the URL', async ({ page }) => {
  await open(page);
  await page.getByLabel('Period').selectOption('Today');
  await page
    .getByLabel('Interval')
    .getByRole('option', { name: 'Hour', selected: true })
    .waitFor({ state: 'attached' });
  await eventuallyMatches(() => page.url(), /period=today$/);
  await page.reload();
  await figure(page, 'Clicks', '3');
  await eventually(() => page.getByLabel('Period').inputValue(), 'today');
});

browserTest('all time starts with the first click, also if that was imported', async ({ page, server }) => {
  const { createdAt } = await server.call('GET', 'links/menu');
  const created = new Date(createdAt).toLocaleDateString('sv', { timeZone: 'Europe/Berlin' });
  for (const [code, from, clicks] of /** @type {const} */ ([
    ['menu', created, '3'],
    ['trend', '2025-03-01', '10'],
  ])) {
    await open(page, `code=${code}&from=2024-01-01&to=2024-01-02`);
    await page.getByText('No clicks in this period').waitFor();
    await Promise.all([
      page.waitForRequest(new RegExp(`stats\\?.*from=${from}&`)),
      page.getByLabel('Period').selectOption('All time'),
    ]);
    await figure(page, 'Clicks', clicks);
    await eventually(() => page.getByLabel('Period').inputValue(), 'all');
  }
});

browserTest("the top bar keeps the list's tag, and the filters stay in view", async ({ page }) => {
  await page.goto('/-/#/links?tag=food');
  await page.getByRole('banner').locator('[href*="tag=food"]').click();
  await list(page, 'Devices').getByRole('button', { name: 'Mobile' }).click();
  await figure(page, 'Clicks', '2');
  await eventually(() => page.getByLabel('Clicks on').inputValue(), 'Tag: food');
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 600 });
    await page.locator('#single-clicks').scrollIntoViewIfNeeded();
    await eventually(
      () => page.locator('.chip').evaluate((chip) => scrollY > 300 && chip.getBoundingClientRect().top >= 0),
      true,
    );
  }
});

browserTest('a range has two days, and says if they are in the wrong order', async ({ page }) => {
  await open(page, 'code=menu&from=2026-01-05&to=2026-01-20');
  await page.getByText('No clicks in this period').waitFor();
  await page.getByLabel('Start date').fill('2026-02-01');
  await page.getByRole('alert').getByText('The start date must not be after the end date.').waitFor();
  await page.getByLabel('End date').fill('2026-02-03');
  await page.getByText('The start date must not be after the end date.').waitFor({ state: 'detached' });
  await eventuallyMatches(() => page.url(), /from=2026-02-01&to=2026-02-03/);
});

browserTest('bots are counted only on request', async ({ page }) => {
  await open(page, 'code=docs');
  await figure(page, 'Clicks', '1');
  await chooseOption(page, 'Include bots');
  await figure(page, 'Clicks', '2');
  await page.getByRole('button', { name: 'Remove filter Bots: Included' }).click();
  await figure(page, 'Clicks', '1');
});

browserTest('the links with a tag, and visits that found no link, have statistics of their own', async ({ page }) => {
  await open(page, '');
  await pick(page, 'food', 'food Tag');
  await figure(page, 'Clicks', '3');
  await list(page, 'Top links').getByRole('link', { name: 'Lunch menu menu 3 100%' }).waitFor();
  await pick(page, 'Unmatched visits');
  await list(page, 'Reasons').getByText('Unknown short code').waitFor();
  await pick(page, 'Lunch menu');
  await figure(page, 'Clicks', '3');
  assert.match(page.url(), /statistics\?code=menu$/);
});

browserTest('a late response to an earlier query is ignored', async ({ page }) => {
  const events = new EventEmitter();
  await page.route(/stats\?.*browser=firefox/, async (route) => {
    const released = once(events, 'release');
    events.emit('requested');
    const response = await route.fetch();
    await released;
    await route.fulfill({ response }).catch(() => {});
    events.emit('answered');
  });
  await open(page);
  await Promise.all([
    once(events, 'requested', { signal: AbortSignal.timeout(30_000) }),
    list(page, 'Browsers').getByRole('button', { name: 'Firefox' }).click(),
  ]);
  await page.getByRole('button', { name: 'Remove filter Browser: Firefox' }).click();
  await list(page, 'Browsers').getByRole('button', { name: 'Safari 2 67%' }).waitFor();
  const answered = once(events, 'answered', { signal: AbortSignal.timeout(30_000) });
  events.emit('release');
  await answered;
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  await figure(page, 'Clicks', '3');
});

browserTest('a request is retried automatically if the server is busy', async ({ page }) => {
  await page.route(
    /stats\?/,
    (route) =>
      route.fulfill({
        status: 503,
        headers: { 'Retry-After': '1', 'Content-Type': 'application/problem+json' },
        json: { detail: 'Too many questions about clicks are waiting.' },
      }),
    { times: 1 },
  );
  await open(page);
  await page.getByText('Too many questions about clicks are waiting.').waitFor();
  await figure(page, 'Clicks', '3');
});

browserTest('a failed download shows only its error', async ({ page }) => {
  await page.route(/clicks\?/, (route) => route.fulfill({ status: 500, json: { detail: 'The disk has failed.' } }));
  await open(page);
  await figure(page, 'Clicks', '3');
  await chooseOption(page, 'Download clicks (CSV)');
  await page.getByText('The disk has failed.').waitFor();
  assert.equal(await page.locator('.toast').count(), 1);
});

browserTest('the numbers and all clicks can be downloaded', async ({ page }) => {
  await open(page);
  await figure(page, 'Clicks', '3');
  /** @returns {Promise<Buffer>} */
  const download = async (/** @type {string} */ name) => {
    const [file] = await Promise.all([page.waitForEvent('download'), chooseOption(page, name)]);
    return readFile(await file.path());
  };
  const numbers = String(await download('Download chart data (CSV)'))
    .trim()
    .split('\r\n');
  assert.equal(numbers[0], 'from,clicks,visitors');
  assert.match(numbers.at(-1) ?? '', /,3,2$/);
  assert.equal(
    String(await download('Download clicks (CSV)'))
      .trim()
      .split('\n').length,
    4,
  );
  await chooseOption(page, 'More formats…');
  const [parquet] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Parquet' }).click(),
  ]);
  assert.equal(String((await readFile(await parquet.path())).subarray(0, 4)), 'PAR1');
});

browserTest(
  'the clicks of one visitor on one day are deleted after confirmation',
  async ({ page, server }) => {
    const visitor = { 'User-Agent': `${COMPUTER['User-Agent']}.1` };
    await server.click('forget', visitor);
    await server.click('forget', visitor);
    await server.click('forget', PHONE);
    await open(page, 'code=forget');
    await page.getByText('Click log').click();
    const rows = page.getByRole('listitem').filter({ hasText: 'Firefox · Linux' });
    await rows.first().getByRole('button', { name: 'Delete this visitor’s clicks on this day' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await page.getByText('2 clicks deleted').waitFor();
    await figure(page, 'Clicks', '1');
  },
  { skip: notInCluster('a cluster cannot delete the clicks of one visitor') },
);

browserTest('a source leads to its referrers and their URLs, whose HTML is shown as text', async ({ page }) => {
  page.on('dialog', () => assert.fail('a script ran'));
  await open(page);
  await list(page, 'Sources').getByRole('button', { name: 'blog.example' }).click();
  await list(page, 'Referrers').getByRole('button', { name: 'blog.example' }).click();
  await list(page, 'URLs').getByText('blog.example/<img/src=x/onerror=alert(1)>').waitFor();
});

browserTest(
  'an API key that may only create links gets a permission error',
  async ({ page, server }) => {
    const { secret } = await server.call('POST', 'secrets', { name: 'the shop', scopes: ['create'] });
    await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret } });
    await open(page);
    await page.getByText('You do not have permission to do this.').waitFor();
  },
  { signedIn: false },
);

browserTest('a period without clicks offers all time, and the focus stays in the statistics', async ({ page }) => {
  await open(page, 'code=menu&from=2025-01-05&to=2025-01-20');
  await page.getByRole('button', { name: 'Show all time' }).press('Enter');
  await figure(page, 'Clicks', '3');
  await eventually(() => page.evaluate(() => document.activeElement?.id), 'statistics');
});

browserTest('a very large increase is capped', async ({ page, server }) => {
  await server.add({ longUrl: 'https://example.org/', shortCode: 'viral' });
  const times = [
    '2025-05-01T12:00:00Z',
    ...Array.from({ length: 12 }, (_, index) => `2025-05-02T12:${10 + index}:00Z`),
  ];
  await server.import(
    'clicks',
    times.map((time) => ({ time, shortCode: 'viral' })),
  );
  await open(page, 'code=viral&from=2025-05-02&to=2025-05-02');
  await figure(page, 'Clicks', '>999%');
});

browserTest('the chart has the colour of the brand, or blue if the brand is grey', async ({ page }) => {
  await open(page);
  const colourWith = (/** @type {string} */ brand) =>
    page.locator('line-chart').evaluate((chart, colour) => {
      document.documentElement.style.setProperty('--brand', colour);
      const canvas = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
      canvas.fillStyle = getComputedStyle(chart).getPropertyValue('--chart-current');
      canvas.fillRect(0, 0, 1, 1);
      return [...canvas.getImageData(0, 0, 1, 1).data];
    }, brand);
  assert.deepEqual(await colourWith('rgb(200 30 40)'), [200, 30, 40, 255]);
  for (const grey of ['#475569', '#000000']) {
    const [red = 0, , blue = 0] = await colourWith(grey);
    assert.ok(blue - red > 100, grey);
  }
});

browserTest('the click log loads older pages until it has every click once', async ({ page, server }) => {
  await server.add({ longUrl: 'https://example.org/busy', shortCode: 'busy' });
  const times = Array.from({ length: 110 }, (_, index) => Date.parse('2025-06-10T12:00:00Z') - index * 60_000);
  await server.import(
    'clicks',
    times.map((time) => ({ time: new Date(time).toISOString(), shortCode: 'busy' })),
  );
  await open(page, 'code=busy&from=2025-06-01&to=2025-06-30');
  await page.getByText('Click log').click();
  const shown = () =>
    page
      .locator('.click-log time')
      .evaluateAll((all) => all.map((each) => Date.parse(each.getAttribute('datetime') ?? '')));
  for (const count of [50, 100]) {
    await eventually(shown, times.slice(0, count));
    await page.getByRole('button', { name: 'Load more' }).click();
  }
  await eventually(shown, times);
  await page.getByRole('button', { name: 'Load more', disabled: true }).and(page.locator(':focus')).waitFor();
});
