// Tests estimates and jobs on a cluster that reads at most 20 links in a request.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { describe } from 'node:test';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { IS_CLUSTER } from './support/cluster.js';
import { downloadRanking } from './support/statistics.js';

/** @typedef {import('playwright-core').Page} Page */

// The server inherits this variable. Each test file has its own process.
process.env['JAVA_TOOL_OPTIONS'] = `${process.env['JAVA_TOOL_OPTIONS'] ?? ''} -Dgotourl.reportLinks=20`;

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });

const hasClicks = (/** @type {Page} */ page, /** @type {string} */ count) =>
  eventually(() => page.locator('.figures strong').first().textContent(), count);

const daysAgo = (/** @type {number} */ days) => new Date(Date.now() - days * 86_400_000).toISOString();

describe('the reports of a large cluster', { skip: !IS_CLUSTER && 'needs the cluster profile' }, () => {
  const browserTest = browserTests({
    async prepare(server) {
      const codes = Array.from({ length: 60 }, (_, i) => `link${i}`);
      await server.add(
        ...codes.map((shortCode, i) => ({
          shortCode,
          longUrl: 'https://example.org/',
          tags: [i < 35 ? 'shop' : 'blog'],
        })),
      );
      await server.import(
        'clicks',
        codes.flatMap((shortCode, i) =>
          ['DE', 'FR'].map((country) => ({ shortCode, country, time: daysAgo(2 + (i % 25)) })),
        ),
      );
      await eventually(async () => (await server.call('GET', 'stats')).clicks, 120);
    },
  });

  browserTest('a filter takes one job, whose result serves all tabs and Back', async ({ page }) => {
    let jobs = 0;
    page.on('request', (request) => (jobs += Number(request.url().includes('stats/job'))));
    await page.goto('/-/#/statistics');
    await button(page, 'Estimate').waitFor();
    assert.deepEqual(await axeViolations(page), []);
    await page.getByRole('button', { name: 'Germany' }).click();
    await button(page, 'Run report').click();
    await hasClicks(page, '60');
    await button(page, 'Channels').click();
    await page.getByRole('region', { name: 'Channels' }).getByText('60', { exact: true }).waitFor();
    assert.equal((await downloadRanking(page, 'Top links')).length, 61);
    await page.goto('/-/#/links');
    await page.locator('.link-rows').waitFor();
    await page.goBack();
    await hasClicks(page, '60');
    await button(page, 'Tags').click();
    await button(page, 'Run report').click();
    await page.getByRole('region', { name: 'Tags' }).getByText('35', { exact: true }).waitFor();
    assert.equal(jobs, 2);
  });

  browserTest(
    'a viewer who is limited to a domain lists and downloads clicks',
    async ({ page, server }) => {
      const user = await server.call('POST', 'users', {
        name: 'Vi',
        email: 'vi@example.org',
        role: 'viewer',
        domains: ['DEFAULT'],
      });
      const invitation = new URLSearchParams(new URL(user.invitationUrl).hash.slice(1)).get('invitation');
      await page.request.post('/-/api/v1/session', {
        headers: { Origin: server.url },
        data: { invitation, password: 'a long passphrase' },
      });
      await page.goto('/-/#/statistics');
      await page.getByText('Click log').click();
      await button(page, 'Run report').click();
      await eventually(() => page.locator('ol.clicks li').count(), 50);
      await page.locator('[popovertarget=statistics-menu]').click();
      await page.getByRole('menuitem', { name: 'Download clicks (CSV)' }).click();
      const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download CSV').click()]);
      assert.equal((await readFile(await file.path(), 'utf8')).trim().split('\n').length, 121);
    },
    { signedIn: false },
  );

  browserTest('one control counts all entries of a comparison', async ({ page }) => {
    const url = '/-/#/statistics?compare=tag%3Dshop&compare=tag%3Dblog';
    await page.goto(url);
    await button(page, 'Count exactly').click();
    await button(page, 'Run again').waitFor();
    await page.goto(`${url}&country=DE`);
    await button(page, 'Run report').click();
    await eventually(() => page.locator('.compared td:first-of-type').allTextContents(), ['35', '25']);
  });

  browserTest(
    'an exact count of "All time" has the clicks from before links got their tag',
    async ({ page, server }) => {
      for (let i = 0; i < 25; i++) {
        await server.call('PATCH', `links/link${i}`, { tags: ['shop', 'late'] });
      }
      await page.goto('/-/#/statistics?tag=late&period=all');
      await page.getByText('No clicks yet').waitFor();
      await button(page, 'Count exactly').click();
      await hasClicks(page, '50');
      assert.equal(await button(page, 'Estimate').count(), 0);
    },
  );

  browserTest('a share hides the source of a link that has become private, and says so', async ({ page, server }) => {
    await server.import('clicks', [
      { shortCode: 'link40', utmSource: 'board-memo', time: daysAgo(1) },
      { shortCode: 'link41', utmSource: 'spring-flyer', time: daysAgo(1) },
    ]);
    await server.call('PATCH', 'links/link40', { private: true });
    await page.goto((await server.call('POST', 'shares', { tag: 'blog' })).url);
    await page.getByText('spring-flyer').waitFor();
    await page.getByText('they may come from private links').waitFor();
    assert.doesNotMatch(await page.locator('main').innerText(), /board-memo|link40/);
  });
});
