// Tests sharing the statistics of a link or a tag through a read-only URL.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, TIMEOUT_MILLIS } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests({
  async prepare(server) {
    const longUrl = 'https://example.org/';
    await server.add(
      { longUrl, shortCode: 'menu', title: 'Lunch menu', tags: ['food'] },
      { longUrl, shortCode: 'secret' },
    );
    const click = (/** @type {string} */ shortCode, /** @type {number} */ daysAgo, /** @type {string} */ country) => ({
      time: new Date(Date.now() - daysAgo * 86_400_000).toISOString(),
      shortCode,
      country,
      referrer: 't.co',
    });
    await server.import('clicks', [
      click('menu', 2, 'DE'),
      click('menu', 10, 'FR'),
      click('menu', 45, 'FR'),
      click('secret', 2, 'DE'),
    ]);
  },
});

const hasClicks = (/** @type {Page} */ page, /** @type {string} */ count) =>
  page.locator('.figures div', { hasText: 'Clicks' }).getByText(count, { exact: true }).waitFor();

/** Opens the Share dialog, creates a read-only URL, and returns it. */
async function createUrl(/** @type {Page} */ page) {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByText('What readers see').click();
  await page.getByRole('dialog').getByText('They cannot see individual clicks').waitFor();
  await page.getByRole('button', { name: 'Create URL' }).click();
  return page.getByLabel('Read-only URL').inputValue();
}

browserTest("a link's totals can be read without a session until the URL is revoked", async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/-/#/link?code=menu');
  const url = await createUrl(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Copy' }).click();
  await page.getByRole('dialog').getByText('URL copied').waitFor();
  await eventually(() => page.evaluate(() => navigator.clipboard.readText()), url);

  // The reader has a context of its own, because the dashboard would lock itself if it lost its cookies.
  const browser = page.context().browser();
  assert.ok(browser);
  const reader = await browser.newPage({ locale: 'en-GB', timezoneId: 'Europe/Berlin' });
  reader.setDefaultTimeout(TIMEOUT_MILLIS);
  await reader.goto(`${url}&country=DE&interval=hour`);
  await reader.getByRole('heading', { name: 'Lunch menu' }).waitFor();
  await hasClicks(reader, '2');
  await reader.getByRole('img', { name: 'World map' }).waitFor();
  await reader.getByRole('region', { name: 'Countries' }).getByText('France').waitFor();
  await reader.locator('.legend > span').nth(1).waitFor();
  assert.equal(await reader.locator('a, .breakdowns li button, #single-clicks, #statistics-menu').count(), 0);
  await reader.getByLabel('Period').selectOption('Last 7 days');
  await hasClicks(reader, '1');

  await page.getByRole('button', { name: 'Revoke' }).click();
  await page.getByRole('dialog', { name: 'Revoke this URL?' }).getByRole('button', { name: 'Revoke' }).click();
  await page.getByText('URL revoked').waitFor();
  await reader.getByLabel('Period').selectOption('Last 90 days');
  await reader.getByRole('heading', { name: 'These statistics are not available' }).waitFor();
  await reader.reload();
  await reader.getByRole('heading', { name: 'These statistics are not available' }).waitFor();
  await reader.close();
});

browserTest('a shared tag lists only its own links', async ({ page }) => {
  await page.goto('/-/#/statistics?tag=food');
  const url = await createUrl(page);
  await page.goto('about:blank');
  await page.context().clearCookies();
  await page.goto(url);
  await page.getByRole('heading', { name: 'Links tagged “food”' }).waitFor();
  const links = page.getByRole('region', { name: 'Top links' });
  await links.getByText('Lunch menu menu').waitFor();
  await eventually(() => links.getByRole('listitem').count(), 1);
  assert.equal(await page.getByRole('link').count(), 0);
  await page.getByRole('button', { name: 'Channels' }).click();
  await page.getByText('Social').waitFor();
});

browserTest('a share opens on fixed dates, and the dialog says that filters are not shared', async ({ page }) => {
  await page.goto('/-/#/link?code=secret&from=2025-03-01&to=2025-03-31&country=DE');
  const url = await createUrl(page);
  await page.getByRole('button', { name: 'New URL' }).click();
  await page.getByText('Your other filters are not shared').waitFor();
  await page.goto('about:blank');
  await page.goto(url);
  await eventually(() => page.getByLabel('End date').inputValue(), '2025-03-31');
});

browserTest(
  "today is the current date in the share's time zone",
  async ({ page, server }) => {
    // The shared statistics use this time zone, which is 25 hours ahead of the browser's. The two dates therefore
    // always differ, and the test fails if the page uses the browser's date.
    const zone = 'Pacific/Kiritimati';
    const now = new Date();
    const today = now.toLocaleDateString('sv', { timeZone: zone });
    await page.clock.setFixedTime(now);
    await page.goto((await server.call('POST', 'shares', { shortCode: 'secret', zone })).url);
    await page.getByLabel('Period').selectOption('Today');
    await page.getByLabel('Period').selectOption('Custom range');
    await eventually(() => page.getByLabel('Start date').inputValue(), today);
  },
  { signedIn: false, timezoneId: 'Pacific/Pago_Pago' },
);

browserTest(
  'Share asks what to share when all links are shown, and tells a read-only key why it cannot share',
  async ({ page, server }) => {
    const share = page.getByRole('button', { name: 'Share', exact: true });
    await page.goto('/-/#/statistics');
    await share.click();
    await page.getByRole('option', { name: 'Lunch menu' }).waitFor();
    assert.deepEqual(await axeViolations(page), []);
    await page.getByRole('option', { name: 'food Tag' }).click();
    await page.getByRole('dialog').getByText('Tag: food').waitFor();
    const { secret } = await server.call('POST', 'secrets', { name: 'reader', scopes: ['read'] });
    await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret } });
    await page.goto('/-/#/statistics?tag=food');
    await page.reload();
    await hasClicks(page, '2');
    await share.click();
    await page.getByRole('dialog').getByText('You have read-only access').waitFor();
  },
);

browserTest('a shared month keeps its dates, unless the user chooses a moving period', async ({ page, server }) => {
  await server.add({ longUrl: 'https://example.org/', shortCode: 'monthly' });
  await page.clock.setFixedTime('2025-12-15T12:00:00Z');
  await page.goto('/-/#/link?code=monthly&period=month');
  const url = await createUrl(page);
  await page.getByRole('button', { name: 'New URL' }).click();
  await page.getByLabel('Default period').selectOption('This month (moving)');
  await page.getByRole('button', { name: 'Create URL' }).click();
  await page.getByRole('listitem').getByText('This month (moving)').waitFor();

  await page.clock.setFixedTime('2026-01-04T12:00:00Z');
  await page.goto('about:blank');
  await page.goto(url);
  await eventually(() => page.getByLabel('Start date').inputValue(), '2025-12-01');
  await eventually(() => page.getByLabel('End date').inputValue(), '2025-12-31');
});

browserTest('a domain is shared with a password, which the reader enters once', async ({ page }) => {
  await page.goto('/-/#/statistics?domain=DEFAULT');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByLabel('Password (optional)').fill('grün 100%');
  await page.getByRole('button', { name: 'Create URL' }).click();
  const url = await page.getByLabel('Read-only URL').inputValue();
  assert.doesNotMatch(await page.getByRole('dialog').innerText(), /Anyone/);
  await page.goto('/-/#/settings?part=shares');
  await page.getByRole('listitem').getByText('Password protected').waitFor();

  await page.goto('about:blank');
  await page.context().clearCookies();
  await page.goto(url);
  await page.getByLabel('Password').fill('wrong');
  await page.getByRole('button', { name: 'View statistics' }).click();
  await page.getByText('The password is incorrect.').waitFor();
  await page.getByLabel('Password').fill('grün 100%');
  await page.getByRole('button', { name: 'View statistics' }).click();
  await page.getByRole('heading', { name: 'Links on' }).waitFor();
  await hasClicks(page, '3');
  await page.getByLabel('Period').selectOption('Last 90 days');
  await hasClicks(page, '4');
  await page.reload();
  await hasClicks(page, '4');
});

browserTest('an existing URL and the form for a new one are never shown together', async ({ page, server }) => {
  await server.add({ longUrl: 'https://example.org/', shortCode: 'open' });
  await server.call('POST', 'shares', { shortCode: 'open' });
  const [url, password] = [page.getByLabel('Read-only URL'), page.getByLabel('Password (optional)')];
  await page.goto('/-/#/link?code=open');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await url.waitFor();
  assert.equal(await password.count(), 0);
  await page.getByRole('button', { name: 'New URL' }).click();
  await password.waitFor();
  assert.equal(await url.count(), 0);
  assert.deepEqual(await axeViolations(page), []);
  await page.getByRole('button', { name: 'Cancel' }).click();
  await url.waitFor();
});

browserTest('a member is told why a campaign cannot be shared', async ({ page }) => {
  await page.route(/v1\/session$/, async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), changesOnlyOwnLinks: true } }),
  );
  await page.goto('/-/#/statistics?utmCampaign=spring');
  await page.reload();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('dialog').getByText('Members can share only their own links').waitFor();
});

browserTest('the settings show who owns a share, and whether it is inactive', async ({ page, server }) => {
  await server.add({ longUrl: 'https://example.org/', shortCode: 'gone' });
  const { createdByName } = await server.call('POST', 'shares', { shortCode: 'gone' });
  await server.call('DELETE', 'links/gone?release=true');
  await page.goto('/-/#/settings?part=shares');
  const share = page.getByRole('listitem').filter({ hasText: 'gone' });
  await share.getByText('Inactive').waitFor();
  await share.getByText(`Owner: ${createdByName}`).waitFor();
});
