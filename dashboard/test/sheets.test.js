// Tests the import of Goto's own CSV export after it has been edited in a spreadsheet.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests();

const link = (/** @type {string} */ shortCode, more = {}) => ({
  shortCode,
  longUrl: `https://example.org/${shortCode}`,
  title: 'Old',
  ...more,
});

/** Exports the links of a list, and returns their cells by column. No cell may contain a comma. */
async function exported(/** @type {Page} */ page, /** @type {string} */ query, /** @type {number} */ count) {
  await page.goto(`/-/#/links?${query}`);
  await eventually(() => page.locator('.row-name a').count(), count);
  await page.locator('#select-all').check();
  const [file] = await Promise.all([page.waitForEvent('download'), chooseForSelection(page, 'More', 'CSV')]);
  const lines = (await readFile(await file.path(), 'utf8')).trim().split('\r\n');
  const [names = [], ...rows] = lines.map((line) => line.split(','));
  return rows.map((cells) => Object.fromEntries(names.map((name, index) => [name, cells[index] ?? ''])));
}

/**
 * @param {Page} page
 * @param {Record<string, string>[]} rows
 * @param {Record<string, Record<string, string>>} edits the edited cells by short code
 */
async function preview(page, rows, edits) {
  const cells = rows.map((row) => Object.values({ ...row, ...edits[row['shortCode'] ?? ''] }));
  const buffer = Buffer.from([Object.keys(rows[0] ?? {}), ...cells].join('\n'));
  await page.goto('/-/#/moving');
  await page.getByLabel('Choose file').setInputFiles({ name: 'sheet.csv', mimeType: 'text/csv', buffer });
}

const policy = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('radio', { name: new RegExp(`^${name}:`) });
const heading = (/** @type {Page} */ page, /** @type {string} */ name) => page.getByRole('heading', { name });
const notice = (/** @type {Page} */ page, /** @type {string} */ text) => page.locator('.notice', { hasText: text });

browserTest('applied cells, conflicts and kept values are shown before and after', async ({ page, server }) => {
  await server.add(link('merge-a'), link('merge-b'), link('merge-c'));
  const rows = await exported(page, 'search=merge-', 3);
  await server.call('PATCH', 'links/merge-a', { title: 'Theirs' });
  await server.call('PATCH', 'links/merge-b', { validUntil: '2090-06-15T12:00:00Z', longUrl: 'https://example.net/' });
  await server.call('DELETE', 'links/merge-c');
  await preview(page, rows, { 'merge-a': { title: 'Mine', tags: 'new' } });
  await policy(page, 'Update').check();

  for (const title of ['1 link ready to import', '1 link imported']) {
    await heading(page, title).waitFor();
    assert.match(
      await page.locator('.notice').first().innerText(),
      /^1 edit conflicts.*export the links again.*merge-a · Title line \d\s+In Goto\s+Theirs\s+In the file\s+Mine$/s,
    );
    const kept = await notice(page, 'are kept').innerText();
    assert.match(kept, /merge-b · Expires line \d\s+In Goto\s+15 Jun 2090.*\s+In the file\s+none/);
    assert.match(kept, /merge-c · In trash line \d\s+In Goto\s+Yes\s+In the file\s+No/);
    assert.match(await page.getByRole('row').nth(1).innerText(), /merge-a.*Tags:.*none.*new.*updated/s);
    assert.doesNotMatch(await page.getByRole('table').innerText(), /Mine|example\.org\/merge-b/);
    assert.deepEqual(await axeViolations(page), []);
    if (title.endsWith('to import')) {
      await page.getByRole('button', { name: 'Start import' }).click();
    }
  }
  const [report] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download report' }).click(),
  ]);
  assert.match(await readFile(await report.path(), 'utf8'), /merge-a · Title\nIn Goto: Theirs\nIn the file: Mine/);
  const { title, tags } = await server.call('GET', 'links/merge-a');
  assert.deepEqual([title, tags], ['Theirs', ['new']]);
});

browserTest('edits that a sheet cannot make get their advice once', async ({ page, server }) => {
  await server.add(link('shut-a', { enabled: false }), link('shut-b', { enabled: false }), link('shut-c'));
  const rows = await exported(page, 'search=shut-', 3);
  await preview(page, rows, { 'shut-a': { enabled: '' }, 'shut-b': { enabled: '' }, 'shut-c': { state: 'expired' } });
  await policy(page, 'Update').check();
  await heading(page, 'No edits can be applied').waitFor();
  assert.equal(await notice(page, 'An empty cell never opens').getByRole('listitem').count(), 2);
  assert.match(await notice(page, 'The status follows').innerText(), /In Goto\s+Active\s+In the file\s+Expired/);
});

browserTest('a list with a separator in an item is not shown as JSON', async ({ page, server }) => {
  await server.add(link('listed', { tags: ['plain'] }));
  const rows = await exported(page, 'search=listed', 1);
  await server.call('PATCH', 'links/listed', { tags: ['a;b', 'plain'] });
  await preview(page, rows, {});
  await policy(page, 'Update').check();
  await eventuallyMatches(() => notice(page, 'are kept').innerText(), /In Goto\s+a;b, plain\s/);
});

browserTest('a sheet that cannot update its links can still add them', async ({ page, server }) => {
  await server.add(link('lost-a'), link('lost-b'));
  const rows = await exported(page, 'search=lost-', 2);
  await server.call('DELETE', 'links/lost-b?release=true');
  await preview(page, rows, { 'lost-a': { exportedAs: 'x' } });
  await policy(page, 'Update').check();
  await heading(page, 'No edits can be applied').waitFor();
  await page.getByRole('cell', { name: 'The cell in “exportedAs” does not match' }).waitFor();
  await page.getByRole('cell', { name: 'The exported link was permanently deleted' }).waitFor();

  await page.getByRole('button', { name: 'Change file' }).click();
  await preview(
    page,
    rows.map(({ exportedAs: _, ...others }) => others),
    {},
  );
  await notice(page, 'Goto cannot tell which cells you have edited').waitFor();
  await policy(page, 'Skip').check();
  await heading(page, '1 link ready to import').waitFor();
});

browserTest('links in the trash are exported, and can be restored', async ({ page, server }) => {
  await server.add(link('trashed'));
  await server.call('DELETE', 'links/trashed');
  const rows = await exported(page, 'search=trashed&state=binned', 1);
  await preview(page, rows, { trashed: { state: 'active' } });
  await policy(page, 'Update').check();
  await page.getByRole('cell', { name: 'Restored from the trash' }).waitFor();
});

browserTest('an unchanged link is not shown with the title in the file', async ({ page, server }) => {
  await server.add(link('skipped'));
  await preview(page, await exported(page, 'search=skipped', 1), { skipped: { title: 'Edited' } });
  assert.doesNotMatch(await page.getByRole('row', { name: /skipped.*unchanged/ }).innerText(), /Edited/);
});
