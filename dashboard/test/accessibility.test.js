// Checks every view against WCAG 2.2 with axe: on a wide screen in light mode, and on a narrow one in dark mode.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { openSections } from './support/menus.js';
import { addSample } from './support/sample.js';

/** The URL fragment of each view, and a selector that matches once the view has loaded. */
const VIEWS = {
  '#/': '.link-rows li',
  '#/links?tag=print&search=menu': '.chip',
  '#/links?search=nothing-like-this': '.state strong',
  '#/links?new=true&code=my%20link': 'dialog [aria-invalid=true]',
  '#/links?state=binned': '.notice',
  '#/link?code=menu': '.breakdowns',
  '#/link?code=menu&tab=edit': '#link-shortCode',
  '#/link?code=menu&tab=rules': '.rule',
  '#/link?code=menu&tab=qr': '.qr-preview img',
  '#/link?code=menu&tab=history': '.history li',
  '#/link?code=none': '.state a',
  '#/links?duplicate=menu': '#new-submit',
  '#/statistics': '.world-map svg',
  '#/statistics?compare=code%3Dmenu&compare=code%3Dnone': 'table',
  '#/statistics?orphans=true': '.breakdowns li .button',
  '#/shared?token=revoked': '.state h1',
  '#/moving': '.items li',
  '#/settings': '#sessions',
  '#/settings?part=secrets&new=true': 'dialog',
  '#/settings?part=domains&new=true': 'dialog',
  '#/settings?part=users': '#first-user',
  '#/settings?part=tags': '.items .tag',
  '#/settings?part=utm': '#add-item',
  '#/settings?part=shares': '.items li',
  '#/settings?part=server': '.items li',
  '#/nowhere': '.state strong',
};

let sharedHash = '';

const browserTest = browserTests({
  async prepare(server) {
    await addSample(server);
    await server.click('unknown');
    await server.call('PATCH', 'links/menu', {
      rules: [{ longUrl: 'https://example.com/de', conditions: [{ type: 'country', value: 'DE' }] }],
    });
    await server.call('PUT', 'utm-templates/Poster', { source: 'poster' });
    sharedHash = new URL((await server.call('POST', 'shares', { tag: 'print' })).url).hash;
  },
});

for (const [look, options] of /** @type {const} */ ([
  ['wide and light', { colorScheme: 'light', viewport: { width: 1200, height: 900 } }],
  ['narrow and dark', { colorScheme: 'dark', viewport: { width: 390, height: 844 } }],
])) {
  browserTest(
    `axe-core finds nothing: ${look}`,
    async ({ page }) => {
      const found = [];
      for (const [hash, loaded] of Object.entries({ ...VIEWS, [sharedHash]: '.world-map svg' })) {
        await page.goto(`/-/${hash}`);
        await page.locator(loaded).filter({ visible: true }).first().waitFor();
        await eventually(() => page.locator('.spinner, [aria-busy=true]').filter({ visible: true }).count(), 0);
        await openSections(page);
        found.push(...(await axeViolations(page)).map((error) => `${hash}: ${error}`));
      }
      assert.deepEqual(found, []);
    },
    options,
  );
}

browserTest(
  'axe-core finds nothing on the sign-in page',
  async ({ page }) => {
    await page.goto('/-/');
    await page.getByLabel('API key').waitFor();
    assert.deepEqual(await axeViolations(page), []);
  },
  { signedIn: false },
);
