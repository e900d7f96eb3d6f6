import assert from 'node:assert/strict';
import { mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { IS_CLUSTER, notInCluster } from './support/cluster.js';

/** @typedef {import('playwright-core').Page} Page */

const backups = await mkdtemp(join(tmpdir(), 'goto-copy-'));
after(() => rm(backups, { recursive: true, force: true }));

const browserTest = browserTests({ flags: IS_CLUSTER ? [] : ['-backup-dir', join(backups, 'copy')] });

const HOUR = 3_600_000;
const hoursAgo = (/** @type {number} */ hours) => new Date(Date.now() - hours * HOUR).toISOString();

/** Opens a settings page through the navigation. */
async function open(/** @type {Page} */ page, /** @type {string} */ part) {
  await page.getByRole('link', { name: 'Settings' }).click();
  await page.getByRole('navigation', { name: 'Settings' }).getByRole('link', { name: part }).click();
  await page.getByRole('heading', { name: part, exact: true, level: 2 }).waitFor();
}

/** Returns the list row that contains a text. */
const row = (/** @type {Page} */ page, /** @type {string} */ text) =>
  page
    .getByRole('main')
    .getByRole('listitem')
    .filter({ has: page.getByRole('button') })
    .filter({ hasText: text });

/** Selects an item in the menu of a row. */
async function chooseAction(/** @type {Page} */ page, /** @type {string} */ name, /** @type {string} */ action) {
  await page.getByRole('button', { name: `Actions for ${name}`, exact: true }).click();
  await page.getByRole('menuitem', { name: action }).click();
}

const dialogButton = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true });

/**
 * Returns the redirect location of a short link on a domain. The domain is not in DNS, so it is sent as the Host
 * header.
 *
 * @returns {Promise<string | undefined>}
 */
function target(/** @type {string} */ server, /** @type {string} */ domain, /** @type {string} */ code) {
  return new Promise((resolve, reject) => {
    request(`${server}/${code}`, { headers: { Host: domain } }, (response) => {
      response.resume();
      resolve(response.headers.location);
    })
      .once('error', reject)
      .end();
  });
}

browserTest('a new API key signs in from another browser, with only its own permissions', async ({ page, server }) => {
  await open(page, 'API keys');
  await page.getByRole('button', { name: 'New API key' }).click();
  await page.getByLabel('Name', { exact: true }).fill('Anna');
  await page.getByLabel('Restrict to tags').fill('shop, spring');
  await page.getByRole('button', { name: 'Create API key' }).click();
  const secret = await page.getByLabel('API key', { exact: true }).inputValue();

  const context = await /** @type {import('playwright-core').Browser} */ (page.context().browser()).newContext({
    baseURL: server.url,
    locale: 'en-GB',
  });
  const other = await context.newPage();
  await other.goto('/-/#/settings?part=secrets');
  await other.getByLabel('API key').fill(secret);
  await other.getByRole('button', { name: 'Sign in' }).click();
  await other.getByText('You do not have permission to do this.').waitFor();
  await other.goto('/-/#/settings');
  await other.getByText('You are signed in as Anna').waitFor();
  await other.getByText('Only links tagged shop or spring').waitFor();
  await eventually(
    () =>
      other
        .getByRole('main')
        .getByText(/^\w+ links$/)
        .allTextContents(),
    ['Create links', 'View links'],
  );
  assert.equal(await other.getByRole('navigation', { name: 'Settings' }).count(), 0);
  const refused = await other.request.post('/-/api/v1/secrets', {
    headers: { Origin: server.url },
    data: { name: 'More', scopes: ['admin'] },
  });
  assert.equal(refused.status(), 404);
  await context.close();
});

browserTest('a new API key can be copied, and is shown only once', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, 'API keys');
  await page.getByRole('button', { name: 'New API key' }).click();
  await page.getByLabel('Name', { exact: true }).fill('The shop');
  await page.getByRole('button', { name: 'Create API key' }).click();
  await page.getByText('This key is shown only once.').waitFor();
  const secret = await page.getByLabel('API key', { exact: true }).inputValue();
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  await page.getByText('Copied').waitFor();
  await eventually(() => page.evaluate(() => navigator.clipboard.readText()), secret);
  await page.getByRole('button', { name: 'Done' }).click();
  await row(page, 'The shop').getByText('Never used').waitFor();
  await page.getByLabel('API key', { exact: true }).waitFor({ state: 'detached' });
  await page.reload();
  await row(page, 'The shop').waitFor();
  assert.ok(!(await page.content()).includes(secret));
});

browserTest(
  'keys for Shlink and YOURLS clients are registered or generated, without the admin scope',
  async ({ page, server }) => {
    async function begin(/** @type {string} */ name, /** @type {string} */ type) {
      await page.getByRole('button', { name: 'New API key' }).click();
      await page.getByLabel('Name', { exact: true }).fill(name);
      await page.getByRole('checkbox', { name: 'Admin' }).check();
      await page.getByText('For Shlink or YOURLS clients').click();
      await page.getByRole('dialog').getByText('-shlink-api on').waitFor();
      await page.getByLabel('Key type').selectOption(type);
      await page.getByRole('checkbox', { name: 'Admin' }).waitFor({ state: 'detached' });
    }
    await open(page, 'API keys');
    await begin('WordPress', 'Register a Shlink or YOURLS key');
    await page.getByLabel('Existing key').fill('short');
    await page.getByLabel('Accept time-limited YOURLS tokens').check();
    await dialogButton(page, 'Create API key').click();
    await page.locator('#value-error').getByText('10 to 256').waitFor();
    await page.getByLabel('Existing key').fill('1002a612b4');
    await dialogButton(page, 'Create API key').click();
    await page.getByRole('heading', { name: '“WordPress” registered' }).waitFor();
    await row(page, 'WordPress').getByText('Stored in readable form').waitFor();

    await begin('Phone', 'Generate a Shlink or YOURLS key');
    await dialogButton(page, 'Create API key').click();
    await eventuallyMatches(
      () => page.getByLabel('API key', { exact: true }).inputValue(),
      /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/,
    );
    await row(page, 'Phone').getByText('Shlink and YOURLS only').waitFor();
    const { scopes, timeLimitedTokens } = (await server.call('GET', 'secrets')).secrets.find(
      (/** @type {any} */ key) => key.name === 'Phone',
    );
    assert.deepEqual([scopes, timeLimitedTokens], [['create', 'read'], false]);
  },
);

browserTest('a webhook test names the setting that allows a private receiver', async ({ page, server }) => {
  const { id } = await server.call('POST', 'webhooks', { url: server.url, description: 'Local' });
  await open(page, 'Webhooks');
  await chooseAction(page, 'Local', 'Send test');
  await page.getByRole('status').getByText('-outbound-allow 127.0.0.1').waitFor();
  await server.call('DELETE', `webhooks/${id}`);
});

browserTest('a validation error appears at its field, which gets the focus', async ({ page }) => {
  await page.goto('/-/#/settings?part=secrets&new=true');
  await page.getByLabel('Name', { exact: true }).fill('Yesterday');
  const last = page.getByLabel('Expiration date');
  await last.fill('2020-01-01');
  await page.getByRole('button', { name: 'Create API key' }).click();
  const error = page.getByText('Must be in the future');
  await error.waitFor();
  assert.ok(
    (await last.getAttribute('aria-describedby'))?.split(' ').includes((await error.getAttribute('id')) ?? '-'),
  );
  await eventually(() => last.evaluate((field) => field === document.activeElement), true);
  assert.equal(await page.getByLabel('Name', { exact: true }).inputValue(), 'Yesterday');

  await last.fill('');
  for (const scope of ['Create links', 'View links']) {
    await page.getByLabel(scope).uncheck();
  }
  await page.getByRole('button', { name: 'Create API key' }).click();
  await page.getByText('Must include at least one scope').waitFor();
});

browserTest('an API key is revoked after confirmation, and then stops working', async ({ page, server }) => {
  const { secret } = await server.call('POST', 'secrets', { name: 'Old laptop', scopes: ['read'] });
  const status = async () =>
    (await fetch(`${server.url}/-/api/v1/links`, { headers: { Authorization: `Bearer ${secret}` } })).status;
  await open(page, 'API keys');
  await page.getByRole('button', { name: 'Revoke Old laptop' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  assert.equal(await status(), 200);
  await page.getByRole('button', { name: 'Revoke Old laptop' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
  await page.getByText('“Old laptop” revoked.').waitFor();
  assert.equal(await status(), 401);
  await page.getByText('Revoked API keys').click();
  await page.getByRole('listitem').getByText('Old laptop').waitFor();
});

browserTest(
  'a domain is added as it was pasted, says which DNS entry it needs, and has links',
  async ({ page, server }) => {
    await open(page, 'Domains');
    await page.getByRole('button', { name: 'Add domain' }).click();
    await page.getByLabel('Domain', { exact: true }).fill('https://Go.Example.org/');
    await dialogButton(page, 'Add domain').click();
    await page.getByRole('heading', { name: 'Set up go.example.org' }).waitFor();
    await dialogButton(page, 'Done').click();
    await chooseAction(page, 'go.example.org', 'Edit');
    await page.getByLabel('Not found redirect').fill('example.com/search');
    await dialogButton(page, 'Save').click();
    await row(page, 'go.example.org').getByText('Unknown links redirect to example.com/search').waitFor();
    await server.call('POST', 'links', {
      shortCode: 'menu',
      longUrl: 'https://example.com/menu',
      domain: 'go.example.org',
    });
    assert.equal(await target(server.url, 'go.example.org', 'menu'), 'https://example.com/menu');
    assert.equal(await target(server.url, 'go.example.org', 'none'), 'https://example.com/search');

    await chooseAction(page, 'go.example.org', 'Remove');
    await page.getByText('go.example.org still has links').waitFor();
    await row(page, 'go.example.org').waitFor();
  },
);

browserTest(
  'changing the redirect of a domain and removing the domain can both be undone',
  async ({ page, server }) => {
    await server.call('POST', 'domains', { name: 'two.example', unknownRedirect: 'https://example.com/old' });
    await open(page, 'Domains');
    await chooseAction(page, 'two.example', 'Edit');
    const field = page.getByLabel('Not found redirect');
    await field.fill('https://example.com/new');
    await page.getByRole('button', { name: 'Save' }).click();
    await row(page, 'two.example').getByText('example.com/new').waitFor();
    assert.equal(await target(server.url, 'two.example', 'none'), 'https://example.com/new');
    await page.getByRole('button', { name: 'Undo' }).click();
    await row(page, 'two.example').getByText('example.com/old').waitFor();

    await chooseAction(page, 'two.example', 'Remove');
    await dialogButton(page, 'Remove').click();
    await row(page, 'two.example').waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Undo' }).click();
    await row(page, 'two.example').getByText('example.com/old').waitFor();
  },
);

browserTest('a domain passes on unknown paths, ignores hyphens and serves app link files', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'app.example' });
  await open(page, 'Domains');
  await chooseAction(page, 'app.example', 'Edit');
  await page.getByLabel('Not found redirect').fill('https://old.example/{path}');
  await page.getByLabel('Ignore hyphens and underscores').check();
  await page.getByText('App links', { exact: true }).click();
  await page.getByLabel('Android App Links').fill('{}');
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByText('must be a JSON array of objects').waitFor();
  await page.getByLabel('Android App Links').fill('[]');
  await page.getByRole('button', { name: 'Save' }).click();
  await row(page, 'app.example').getByText('old.example/{path}').waitFor();
  assert.equal(await target(server.url, 'app.example', 'a/b'), 'https://old.example/a/b');
  const saved = await server.call('GET', 'domains/app.example');
  assert.deepEqual([saved.ignoreSeparators, saved.appleAppSiteAssociation, saved.assetLinks], [true, null, '[]']);

  await page.getByRole('button', { name: 'Undo' }).click();
  await row(page, 'app.example').getByText('old.example/{path}').waitFor({ state: 'detached' });
  assert.equal((await server.call('GET', 'domains/app.example')).assetLinks, null);
  await server.call('DELETE', 'domains/app.example');
});

browserTest(
  'a tag is renamed unless the name is taken, and is deleted after confirmation',
  async ({ page, server }) => {
    await server.add(
      { longUrl: 'https://example.org/1', shortCode: 'one', tags: ['shpo', 'sale'] },
      { longUrl: 'https://example.org/2', shortCode: 'two', tags: ['shpo'] },
    );
    await open(page, 'Tags');
    await row(page, 'shpo').getByText('2 links').waitFor();
    await eventually(
      () => page.getByRole('link', { name: 'shpo', exact: true }).getAttribute('href'),
      '#/links?tag=shpo',
    );
    await eventually(
      () => page.getByRole('link', { name: 'Statistics for shpo' }).getAttribute('href'),
      '#/statistics?tag=shpo',
    );
    await chooseAction(page, 'shpo', 'Rename');
    const name = page.getByLabel('New name');
    await name.fill('sale');
    await name.press('Enter');
    await page.getByText('Is already used by another tag').waitFor();
    await name.fill('store');
    await name.press('Enter');
    await row(page, 'store').getByText('2 links').waitFor();
    assert.deepEqual((await server.call('GET', 'links/two')).tags, ['store']);

    await chooseAction(page, 'store', 'Delete');
    await page.getByText('The tag will be removed from 2 links.').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await row(page, 'store').waitFor({ state: 'detached' });
    assert.deepEqual((await server.call('GET', 'links/one')).tags, ['sale']);
  },
);

browserTest('a tag is found among many by a part of its name', async ({ page, server }) => {
  await server.add({
    longUrl: 'https://example.org/',
    tags: Array.from({ length: 12 }, (_, index) => `season ${index}`),
  });
  await open(page, 'Tags');
  await page.getByLabel('Search tags').fill('SON 7');
  await page.getByText('1 tag found').waitFor();
  await row(page, 'season 7').waitFor();
  await page.getByLabel('Search tags').fill('');
  await row(page, 'season 11').waitFor();
});

browserTest('a UTM template is created, renamed, deleted and restored', async ({ page, server }) => {
  const stored = async () =>
    (await server.call('GET', 'utm-templates')).templates.map(
      (/** @type {any} */ each) => `${each.name}: ${each.source}`,
    );
  await open(page, 'UTM templates');
  await page.getByText('No UTM templates yet').waitFor();
  await server.call('PUT', 'utm-templates/Poster', { source: 'print' });
  await page.reload();
  await row(page, 'Poster').waitFor();
  await page.getByRole('button', { name: 'New template' }).click();
  await page.getByLabel('Template name').fill('poster');
  await dialogButton(page, 'Save').click();
  await page.getByText('A template with this name already exists.').waitFor();
  await page.getByLabel('Template name').fill('Mail / weekly');
  await dialogButton(page, 'Save').click();
  await page.getByText('Enter at least one parameter.').waitFor();
  await page.getByLabel('Source').fill('newsletter');
  await dialogButton(page, 'Save').click();
  await row(page, 'Mail / weekly').getByText('Source: newsletter').waitFor();

  await chooseAction(page, 'Mail / weekly', 'Edit');
  await page.getByLabel('Template name').fill('Weekly');
  await dialogButton(page, 'Save').click();
  await row(page, 'Mail / weekly').waitFor({ state: 'detached' });
  assert.deepEqual(await stored(), ['Poster: print', 'Weekly: newsletter']);

  await chooseAction(page, 'Poster', 'Delete');
  await row(page, 'Poster').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo' }).click();
  await row(page, 'Poster').getByText('Source: print').waitFor();
});

browserTest(
  'an editor copies and revokes shared statistics, and sees no admin pages',
  async ({ page, server }) => {
    await server.add({ shortCode: 'shared', longUrl: 'https://example.org/shared', tags: ['partner'] });
    const { url } = await server.call('POST', 'shares', { tag: 'partner' });
    await server.call('POST', 'shares', { shortCode: 'shared' });
    const { secret } = await server.call('POST', 'secrets', { name: 'Editor', scopes: ['read', 'write'] });
    await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret } });
    await page.goto('/-/#/settings?part=shares');
    await page.getByRole('button', { name: 'Copy the shared URL for partner' }).click();
    await page.getByText('Shared URL copied.').waitFor();
    await eventually(() => page.evaluate(() => navigator.clipboard.readText()), url);
    await eventually(
      () => page.getByRole('navigation', { name: 'Settings' }).getByRole('link').allInnerTexts(),
      ['Account', 'Tags', 'UTM templates', 'Shared statistics'],
    );
    await chooseAction(page, 'partner', 'Revoke');
    await dialogButton(page, 'Revoke').click();
    await row(page, 'partner').waitFor({ state: 'detached' });
    await row(page, '/shared').waitFor();
    assert.deepEqual(
      (await server.call('GET', 'shares')).shares.map((/** @type {any} */ each) => each.shortCode),
      ['shared'],
    );
  },
  { signedIn: false, permissions: ['clipboard-read', 'clipboard-write'] },
);

browserTest(
  'a backup is started with a button',
  async ({ page, server }) => {
    await open(page, 'Server');
    await page.getByRole('button', { name: 'Back up now' }).click();
    await page.getByRole('listitem').filter({ hasText: 'Backup' }).getByText('Done').waitFor();
    await page.getByText('Last backup: just now').waitFor();
    const files = await readdir(join(backups, 'copy'), { recursive: true });
    const found = await Promise.all(files.map((file) => stat(join(backups, 'copy', file))));
    const report = await server.call('GET', 'server');
    assert.equal(
      report.lastBackup.bytes,
      found.reduce((sum, each) => sum + (each.isFile() ? each.size : 0), 0),
    );

    // A backup from the command line needs no -backup-dir.
    const lastBackup = { ...report.lastBackup, location: '/mnt/manual', bytes: 1_400_000 };
    await page.route('**/api/v1/server', (route) =>
      route.fulfill({ json: { ...report, lastBackup, backupDirectory: null } }),
    );
    await page.reload();
    await page.getByRole('region', { name: 'Backup', exact: true }).getByText('1.4 MB').waitFor();
    assert.equal(await page.getByText('Backups are not configured.').count(), 0);
  },
  { skip: notInCluster('a cluster is backed up with snapshots') },
);

browserTest(
  'the server page shows the state and lag of a replica',
  async ({ page, server }) => {
    const health = [{ what: 'replica', state: 'warning', words: 'The replica s3://links is 5 minutes behind.' }];
    const json = { ...(await server.call('GET', 'server')), health, backupDirectory: null };
    await page.route('**/api/v1/server', (route) => route.fulfill({ json }));
    await open(page, 'Server');
    const replica = page.getByRole('region', { name: 'Health' });
    await replica.getByText('5 minutes behind').waitFor();
    await replica.getByText('Replica', { exact: true }).waitFor();
    await replica.getByText('Warning').waitFor();
    assert.equal(await page.getByText('Backups are not configured.').count(), 0);
  },
  { skip: notInCluster('a cluster is backed up with snapshots') },
);

browserTest('a running job shows its progress, and can be stopped', async ({ page }) => {
  const job = {
    id: 7,
    kind: 'import',
    state: 'running',
    what: 'links.csv',
    rows: { new: 0, replaced: 0, renamed: 0 },
    begunAt: hoursAgo(1),
    endedAt: null,
    message: null,
  };
  let done = 0;
  await page.route('**/api/v1/jobs', (route) => route.fulfill({ json: { jobs: [{ ...job, done: (done += 10) }] } }));
  await page.route('**/api/v1/jobs/7', (route) => {
    assert.equal(route.request().method(), 'DELETE');
    job.state = 'cancelled';
    return route.fulfill({ status: 202, json: job });
  });
  await page.goto('/-/#/moving');
  await page.getByText('30 rows').waitFor();
  await page.getByRole('button', { name: 'Stop: Import' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Stop' }).click();
  await page.getByText('Stopped', { exact: true }).waitFor();
});

browserTest('the server page shows health checks and settings', async ({ page }) => {
  await page.route('**/api/v1/server', (route) =>
    route.fulfill({
      json: {
        name: 'Goto',
        version: '1.2.3',
        baseUrl: 'https://go.example.com',
        startedAt: hoursAgo(50),
        health: [
          { what: 'disk', state: 'ok', words: '20 GB are free.' },
          { what: 'damage', state: 'error', words: 'Three links are damaged.' },
        ],
        certificates: [{ host: 'go.example.com', expiresAt: '2031-05-06T12:00:00Z', state: 'ok' }],
        settings: [
          { name: 'click-days', flag: '-click-days', value: '30', isDefault: false, words: 'Days for clicks.' },
        ],
        backupDirectory: null,
      },
    }),
  );
  await open(page, 'Server');
  await page.getByText('The server needs attention.').waitFor();
  const item = (/** @type {string} */ text) => page.getByRole('listitem').filter({ hasText: text });
  await item('20 GB are free.').getByText('OK').waitFor();
  await item('Three links are damaged.').getByText('Error').waitFor();
  await item('-click-days').getByText('30', { exact: true }).waitFor();
  await open(page, 'Domains');
  await item('Default domain').getByText('Certificate valid until 6 May 2031').waitFor();
  await page.goto('/-/#/settings?part=jobs');
  await page.getByText(IS_CLUSTER ? 'A cluster is backed up with' : 'Goto knows of no automatic backup.').waitFor();
  assert.equal(await page.getByRole('button', { name: 'Set up: Automatic backups' }).count(), IS_CLUSTER ? 0 : 1);
});

browserTest('a session in another browser is ended after confirmation', async ({ page }) => {
  const here = {
    id: 'a',
    number: 1,
    name: 'admin',
    createdAt: hoursAgo(2),
    lastUsedAt: hoursAgo(0),
    browser: 'firefox',
    system: 'linux',
    current: true,
  };
  let sessions = [here, { ...here, id: 'b/c', browser: 'safari', system: 'ios', current: false }];
  await page.route('**/api/v1/sessions?all=true', (route) => route.fulfill({ json: { sessions } }));
  await page.route('**/api/v1/sessions/b%2Fc', (route) => {
    assert.equal(route.request().method(), 'DELETE');
    sessions = [here];
    return route.fulfill({ status: 204 });
  });
  await page.getByRole('link', { name: 'Settings' }).click();
  await row(page, 'Firefox, Linux').getByText('This browser').waitFor();
  await page.getByRole('button', { name: 'Sign out: Safari, iOS' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Sign out' }).click();
  await row(page, 'Safari, iOS').waitFor({ state: 'detached' });
  await row(page, 'Firefox, Linux').waitFor();
});

browserTest('settings whose API routes are missing are hidden', async ({ page }) => {
  await page.route(/\/api\/v1\/(server$|sessions)/, (route) => route.fulfill({ status: 404, json: {} }));
  await page.getByRole('link', { name: 'Settings' }).click();
  const parts = page.getByRole('navigation', { name: 'Settings' });
  await parts.getByRole('link', { name: 'Server' }).waitFor({ state: 'detached' });
  await parts.getByRole('link', { name: 'Domains' }).waitFor();
  await page.getByText('Active sessions').waitFor({ state: 'detached' });
});

browserTest(
  'on a phone, one menu leads to the settings',
  async ({ page }) => {
    await page.goto('/-/#/settings');
    const parts = page.getByRole('navigation', { name: 'Settings' });
    await parts.getByRole('button', { name: 'Account' }).click();
    assert.equal(await parts.getByRole('link').count(), 0);
    await page.getByRole('menuitem', { name: 'Import & export' }).click();
    await parts.getByRole('button', { name: 'Import & export' }).click();
    await page.getByRole('menuitem', { name: 'Tags' }).click();
    await page.getByRole('heading', { name: 'Tags', exact: true }).waitFor();
  },
  { viewport: { width: 390, height: 800 } },
);

browserTest('an API key is created with the keyboard', async ({ page }) => {
  await page.goto('/-/#/settings');
  const { keyboard } = page;
  const focused = (/** @type {import('playwright-core').Locator} */ element) =>
    element.and(page.locator(':focus')).waitFor();
  await page.getByRole('navigation', { name: 'Settings' }).getByRole('link', { name: 'API keys' }).focus();
  await keyboard.press('Enter');
  await focused(page.getByRole('heading', { name: 'API keys' }));
  await keyboard.press('Tab');
  await keyboard.press('Enter');
  await focused(page.getByLabel('Name', { exact: true }));
  await keyboard.type('Keys');
  await keyboard.press('Enter');
  await focused(page.getByRole('heading', { name: 'API key for “Keys”' }));
  await keyboard.press('Tab');
  await focused(page.getByLabel('API key', { exact: true }));
  await eventuallyMatches(() => page.evaluate(() => String(getSelection())), /^goto_/);
  await keyboard.press('Tab');
  await keyboard.press('Tab');
  await focused(page.getByRole('button', { name: 'Done' }));
  await keyboard.press('Enter');
  await focused(page.getByRole('button', { name: 'New API key' }));
});
