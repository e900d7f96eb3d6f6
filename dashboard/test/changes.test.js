// Tests how the rows of a report show their change from the previous period.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { downloadRanking } from './support/statistics.js';

const WEEK = '/-/#/statistics?from=2025-03-31&to=2025-04-06';
const FULL = [...'abcdefgh'].map((letter) => `full-${letter}`);
const AUTUMN = 'from=2025-10-06&to=2025-10-12';

const clicks = (/** @type {string} */ shortCode, /** @type {string} */ day, /** @type {number} */ count) =>
  Array.from({ length: count }, () => ({ time: `2025-${day}T12:00:00Z`, shortCode, country: 'DE' }));

const browserTest = browserTests({
  async prepare(server) {
    await server.add(
      { longUrl: 'https://example.org/?utm_content=top', shortCode: 'größe', title: 'Banner' },
      { longUrl: 'https://example.org/?utm_content=side', shortCode: 'down', title: 'Banner' },
      ...FULL.map((shortCode) => ({ longUrl: 'https://example.org/', shortCode })),
      { longUrl: 'https://example.org/', shortCode: 'fresh' },
      { longUrl: 'https://example.org/', shortCode: 'ended', tags: ['autumn'] },
      { longUrl: 'https://example.org/', shortCode: 'small', tags: ['autumn'] },
      { longUrl: 'https://example.org/', shortCode: 'large', tags: ['autumn'] },
    );
    await server.import('clicks', [
      ...clicks('ended', '06-03', 5),
      ...FULL.flatMap((code) => clicks(code, '06-10', 2)),
      ...clicks('größe', '03-26', 2),
      ...clicks('größe', '04-02', 5),
      ...clicks('down', '03-26', 4),
      ...clicks('down', '04-02', 3),
      ...clicks('fresh', '04-02', 2),
      ...clicks('ended', '10-01', 34).map((click) => ({ ...click, country: 'FR', utmCampaign: 'harvest' })),
      ...clicks('small', '10-01', 1),
      ...clicks('large', '08-05', 300),
      ...clicks('large', '08-12', 1),
      ...clicks('small', '10-08', 5),
      ...clicks('large', '10-01', 20),
      ...clicks('large', '10-08', 30),
    ]);
  },
});

const marks = (/** @type {import('playwright-core').Page} */ page) =>
  page.getByRole('region', { name: 'Top links' }).locator('.change').allTextContents();

browserTest('a card marks each change, and its table and file have the figures', async ({ page, server }) => {
  /** @type {string[]} */
  const reports = [];
  page.on('request', (request) => /stats\?.*by=link/.test(request.url()) && reports.push(request.url()));
  await page.goto(WEEK);
  await eventually(() => marks(page), ['+150%', '-25%', 'New']);
  assert.equal(reports.length, 1);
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

browserTest(
  'what fell to zero has a row in the card, the file and a share, but is not on the map',
  async ({ page, server }) => {
    const { url } = await server.call('POST', 'shares', { tag: 'autumn' });
    for (const view of [`/-/#/statistics?${AUTUMN}`, `${url}&${AUTUMN}`]) {
      await page.goto('about:blank');
      await page.goto(view);
      await eventually(() => marks(page), ['+50%', '+400%', '-100%']);
      assert.deepEqual((await downloadRanking(page, 'Campaigns')).slice(1), [
        'None,35,100,21,67',
        'harvest,0,0,34,-100',
      ]);
      await page.locator('.world-map [data-country=DE].clicked').waitFor();
      assert.equal(await page.locator('.world-map [data-country=FR].clicked').count(), 0);
    }
  },
);

browserTest('a campaign without clicks shows its drop', async ({ page, server }) => {
  await page.goto(`/-/#/statistics?utmCampaign=harvest&${AUTUMN}`);
  await eventually(() => marks(page), ['-100%']);
  assert.equal(await page.locator('.trend').first().innerText(), '-100%');
  assert.equal(await page.getByRole('region', { name: 'Devices' }).count(), 0);
  assert.deepEqual(await axeViolations(page), []);
  assert.equal((await downloadRanking(page, 'Top links'))[1], `${server.url}/ended,,0,0,34,-100`);
});

browserTest('a row that still has a click does not round to -100%', async ({ page }) => {
  await page.goto('/-/#/statistics?from=2025-08-11&to=2025-08-17');
  await eventually(() => marks(page), ['-99%']);
});

browserTest('Show all has the earlier count, and sorts by the clicks gained or lost', async ({ page }) => {
  await page.goto(`/-/#/statistics?${AUTUMN}`);
  await page.getByRole('button', { name: 'Show all: Top links' }).click();
  const rows = async () =>
    (await page.getByRole('dialog').locator('tbody tr').allInnerTexts()).map((text) =>
      text.trim().replace(/\s+/g, ' '),
    );
  const [large, small, ended] = ['large 30 86% 20 +10 +50%', 'small 5 14% 1 +4 +400%', 'ended 0 0% 34 -34 -100%'];
  await page.getByLabel('Sort by').selectOption('Largest loss');
  await eventually(rows, [ended, small, large]);
  assert.deepEqual(await axeViolations(page), []);
  await page.getByLabel('Sort by').selectOption('Largest gain');
  await eventually(rows, [large, small, ended]);
});

browserTest('Show all says that the comparison has failed, and tries again', async ({ page }) => {
  await page.route(/compare=true/, (route) => route.fulfill({ status: 500, json: {} }));
  await page.goto(WEEK);
  await page.getByRole('button', { name: 'Show all: Top links' }).click();
  const alert = page.getByRole('dialog').getByRole('alert');
  await alert.getByText('The comparison with the previous period could not be loaded.').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.unrouteAll();
  await alert.getByRole('button').click();
  await page.getByRole('dialog').getByRole('cell', { name: '+150%' }).waitFor();
});

browserTest(
  'This month and This year are compared with the same days before',
  async ({ page, server }) => {
    await server.add({ longUrl: 'https://example.org/', shortCode: 'calendar' });
    const now = new Date();
    const [year, month] = [now.getUTCFullYear(), now.getUTCMonth()];
    const starts = { month: Date.UTC(year, month - 1), year: Date.UTC(year - 1, 0) };
    await server.import(
      'clicks',
      Object.values(starts).map((time) => ({ time: new Date(time).toISOString(), shortCode: 'calendar' })),
    );
    await server.click('calendar');
    await server.clicksCounted();
    const { url } = await server.call('POST', 'shares', { shortCode: 'calendar', zone: 'UTC' });
    for (const view of ['/-/#/link?code=calendar', url]) {
      for (const [period, start] of Object.entries(starts)) {
        await page.goto('about:blank');
        await page.goto(`${view}&period=${period}`);
        const name = new Date(start).toLocaleDateString('en-GB', { month: 'short', timeZone: 'UTC' });
        await eventuallyMatches(
          () => page.locator('.legend > span').nth(1).innerText(),
          new RegExp(`^1\\D.*${new Date(start).getUTCFullYear()}`),
        );
        assert.ok((await page.locator('.legend > span').nth(1).innerText()).includes(name));
      }
    }
  },
  { timezoneId: 'UTC' },
);

browserTest('Top links marks a link in the trash', async ({ page, server }) => {
  await server.call('DELETE', 'links/ended');
  await page.goto(`/-/#/statistics?${AUTUMN}`);
  await page.getByRole('link', { name: 'ended In trash' }).waitFor();
  await page.getByRole('button', { name: 'Show all: Top links' }).click();
  await page.getByRole('rowheader', { name: 'ended In trash' }).waitFor();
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

browserTest(
  'Show all does not cut a short URL on a phone',
  async ({ page, server }) => {
    const link = { domain: 'go.northpeak-outdoor.example', shortCode: 'winter-clearance-sms' };
    await server.call('POST', 'domains', { name: link.domain });
    await server.add({ ...link, longUrl: 'https://example.org/' });
    await server.import(
      'clicks',
      ['07-01', '07-08'].map((day) => ({ ...link, time: `2025-${day}T12:00:00Z` })),
    );
    await page.goto(
      (await server.call('POST', 'shares', { domain: link.domain, period: '2025-07-07/2025-07-13' })).url,
    );
    await page.getByRole('button', { name: 'Show all: Top links' }).click();
    const parts = page.getByRole('dialog').locator('.scrolled, .link-label, .link-label *');
    await page.getByRole('dialog').getByText(link.shortCode).waitFor();
    assert.deepEqual(
      await parts.evaluateAll((all) =>
        all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.className),
      ),
      [],
    );
  },
  { viewport: { width: 375, height: 667 } },
);

browserTest('a full card has room for the largest row that fell to zero', async ({ page }) => {
  await page.goto('/-/#/statistics?from=2025-06-09&to=2025-06-15');
  const row = page.getByRole('region', { name: 'Top links' }).getByRole('listitem').filter({ hasText: '-100%' });
  await row.waitFor();
  assert.match(await row.innerText(), /ended/);
});
