// Tests the button that keeps email scanners from using up a one-time link, and the settings that are preselected.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after } from 'node:test';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { doubleClick } from './support/double-click.js';

const browserTest = browserTests();

const site = createServer((request, response) =>
  response.setHeader('Content-Type', 'text/html').end(`<h1>${request.url}</h1>`),
).listen(0, '127.0.0.1');
await once(site, 'listening');
after(() => void site.close());
const SITE = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (site.address()).port}`;

browserTest(
  'only the button uses the visit of a new one-time link',
  async ({ page, server }) => {
    const dialog = page.getByRole('dialog');
    await page.getByRole('main').getByRole('button', { name: 'Create link' }).click();
    await dialog.getByLabel('Destination URL', { exact: true }).fill(`${SITE}/ticket`);
    await dialog.getByLabel('Short code', { exact: true }).fill('ticket');
    await dialog.getByRole('button', { name: 'Schedule' }).click();
    await dialog.getByLabel('Visit limit').fill('1');
    await dialog.getByLabel('Destination after expiry').fill(`${SITE}/over`);
    await dialog.getByRole('button', { name: 'Create link', exact: true }).click();
    await page.getByRole('region', { name: 'Just created' }).waitFor();

    await page.goto(`${server.url}/ticket`);
    await page.reload();
    assert.deepEqual(await axeViolations(page), []);
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByRole('heading', { name: '/ticket', exact: true }).waitFor();

    await page.goto(`${server.url}/ticket`);
    await page.getByRole('heading', { name: '/over' }).waitFor();
  },
  { hosts: ['127.0.0.1'] },
);

browserTest(
  'a double click opens a one-time link',
  async ({ page, server }) => {
    await server.add({ shortCode: 'twice', longUrl: `${SITE}/prize`, maxVisits: 1, confirmVisit: true });
    await page.goto(`${server.url}/twice`);
    await doubleClick(page.getByRole('button', { name: 'Continue' }), '**/twice');
    await page.getByRole('heading', { name: '/prize' }).waitFor();
  },
  { hosts: ['127.0.0.1'] },
);

browserTest(
  'Back leads from the destination to the password form, also after a wrong password or a preview',
  async ({ page, server }) => {
    await server.add({ shortCode: 'locked', longUrl: `${SITE}/inside`, password: 'open sesame' });
    const enter = async (/** @type {string} */ password) => {
      await page.getByLabel('Password').fill(password);
      await page.getByRole('button', { name: 'Continue' }).click();
    };
    const returnsToForm = async () => {
      await page.getByRole('heading', { name: '/inside' }).waitFor();
      await page.goBack();
      assert.equal(await page.getByLabel('Password').inputValue(), '');
    };

    await page.goto(`${server.url}/locked`);
    await enter('wrong');
    await page.getByText('The password is incorrect').waitFor();
    await page.waitForLoadState();
    await enter('open sesame');
    await returnsToForm();

    await page.goto(`${server.url}/locked+`);
    await enter('open sesame');
    await page.getByRole('link', { name: 'Open link' }).waitFor();
    await page.waitForLoadState();
    await page.getByRole('link', { name: 'Open link' }).click();
    await returnsToForm();
  },
  { signedIn: false, hosts: ['127.0.0.1'] },
);

browserTest('the button is preselected only when the limit becomes one', async ({ page, server }) => {
  await server.add(
    { shortCode: 'once', longUrl: SITE, maxVisits: 1 },
    { shortCode: 'often', longUrl: SITE, maxVisits: 5 },
  );
  const isConfirmed = () => page.getByLabel('Ask visitors to confirm').isChecked();

  await page.goto('/-/#/link?code=once&tab=edit');
  await eventually(isConfirmed, false);
  await page.goto('/-/#/link?code=often&tab=edit');
  await eventually(() => page.getByLabel('Visit limit').inputValue(), '5');
  await page.getByLabel('Visit limit').fill('1');
  await eventually(isConfirmed, true);
  await page.getByLabel('Visit limit').fill('10');
  await eventually(isConfirmed, false);
  await page.getByLabel('Visit limit').fill('5');
});

browserTest('a new private domain hides referrers and short links', async ({ page, server }) => {
  const dialog = page.getByRole('dialog');
  await page.goto('/-/#/settings?part=domains');
  await page.getByRole('button', { name: 'Add domain' }).click();
  await dialog.locator('[name=name]').fill('go.example');
  await dialog.getByLabel('Private domain').check();
  await dialog.getByRole('button', { name: 'Add domain' }).click();
  await dialog.getByLabel('Private domain').waitFor({ state: 'detached' });

  const domain = await server.call('GET', 'domains/go.example');
  assert.deepEqual([domain.noReferrer, domain.noIndex], [true, true]);
});

browserTest('a domain trashes expired links after its own period, or never', async ({ page, server }) => {
  const dialog = page.getByRole('dialog');
  for (const [label, days] of /** @type {const} */ ([
    ['After a number of days', 7],
    ['Never', 0],
    ['Server default', null],
  ])) {
    await page.goto('/-/#/settings?part=domains&domain=DEFAULT');
    await dialog.getByLabel('Move expired links to the trash').selectOption({ label });
    if (days) {
      await dialog.getByLabel('Days until expired links are trashed').fill(String(days));
    }
    await dialog.getByRole('button', { name: 'Save' }).click();
    await dialog.waitFor({ state: 'hidden' });

    assert.equal((await server.call('GET', 'domains/DEFAULT')).expiredDays, days);
  }
});
