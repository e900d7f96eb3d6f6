// Tests the main flows on a cluster with two servers, which take turns to handle requests. Each test depends on the
// changes that earlier tests made.

import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { browserTests, eventually } from './support/browser.js';
import { IS_CLUSTER } from './support/cluster.js';

/** @typedef {import('playwright-core').Page} Page */

const codes = (/** @type {Page} */ page) => page.locator('.link-rows').locator('a[href^="#/link?"]').allTextContents();

const hasClicks = (/** @type {Page} */ page, /** @type {string} */ count) =>
  page
    .locator('.figures div', { has: page.getByText('Clicks', { exact: true }) })
    .getByText(count, { exact: true })
    .waitFor();

describe('two servers behind a load balancer', { skip: !IS_CLUSTER && 'needs the cluster profile' }, () => {
  const browserTest = browserTests({
    servers: 2,
    // A server may answer a redirect from an outdated cache entry, but the dashboard must always get current data. The
    // long cache TTL makes the tests fail if the dashboard's data comes from the cache too.
    flags: ['-cache-ttl', '1m'],
    async prepare(server) {
      await server.add({ shortCode: 'menu', longUrl: 'https://example.org/menu', title: 'Lunch menu', tags: ['food'] });
      await server.add({ shortCode: 'docs', longUrl: 'https://example.org/docs', title: 'Handbook' });
      await server.import('json', [{ shortCode: 'old', longUrl: 'https://example.org/old', visits: 2 }]);
      for (const [code, host] of /** @type {const} */ ([
        ['menu', 'news'],
        ['menu', 'news'],
        ['menu', 'blog'],
        ['docs', 'news'],
      ])) {
        await server.click(code, { Referer: `https://${host}.example/` });
      }
    },
  });

  browserTest(
    'a user signs in and out',
    async ({ page, server }) => {
      await page.goto('/-/');
      await page.getByLabel('API key').fill(server.secret);
      await page.getByRole('button', { name: 'Sign in' }).click();
      await page.getByText('Lunch menu').waitFor();
      await page.getByRole('button', { name: 'Account:' }).click();
      await page.getByRole('menuitem', { name: 'Sign out' }).click();
      await page.getByLabel('API key').waitFor();
    },
    { signedIn: false },
  );

  browserTest('a link is created', async ({ page, server }) => {
    await page.getByRole('main').getByRole('button', { name: 'Create link' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Destination URL', { exact: true }).fill('https://shop.example/spring');
    await dialog.getByLabel('Short code', { exact: true }).fill('sale');
    await dialog.getByRole('button', { name: 'Create link' }).click();
    await page.getByRole('region', { name: 'Just created' }).getByText(`${server.url}/sale`).waitFor();
    await page.reload();
    await eventually(() => codes(page), ['sale', 'old', 'docs', 'menu']);
  });

  browserTest('links are found by title and by destination', async ({ page }) => {
    await page.getByRole('searchbox').fill('handbook');
    await eventually(() => codes(page), ['docs']);
    await page.getByRole('searchbox').fill('shop.example');
    await eventually(() => codes(page), ['sale']);
  });

  browserTest('a link is edited twice in a row', async ({ page, server }) => {
    await page.goto('/-/#/link?code=sale&tab=edit');
    const title = page.getByLabel('Title', { exact: true });
    for (const text of ['Spring sale', 'Summer sale']) {
      await title.fill(text);
      await page.getByRole('button', { name: 'Save', exact: true }).click();
      await page.getByText('Changes saved.').waitFor();
      const onBoth = [await server.call('GET', 'links/sale'), await server.call('GET', 'links/sale')];
      assert.deepEqual(
        onBoth.map((link) => link.title),
        [text, text],
      );
      await page.reload();
      assert.equal(await title.inputValue(), text);
    }
  });

  browserTest('statistics add up both servers, and can be filtered and listed', async ({ page }) => {
    await page.goto('/-/#/statistics');
    await hasClicks(page, '4');
    await page
      .getByRole('region', { name: 'Sources', exact: true })
      .getByRole('button', { name: 'news.example' })
      .click();
    await hasClicks(page, '3');
    await page.goto('/-/#/statistics?tag=food&domain=DEFAULT&source=news.example');
    await hasClicks(page, '2');
    await page.getByText('Click log', { exact: true }).click();
    await eventually(() => page.locator('ol.clicks li').count(), 2);
  });

  browserTest('the list is sorted by clicks and imported visits', async ({ page }) => {
    await page.getByLabel('Sort by').selectOption('Most clicks');
    await eventually(() => codes(page), ['menu', 'old', 'docs', 'sale']);
  });

  browserTest('a file is imported, and the import is undone', async ({ page }) => {
    await page.getByRole('link', { name: 'Settings', exact: true }).click();
    await page.getByRole('link', { name: 'Import & export' }).click();
    const buffer = Buffer.from('code,url\nregret,https://example.org/regret\n');
    await page.getByLabel('Choose file').setInputFiles({ name: 'links.csv', mimeType: 'text/csv', buffer });
    await page.getByRole('button', { name: 'Start import' }).click();
    await page.getByRole('heading', { name: '1 link imported' }).waitFor();
    await page.reload();
    await page.getByRole('button', { name: 'Undo import' }).click();
    await page.getByText('1 imported link moved to the trash').waitFor();
    await page.goto('/-/#/links?state=binned');
    await eventually(() => codes(page), ['regret']);
  });

  browserTest('the statistics of many links can be filtered if few were clicked', async ({ page, server }) => {
    const links = Array.from({ length: 1000 }, (_, i) => ({ shortCode: `more${i}`, longUrl: 'https://example.org/' }));
    await server.import('json', links);
    const isLarge = async () => (await server.call('GET', 'stats')).tooManyLinks;
    await eventually(async () => [await isLarge(), await isLarge()], [true, true]);
    await page.goto('/-/#/statistics');
    await hasClicks(page, '4');
    await page.goto('/-/#/statistics?source=blog.example');
    await hasClicks(page, '1');
  });
});
