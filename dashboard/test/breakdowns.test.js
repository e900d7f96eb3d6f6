// Tests the visitor count and the breakdowns in the statistics: sources, campaigns, tags, locations, rules and unknown
// paths.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const INSTAGRAM =
  'Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Mobile/15E148 Instagram 356.0.0.30.101';

const rule = (/** @type {string} */ language) => ({
  longUrl: `https://example.org/${language}`,
  conditions: [{ type: 'language', value: language }],
});

/** Returns the UTC date of a day in the past. */
const daysAgo = (/** @type {number} */ days) => new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10);

/** A day that is so recent that the server still keeps its clicks' visitor IDs, which it needs to count visitors. */
const DAY = daysAgo(3);

/** A day that is outside the period that the statistics show by default. */
const EARLIER = daysAgo(70);

const browserTest = browserTests({
  async prepare(server) {
    const longUrl = 'https://example.org/';
    await server.call('POST', 'domains', { name: 'shop.example' });
    await server.add(
      { longUrl, shortCode: 'sale', tags: ['shop', 'print'] },
      { longUrl, shortCode: 'places', tags: ['print'] },
      { longUrl, shortCode: 'plain' },
      { longUrl, shortCode: 'world' },
      { longUrl, shortCode: 'visitors' },
      { longUrl, shortCode: 'rules', rules: [rule('de'), rule('fr')] },
      { longUrl, shortCode: 'older', rules: [rule('de')] },
    );
    const time = `${DAY}T12:00:00Z`;
    const job = await server.import('clicks', [
      { time, shortCode: 'places', country: 'DE', region: 'Bavaria', city: 'Munich' },
      { time, shortCode: 'places', country: 'US', region: 'District of Columbia', city: 'Washington, D.C.' },
      ...[0, 1, 1].map((target, index) => ({ time, shortCode: 'older', target, visitor: index + 1 })),
      ...['FR', 'FR', 'NO', 'XK', 'SG', 'FJ', 'RU', 'US', 'DE', 'BR', 'IN', 'JP'].map((country, index) => ({
        time: `${EARLIER}T12:00:00Z`,
        shortCode: 'world',
        country,
        visitor: index + 1,
      })),
      { time, domain: 'shop.example', orphan: 'unknown', path: 'typo' },
      // One visitor clicks twice on the same UTC day. In Los Angeles time, the first click falls on the previous day.
      ...['05', '18'].map((hour) => ({ time: `${DAY}T${hour}:00:00Z`, shortCode: 'visitors', visitor: 7 })),
    ]);
    assert.equal(job.state, 'done');
    await server.click('sale', { Referer: 'https://l.facebook.com/l.php' });
    await server.click('sale', { Referer: 'https://m.facebook.com/' });
    await server.click('sale?utm_source=partner&utm_medium=email&utm_campaign=Spring,%20part%202', {
      'User-Agent': INSTAGRAM,
    });
    await server.click('sale?qr=1');
    await server.click('plain');
    await server.click('plain', { DNT: '1' });
    for (const language of ['de', 'de', 'de', 'fr', 'fr', 'en']) {
      await server.click('rules', { 'Accept-Language': language });
    }
    await server.click('older', { 'Accept-Language': 'de' });
    for (const path of ['old/page', 'old/page', 'old/page', 'typo', 'typo', '']) {
      await server.click(path);
    }
    await eventually(async () => (await server.call('GET', 'stats?orphans=true')).clicks, 7);
  },
});

const open = (/** @type {Page} */ page, /** @type {string} */ query) => page.goto(`/-/#/statistics?${query}`);

const list = (/** @type {Page} */ page, /** @type {string} */ title) =>
  page.getByRole('region', { name: title, exact: true });

const tab = (/** @type {Page} */ page, /** @type {string} */ title) =>
  page.getByRole('button', { name: title, exact: true });

const row = (/** @type {Page} */ page, /** @type {string} */ title, /** @type {string} */ name) =>
  list(page, title).getByRole('listitem').getByRole('button', { name });

/** Waits until the list with this title has the expected rows. A row is written as its name and its click count. */
const hasRows = (/** @type {Page} */ page, /** @type {string} */ title, /** @type {string[]} */ expected) =>
  eventually(async () => {
    const texts = await list(page, title).getByRole('list').first().getByRole('listitem').allInnerTexts();
    return texts.map((text) => text.replace(/\s+[\d.]+\s?%$/, '').replace(/\s+/g, ' '));
  }, expected);

const figure = (/** @type {Page} */ page, /** @type {string} */ title, /** @type {string} */ value) =>
  page
    .locator('.figures div', { has: page.getByText(title, { exact: true }) })
    .getByText(value, { exact: true })
    .waitFor();

browserTest('sources, channels and in-app browsers have display names', async ({ page }) => {
  await open(page, 'code=sale');
  await hasRows(page, 'Sources', ['Facebook 2', 'QR code 1', 'partner 1']);
  await hasRows(page, 'Browsers', ['Chrome 3', 'Instagram 1']);
  await tab(page, 'Channels').click();
  await hasRows(page, 'Channels', ['Social 2', 'Email 1', 'QR code 1']);
});

browserTest(
  'channels and the QR code source are translated',
  async ({ page }) => {
    await open(page, 'code=sale');
    await hasRows(page, 'Quellen', ['Facebook 2', 'QR-Code 1', 'partner 1']);
    await tab(page, 'Kanäle').click();
    await hasRows(page, 'Kanäle', ['Soziale Netzwerke 2', 'E-Mail 1', 'QR-Code 1']);
  },
  { locale: 'de-DE' },
);

browserTest('each row filters by its value, and the filter and the tab survive a reload', async ({ page }) => {
  for (const [code, title, name, chip, clicks] of /** @type {const} */ ([
    ['sale', 'Sources', 'Facebook', 'Source', '2'],
    ['sale', 'Channels', 'QR code', 'Channel', '1'],
    ['sale', 'Campaigns', 'Spring, part 2', 'Campaign', '1'],
    ['sale', 'UTM medium', 'None', 'UTM medium', '3'],
    ['places', 'Regions', 'Bavaria, Germany', 'Region', '1'],
    ['places', 'Cities', 'Washington, D.C., District of Columbia, United States', 'City', '1'],
  ])) {
    await open(page, `code=${code}`);
    await tab(page, title).click();
    await row(page, title, name).click();
    await page.reload();
    await figure(page, 'Clicks', clicks);
    await hasRows(page, title, [`${name} ${clicks}`]);
    await page.getByRole('button', { name: `Remove filter ${chip}: ${name}` }).waitFor();
  }
});

browserTest('a bookmark with the name of a city keeps its tab and its filter', async ({ page }) => {
  await open(page, 'code=places&tabs=city&city=Munich');
  await hasRows(page, 'Cities', ['Munich, Bavaria, Germany 1']);
});

browserTest('tabs without data are hidden, and empty cards say how to fill them', async ({ page }) => {
  await open(page, 'code=plain');
  const titles = page.locator('.breakdowns').getByRole('heading');
  await eventually(() => titles.allTextContents(), ['Sources', 'Campaigns', 'Countries', 'Devices', 'Browsers']);
  await eventually(() => list(page, 'Sources').locator('.tabs button').allTextContents(), ['Sources', 'Channels']);
  await list(page, 'Campaigns').getByText('Add a UTM campaign').waitFor();
  assert.deepEqual(
    await page.evaluate(() =>
      performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('/world.js')),
    ),
    [],
  );
  await list(page, 'Countries').getByRole('link', { name: 'Set up countries' }).click();
  await page.getByRole('button', { name: 'Set up: Countries' }).click();
  await page.getByText('-geoip-url dbip-country').waitFor();
});

browserTest('the map shades every country with clicks, describes it and filters by it', async ({ page }) => {
  await open(page, `code=world&from=${EARLIER}&to=${DAY}`);
  const map = page.getByRole('img', { name: 'World map' });
  const shaded = () =>
    map
      .locator('.clicked')
      .evaluateAll((shapes) => [...new Set(shapes.map(({ dataset }) => dataset['country']))].sort());
  await eventually(shaded, ['BR', 'DE', 'FJ', 'FR', 'IN', 'JP', 'NO', 'RU', 'SG', 'US', 'XK']);
  const widest = await map
    .locator('path')
    .evaluateAll((shapes) => Math.max(...shapes.map((each) => /** @type {SVGPathElement} */ (each).getBBox().width)));
  assert.ok(widest < 400, 'no country is stretched across the antimeridian');
  await map.locator('[data-country=FR]').hover();
  await page
    .locator('.world-map')
    .getByText(/France\s+2 clicks\s+17%/)
    .waitFor();
  await list(page, 'Countries').getByRole('button', { name: 'Show all' }).click();
  await eventually(() => page.getByRole('dialog').getByRole('rowheader').count(), 11);
  await page.keyboard.press('Escape');
  await map.locator('[data-country=SG]').click();
  await page.getByRole('button', { name: 'Remove filter Country: Singapore' }).waitFor();
  await hasRows(page, 'Countries', ['Singapore 1']);
});

browserTest('a tab is requested when it is selected, and keeps the focus', async ({ page }) => {
  /** @type {string[]} */
  const requested = [];
  page.on('request', (request) => requested.push(...(new URL(request.url()).searchParams.get('by')?.split(',') ?? [])));
  const lazy = () =>
    requested.filter((dimension) => ['tag', 'channelGroup', 'referrer', 'referrerPage'].includes(dimension));
  await open(page, '');
  await list(page, 'Sources').getByText('Facebook').waitFor();
  assert.deepEqual(lazy(), []);
  await tab(page, 'Channels').press('Enter');
  await list(page, 'Channels').getByText('Social').waitFor();
  assert.deepEqual(lazy(), ['channelGroup']);
  await page.locator(':focus').and(tab(page, 'Channels')).waitFor();
});

browserTest('a click counts for each tag of its link, and a tag row selects those links', async ({ page }) => {
  await open(page, 'domain=DEFAULT');
  await tab(page, 'Tags').click();
  await hasRows(page, 'Tags', ['print 6', 'shop 4', 'No tag 14']);
  await row(page, 'Tags', 'print').click();
  await figure(page, 'Clicks', '6');
  await page.locator('#picker').click();
  await page.getByRole('option', { name: 'All links' }).click();
  await figure(page, 'Clicks', '20');
});

browserTest('unmatched visits list the unknown paths, and offer to create each on its own domain', async ({ page }) => {
  await open(page, 'orphans=true');
  const offers = list(page, 'Unknown paths').getByRole('link', { name: 'Create this link' });
  await eventually(
    () => offers.evaluateAll((links) => links.map((each) => each.getAttribute('href'))),
    ['old%2Fpage', 'typo', 'typo&domain=shop.example'].map((rest) => `#/links?new=true&code=${rest}`),
  );
});

browserTest('an unknown path filters the unmatched visits of all domains', async ({ page }) => {
  await open(page, 'orphans=true');
  await row(page, 'Unknown paths', '/typo 2').click();
  await figure(page, 'Clicks', '3');
  await page.getByText('Click log').click();
  await page.locator('ol.clicks').getByText('shop.example/typo').waitFor();
});

browserTest('a rule keeps its clicks when it moves, and an edited rule keeps its URL', async ({ page, server }) => {
  await page.goto('/-/#/link?code=rules');
  await hasRows(page, 'Destinations', ['example.org/de 3', 'example.org/fr 2', 'example.org 1']);
  await server.call('PATCH', 'links/rules', {
    rules: [{ ...rule('fr'), longUrl: 'https://example.org/france' }, rule('de')],
  });
  await page.reload();
  await hasRows(page, 'Destinations', ['example.org/de 3', 'example.org/fr 2', 'example.org 1']);
  await row(page, 'Destinations', 'example.org/de').click();
  await figure(page, 'Clicks', '3');
  await page.getByRole('button', { name: 'Remove filter Destination: example.org/de' }).waitFor();
});

browserTest('clicks without a rule ID are listed by the position of their rule', async ({ page }) => {
  await open(page, 'code=older');
  await hasRows(page, 'Destinations', [
    'Older clicks: Rule 1 2',
    'Older clicks: Default destination 1',
    'example.org/de 1',
  ]);
  for (const [name, clicks] of /** @type {const} */ ([
    ['Older clicks: Rule 1', '2'],
    ['Older clicks: Default destination', '1'],
  ])) {
    await row(page, 'Destinations', name).click();
    await hasRows(page, 'Destinations', [`${name} ${clicks}`]);
    await row(page, 'Destinations', name).click();
    await figure(page, 'Clicks', '4');
  }
});

browserTest('the click log names the source and the campaign', async ({ page }) => {
  await open(page, 'code=sale');
  await page.getByText('Click log').click();
  for (const text of [
    'from QR code',
    'from partner · Campaign: Spring, part 2',
    'from Facebook (l.facebook.com/l.php)',
  ]) {
    await page.locator('ol.clicks').getByText(text).waitFor();
  }
});

browserTest(
  'a visitor counts even if their first click of the UTC day was before the period',
  async ({ page }) => {
    await open(page, `code=visitors&from=${DAY}&to=${DAY}`);
    await figure(page, 'Clicks', '1');
    await figure(page, 'Visitors', '1');
    assert.equal(await page.getByTitle(/no visitor|estimates/).count(), 0);
  },
  { timezoneId: 'America/Los_Angeles' },
);

browserTest('the page says how many clicks have no visitor', async ({ page }) => {
  await open(page, 'code=plain');
  await figure(page, 'Visitors', '1');
  await page.getByTitle('1 click has no visitor').waitFor();
});

/** Adds fields to the API's responses, to simulate states that need a cluster or months of data. */
const override = (/** @type {Page} */ page, /** @type {RegExp} */ url, /** @type {object} */ fields) =>
  page.route(url, async (route) => route.fulfill({ json: { ...(await (await route.fetch()).json()), ...fields } }));

browserTest('an estimated number of visitors is marked', async ({ page }) => {
  await override(page, /stats\?/, { visitorsEstimated: true });
  await open(page, 'code=plain');
  await figure(page, 'Visitors', '≈1');
  await figure(page, 'Clicks', '2');
  await page.getByTitle('Visitor counts marked ≈ are estimates.').waitFor();
});

browserTest('the rows of an estimated breakdown are marked', async ({ page }) => {
  const source = { values: [{ value: 'Facebook', clicks: 3 }], others: 0, estimated: true };
  await override(page, /stats\?.*source/, { by: { source } });
  await open(page, 'code=sale');
  await hasRows(page, 'Sources', ['Facebook ≈3']);
});

browserTest('the lists of very many links still filter', async ({ page }) => {
  await override(page, /stats\?.*tag=shop/, { tooManyLinks: true });
  await open(page, 'tag=shop');
  await row(page, 'Sources', 'Facebook').click();
  await figure(page, 'Clicks', '2');
});

browserTest('the page says if the server does not record clicks', async ({ page }) => {
  await override(page, /v1\/session$/, { features: { clicks: false, countries: true } });
  await open(page, 'code=plain');
  await page.reload();
  await page.getByText('-clicks off').waitFor();
  await list(page, 'Countries').getByText('No location data').waitFor();
  assert.equal(await page.getByText('Set up countries').count(), 0);
});

browserTest('if a cluster cannot count by tag, only the Tags tab offers a job', async ({ page }) => {
  await page.route(
    (url) => url.pathname.endsWith('/stats') && !!url.searchParams.get('by')?.split(',').includes('tag'),
    (route) => route.fulfill({ status: 501, contentType: 'application/problem+json', json: { status: 501 } }),
  );
  await open(page, 'domain=DEFAULT');
  await tab(page, 'Tags').click();
  await list(page, 'Tags').getByText('Run report').waitFor();
  await page.reload();
  await list(page, 'Tags').getByText('Run report').waitFor();
  await figure(page, 'Clicks', '20');
  await tab(page, 'Channels').click();
  await list(page, 'Channels').getByText('Social').waitFor();
  await tab(page, 'Top links').click();
  await list(page, 'Top links').getByRole('link', { name: 'sale' }).waitFor();
  assert.equal(await page.getByText('Run report').count(), 0);
  await tab(page, 'Tags').click();
  await tab(page, 'Run report').click();
  await hasRows(page, 'Tags', ['print 6', 'shop 4', 'No tag 14']);
});

browserTest('"Show all" has the referrers and UTM sources of all sources', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await open(page, 'code=sale');
  await eventually(() => list(page, 'Sources').locator('.tabs button').allTextContents(), ['Sources', 'Channels']);
  await tab(page, 'Show all: Sources').click();
  await dialog.getByRole('button', { name: 'Referrers' }).click();
  await dialog.getByText('m.facebook.com').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await dialog.getByRole('button', { name: 'UTM source' }).click();
  await dialog.getByRole('button', { name: 'partner' }).click();
  await page.reload();
  await hasRows(page, 'UTM source', ['partner 1']);
  await tab(page, 'Remove filter UTM source: partner').waitFor();
});

browserTest(
  'ads have channels of their own, and a bookmarked channel still includes them',
  async ({ page, server }) => {
    await server.add({ longUrl: 'https://example.org/', shortCode: 'ads' });
    for (const medium of ['cpc', 'cpc', 'organic']) {
      await server.click(`ads?utm_source=google&utm_medium=${medium}`);
    }
    await server.click('ads?utm_source=facebook&utm_medium=paid_social');
    await server.clicksCounted();
    await open(page, 'code=ads&channel=search&tabs=channel');
    await hasRows(page, 'Channels', ['Paid search 2', 'Search 1']);
    await tab(page, 'Remove filter Channel: Search').click();
    await row(page, 'Channels', 'Paid social').click();
    await figure(page, 'Clicks', '1');
  },
);

browserTest('unmatched visits list the expired links', async ({ page, server }) => {
  const ended = { validUntil: '2001-01-01T00:00:00Z', expiredUrl: 'https://example.org/over' };
  await server.call('POST', 'links', { shortCode: 'poster', longUrl: 'https://example.org/', ...ended });
  await server.click('poster');
  await eventually(
    async () => (await server.call('GET', 'stats?orphans=true&by=expiredLink')).by.expiredLink.values.length,
    1,
  );
  await open(page, 'orphans=true');
  await tab(page, 'Inactive links').click();
  await list(page, 'Inactive links').getByRole('link', { name: 'poster' }).waitFor();
});
