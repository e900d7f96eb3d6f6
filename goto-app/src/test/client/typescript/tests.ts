// The script "run" appends this file to the examples of docs/use/applications.md, whose functions it calls.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { Webhook } from 'standardwebhooks';
import * as goto from './goto/index.js';

const BROWSER = 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0';

function order(customer: string, id: string): Order {
  return { customer, id, trackingUrl: `https://example.org/${id}`, expires: new Date('2099-01-01T00:00:00Z') };
}

const hasStatus = (status: number) => (error: unknown) =>
  error instanceof goto.ResponseError && error.response.status === status;

async function eventually(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  for (let attempt = 0; !(await holds()); attempt++) {
    assert.ok(attempt < 600, `Timed out waiting for ${what}.`);
    await setTimeout(50);
  }
}

await new goto.DomainsApi(configuration).createDomain({ newDomain: { name: domain } });

test('a retry returns the same link, and a different link is refused', async () => {
  const first = order('cust_1', 'a');

  assert.equal(await shorten(first), await shorten(first));
  await assert.rejects(shorten({ ...first, trackingUrl: 'https://example.org/other' }), hasStatus(409));
});

test('an update by ID keeps the other fields', async () => {
  const sent = order('cust_2', 'a/b');
  await shorten(sent);

  await changeCarrier(sent, 'https://example.org/new');

  const link = await links.getLinkByExternalId({ domain, externalId: idOf(sent) });
  assert.deepEqual([link.longUrl, link.validUntil], ['https://example.org/new', sent.expires]);
});

test('no update sends a field that was not set', async () => {
  const document = await (await fetch(`${configuration.basePath}/openapi.json`)).json();
  const models = Object.values<any>(document.paths)
    .filter((path) => path.patch)
    .map((path) => path.patch.requestBody.content['application/json'].schema.$ref.split('/').at(-1));

  assert.ok(models.includes('UserChange'));
  for (const model of [...models, 'LinkRow']) {
    assert.equal(JSON.stringify(Reflect.get(goto, `${model}ToJSON`)({})), '{}', model);
  }
});

test('a dry run has the type of a link', async () => {
  const link: goto.Link = await links.createLink({
    newLink: { longUrl: 'https://example.org/', shortCode: 'draft' },
    dryRun: true,
  });

  assert.equal(link.shortUrl, `${process.env.GOTO_URL}/draft`);
});

test('an array is safe to repeat, and reports the link that fails', async () => {
  const orders = Array.from({ length: 1000 }, (_, i) => order('cust_3', `${i}`));

  const urls = await shortenAll(orders);

  assert.equal(new Set(urls).size, 1000);
  assert.deepEqual(await shortenAll(orders), urls);
  await changeCarrier(order('cust_3', '7'), 'https://example.org/new');
  assert.deepEqual(await shortenAll(orders), urls);
  await assert.rejects(shortenAll([order('cust_3', '0'), { ...order('cust_3', 'x'), trackingUrl: 'htps://a' }]), /Link 2/);
});

test('erasing a customer includes the trash, and spares similar IDs', async () => {
  const orders = Array.from({ length: 105 }, (_, i) => order('cust_42', `${i}`));
  await shortenAll([...orders, order('cust_421', 'a')]);
  await links.deleteLinkByExternalId({ domain, externalId: 'cust_42:0' });

  await erase('cust_42');

  for (const each of orders) {
    await assert.rejects(links.getLinkByExternalId({ domain, externalId: idOf(each) }), hasStatus(404));
  }
  await links.getLinkByExternalId({ domain, externalId: 'cust_421:a' });
});

test('a repeated event counts once, and the click log agrees', async () => {
  const webhooks = new goto.WebhooksApi(configuration);
  const secret = `whsec_${'Z'.repeat(32)}`;
  let requests = 0;
  await using receiver = createServer(async (request, response) => {
    receive(new Webhook(secret).verify(await text(request), request.headers as Record<string, string>));
    // The first response is an error, so Goto sends the event again.
    response.writeHead(++requests === 1 ? 500 : 204, { Connection: 'close' }).end();
  }).listen(0, '127.0.0.1');
  await once(receiver, 'listening');
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
  await webhooks.createWebhook({ newWebhook: { url, secret, events: ['link.clicked'] } });
  const shortUrl = await shorten(order('cust_5', 'a'));

  const visit = get(process.env.GOTO_URL + new URL(shortUrl).pathname, { headers: { Host: domain, 'User-Agent': BROWSER } });
  (await once(visit, 'response'))[0].resume();

  await eventually('the second delivery', () => requests >= 2);
  assert.deepEqual(opened, new Map([['cust_5:a', 1]]));
  const logged = () => countClicks(new Date(0), new Date(Date.now() + 60_000));
  await eventually('the click log', async () => (await logged()).size > 0);
  assert.deepEqual(await logged(), opened);
});
