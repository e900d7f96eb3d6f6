// Tests what the dashboard says about the setup of a server: the checklist, the optional features and the attribution.
// new-server.js follows the steps for the features on a real server.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { directoryFault, seemsProxied } from '../src/settings/setup-choices.js';
import { stepsFor } from '../src/settings/setup-steps.js';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { notInCluster } from './support/cluster.js';
import { geoipDatabase } from './support/geoip.js';
import { PROGRAM } from './support/server.js';

/** @typedef {import('playwright-core').Page} Page */

const directory = mkdtempSync(join(tmpdir(), 'goto-setup-'));
const database = join(directory, 'city.mmdb');
writeFileSync(database, geoipDatabase('DBIP-City-Lite'));
after(() => rmSync(directory, { recursive: true, force: true }));

const browserTest = browserTests({
  flags: ['-geoip', database],
  async prepare(server) {
    await server.add(
      { shortCode: 'docs', longUrl: 'https://example.com/docs' },
      { shortCode: 'sale', longUrl: 'https://example.com/sale' },
    );
    await server.click('sale');
    await server.call('POST', 'users', { name: 'Ada', email: 'ada@example.org', role: 'admin' });
  },
});

const checklist = (/** @type {Page} */ page) => page.getByRole('region', { name: 'Get started' });
const doneSteps = (/** @type {Page} */ page) => checklist(page).locator('li.done .action').allTextContents();
const row = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('region', { name: 'Features' }).getByRole('listitem').filter({ hasText: name });
const attribution = (/** @type {Page | import('playwright-core').Locator} */ parent) =>
  parent.getByRole('link', { name: 'IP Geolocation by DB-IP' });
const embedded = { skip: notInCluster('a cluster has no backups of its own') };

browserTest('the checklist appears in any browser until the first user is 14 days old', async ({ page }) => {
  await checklist(page).waitFor();

  let requests = 0;
  const users = [{ createdAt: new Date(Date.now() - 15 * 24 * 3_600_000).toISOString() }];
  await page.route('**/api/v1/users?limit=1', (route) => (requests++, route.fulfill({ json: { users } })));
  await page.evaluate(() => localStorage.clear());
  await page.reload({ waitUntil: 'networkidle' });
  assert.equal(await checklist(page).count(), 0);
  requests = 0;
  await page.reload({ waitUntil: 'networkidle' });
  assert.ok(requests <= 1, 'only the offer of a first account asks again');
});

browserTest(
  'a dismissal hides the advice about backups, and can be undone',
  async ({ page }) => {
    await checklist(page).getByRole('link', { name: 'Set up backups' }).click();
    await page.getByRole('button', { name: 'I have my own backups' }).click();
    await row(page, 'Automatic backups').getByText('Outside Goto').waitFor();
    await page.goto('/-/#/links');
    await checklist(page).getByText('2 of 4 done').waitFor();

    await page.goto('/-/#/settings?part=server');
    await page.getByRole('button', { name: 'Show the advice again' }).click();
    await row(page, 'Automatic backups').getByText('Off', { exact: true }).waitFor();
  },
  embedded,
);

browserTest(
  'the steps never have a directory that the server would refuse',
  async ({ page, server }) => {
    await page.goto('/-/#/settings?part=server');
    await page.getByRole('button', { name: 'Set up: Automatic backups' }).click();
    await page.getByLabel('Another disk', { exact: true }).check();
    await page.getByLabel('Directory on that disk').fill(join(server.directory, 'data', 'copy'));
    await page.getByText('This is inside the data directory').waitFor();
    await page.getByText('-replica /mnt/backup/goto-replica').waitFor();
    assert.deepEqual(await axeViolations(page), []);
  },
  embedded,
);

browserTest(
  'a manual backup and a restore complete no step, but a backup that can become overdue does',
  async ({ page, server }) => {
    const goto = (/** @type {string[]} */ ...words) =>
      promisify(execFile)(PROGRAM, [...words, '-file', join(server.directory, 'data')]);
    const backup = join(directory, 'backup');
    await goto('backup', backup);
    await server.call('DELETE', 'links/docs?release=true');
    await goto('restore', 'docs', '-from', backup);
    await page.reload();
    await eventually(() => doneSteps(page), ['Create your account (done)', 'Create your first link (done)']);

    await goto('backup', backup, '-stale-after', '26');
    await page.reload();
    await checklist(page).getByText('Set up backups (done)').waitFor();
  },
  embedded,
);

browserTest('a feature says if it is waiting or has a problem', async ({ page, server }) => {
  const [status, session] = await Promise.all(
    ['server', 'session'].map((path) => page.request.get(`/-/api/v1/${path}`).then((each) => each.json())),
  );
  const settings = [
    ['geoip-url', 'dbip-city'],
    ['geoip-cities', 'on'],
  ].map(([name, value]) => ({ name, value, flag: `-${name}`, origins: [`-${name}`] }));
  const health = [{ what: 'backup', state: 'warning', words: 'A newer one is overdue.' }];
  const features = { ...session.features, geoipDatabase: false, cities: false, linkChecks: true };
  await page.route('**/api/v1/server', (route) =>
    route.fulfill({ json: { ...status, settings, health, automaticBackups: ['backup'] } }),
  );
  await page.route('**/api/v1/session', (route) => route.fulfill({ json: { ...session, features } }));
  await page.goto(`${server.url}/-/#/settings?part=server`);
  await eventually(
    () => row(page, '').locator('.badge').allInnerTexts(),
    ['Off', 'Needs attention', 'Waiting', 'Waiting', 'Partly on'],
  );
  const replicaOffers = page.getByRole('button', { name: 'Set up: Automatic backups' });
  assert.equal(await replicaOffers.count(), notInCluster('a cluster has no replica') ? 0 : 1);
});

browserTest('the steps keep a typed port, and never have an invalid domain', async ({ page }) => {
  await page.goto('/-/#/settings?part=server');
  await page.getByRole('button', { name: 'Set up: Domain' }).click();
  const dialog = page.getByRole('dialog');
  const host = async () => /-host (\S+)/.exec((await dialog.locator('pre').allTextContents()).join(' '))?.[1];
  const domain = dialog.getByLabel('Domain', { exact: true });
  await dialog.getByLabel('A reverse proxy is in front').check();
  await domain.fill('https://Links.example:8443/');
  await eventually(host, 'https://links.example:8443');
  for (const text of ['my links.example', 'ada@links.example', 'links.example:70000', 'links..example']) {
    await domain.fill(text);
    await eventually(host, 'https://go.example.com');
    await dialog.getByText('Enter a domain such as').waitFor();
  }
});

browserTest('the steps for Compose have a hint about IPv6, also behind a proxy', async ({ page }) => {
  await page.goto('/-/#/settings?part=server');
  await page.getByRole('button', { name: 'Set up: Domain' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('A reverse proxy is in front').check();
  await dialog.getByLabel('Docker Compose').check();
  await dialog.getByText('GOTO_TRUST_PROXY').waitFor();
  await dialog.getByText('Keep IPv6 addresses').waitFor();
});

browserTest('results from a database that was loaded after the page get its link', async ({ page }) => {
  const session = await (await page.request.get('/-/api/v1/session')).json();
  const features = { ...session.features, geoipDatabase: false, geoipAttribution: false };
  await page.route('**/api/v1/session', (route) => route.fulfill({ json: { ...session, features } }), { times: 1 });
  await page.reload();
  await page.getByRole('link', { name: 'Statistics', exact: true }).click();
  await attribution(page).waitFor();
});

browserTest('a city database needs only one more setting, in any of the three forms', async ({ page }) => {
  await page.goto('/-/#/settings?part=server');
  await page.getByRole('button', { name: 'Set up: Cities' }).click();
  const lines = () => page.getByRole('dialog').locator('pre').allTextContents();
  await eventually(lines, ['-geoip-cities']);
  await page.getByLabel('Docker Compose').check();
  await eventually(lines, ['      GOTO_GEOIP_CITIES: "on"', 'docker compose up -d']);
  await page.getByLabel('systemd service').check();
  await eventually(lines, ['GOTO_GEOIP_CITIES=on', 'systemctl restart goto']);
  for (const box of await page.getByRole('dialog').locator('.feature-choices input').all()) {
    await box.check();
  }
  assert.deepEqual(await axeViolations(page), []);
});

browserTest('the results of DB-IP Lite have its link, also in a share and in print', async ({ page, server }) => {
  await page.goto('/-/#/statistics');
  await page.getByRole('button', { name: 'Show all: Countries' }).click();
  await attribution(page.getByRole('dialog')).waitFor();
  await page.keyboard.press('Escape');
  await page.locator('#single-clicks').click();
  await attribution(page.locator('.click-log')).waitFor();

  const { url } = await server.call('POST', 'shares', { shortCode: 'sale' });
  await page.context().clearCookies();
  await page.goto('about:blank');
  await page.goto(url);
  await page.emulateMedia({ media: 'print' });
  assert.equal(
    await attribution(page.getByRole('region', { name: 'Countries' })).getAttribute('href'),
    'https://db-ip.com',
  );
  await page.emulateMedia({ media: null });
});

/** Describes a server by its settings, each as [origins, name, value]. @param {string[][]} settings @returns {any} */
const serverWith = (...settings) => ({
  baseUrl: 'http://localhost:3000',
  health: [],
  hasCityDatabase: false,
  page: new URL('http://localhost:3000'),
  settings: settings.map(([origin, name, value]) => ({ origins: origin.split(' '), name, value, isDefault: false })),
});

const steps = (/** @type {any} */ server, /** @type {any} */ choices) =>
  stepsFor(server, { installation: 'command', directory: '', ...choices }).map(({ action, place, lines }) =>
    [action, place, ...lines].join(' | '),
  );

test('a setting is changed or removed where it is set', () => {
  const server = serverWith(
    ['goto.properties:3', 'geoip-url', '•••'],
    ['GOTO_FETCH_TITLES', 'fetch-titles', 'off'],
    ['GOTO_CHECK_LINKS_FILE', 'check-links', '•••'],
    ['-outbound', 'outbound', 'true'],
  );
  assert.deepEqual(steps(server, { features: ['countries', 'cities', 'titles'] }), [
    'remove | variables | export GOTO_FETCH_TITLES=off | GOTO_CHECK_LINKS_FILE',
    'change | goto.properties:3 | geoip-url=dbip-city',
    'add | command | -geoip-cities',
  ]);
});

test('a name without a certificate gets port 80, and keeps the base path and the other ports', () => {
  const server = { ...serverWith(['GOTO_HTTP', 'http', ':3000']), baseUrl: 'http://localhost:3000/s' };
  for (const domain of ['go', '10.1.2.3', 'go.internal']) {
    assert.deepEqual(steps(server, { features: ['domain'], installation: 'service', domain }).slice(0, 2), [
      'change | /etc/goto/environment | GOTO_HTTP=:3000,:80',
      `add | /etc/goto/environment | GOTO_HOST=http://${domain}/s`,
    ]);
  }
});

test('a typed port is the one on which visitors find the server', () => {
  const lines = (/** @type {object} */ choices, server = serverWith()) =>
    steps(server, { features: ['domain'], domain: 'go.example', ...choices }).join('\n');
  assert.match(lines({ port: '8443' }), /-host https:\/\/go.example:8443 \| -https :8443/);
  assert.match(lines({ port: '8443', installation: 'compose' }), /"80:80" \| +- "8443:8443"/);
  assert.match(lines({ port: '3000' }), /-host https:\/\/go.example \| -https :443/, 'HTTP already has that port');
  assert.equal(lines({ domain: 'go', port: '8080' }), 'add | command | -host http://go:8080 | -http :8080');
  assert.equal(
    lines({ domain: 'go', port: '3000' }, serverWith(['-http', 'http', ':3000'])),
    'add | command | -host http://go:3000',
  );
  assert.equal(
    lines({ port: '443' }, serverWith(['-https', 'https', ':8443'])),
    'add | command | -host https://go.example',
  );
});

test('a server with its own certificate is not offered Let’s Encrypt', () => {
  const server = serverWith(['-https', 'https', ':8443'], ['-tls-cert', 'tls-cert', 'cert.pem']);
  assert.deepEqual(steps(server, { features: ['domain'], domain: 'go.example' }), [
    'add | command | -host https://go.example:8443',
  ]);
});

test('a setting is removed from every place that sets it', () => {
  assert.deepEqual(steps(serverWith(['-geoip GOTO_GEOIP', 'geoip', 'a.mmdb']), { features: ['cities'] }).slice(0, 2), [
    'remove | command | -geoip a.mmdb',
    'remove | variables | export GOTO_GEOIP=…',
  ]);
});

test('a container trusts a proxy on its machine by a subnet, and closes its public port', () => {
  const choices = { features: ['countries'], installation: 'compose', hasProxy: true };
  for (const proxyAddress of ['', '127.0.0.1']) {
    const text = steps(serverWith(), { ...choices, proxyAddress }).join('\n');
    assert.match(text, /"127.0.0.1:3000:3000"\n.*GOTO_TRUST_PROXY: "(.*)"\n.*subnet: \1\n.*compose down/);
  }
  assert.doesNotMatch(steps(serverWith(), { ...choices, proxyAddress: '10.0.0.5' }).join(), /ports|subnet/);
});

test('the service finds its credentials without the specifier that needs systemd 251', () => {
  const choices = { features: ['backups'], installation: 'service', storage: 'bucket', bucket: 'b', endpoint: '' };
  assert.match(steps(serverWith(), choices).join('\n'), /_FILE=\/run\/credentials\/goto\.service\/aws$/m);
});

test('values are quoted for the shell and for Compose', () => {
  const choices = { features: ['backups'], storage: 'disk', directory: "/mnt/Ada's $disk", bucket: '', endpoint: '' };
  assert.deepEqual(steps(serverWith(), choices), [
    String.raw`add | command | -replica '/mnt/Ada'\''s $disk/goto-replica'`,
    String.raw`run |  | mkdir -p '/mnt/Ada'\''s $disk/goto-replica'`,
  ]);
  assert.match(
    steps(serverWith(), { ...choices, installation: 'compose' })[1],
    / - "\/mnt\/Ada's \$\$disk\/goto-replica:\/replica"$/,
  );
});

test('a directory for the replica must be absolute, and outside the data directory', () => {
  const directories = ['~/goto backup', 'backup', '/srv/my data', '/srv/x/..//my data/copy/', '/srv/my data2', '/srv'];
  assert.deepEqual(
    directories.map((typed) =>
      directoryFault({ dataDirectory: '/srv/my data' }, { directory: typed, installation: 'command' }),
    ),
    ['directory', 'directory', 'insideData', 'insideData', null, null],
  );
});

test('a proxy is assumed if the server does not listen where the browser has found it', () => {
  const guess = (/** @type {string} */ url, /** @type {string[][]} */ ...settings) =>
    seemsProxied({ ...serverWith(...settings), page: new URL(url) });
  assert.equal(guess('https://go.example'), true);
  assert.equal(guess('http://go.example'), true);
  assert.equal(guess('http://go.example:3000'), false);
  assert.equal(guess('http://go.example', ['-http', 'http', ':80']), false);
  assert.equal(guess('http://go.example', ['GOTO_FILE', 'file', '/data']), false);
  assert.equal(guess('https://go.example', ['-https', 'https', ':443']), false);
});
