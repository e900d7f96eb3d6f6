import assert from 'node:assert/strict';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests({
  async prepare(server) {
    await server.add(
      { shortCode: 'menu', longUrl: 'https://example.org/menu', maxVisits: 100 },
      { shortCode: 'docs', longUrl: 'https://example.org/docs' },
      { shortCode: 'kept', longUrl: 'https://example.org/kept' },
    );
    for (const code of ['menu', 'menu', 'docs', 'kept']) {
      await server.click(code);
    }
    await server.clicksCounted();
  },
});

/** Selects the item of the open menu, and returns its dialog. */
async function chooseReset(/** @type {Page} */ page) {
  await page.getByRole('menuitem', { name: 'Reset clicks' }).click();
  return page.getByRole('dialog');
}

browserTest('the list resets the clicks of one link, unless the user cancels', async ({ page, server }) => {
  const clicks = (/** @type {string} */ code) =>
    page.locator('#rows > li', { hasText: code }).locator('.row-clicks strong').textContent();
  await page.getByRole('button', { name: /^Actions for .*kept$/ }).click();
  await (await chooseReset(page)).getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('button', { name: /^Actions for .*docs$/ }).click();
  await (await chooseReset(page)).getByRole('button', { name: 'Reset clicks' }).click();

  await eventually(() => clicks('docs'), '0');
  assert.equal((await server.call('GET', 'links/kept')).clicks.total, 1);
});

browserTest('the page of a link shows no deleted clicks after a reset', async ({ page }) => {
  await page.goto('/-/#/link?code=menu');
  await page.getByText('Click log').click();
  await eventually(() => page.locator('.click-log time').count(), 2);

  await page.locator('[popovertarget=link-menu]').click();
  const dialog = await chooseReset(page);
  await dialog.getByText('Earlier visits still count toward its visit limit.').waitFor();
  await dialog.getByRole('button', { name: 'Reset clicks' }).click();

  await page.getByText('No clicks yet').waitFor();
  assert.equal(await page.locator('.click-log time').count(), 0);
});
