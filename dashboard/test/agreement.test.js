// Tests that the list, a report, its printout, its CSV file, its share and "goto stats" agree with a count of the raw
// clicks, and that they all show steady traffic as steady.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { browserTests, eventually } from './support/browser.js';
import { notInCluster, ROOT } from './support/cluster.js';
import { columnOf, downloadRanking } from './support/statistics.js';

/**
 * @typedef {import('playwright-core').Page} Page
 * @typedef {import('./support/server.js').Goto} Goto
 */

const HOUR = 3_600_000;
const NOW = Date.now();

/** A time zone in which it is about noon, so that the date does not change during the tests. */
const NOON_OFFSET = new Date(NOW).getUTCHours() - 12;
const NOON_ZONE = `Etc/GMT${NOON_OFFSET < 0 ? '' : '+'}${NOON_OFFSET}`;

const CODES = Array.from({ length: 30 }, (_, index) => `link-${index}`);

/** The short links after link-1 has been renamed and link-2 has been moved. */
const nameOf = (/** @type {string} */ code) => ({ 'link-1': 'renamed', 'link-2': 'shop.example/link-2' })[code] ?? code;
const hasTag = (/** @type {string} */ code) => CODES.indexOf(code) < 28;

/** About 70 days of clicks, which include changes to and from daylight saving time. */
const CLICKS = Array.from({ length: 3_000 }, (_, index) => ({
  time: new Date(Date.parse('2025-02-10T00:00:00Z') + index * 2_003_000 + (index % 7) * 61_000).toISOString(),
  shortCode: `link-${(index + Math.floor(index / 31)) % (index % 2 ? 30 : 4)}`,
  bot: index % 11 === 0,
  utmCampaign: index % 3 === 0 ? 'spring' : 'other',
}));

/** The same clicks on each day: three in the morning, and two in the evening, which today has not reached. */
const STEADY = Array.from({ length: 15 }, (_, day) => [-4, -3, -2, 6, 7].map((hour) => NOW + (hour - 24 * day) * HOUR))
  .flat()
  .filter((time) => time < NOW)
  .map((time) => ({ time: new Date(time).toISOString(), shortCode: 'steady', visitor: Math.floor(time / HOUR) }));

const browserTest = browserTests({
  flags: ['-click-days', '36500'],
  async prepare(server) {
    const longUrl = 'https://example.org/';
    await server.call('POST', 'domains', { name: 'shop.example' });
    await server.add(...CODES.map((shortCode) => ({ longUrl, shortCode, tags: hasTag(shortCode) ? ['sale'] : [] })), {
      longUrl,
      shortCode: 'steady',
      tags: ['steady'],
    });
    await server.import('clicks', [...CLICKS, ...STEADY]);
    await server.call('PATCH', 'links/link-1', { shortCode: 'renamed' });
    await server.call('PATCH', 'links/link-2', { newDomain: 'shop.example' });
  },
});

/** Runs "goto stats", and returns its output. @param {Goto} server @param {string} zone @param {string[]} words */
async function stats(server, zone, words) {
  const env = { ...process.env, TZ: zone, GOTO_SERVER: server.url, GOTO_SECRET: server.secret };
  return (await promisify(execFile)(process.env['GOTO'] ?? join(ROOT, 'goto'), ['stats', ...words], { env })).stdout;
}

const numberIn = (/** @type {string | undefined} */ text) => Number(text?.replaceAll(',', ''));
const shownClicks = async (/** @type {Page} */ page) =>
  numberIn(await page.locator('.figures strong').first().innerText());
const descending = (/** @type {number[]} */ numbers) => numbers.sort((one, other) => other - one);

/** Downloads a card's list, and returns its clicks. @param {Page} page @param {string} title */
async function download(page, title) {
  const lines = await downloadRanking(page, title);
  const percents = columnOf(lines, 'Percent').reduce((sum, each) => sum + each, 0);
  assert.equal(Math.round(percents), 100, 'the percentages are numbers');
  return columnOf(lines, 'Clicks');
}

/**
 * @type {{name: string, query: Record<string, string>, words: string[], zone: string, from: string, to: string,
 *   has: (click: typeof CLICKS[number]) => boolean, skip?: string | false}[]}
 */
const SELECTIONS = [
  {
    name: 'a link',
    query: { code: 'link-0' },
    words: ['link-0'],
    has: ({ shortCode }) => shortCode === 'link-0',
    zone: 'Asia/Kolkata',
    from: '2025-03-01',
    to: '2025-03-31',
  },
  {
    name: 'a renamed link',
    query: { code: 'renamed' },
    words: ['renamed'],
    has: ({ shortCode }) => shortCode === 'link-1',
    zone: 'Europe/Berlin',
    from: '2025-03-29',
    to: '2025-03-31',
  },
  {
    name: 'a tag',
    query: { tag: 'sale' },
    words: ['-tag', 'sale'],
    has: ({ shortCode }) => hasTag(shortCode),
    zone: 'America/Los_Angeles',
    from: '2025-02-20',
    to: '2025-04-10',
  },
  {
    name: 'a campaign',
    query: { utmCampaign: 'spring' },
    words: ['-only', 'utmCampaign=spring'],
    has: ({ utmCampaign }) => utmCampaign === 'spring',
    zone: 'Pacific/Auckland',
    from: '2025-04-01',
    to: '2025-04-07',
  },
  {
    name: 'the domain of a moved link',
    query: { domain: 'shop.example' },
    words: ['-domain', 'shop.example'],
    has: ({ shortCode }) => shortCode === 'link-2',
    zone: 'UTC',
    from: '2025-01-01',
    to: '2025-12-31',
    skip: notInCluster('a click counts for the domain that its link had at the time'),
  },
  {
    name: 'the domain that a link has left',
    query: { domain: 'DEFAULT' },
    words: ['-domain', 'DEFAULT'],
    has: ({ shortCode }) => shortCode !== 'link-2',
    zone: 'UTC',
    from: '2025-03-01',
    to: '2025-03-31',
    skip: notInCluster('a click counts for the domain that its link had at the time'),
  },
];

/** Creates a share, and returns its URL. @param {Goto} server @param {Record<string, string>} selection */
const share = async (server, { code, ...rest }) =>
  (await server.call('POST', 'shares', { ...(code && { shortCode: code }), ...rest })).url;

for (const { name, query, words, has, zone, from, to, skip = false } of SELECTIONS) {
  browserTest(
    `every report on ${name} agrees with the raw clicks`,
    async ({ page, server }) => {
      const days = new Intl.DateTimeFormat('sv', { timeZone: zone });
      const isWithin = (/** @type {string} */ day) => day >= from && day <= to;
      const clicks = CLICKS.filter((click) => has(click) && !click.bot && isWithin(days.format(new Date(click.time))));
      const byLink = descending(CODES.map((code) => clicks.filter(({ shortCode }) => shortCode === code).length));
      const [card, rows] = query['code'] ? ['Sources', [clicks.length]] : ['Top links', byLink.filter(Boolean)];
      assert.ok(clicks.length > 0);

      const report = `/-/#/statistics?${new URLSearchParams({ ...query, from, to })}`;
      for (const url of [report, `${await share(server, { ...query, zone })}&from=${from}&to=${to}`]) {
        await page.goto('about:blank');
        await page.goto(url);
        await eventually(() => shownClicks(page), clicks.length);
        // Links that had clicks only in the previous period have a row with 0.
        assert.deepEqual((await download(page, card)).filter(Boolean), rows);
        await page.emulateMedia({ media: 'print' });
        const counts = page.getByRole('region', { name: card, exact: true }).locator('.count:visible');
        await eventually(async () => (await counts.allTextContents()).map(numberIn).filter(Boolean), rows);
        await page.emulateMedia({ media: 'screen' });
      }
      const output = await stats(server, zone, [...words, '-from', from, '-to', to]);
      assert.equal(numberIn(/([\d,]+) +clicks by people/.exec(output)?.[1]), clicks.length, output);
    },
    { timezoneId: zone, skip },
  );
}

browserTest('the list agrees with the raw clicks, also for a renamed or moved link', async ({ page }) => {
  for (const code of ['link-0', 'link-1', 'link-2']) {
    await page.getByRole('searchbox').fill(nameOf(code));
    const row = page.getByRole('listitem').filter({ has: page.getByRole('link', { name: nameOf(code), exact: true }) });
    const count = CLICKS.filter(({ shortCode, bot }) => shortCode === code && !bot).length;
    await eventually(() => row.locator('.row-clicks strong').allTextContents(), [String(count)]);
  }
});

browserTest(
  'a month that has ended is compared with the whole month before it',
  async ({ page, server }) => {
    const count = (/** @type {string} */ month) =>
      CLICKS.filter(({ time, bot, shortCode }) => !bot && hasTag(shortCode) && time.startsWith(month)).length;
    const inMarch = count('2025-03').toLocaleString('en');
    const details = new RegExp(`^1\\s?–\\s?31 Mar 2025: ${inMarch}\\s1\\s?–\\s?28 Feb 2025: ${count('2025-02')}$`);
    const march = 'from=2025-03-01&to=2025-03-31';
    const shared = await share(server, { tag: 'sale', zone: 'UTC' });
    for (const url of [
      `/-/#/statistics?tag=sale&${march}`,
      `/-/#/statistics?compare=tag%3Dsale&${march}`,
      `${shared}&${march}`,
    ]) {
      await page.goto('about:blank');
      await page.goto(url);
      await page.locator('.trend').first().waitFor();
      assert.ok((await page.locator('main').innerText()).includes(inMarch));
      await page.getByTitle(details).first().click();
      await page.getByText(details).waitFor();
    }
    const output = await stats(server, 'UTC', ['-tag', 'sale', '-from', '2025-03-01', '-to', '2025-03-31']);
    assert.match(output, new RegExp(`${inMarch} +clicks by people +\\S+% +${count('2025-02')} before`));
  },
  { timezoneId: 'UTC', viewport: { width: 375, height: 800 } },
);

browserTest(
  'steady traffic has a trend of 0% everywhere, although today has not ended',
  async ({ page, server }) => {
    const shared = await share(server, { tag: 'steady', zone: NOON_ZONE });
    for (const [url, trends] of /** @type {const} */ ([
      ['/-/#/link?code=steady&period=today', 2],
      ['/-/#/statistics?period=7d', 2],
      ['/-/#/statistics?compare=code%3Dsteady&period=7d', 1],
      [`${shared}&period=today`, 2],
    ])) {
      await page.goto('about:blank');
      await page.goto(url);
      await page.locator('.trend').first().waitFor();
      const texts = await page.locator('.trend').allTextContents();
      assert.deepEqual(texts, Array(trends).fill('0%'), url);
    }
    assert.match(await stats(server, NOON_ZONE, ['steady', '-days', '1']), /3 +clicks by people +\+0% +3 before/);
  },
  { timezoneId: NOON_ZONE },
);

for (const kept of ['a', 'b']) {
  browserTest(`each page keeps its clicks after variant ${kept} has been kept`, async ({ page, server }) => {
    const shortCode = `kept-${kept}`;
    const rules = [{ longUrl: 'https://example.org/b', conditions: [{ type: 'share', value: '50' }] }];
    await server.add({ longUrl: 'https://example.org/a', shortCode, rules });
    const [rule] = (await server.call('GET', `links/${shortCode}`)).ruleIds;
    const ended = { longUrl: `https://example.org/${kept}`, rules: [] };
    const { changedAt } = await server.call('PATCH', `links/${shortCode}`, ended);
    const click = (/** @type {number} */ seconds, id = 'default') => ({
      time: new Date(Date.parse(changedAt) + seconds * 1000).toISOString(),
      shortCode,
      rule: id,
    });
    await server.import('clicks', [click(-90), click(-2), click(-1), click(-4, rule), click(-3, rule), click(1)]);
    await page.goto(`/-/#/link?code=${shortCode}`);
    const rows = page.getByRole('region', { name: 'Destinations' }).getByRole('listitem');
    await eventually(
      async () => (await rows.allTextContents()).map((text) => text.replace(/\s+/g, ' ').trim()),
      kept === 'a' ? ['example.org/a 4 67%', 'example.org/b 2 33%'] : ['example.org/a 3 50%', 'example.org/b 3 50%'],
    );
    assert.equal(await rows.getByRole('button').count(), kept === 'a' ? 2 : 0, 'only exact filters are offered');
    assert.deepEqual(await download(page, 'Destinations'), kept === 'a' ? [4, 2] : [3, 3]);
    const output = await stats(server, NOON_ZONE, [shortCode, '-by', 'rule']);
    assert.deepEqual(output.replace(/ +/g, ' ').match(/^\w+ .*https:\S+ \d+/gm), [
      'default (A/B test) https://example.org/a 3',
      `${rule} (A/B test) https://example.org/b 2`,
      `default https://example.org/${kept} 1`,
    ]);
  });
}

browserTest('a report says so if its counts may be too low', async ({ page }) => {
  await page.route('**/api/v1/stats?*', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), incomplete: true } });
  });
  await page.goto('/-/#/statistics?utmCampaign=spring&from=2025-03-01&to=2025-03-31');
  await page.getByText('counts may be too low').waitFor();
});
