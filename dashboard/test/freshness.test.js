// Tests that a view shows current data when the user navigates back to it or returns to the browser tab.

import assert from 'node:assert/strict';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const PERSON = { 'User-Agent': 'Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0' };

const browserTest = browserTests();

const row = (/** @type {Page} */ page, /** @type {string} */ code) =>
  page.getByRole('listitem').filter({ has: page.getByRole('link', { name: code, exact: true }) });

const open = (/** @type {Page} */ page, /** @type {string} */ section) =>
  page.getByRole('navigation').getByRole('link', { name: section, exact: true }).click();

/** Matches the requests that load the rows of the link list, but not the request that counts the links. */
const ROWS = /\/links\?.*days=/;

/**
 * Simulates the user's return to the browser tab. A headless browser never hides a tab, so it never fires this event.
 */
const returnToTab = (/** @type {Page} */ page) =>
  page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));

const link = (/** @type {string} */ shortCode) => ({ shortCode, longUrl: `https://example.org/${shortCode}` });

browserTest('the links of the first import are listed', async ({ page }) => {
  await page.getByRole('link', { name: 'Import your links' }).click();
  const buffer = Buffer.from('code,url\nfirst,https://example.org/first\n');
  await page.getByLabel('Choose file').setInputFiles({ name: 'links.csv', mimeType: 'text/csv', buffer });
  await page.getByRole('button', { name: 'Start import' }).click();
  await page.getByRole('link', { name: 'View links' }).click();
  await row(page, 'first').waitFor();
});

browserTest('the list shows new clicks after a return from another view', async ({ page, server }) => {
  await row(page, 'first').getByText('0 clicks').waitFor();
  await open(page, 'Statistics');
  await server.click('first', PERSON);
  await eventually(async () => (await server.call('GET', 'links/first')).clicks.total, 1);
  await open(page, 'Links');
  await row(page, 'first').getByText('1 click').waitFor();
});

browserTest(
  'a reload keeps the scroll position, the loaded pages, the selection and the focus',
  async ({ page, server }) => {
    await server.add(...Array.from({ length: 500 }, (_, index) => link(`page-${index}`)));
    await page.reload();
    // A cluster saves the rows of one request in parallel, and so in any order.
    const { links } = await server.call('GET', 'links?order=created&limit=210');
    const code = links.at(-1).shortCode;
    await row(page, links[0].shortCode).waitFor();
    const checkbox = page.getByRole('checkbox', { name: `Select ${code}`, exact: true });
    await eventually(async () => (await page.evaluate(() => scrollTo(0, 14_200)), checkbox.count()), 1);
    await checkbox.check();
    const scrolled = await page.evaluate(() => scrollY);
    await server.add(link('newer'));
    await server.call('PATCH', `links/${code}`, { title: 'Changed elsewhere' });
    await returnToTab(page);
    await row(page, code).getByText('Changed elsewhere').waitFor();
    assert.equal(await page.evaluate(() => scrollY), scrolled);
    assert.ok(await checkbox.isChecked());
    await eventually(() => row(page, code).locator(':focus').count(), 1);
  },
);

browserTest('new links do not push selected links out of the list', async ({ page, server }) => {
  await page.getByRole('checkbox', { name: 'Select all' }).check();
  await page.getByText('100 links selected').waitFor();
  await server.add(link('pushing'));
  await page.evaluate(() => dispatchEvent(new Event('focus')));
  await row(page, 'pushing').waitFor();
  await page.getByText('100 links selected').waitFor();
});

browserTest('a slow reload does not revert a change that was made meanwhile', async ({ page }) => {
  await page.getByRole('checkbox', { name: 'Select pushing' }).check();
  await page.route(
    ROWS,
    async (route) => {
      const response = await route.fetch();
      await page.getByRole('button', { name: 'Delete' }).click();
      await page.getByText('moved to the trash').waitFor();
      await route.fulfill({ response });
    },
    { times: 1 },
  );
  const current = page.waitForResponse(ROWS);
  await returnToTab(page);
  await current;
  await page.unrouteAll({ behavior: 'wait' });
  assert.equal(await row(page, 'pushing').count(), 0);
});

browserTest('all links can be selected only when the rows of a new search have arrived', async ({ page }) => {
  const all = page.getByRole('checkbox', { name: 'Select all' });
  await row(page, 'newer').waitFor();
  /** @type {import('playwright-core').Route[]} */
  const held = [];
  await page.route(ROWS, (route) => void held.push(route), { times: 1 });
  await page.getByRole('searchbox').fill('first');
  await eventually(() => all.isDisabled(), true);
  await eventually(() => held.length, 1);
  await held[0]?.continue();
  await all.check();
  await page.getByText('1 link selected').waitFor();
});

browserTest('the list stays if it cannot be reloaded', async ({ page }) => {
  await row(page, 'newer').waitFor();
  await page.route('**/api/**', (route) => route.abort());
  await returnToTab(page);
  await page.getByText('The server cannot be reached.').waitFor();
  await eventually(() => row(page, 'newer').isVisible(), true);
});

browserTest("the list follows an undo, and a save on leaving a link's page", async ({ page }) => {
  await row(page, 'newer').getByRole('link').click();
  await page.getByRole('button', { name: 'Link actions' }).click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await page.getByRole('button', { name: 'Restore' }).first().waitFor();
  await open(page, 'Links');
  await page
    .getByRole('link', { name: /^page-/ })
    .first()
    .waitFor();
  await row(page, 'newer').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('button', { name: 'Actions for newer' }).click();
  await page.getByRole('menuitem', { name: 'Edit' }).click();
  await page.getByLabel('Title', { exact: true }).fill('Saved on leaving');
  await open(page, 'Links');
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await row(page, 'newer').getByText('Saved on leaving').waitFor();
});

browserTest("a link's page follows changes from elsewhere, but keeps unsaved edits", async ({ page, server }) => {
  await page.goto('/-/#/link?code=page-1&tab=edit');
  const title = page.getByLabel('Title', { exact: true });
  await title.waitFor();
  await server.call('PATCH', 'links/page-1', { title: 'Theirs' });
  await returnToTab(page);
  await eventually(() => title.inputValue(), 'Theirs');
  await title.fill('Mine');
  await server.call('PATCH', 'links/page-1', { title: 'Theirs again' });
  await Promise.all([page.waitForResponse(/\/links\/page-1(\?|$)/), returnToTab(page)]);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('dialog').getByText('Theirs again').waitFor();
  assert.equal(await title.inputValue(), 'Mine');
});

browserTest('statistics, filters and settings show new tags and domains', async ({ page, server }) => {
  await open(page, 'Statistics');
  await page.getByRole('heading', { name: 'Statistics' }).waitFor();
  await open(page, 'Settings');
  await page.getByRole('link', { name: 'Domains' }).click();
  await page.getByText('Default domain').first().waitFor();
  await server.call('POST', 'domains', { name: 'one.example' });
  await returnToTab(page);
  await page.getByRole('main').getByText('one.example').first().waitFor();
  await server.add({ ...link('tagged'), tags: ['fresh'] });
  await open(page, 'Statistics');
  await page.getByLabel('Clicks on').fill('fresh');
  await page.getByRole('option', { name: 'fresh Tag' }).waitFor();
  await server.call('POST', 'domains', { name: 'two.example' });
  await open(page, 'Links');
  await page
    .getByRole('combobox', { name: 'Domain' })
    .locator('option', { hasText: 'two.example' })
    .waitFor({ state: 'attached' });
});
