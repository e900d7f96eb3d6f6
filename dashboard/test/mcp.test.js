// Runs the official MCP clients of both revisions, and the protocol's conformance scenarios, against a real Goto server.
// These tests need no browser.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { Client as Client2025 } from '@modelcontextprotocol/sdk/client/index.js';
import { StreamableHTTPClientTransport as Transport2025 } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import { eventually } from './support/browser.js';
import { IS_CLUSTER } from './support/cluster.js';
import { Goto, freePort } from './support/server.js';

const CONFORMANCE = join(import.meta.dirname, '../node_modules/.bin/conformance');
const INFO = { name: 'test', version: '1' };

const proxyPort = await freePort();

/** @type {Goto} */
let server;

before(async () => {
  server = await Goto.startSeveral(IS_CLUSTER ? 2 : 1, ['-cors', `http://localhost:${proxyPort}`]);
});

after(() => server?.stop());

/** @returns {Promise<any>} */
async function connect(/** @type {string} */ revision, /** @type {string} */ key) {
  const url = new URL(`${server.url}/-/mcp`);
  const options = { requestInit: { headers: { Authorization: `Bearer ${key}` } } };
  /** @type {[any, unknown]} */
  const [client, transport] =
    revision === '2025-11-25'
      ? [new Client2025(INFO), new Transport2025(url, options)]
      : [
          new Client(INFO, { versionNegotiation: { mode: { pin: revision } } }),
          new StreamableHTTPClientTransport(url, options),
        ];
  await client.connect(transport);
  return client;
}

for (const revision of ['2026-07-28', '2025-11-25']) {
  test(`a client of ${revision} uses every tool`, async (t) => {
    const client = await connect(revision, server.secret);
    t.after(() => client.close());
    const unused = new Set((await client.listTools()).tools.map((/** @type {any} */ tool) => tool.name));
    const call = async (/** @type {string} */ name, /** @type {object} */ input) => {
      assert.ok(unused.delete(name), name);
      const { isError, content, structuredContent } = await client.callTool({ name, arguments: input });
      assert.ok(!isError, content[0].text);
      assert.deepEqual(JSON.parse(content[0].text), structuredContent);
      return structuredContent;
    };
    const tag = `newsletter-${revision}`;
    const [best, other] = [`best-${revision}`, `other-${revision}`];

    const { links } = await call('create_links', {
      links: [other, best].map((shortCode) => ({ shortCode, longUrl: 'https://example.org/', tags: [tag] })),
    });
    const link = links[1].shortUrl;
    for (const code of [best, best, other]) {
      await server.click(code);
    }
    await server.click(best, { 'User-Agent': 'curl/8' });
    await server.clicksCounted();
    // A click is recorded after its response.
    await eventually(async () => (await server.call('GET', `stats?tag=${tag}&bots=include`)).clicks, 4);

    const zone = 'Pacific/Kiritimati';
    const report = await call('get_statistics', {
      tag,
      period: '7d',
      zone,
      by: ['link'],
      interval: 'day',
      compare: true,
    });
    const expected = await server.call('GET', `stats?${new URLSearchParams({ tag, zone, from: report.from })}`);
    assert.deepEqual(
      [report.to, report.clicks, report.visitors, report.bots, report.periods],
      [expected.to, 3, expected.uniqueVisitors, 1, expected.periods.filter((/** @type {any} */ day) => day.clicks)],
    );
    assert.equal(expected.periods.length, 7);
    assert.deepEqual(report.by.link.values[0], { shortUrl: link, clicks: 2, comparison: { current: 2, previous: 0 } });

    assert.equal((await call('find_links', { tag: [tag] })).total, 2);
    assert.equal((await call('list_domains_and_tags', { search: tag })).tags[0].name, tag);
    assert.equal((await call('update_link', { link, title: 'Grüße 👋' })).previous.title, null);
    await call('trash_link', { link });
    assert.equal((await server.call('GET', `links/${best}`)).state, 'binned');
    assert.equal((await call('restore_link', { link })).state, 'active');
    assert.equal((await call('get_link', { link })).title, 'Grüße 👋');
    assert.deepEqual([...unused], []);
  });

  test(`a client of ${revision} gets only the tools of its key`, async (t) => {
    const { secret } = await server.call('POST', 'secrets', { name: revision, scopes: ['create'] });
    // Each server of a cluster needs about a second to learn of a new key.
    const status = async () =>
      (await fetch(`${server.url}/-/api/v1/session`, { headers: { Authorization: `Bearer ${secret}` } })).status;
    await eventually(async () => [await status(), await status()], [200, 200]);
    const client = await connect(revision, secret);
    t.after(() => client.close());

    assert.deepEqual(
      (await client.listTools()).tools.map((/** @type {any} */ tool) => tool.name),
      ['create_links'],
    );
    const refused = await client.callTool({ name: 'find_links' });
    assert.deepEqual([refused.isError, refused.content[0].text], [true, 'The API key needs the read scope.']);
  });
}

// The other scenarios need resources, prompts, streams or the tools of a sample server.
test('the conformance scenarios for a server with only tools pass', async (t) => {
  // The suite cannot send an API key.
  const proxy = createServer((incoming, outgoing) => {
    const headers = { ...incoming.headers, authorization: `Bearer ${server.secret}` };
    const forwarded = request(`${server.url}/-/mcp`, { method: incoming.method, headers, agent: false }, (response) =>
      response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers)),
    );
    incoming.pipe(forwarded);
  });
  await once(proxy.listen(proxyPort, 'localhost'), 'listening');
  t.after(() => proxy.close().closeAllConnections());

  for (const scenario of ['server-initialize', 'ping', 'tools-list', 'dns-rebinding-protection']) {
    const words = ['server', '--url', `http://localhost:${proxyPort}/`, '--scenario', scenario];
    const { stdout } = await promisify(execFile)(CONFORMANCE, words, { cwd: server.directory });
    assert.match(stdout, /Passed: ([1-9]\d*)\/\1, 0 failed/);
  }
});
