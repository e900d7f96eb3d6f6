// Tests a server on the public internet: management from listed networks only, and anonymous links.

import assert from 'node:assert/strict';
import { browserTests, eventually } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';

const browserTest = browserTests({
  flags: ['-management-allow', '127.0.0.1', '-trust-proxy', '127.0.0.1', '-add', 'open'],
  prepare: (server) => server.add({ longUrl: 'https://example.org/', shortCode: 'menu', title: 'Lunch menu' }),
});

browserTest('a visitor from another network can read a share, but gets no dashboard', async ({ page, server }) => {
  const { url } = await server.call('POST', 'shares', { shortCode: 'menu' });
  const browser = page.context().browser();
  assert.ok(browser);
  const reader = await browser.newPage({ extraHTTPHeaders: { 'X-Forwarded-For': '203.0.113.9' } });
  try {
    await reader.goto(url);
    await reader.getByRole('heading', { name: 'Lunch menu' }).waitFor();
    await reader.goto(`${server.url}/-/#/links`);
    await reader.getByText('The dashboard is not available from your network').waitFor();
    assert.match(await reader.title(), /^Page not found/);
    assert.equal(await reader.locator('input').count(), 0);
  } finally {
    await reader.close();
  }
});

browserTest('anonymous links can be listed and disabled together', async ({ page, server }) => {
  for (const code of ['spam1', 'spam2']) {
    assert.ok((await fetch(`${server.url}/add?url=https://spam.example/&code=${code}`)).ok);
  }
  await page.getByRole('button', { name: 'Filter' }).click();
  await page.getByLabel('Only anonymous links').check();
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'spam2' }).first().waitFor();
  await page.locator('#select-all').check();
  await chooseForSelection(page, 'More', 'Disable');
  const states = async () =>
    Object.fromEntries(
      (await server.call('GET', 'links')).links.map((/** @type {Api.Link} */ link) => [link.shortCode, link.enabled]),
    );
  await eventually(states, { menu: true, spam1: false, spam2: false });
});

browserTest('a reported URL finds the links to its site, also archived ones', async ({ page, server }) => {
  const hidden = { longUrl: 'https://example.org/', expiredUrl: 'https://www.späm.example/', archived: true };
  await server.call('POST', 'links', { shortCode: 'poster', ...hidden });
  await page.getByRole('button', { name: 'Filter' }).click();
  await page.getByLabel('Destination host').fill('https://Späm.example/win?prize=1');
  await page.keyboard.press('Enter');
  await page.getByText('Destination host: späm.example').waitFor();
  await page.getByRole('link', { name: 'poster' }).first().waitFor();
  assert.equal(await page.getByRole('link', { name: 'menu' }).count(), 0);
});
