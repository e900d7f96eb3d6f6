// Tests users who are limited to domains.

import assert from 'node:assert/strict';
import { browserTests, eventually } from './support/browser.js';

const browserTest = browserTests({
  async prepare(server) {
    for (const name of ['ours', 'rival', 'also-gone']) {
      await server.call('POST', 'domains', { name: `${name}.example` });
    }
    for (const name of ['ours', 'rival']) {
      await server.add({ shortCode: name, domain: `${name}.example`, longUrl: `https://${name}.test/`, tags: [name] });
      const time = new Date(Date.now() - 86_400_000).toISOString();
      await server.import('clicks', [{ time, shortCode: name, domain: `${name}.example`, utmCampaign: 'launch' }]);
    }
  },
});

browserTest('an admin restricts a user to domains, and lifts the restriction', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  const row = page.getByRole('listitem').filter({ hasText: 'bea@example.org' });
  await page.goto('/-/#/settings?part=users');
  await page.getByRole('button', { name: 'Invite user' }).click();
  await dialog.getByLabel('Name', { exact: true }).fill('Bea');
  await dialog.getByLabel('Email').fill('bea@example.org');
  await dialog.getByLabel('ours.example').check();
  await dialog.getByRole('button', { name: 'Create invitation' }).click();
  await row.getByText('Only links on ours.example').waitFor();

  await page.getByRole('button', { name: 'Actions for Bea' }).click();
  await page.getByRole('menuitem', { name: 'Edit' }).click();
  await dialog.getByRole('radio', { name: /^Admin/ }).check();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.getByText(/cannot be set for an admin/i).waitFor();
  await dialog.getByLabel('ours.example').uncheck();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await row.getByText('Admin', { exact: true }).waitFor();
  await eventually(() => row.getByText('Only links on').count(), 0);
});

browserTest('a share of a tag keeps the domain filter, and can cover further domains', async ({ page, server }) => {
  await page.goto('/-/#/statistics?tag=ours&domain=ours.example');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('dialog').getByLabel('rival.example').check();
  await page.getByRole('button', { name: 'Create URL' }).click();
  await page.getByRole('dialog').getByText('ours.example, rival.example').waitFor();
  const [share] = (await server.call('GET', 'shares')).shares;
  assert.deepEqual([share.tag, share.domains], ['ours', ['ours.example', 'rival.example']]);

  await page.keyboard.press('Escape');
  await page.goto('/-/#/settings?part=shares');
  await page.getByText('Only links on ours.example or rival.example').waitFor();
});

browserTest(
  'a limited editor works in their own domain, and sees no other',
  async ({ page, server }) => {
    const domains = ['also-gone.example', 'ours.example'];
    const user = await server.call('POST', 'users', { name: 'Ada', email: 'ada@example.org', role: 'editor', domains });
    await server.call('DELETE', 'domains/also-gone.example');
    const invitation = new URLSearchParams(new URL(user.invitationUrl).hash.slice(1)).get('invitation');
    await page.request.post('/-/api/v1/session', {
      headers: { Origin: server.url },
      data: { invitation, password: 'a long passphrase' },
    });
    /** @type {string[]} */
    const failures = [];
    // The create dialog checks that its code is free, which returns 404.
    page.on(
      'response',
      (response) =>
        response.status() >= 400 && !response.url().includes('links/fresh') && failures.push(response.url()),
    );

    await page.goto('/-/#/links');
    await page.getByRole('link', { name: 'ours.example/ours' }).waitFor();
    assert.equal(await page.getByRole('combobox', { name: 'Domain' }).count(), 0);

    await page.goto('/-/#/home?search=fresh');
    await page.getByRole('link', { name: /ours.example.fresh/ }).click();
    await eventually(() => page.locator('#new-domain option').allTextContents(), ['ours.example']);
    await page.keyboard.press('Escape');

    await page.goto('/-/#/statistics');
    await page.getByLabel('Clicks on').click();
    await page.getByRole('option', { name: 'ours Tag' }).waitFor();
    assert.doesNotMatch(await page.content(), /rival/);
    await page.getByRole('button', { name: 'Share' }).click();
    const offers = page.getByRole('dialog').getByRole('option');
    await eventually(
      async () => (await offers.allTextContents()).map((text) => text.trim()),
      ['All links', 'ours.example Domain', 'launch Campaign', 'ours Tag', 'ours.example/ours'],
    );
    await offers.getByText('launch').click();
    await page.getByRole('button', { name: 'Create URL' }).click();
    await page.getByLabel('Read-only URL').waitFor();
    assert.deepEqual((await server.call('GET', 'shares?utmCampaign=launch')).shares[0].domains, ['ours.example']);
    await page.keyboard.press('Escape');

    await page.goto('/-/#/settings');
    await page.getByText(/Only links on .*ours.example/).waitFor();
    assert.deepEqual(failures, []);
  },
  { signedIn: false },
);
