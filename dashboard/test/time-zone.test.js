// Tests that the dashboard still works if the browser or the server does not know the user's time zone.

import assert from 'node:assert/strict';
import { browserTests } from './support/browser.js';
import { toggleSection } from './support/menus.js';
import { addSample } from './support/sample.js';

const browserTest = browserTests({ prepare: addSample });

/**
 * Makes the browser report another name for its time zone.
 *
 * @param {import('playwright-core').Page} page
 * @param {string | undefined} name
 */
async function reportZone(page, name) {
  await page.addInitScript((timeZone) => {
    const { resolvedOptions } = Intl.DateTimeFormat.prototype;
    Intl.DateTimeFormat.prototype.resolvedOptions = function () {
      return { ...resolvedOptions.call(this), timeZone: /** @type {string} */ (timeZone) };
    };
  }, name);
}

for (const name of ['Etc/Unknown', undefined, 'America/Newly_Founded']) {
  browserTest(
    `the list and statistics use the browser's offset in the zone ${name}`,
    async ({ page }) => {
      await reportZone(page, name);
      await page.reload();
      await page.getByRole('link', { name: 'menu' }).first().waitFor();
      await page.goto('/-/#/link?code=menu');
      await page.reload();
      await page.getByText('All-time clicks').waitFor();
      await Promise.all([
        page.waitForResponse((response) => response.url().includes('/clicks?') && response.ok()),
        page.locator('#single-clicks').click(),
      ]);
      await page.getByRole('button', { name: 'Statistics options' }).click();
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('menuitem', { name: 'Download clicks' }).click(),
      ]);
      assert.equal(await download.failure(), null);
      await page.goto('/-/#/link?code=menu&tab=edit');
      await toggleSection(page, 'Schedule and limits');
      await page.getByText('UTC+05:30').first().waitFor();
    },
    { timezoneId: 'Asia/Kolkata' },
  );
}

browserTest('with a fixed offset, days keep their names across a change of the clocks', async ({ page, server }) => {
  await server.import('clicks', [{ time: '2025-01-15T12:00:00Z', shortCode: 'menu' }]);
  await page.clock.setFixedTime('2025-07-01T12:00:00Z');
  await reportZone(page, 'Europe/Newly_Founded');
  await page.goto('/-/#/statistics?from=2025-01-10&to=2025-01-20');
  await page.reload();
  await page.getByLabel(/10\s–\s20 Jan 2025.*15 Jan 2025/).waitFor();
});
