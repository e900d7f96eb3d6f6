// Checks the size of the first page load, and that the page preloads the session and every script that it needs.

import assert from 'node:assert/strict';
import { browserTests } from './support/browser.js';

const BYTES_MAX = 120 * 1024;

const browserTest = browserTests();

browserTest(
  'the first load is small, and preloads every script',
  async ({ page }) => {
    await page.goto('/-/');
    await page.getByLabel('API key').waitFor();
    const { bytes, scripts, announced } = await page.evaluate(() => {
      const entries = /** @type {PerformanceResourceTiming[]} */ ([
        ...performance.getEntriesByType('navigation'),
        ...performance.getEntriesByType('resource'),
      ]);
      const links = /** @type {NodeListOf<HTMLLinkElement>} */ (document.querySelectorAll('link[rel=modulepreload]'));
      return {
        bytes: entries.reduce((sum, entry) => sum + entry.encodedBodySize, 0),
        scripts: entries.map((entry) => entry.name).filter((name) => name.endsWith('.js')),
        announced: [...links].map((link) => link.href),
      };
    });
    assert.ok(bytes <= BYTES_MAX, `${bytes} bytes`);
    assert.deepEqual([...new Set(scripts)].sort(), [...announced].sort());
  },
  { signedIn: false },
);

browserTest('the dashboard uses the session that the page has preloaded', async ({ page }) => {
  const initiators = await page.evaluate(() =>
    /** @type {PerformanceResourceTiming[]} */ (performance.getEntriesByType('resource'))
      .filter((entry) => entry.name.endsWith('/session'))
      .map((entry) => entry.initiatorType),
  );
  assert.deepEqual(initiators, ['link']);
});
