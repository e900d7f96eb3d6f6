// Follows the steps that the dashboard shows for the optional features, and restarts the server once. The steps name
// real services, so this runs only in a namespace with mocks: npm run test:new-server, or test:new-cluster.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { eventually, launch } from './support/browser.js';
import { IS_CLUSTER, ROOT, takeKeyspace } from './support/cluster.js';
import { geoipDatabase } from './support/geoip.js';
import { Command, Compose, Service } from './support/installations.js';
import { BUCKET, get, MockInternet, until, WEBSITE } from './support/mock-internet.js';
import { CHROME } from './support/server.js';

/**
 * @typedef {import('playwright-core').Page} Page
 * @typedef {import('node:test').TestContext} Context
 * @typedef {Command | Service | Compose} Installation
 * @typedef {{bucket?: string | null, fields?: Record<string, string>}} Choices without a bucket, the replica is on a disk
 */

const LOCAL = 'http://localhost:3000';
const DOMAIN = 'go.example.org';
const FEATURES = ['Domain with HTTPS', 'Automatic backups', 'Countries', 'Cities', 'Titles and link checks'];

const directory = mkdtempSync(join(tmpdir(), 'goto-new-server-'));
const countryFile = join(directory, 'country.mmdb');
const internet = new MockInternet(directory);
const embedded = { skip: IS_CLUSTER };

/** @type {import('playwright-core').Browser | undefined} */
let browser;

before(async () => {
  writeFileSync(countryFile, geoipDatabase('GeoLite2-Country'));
  await internet.start();
  if (!IS_CLUSTER) {
    await internet.startBucket();
  }
});

after(async () => {
  await browser?.close();
  internet.stop();
  rmSync(directory, { recursive: true, force: true });
});

async function start(/** @type {Context} */ context, /** @type {Installation} */ installation) {
  context.after(() => installation.remove());
  await installation.start(internet.variables);
}

async function addLink(
  /** @type {Installation} */ { secret },
  /** @type {string} */ base,
  /** @type {string} */ shortCode,
) {
  const headers = { Authorization: `Bearer ${secret}`, 'Content-Type': 'application/json' };
  const sent = request(`${base}/-/api/v1/links`, { method: 'POST', headers, agent: false });
  const [response] = await once(
    sent.end(JSON.stringify({ shortCode, longUrl: `${WEBSITE}/${shortCode}` })),
    'response',
  );
  assert.equal(response.resume().statusCode, 201);
}

async function openServerPage(/** @type {Installation} */ { secret }, /** @type {string} */ base) {
  browser ??= await launch();
  const page = await browser.newPage({ ignoreHTTPSErrors: true, locale: 'en-GB' });
  await page.goto(`${base}/-/#/settings?part=server`);
  await page.getByLabel('API key').fill(secret);
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: 'Features' }).waitFor();
  return page;
}

const statesOn = (/** @type {Page} */ page) =>
  page.getByRole('region', { name: 'Features' }).locator('.badge').allInnerTexts();

async function statesAfterReload(/** @type {Page} */ page) {
  await page.reload();
  await page.getByRole('region', { name: 'Features' }).waitFor();
  return statesOn(page);
}

/** Selects every feature that the dialog offers, fills in its fields, and returns the steps. */
async function readSteps(
  /** @type {Page} */ page,
  /** @type {Installation} */ installation,
  /** @type {Choices} */ { bucket, fields = {} },
) {
  await page
    .getByRole('button', { name: /^Set up/ })
    .first()
    .click();
  const dialog = page.getByRole('dialog');
  assert.ok(await dialog.getByLabel(installation.name).isChecked(), 'the installation is preselected');
  for (const feature of FEATURES) {
    for (const box of await dialog.getByRole('checkbox', { name: new RegExp(`^${feature}`) }).all()) {
      await box.check();
    }
  }
  const inBucket = !!bucket && {
    Bucket: `s3://${BUCKET.name}/${bucket}`,
    Endpoint: BUCKET.endpoint,
    'Region (optional)': 'us-east-1',
  };
  if (!IS_CLUSTER) {
    await dialog.getByRole('radio', { name: bucket ? 'S3 bucket' : 'Another disk' }).check();
  }
  for (const [label, value] of Object.entries({ ...inBucket, ...fields })) {
    await dialog.getByRole('textbox', { name: label, exact: true }).fill(value);
  }
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const steps = await dialog.locator('.setup-steps > li:has(pre)').evaluateAll((items) =>
    items.map((item) => {
      const sentence = String(item.querySelector('p')?.textContent);
      const flags = [...item.querySelectorAll('pre > span')].map((flag) => String(flag.textContent));
      return {
        action: sentence.split(' ')[0],
        place:
          item.querySelector('p > code')?.textContent ?? /the (command|server’s environment)/.exec(sentence)?.[0] ?? '',
        lines: flags.length > 0 ? flags : String(item.querySelector('pre')?.textContent).split('\n'),
      };
    }),
  );
  const withCredentials = (/** @type {string} */ line) =>
    line.replace(/\bKEY\b/, BUCKET.key).replace(/\bSECRET\b/, BUCKET.secret);
  return steps.map((step) => ({ ...step, lines: step.lines.map(withCredentials) }));
}

/** Creates a link, follows the dashboard's steps and restarts. */
async function setUp(
  /** @type {Context} */ context,
  /** @type {Installation} */ installation,
  /** @type {Choices} */ choices,
  base = LOCAL,
) {
  await start(context, installation);
  await addLink(installation, base, 'before');
  const page = await openServerPage(installation, base);
  const [states, steps] = [await statesOn(page), await readSteps(page, installation, choices)];
  await page.close();
  steps.forEach((step) => installation.follow(step));
  await installation.stop();
  await installation.start(internet.variables);
  return states;
}

/** Checks that every feature works, and that the dashboard says so. */
async function assertComplete(/** @type {Installation} */ installation, /** @type {string} */ base, hasBucket = false) {
  const ca = internet.root;
  const api = async (/** @type {string} */ path) =>
    JSON.parse(
      (await get(`${base}/-/api/v1/${path}`, { ca, headers: { Authorization: `Bearer ${installation.secret}` } })).body,
    );
  await until('the certificate and the database', async () => (await api('session')).features.cities);
  const visit = await get(`${base}/before`, { ca, headers: { 'User-Agent': CHROME } });
  assert.equal(visit.headers.location, `${WEBSITE}/before`);
  assert.equal((await api('links/before')).shortUrl, `https://${DOMAIN}/before`);
  await until('the city', async () => (await api('stats?by=city')).by.city.values[0].value === 'Berlin');
  await until('healthy backups', async () =>
    (await api('server')).health.every((/** @type {any} */ { what, state }) => what !== 'replica' || state === 'ok'),
  );

  const page = await openServerPage(installation, base);
  // The test has only one disk.
  const backups = IS_CLUSTER ? 'Outside Goto' : hasBucket ? 'On' : 'Same disk';
  await eventually(() => statesOn(page), ['On', backups, 'On', 'On', 'On']);
  await page.evaluate(async (longUrl) => {
    const body = JSON.stringify({ shortCode: 'after', longUrl });
    await fetch('/-/api/v1/links', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
  }, `${WEBSITE}/after`);
  await page.close();
  await until('the title', async () => (await api('links/after')).title === 'Winter sale');
}

const withCertificate = { Domain: DOMAIN, 'Email address': 'admin@example.org' };
const ALL_OFF = ['Off', 'Off', 'Off', 'Off', 'Off'];

/** Uses a server, and returns the hosts and URLs that it has contacted by the time that it has stopped. */
async function contactsOf(
  /** @type {Context} */ context,
  /** @type {Installation} */ installation,
  isReady = async () => true,
) {
  internet.names.clear();
  internet.requests.length = 0;
  await start(context, installation);
  await addLink(installation, LOCAL, 'sale');
  await get(`${LOCAL}/sale`);
  await until('the download', isReady);
  await installation.stop();
  return { names: [...internet.names].filter((name) => name.includes('.')), requests: internet.requests };
}

// These two come first, because the browser looks up names too.

test('with default settings, the server contacts nothing', embedded, async (context) => {
  assert.deepEqual(await contactsOf(context, new Command()), { names: [], requests: [] });
});

test('with dbip-country, the server requests only that database', embedded, async (context) => {
  const contacts = await contactsOf(
    context,
    new Command('-geoip-url dbip-country'),
    async () => internet.requests.length > 0,
  );
  assert.deepEqual(contacts.names, ['download.db-ip.com']);
  assert.match(contacts.requests.join(), /^https:\/\/download\.db-ip\.com\/free\/dbip-country-lite-[\d-]+\.mmdb\.gz$/);
});

for (const Kind of [Command, Service, Compose]) {
  for (const bucket of [Kind.name, null]) {
    test(
      `${Kind.name}: one restart turns on everything, with a replica ${bucket ? 'in a bucket' : 'on a disk'}`,
      embedded,
      async (context) => {
        const installation = new Kind();
        assert.deepEqual(await setUp(context, installation, { bucket, fields: withCertificate }), ALL_OFF);
        await assertComplete(installation, `https://${DOMAIN}`, !!bucket);
        if (installation instanceof Compose) {
          assert.deepEqual(installation.publishedPorts, ['80:80', '443:443']);
          assert.equal((await get(`${LOCAL}/before`)).status, 302, 'the health check still has its port');
        }
      },
    );
  }
}

for (const installation of [
  new Command(`-geoip ${countryFile}`, '-outbound', '-fetch-titles off', '-http :3000'),
  new Service(`GOTO_GEOIP=${countryFile}`, 'GOTO_OUTBOUND=on', 'GOTO_FETCH_TITLES=off'),
  new Compose(`      GOTO_GEOIP: ${countryFile}`, '      GOTO_OUTBOUND: "off"', '      GOTO_FETCH_TITLES: "off"'),
]) {
  test(`${installation.name}: conflicting settings are changed or removed`, embedded, async (context) => {
    const states = await setUp(context, installation, { fields: withCertificate });
    assert.deepEqual(states, ['Off', 'Off', 'On', 'Off', installation instanceof Compose ? 'Off' : 'Partly on']);
    await assertComplete(installation, `https://${DOMAIN}`);
  });
}

/** Starts a proxy on port 80, which a server with its own certificate would need. */
function startProxy(/** @type {Context} */ context) {
  const proxy = createServer((incoming, response) => {
    const { method, url } = incoming;
    const headers = { ...incoming.headers, 'X-Forwarded-For': incoming.socket.remoteAddress };
    const forwarded = request(`http://127.0.0.1:3000${url}`, { method, headers, agent: false }, (answer) =>
      answer.pipe(response.writeHead(Number(answer.statusCode), answer.headers)),
    );
    incoming.pipe(forwarded.on('error', () => response.writeHead(502).end()));
  }).listen(80);
  context.after(() => proxy.close().closeAllConnections());
}

test('behind a proxy, the server keeps its ports and learns to trust the proxy', embedded, async (context) => {
  startProxy(context);
  const installation = new Service();
  const fields = { Domain: DOMAIN, 'IP address of the proxy': '127.0.0.1' };
  assert.deepEqual(await setUp(context, installation, { fields }, `http://${DOMAIN}`), ALL_OFF);
  assert.ok(installation.places['/etc/goto/environment'].includes('GOTO_TRUST_PROXY=127.0.0.1'));
  await assertComplete(installation, LOCAL);
});

test('HTTPS through a proxy counts as on', embedded, async (context) => {
  const installation = new Command(`-host https://${DOMAIN}`, '-trust-proxy 127.0.0.1');
  assert.deepEqual(await setUp(context, installation, {}), ['On', 'Off', 'Off', 'Off', 'Off']);
  await assertComplete(installation, LOCAL);
});

test('the last command of the tutorial turns on everything but cities', embedded, async (context) => {
  const [, flags] = /^\.\/goto (-host .*)$/m.exec(readFileSync(join(ROOT, 'docs/start/tutorial.md'), 'utf8')) ?? [];
  const installation = new Command(
    flags.replace('go.example', DOMAIN).replace('EMAIL', withCertificate['Email address']),
  );
  await start(context, installation);
  await until('the certificate', () => get(`https://${DOMAIN}/-/`, { ca: internet.root }));
  const page = await openServerPage(installation, `https://${DOMAIN}`);
  await eventually(() => statesAfterReload(page), ['On', 'Same disk', 'On', 'Off', 'On']);
  await page.close();
});

test('a cluster gets everything but a replica', { skip: !IS_CLUSTER }, async (context) => {
  const installation = new Service(`GOTO_STORE='${(await takeKeyspace()).url}'`);
  const states = await setUp(context, installation, { fields: withCertificate });
  assert.deepEqual(states, ['Off', 'Outside Goto', 'Off', 'Off', 'Off']);
  await assertComplete(installation, `https://${DOMAIN}`);
});
