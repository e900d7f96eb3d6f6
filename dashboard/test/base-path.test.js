// Tests a server that runs under a base path, such as /tools/s, instead of at the root of its host. Any request outside
// that path fails the test.

import assert from 'node:assert/strict';
import { browserTests } from './support/browser.js';

const browserTest = browserTests({
  basePath: '/tools/s',
  prepare: (server) => server.add({ longUrl: 'https://example.org/', shortCode: 'locked', password: 'open sesame' }),
});

browserTest(
  'the main flows stay below the base path',
  async ({ page, server }) => {
    const dialog = page.getByRole('dialog');
    const prefix = server.url.replace('http://', '');
    await page.goto((await server.call('POST', 'sign-in-links')).url);
    await page.getByRole('heading', { name: 'Links' }).waitFor();
    assert.deepEqual(
      (await page.context().cookies()).map(({ path }) => path),
      ['/tools/s'],
    );

    // A URL on the same host but outside the base path does not belong to Goto, so it can be shortened.
    const target = new URL('/shop', server.url).href;
    await page.goto(`${server.url}/-/?url=${encodeURIComponent(target)}`);
    await dialog.locator('#new-shortCode').fill('s');
    await dialog.getByText(`${prefix}/s`, { exact: true }).waitFor();
    await dialog.getByRole('button', { name: 'Create link' }).click();
    await page.getByRole('region', { name: 'Just created' }).getByText(`${server.url}/s`).waitFor();
    await page.locator('.row-name', { hasText: 'locked' }).waitFor();

    await page.goto(`${server.url}/-/#/link?code=s`);
    await page.getByRole('heading', { name: `${prefix}/s` }).waitFor();
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await page.getByRole('button', { name: 'Create URL' }).click();
    const shared = await page.getByLabel('Read-only URL').inputValue();
    await page.keyboard.press('Escape');

    for (const [navigation = '', view = ''] of [
      ['Sections', 'Statistics'],
      ['Sections', 'Settings'],
      ['Settings', 'Import & export'],
    ]) {
      await page.getByRole('navigation', { name: navigation }).getByRole('link', { name: view, exact: true }).click();
      await page.getByRole('heading', { name: view, level: 1 }).waitFor();
    }
    const browser = await page.context().newCDPSession(page);
    assert.deepEqual((await browser.send('Page.getAppManifest')).errors, []);

    await page.goto(server.url);
    await page.getByRole('heading', { name: 'Find a link' }).waitFor();
    await page
      .getByRole('link', { name: /^locked/ })
      .and(page.locator(`[href="${server.url}/locked"]`))
      .waitFor();

    await page.goto(`${server.url}/add`);
    await page.getByLabel('Long URL').fill('https://example.org/form');
    await page.getByRole('button', { name: 'Shorten' }).click();
    await page.getByRole('link', { name: `${server.url}/` }).waitFor();
    await page.getByRole('link', { name: 'Open the dashboard' }).click();
    await page.getByRole('button', { name: 'Account:' }).click();
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
    await page.getByLabel('API key').waitFor();

    await page.goto(`${server.url}/locked+`);
    await page.getByLabel('Password').fill('open sesame');
    await page.keyboard.press('Enter');
    await page.getByText(`${server.url}/locked`).waitFor();

    await page.goto(shared);
    await page.getByRole('heading', { name: `${prefix}/s` }).waitFor();

    await page.goto(`${server.url}/-/api`);
    await page.getByText(`${server.url}/-/api/v1`).first().waitFor({ state: 'attached' });
    await page.locator('.opblock').first().waitFor();
  },
  { signedIn: false },
);
