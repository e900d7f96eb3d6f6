// Tests what the dashboard says before and after a change to the domains.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('./support/browser.js').Page} Page */

const browserTest = browserTests({ prepare: (server) => server.add({ longUrl: 'https://example.org/flyer' }) });

const press = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('dialog').last().getByRole('button', { name, exact: true }).click();

async function add(/** @type {Page} */ page, /** @type {string} */ name) {
  await page.goto('/-/#/settings?part=domains&new=true');
  await page.getByLabel('Domain', { exact: true }).fill(name);
  await press(page, 'Add domain');
}

browserTest(
  'while -host is local, the checklist and a new domain lead to -host without a warning',
  async ({ page, server }) => {
    await add(page, 'shop.example');
    await page.getByRole('heading', { name: 'Set up shop.example' }).waitFor();
    assert.equal((await server.call('GET', 'domains/shop.example')).useDefaultLinks, false);
    assert.doesNotMatch(await page.getByRole('dialog').innerText(), /-host|public/);
    await press(page, 'Set up default domain');
    await page.getByText('-host https://go.example.com').waitFor();
    assert.equal(await page.locator('.toast').count(), 0);

    await page.goto('about:blank');
    await page.goto((await server.call('POST', 'sign-in-links')).url);
    await page.getByText('Your default domain is still').waitFor();
    await page.getByRole('button', { name: 'Set up default domain' }).click();
    await page.getByRole('dialog').getByLabel('Domain', { exact: true }).fill('https://Main.example/');
    await page.getByText('-host https://main.example').waitFor();
    assert.deepEqual(await axeViolations(page), []);
  },
);

browserTest(
  'a public server warns before the default domain’s links stop working on a host',
  async ({ page, server }) => {
    const json = { ...(await server.call('GET', 'server')), baseUrl: 'https://main.example' };
    await page.route('**/api/v1/server', (route) => route.fulfill({ json }));
    await page.goto('/-/#/settings?part=domains');
    await page.getByText('main.example').waitFor();
    await page.getByRole('button', { name: 'Add domain' }).click();
    await page.getByLabel('Domain', { exact: true }).fill('old.example');
    await page.getByLabel('Root redirect').fill('https://example.org/home');
    assert.deepEqual(await axeViolations(page), []);
    assert.equal(await page.getByLabel('Also serve the links of').isChecked(), false);
    await page.getByLabel('Also serve the links of').check();
    await press(page, 'Add domain');
    await page.getByRole('link', { name: 'https://old.example/' }).waitFor();
    assert.deepEqual(await axeViolations(page), []);
    assert.equal((await server.call('GET', 'domains/old.example')).useDefaultLinks, true);
    await page.getByText('Also serves the links of').waitFor();
    await page.getByText('The root URL redirects to example.org/home').waitFor();

    await page.goto('/-/#/settings?part=domains&domain=DEFAULT');
    await page.getByLabel('Private domain').check();
    await press(page, 'Save');
    await page.getByText('will not work on old.example').waitFor();

    await page.goto('/-/#/settings?part=domains&domain=old.example');
    await page.getByLabel('Also serve the links of').uncheck();
    await press(page, 'Save');
    await press(page, 'No, continue');
    await page.getByText('old.example saved.').waitFor();
    assert.equal(await page.locator('.toast').count(), 1);
  },
);

browserTest('a private domain gets case-insensitive codes, unless the user has chosen', async ({ page, server }) => {
  await page.goto('/-/#/settings?part=domains&new=true');
  const box = page.getByLabel('Case-sensitive');
  await page.getByLabel('Private domain').check();
  await eventually(() => box.isChecked(), false);
  await box.check();
  await page.getByLabel('Private domain').uncheck();
  await page.getByLabel('Private domain').check();
  await page.getByLabel('Domain', { exact: true }).fill('go');
  await press(page, 'Add domain');
  await page.getByRole('heading', { name: 'Set up go' }).waitFor();
  assert.equal((await server.call('GET', 'domains/go')).caseSensitive, true);
});

browserTest('adding the www. name of a domain with links asks first', async ({ page, server }) => {
  const { name } = await server.call('POST', 'domains', { name: 'zürich.example' });
  await server.add({ longUrl: 'https://example.org/', domain: name });
  await add(page, 'WWW.Zürich.example');
  await page.getByText('the links of zürich.example will not work on www.zürich.example').waitFor();
});

browserTest('a www. name keeps serving the default domain’s links', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'both.example', useDefaultLinks: true });
  await page.goto('/-/#/settings?part=domains&new=true');
  await page.getByLabel('Domain', { exact: true }).pressSequentially('www.both.example\n');
  await page.getByRole('heading', { name: 'Set up www.both.example' }).waitFor();
  assert.equal((await server.call('GET', 'domains/www.both.example')).useDefaultLinks, true);
});

browserTest('a CNAME record has an alternative, because the domain may be an apex', async ({ page }) => {
  await page.route('**/api/v1/server', async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), baseUrl: 'https://go.example.org' } }),
  );
  await page.reload();
  await add(page, 'brand.co.uk');
  await page.getByText('CNAME', { exact: true }).waitFor();
  await page.getByText('add an A record with the IP address of go.example.org instead').waitFor();
});

browserTest('the list shows when the expired links of a domain are trashed', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'brief.example', expiredDays: 30 });
  await server.call('POST', 'domains', { name: 'lasting.example', expiredDays: 0 });
  await page.goto('/-/#/settings?part=domains');
  const row = (/** @type {string} */ hasText) => page.getByRole('listitem').filter({ hasText });
  await row('brief.example').getByText('Expired links are trashed after 30 days').waitFor();
  await row('lasting.example').getByText('Expired links are kept').waitFor();
});
