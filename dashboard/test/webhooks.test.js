// Tests that admins can manage webhooks in the settings, and can see what was sent to a receiver.

import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { after } from 'node:test';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const MARKUP = '<img src=x onerror=alert(1)>';

/** @type {{path: string | undefined, headers: import('node:http').IncomingHttpHeaders, body: string}[]} */
const received = [];

/** The status that the receiver responds with at /changing. */
let changingStatus = 500;

/** A webhook receiver. The first segment of the request path is the status that it responds with, as in /200. */
const receiver = createServer(async (request, response) => {
  received.push({ path: request.url, headers: request.headers, body: await text(request) });
  response.writeHead(Number(request.url?.split('/')[1]) || changingStatus).end(MARKUP);
});
await new Promise((resolve) => receiver.listen(0, '127.0.0.1', () => resolve(undefined)));
after(() => receiver.close());
const ORIGIN = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (receiver.address()).port}`;

const browserTest = browserTests({ flags: ['-outbound-allow', '127.0.0.1'] });

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });

async function chooseAction(/** @type {Page} */ page, /** @type {string} */ name, /** @type {string} */ action) {
  await button(page, `Actions for ${name}`).click();
  await page.getByRole('menuitem', { name: action }).click();
}

/** Sends a test event, and checks that the request is signed with the secret that the page shows. */
async function testSecret(/** @type {Page} */ page) {
  const secret = await page.getByLabel('Signing secret', { exact: true }).inputValue();
  await button(page, 'Done').click();
  await Promise.all([page.waitForResponse('**/test'), button(page, 'Send test').click()]);
  await page.getByText('The test succeeded.').waitFor();
  const { headers = {}, body } = received.at(-1) ?? {};
  const signature = createHmac('sha256', Buffer.from(secret.replace('whsec_', ''), 'base64'))
    .update(`${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`)
    .digest('base64');
  assert.equal(String(headers['webhook-signature']).split(' ')[0], `v1,${signature}`);
  assert.ok(!(await page.content()).includes(secret));
}

browserTest('a webhook is created, tested, given a new secret and deleted', async ({ page, server }) => {
  await page.goto('/-/#/settings?part=webhooks');
  await page.getByText('No webhooks yet').waitFor();
  await button(page, 'New webhook').click();
  await page.getByLabel('Endpoint URL').fill(ORIGIN.replace('http', 'ftp'));
  await button(page, 'Create webhook').click();
  await page.locator('#url-error').getByText('Must be an http or https URL').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.getByLabel('Endpoint URL').fill(`${ORIGIN}/200/token`);
  await page.getByLabel('Description').fill('CRM');
  await page.getByLabel('link.broken').uncheck();
  await page.getByLabel('Restrict to tags').fill('shop,');
  await button(page, 'Create webhook').click();
  await testSecret(page);
  const [{ events, tags }] = (await server.call('GET', 'webhooks')).webhooks;
  assert.deepEqual([events, tags], [['link.created', 'link.updated', 'link.deleted', 'import.finished'], ['shop']]);

  assert.ok(!(await page.content()).includes('/200/token'));
  await button(page, 'Show full URL').click();
  await page.getByText(`${ORIGIN}/200/token`).waitFor();

  await chooseAction(page, 'CRM', 'Rotate secret');
  await button(page, 'Rotate secret').click();
  await testSecret(page);

  await chooseAction(page, 'CRM', 'Delete');
  await button(page, 'Delete').click();
  await page.getByText('No webhooks yet').waitFor();
  await page.goto('/-/#/settings?part=audit&action=webhook');
  await page.getByText('rotated the secret of the webhook').waitFor();
});

browserTest('a failing webhook shows its deliveries, which can be sent again', async ({ page, server }) => {
  const { id } = await server.call('POST', 'webhooks', { url: `${ORIGIN}/500`, description: 'Chat' });
  await server.add({ shortCode: 'menu', longUrl: 'https://example.org/menu' });
  await eventually(async () => (await server.call('GET', `webhooks/${id}`)).state, 'failing');
  await eventually(async () => (await server.call('GET', `webhooks/${id}/deliveries`)).deliveries.length > 0, true);
  await page.goto('/-/#/settings?part=webhooks');
  await page.getByText('the receiver responded with status 500').waitFor();
  await page.getByText('1 pending event').waitFor();
  await page.getByRole('link', { name: 'Chat' }).click();
  await page.getByText('Attempt 1', { exact: true }).click();
  await eventuallyMatches(
    () => page.getByRole('group', { name: 'Request' }).innerText(),
    /^ {6}"shortCode": "menu",$/m,
  );
  await eventually(() => page.getByRole('group', { name: 'Response' }).innerText(), MARKUP);
  assert.deepEqual(await axeViolations(page), []);

  await chooseAction(page, 'Chat', 'Disable');
  await button(page, 'Disable').click();
  await page.getByText('Disabled', { exact: true }).waitFor();
  await chooseAction(page, 'Chat', 'Edit');
  await page.getByLabel('Endpoint URL').fill(`${ORIGIN}/202`);
  await button(page, 'Save').click();
  await button(page, 'Redeliver').click();
  await page.getByText('Event redelivered. The receiver responded with status 202').waitFor();
  await page.getByText('Manual').waitFor();
  assert.equal(received.find(({ path }) => path === '/202')?.body, received.find(({ path }) => path === '/500')?.body);
  await server.call('DELETE', `webhooks/${id}`);
});

browserTest('only the Resume button resumes a paused webhook', async ({ page, server }) => {
  const created = await server.call('POST', 'webhooks', { url: `${ORIGIN}/200`, description: 'Restored' });
  // The paused state is mocked, because only a restore or an import can pause a webhook.
  await page.route('**/api/v1/webhooks', (route) =>
    route.fulfill({ json: { webhooks: [{ ...created, state: 'paused' }] } }),
  );
  const patchOf = async (/** @type {string} */ name) =>
    (
      await Promise.all([page.waitForRequest((request) => request.method() === 'PATCH'), button(page, name).click()])
    )[0].postDataJSON();
  await page.goto('/-/#/settings?part=webhooks');
  await chooseAction(page, 'Restored', 'Edit');
  await page.getByLabel('Description').fill('Renamed');
  assert.deepEqual(await patchOf('Save'), { description: 'Renamed' });
  assert.deepEqual(await patchOf('Resume Restored'), { enabled: true });
});

browserTest(
  'a chat URL selects its format, and a secret header is kept until it is removed',
  async ({ page, server }) => {
    await page.goto('/-/#/settings?part=webhooks');
    await button(page, 'New webhook').click();
    const format = page.getByLabel('Format');
    await page.getByLabel('Endpoint URL').fill('https://discord.com/api/webhooks/1/token');
    await eventually(() => format.inputValue(), 'discord');
    await format.selectOption('slack');
    await page.getByLabel('Endpoint URL').fill(`${ORIGIN}/200/chat`);
    await page.getByLabel('Description').fill('Chat');
    await page.getByText('Secret header').click();
    await page.getByLabel('Header name').fill('Authorization');
    await button(page, 'Create webhook').click();
    await page.locator('#headerValue-error').getByText('printable ASCII').waitFor();
    assert.deepEqual(await axeViolations(page), []);
    await page.getByLabel('Header value').fill('Basic YTpi');
    await button(page, 'Create webhook').click();
    await testSecret(page);
    assert.equal(received.at(-1)?.headers.authorization, 'Basic YTpi');
    assert.match(JSON.parse(received.at(-1)?.body ?? '').text, /test message/);

    for (const name of ['X-Key', '']) {
      await chooseAction(page, 'Chat', 'Edit');
      await page.getByLabel('Header name').fill(name);
      await button(page, 'Save').click();
      await page.getByRole('dialog').waitFor({ state: 'hidden' });
      const { webhooks } = await server.call('GET', 'webhooks');
      assert.deepEqual([webhooks.at(-1).format, webhooks.at(-1).headerName], ['slack', name || null]);
    }
  },
);

browserTest('the result of a test goes once a later delivery has another outcome', async ({ page, server }) => {
  const { id } = await server.call('POST', 'webhooks', { url: `${ORIGIN}/changing` });
  await page.goto(`/-/#/settings?part=webhooks&webhook=${id}`);
  for (const [result, status] of /** @type {const} */ ([
    ['The test failed', 200],
    ['The test succeeded', 500],
  ])) {
    await button(page, 'Send test').click();
    await page.getByText(result).waitFor();
    changingStatus = status;
    await server.call('POST', `webhooks/${id}/test`);
    await page.evaluate(() => dispatchEvent(new Event('focus')));
    await page.getByText(result).waitFor({ state: 'detached' });
  }
  await server.call('DELETE', `webhooks/${id}`);
});
