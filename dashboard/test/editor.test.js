// Tests what the link form does wherever it appears.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { chooseForSelection, toggleSection } from './support/menus.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests();

const field = (/** @type {Page} */ page, /** @type {string} */ label) => page.getByLabel(label, { exact: true });

async function save(/** @type {Page} */ page) {
  const sent = page.waitForRequest((request) => request.method() === 'PATCH');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.locator('.save-bar').waitFor({ state: 'hidden' });
  return (await sent).postDataJSON();
}

browserTest(
  'a taken code links to its link only for a user who may see it, and has no QR code',
  async ({ page, server }) => {
    await server.add(
      ...['mine', 'live', 'trashed'].map((shortCode) => ({ shortCode, longUrl: 'https://a.example/', tags: ['ours'] })),
      { shortCode: 'hidden', longUrl: 'https://a.example/' },
    );
    await server.call('DELETE', 'links/trashed');
    const { secret } = await server.call('POST', 'secrets', {
      name: 'team',
      scopes: ['create', 'read', 'write'],
      tags: ['ours'],
    });
    await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret } });
    await page.reload();
    const view = page.getByRole('link', { name: 'View link' });
    const check = async (/** @type {string} */ label, qrCodes = 0) => {
      await field(page, label).fill('hidden');
      await page.getByText('already in use').waitFor();
      assert.deepEqual([await view.count(), await page.locator('.qr-draft img').count()], [0, qrCodes]);
      for (const code of ['live', 'trashed']) {
        await field(page, label).fill(code);
        await view.and(page.locator(`[href*="code=${code}"]`)).waitFor();
      }
    };
    await page.goto('/-/#/links?new=true');
    await check('Short code');
    assert.deepEqual(await axeViolations(page), []);
    await view.click();
    await page.getByText('This link is in the trash.').waitFor();

    await page.goto('/-/#/link?code=mine&tab=edit');
    await check('Short code');
    await field(page, 'Short code').fill('mine');
    await page.getByRole('button', { name: 'Add short link' }).click();
    await check('New short code', 1);
  },
);

browserTest(
  'one option gives each variant its own utm_content for as long as the test runs',
  async ({ page, server }) => {
    const option = field(page, 'Give each variant its own utm_content');
    const stored = async () => {
      /** @type {Api.Link} */
      const link = await server.call('GET', 'links/split');
      return [link, ...link.rules].map(({ longUrl }) => longUrl.replace(/https:\/\/|example\/\?utm_content=/g, ''));
    };
    await page.goto('/-/#/links?new=true&code=split');
    await field(page, 'Destination URL').fill('https://a.example/?utm_content=ad');
    await toggleSection(page, 'Rules');
    await page.getByRole('button', { name: 'Add A/B test' }).click();
    await field(page, 'Variant B').fill('https://b.example/');
    await option.check();
    await page.locator('#new-submit').click();
    await page.getByRole('region', { name: 'Just created' }).waitFor();
    assert.deepEqual(await stored(), ['a.ad-variant-a', 'b.ad-variant-b']);

    const { rules } = await server.call('GET', 'links/split');
    const app = { longUrl: 'https://app.example/', conditions: [{ type: 'device', value: 'ios' }] };
    await server.call('PATCH', 'links/split', { rules: [app, ...rules] });
    await page.goto('/-/#/link?code=split&tab=edit');
    await field(page, 'Title').fill('Split');
    assert.deepEqual(await save(page), { title: 'Split' });
    await field(page, 'Content').fill('top');
    await save(page);
    assert.deepEqual(await stored(), ['a.top-variant-a', 'app.top', 'b.top-variant-b']);

    await page.getByRole('link', { name: 'Redirect rules' }).click();
    await option.uncheck();
    await save(page);
    assert.deepEqual(await stored(), ['a.top', 'app.top', 'b.top']);
    await option.check();
    await save(page);
    await page.getByRole('button', { name: 'Keep this variant' }).last().click();
    await save(page);
    assert.deepEqual(await stored(), ['b.top', 'app.top']);
  },
);

browserTest('a date without a time expires at the end of that day', async ({ page, server }) => {
  await server.add({ shortCode: 'day', longUrl: 'https://a.example/' });
  await page.goto('/-/#/link?code=day&tab=edit');
  await toggleSection(page, 'Schedule');
  await field(page, 'Starts').and(page.locator(':focus')).waitFor();
  await field(page, 'Expires').pressSequentially('07072099');
  assert.deepEqual(await save(page), { validUntil: '2099-07-07T21:59:59.000Z' });
});

browserTest('a selection gets a destination after expiry, which the heading shows', async ({ page, server }) => {
  await server.add(
    { shortCode: 'end1', longUrl: 'https://a.example/', tags: ['end'], expiredUrl: 'https://own.example/' },
    { shortCode: 'end2', longUrl: 'https://a.example/', tags: ['end'] },
  );
  const stored = async () =>
    (await server.call('GET', 'links?tag=end&order=oldest')).links.map(
      (/** @type {Api.Link} */ link) => `${link.state} ${link.expiredUrl}`,
    );
  await page.goto('/-/#/links?tag=end');
  await eventually(() => page.getByRole('checkbox', { name: /^Select .*end\d/ }).count(), 2);
  await page.locator('#select-all').check();
  await chooseForSelection(page, 'Edit', 'Set expiration');
  await page.getByRole('button', { name: 'Save' }).click();
  await eventually(stored, ['expired https://own.example/', 'expired null']);

  await chooseForSelection(page, 'Edit', 'Set expiration');
  await field(page, 'Destination after expiry or limit').fill('after.example/');
  await page.getByRole('button', { name: 'Save' }).click();
  await eventually(stored, ['expired https://after.example/', 'expired https://after.example/']);
  await page.goto('/-/#/link?code=end2');
  await page.locator('.link-head').getByRole('link', { name: 'after.example' }).waitFor();
});
