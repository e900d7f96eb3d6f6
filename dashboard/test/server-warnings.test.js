// Tests the features of a server whose replica is on its own disk, and whose GeoIP database cannot be downloaded.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { notInCluster } from './support/cluster.js';

const skip = notInCluster('a cluster has no replica');
const replica = mkdtempSync(join(tmpdir(), 'goto-replica-'));
const provider = createServer((_, response) => response.writeHead(503).end())
  .listen(0, '127.0.0.1')
  .unref();
await once(provider, 'listening');
const { port } = /** @type {import('node:net').AddressInfo} */ (provider.address());

const browserTest = browserTests({
  flags: [
    '-outbound',
    '-outbound-allow',
    '127.0.0.1',
    '-geoip-url',
    `http://127.0.0.1:${port}/geoip.mmdb`,
    ...(skip ? [] : ['-replica', replica]),
  ],
});
after(() => rmSync(replica, { recursive: true, force: true }));

const row = (/** @type {import('./support/browser.js').Page} */ page, /** @type {string} */ name) =>
  page.getByRole('region', { name: 'Features' }).getByRole('listitem').filter({ hasText: name }).first();

browserTest('a failed download has its reason in the row of countries', async ({ page, server }) => {
  const checks = async () => (await server.call('GET', 'server')).health.map((/** @type {any} */ { what }) => what);
  await eventually(async () => (await checks()).includes('geoip'), true);
  assert.ok(!(await checks()).includes('reload'));
  await page.goto('/-/#/settings?part=server');
  await row(page, 'Countries').getByText('status 503').waitFor();
  assert.deepEqual(await axeViolations(page), []);
});

browserTest(
  'a replica on the disk of the data has a state that says so',
  async ({ page }) => {
    await page.goto('/-/#/settings?part=server');
    await row(page, 'Automatic backups').getByText('Same disk', { exact: true }).waitFor();
    await page.getByRole('listitem').filter({ hasText: 'Replica disk' }).getByText('Warning').waitFor();
  },
  { skip },
);
