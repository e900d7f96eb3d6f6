// The tests that every real identity provider must pass. Goto is on localhost and the provider on 127.0.0.1, which
// browsers treat as different sites.

import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { browserTests, eventually } from './browser.js';
import { SERVERS } from './cluster.js';
import { freePort } from './server.js';
import { signOutOnSubmit } from './session.js';

/**
 * @typedef {import('./browser.js').Page} Page
 * @typedef {{redirect: string, postLogoutRedirect: string, backChannelLogout: string}} ClientUris
 */

/** Goto's client credentials at the provider. The secret has characters that HTTP Basic authentication must encode. */
export const CLIENT = { id: 'goto', secret: 'a secret: 100% +random' };

export const PASSWORD = 'correct horse battery';

/** The provider's users. Each has the verified email address USERNAME@example.org. */
export const USERS = [
  { username: 'ada', firstName: 'Ada', lastName: 'Lovelace', groups: ['it', 'staff'] },
  { username: 'grace', firstName: 'Grace', lastName: 'Hopper', groups: ['staff'] },
  { username: 'eve', firstName: 'Eve', lastName: 'Example', groups: [] },
];

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });

async function signInAtProvider(/** @type {Page} */ page, /** @type {string} */ username) {
  await page.locator('[name=username]').fill(username);
  await page.locator('[name=password]').fill(PASSWORD);
  await button(page, 'Sign In').click();
}

/** Signs in as Ada, and waits for the dashboard. */
async function signIn(/** @type {Page} */ page, /** @type {string} */ url, remember = false) {
  await page.goto(`${url}/-/oidc/start?remember=${remember}`);
  await signInAtProvider(page, 'ada');
  await button(page, 'Account: Ada Lovelace').waitFor();
}

/**
 * Declares the tests. The provider starts after Goto, because Goto must be able to start without it.
 *
 * @param {string} issuerPath
 * @param {(port: number, uris: ClientUris) => Promise<() => unknown>} startProvider
 *   starts the provider, and returns a function that stops it
 */
export async function signOnTests(issuerPath, startProvider) {
  const port = await freePort();
  const provider = `http://127.0.0.1:${port}`;
  const discovery = `${provider}${issuerPath}/.well-known/openid-configuration`;
  const directory = await mkdtemp(join(tmpdir(), 'goto-sso-'));
  const accessLog = join(directory, 'access.log');
  /** @type {(() => unknown) | undefined} */
  let stopProvider;
  process.env['GOTO_OIDC_CLIENT_SECRET'] = CLIENT.secret;
  const browserTest = browserTests({
    provider,
    servers: SERVERS,
    basePath: '/s',
    flags: [
      ...['-oidc-issuer', provider + issuerPath, '-oidc-client-id', CLIENT.id, '-oidc-roles', 'it=admin,staff=editor'],
      ...['-oidc-logout', '-add', 'secret', '-access-log', accessLog],
    ],
    async prepare(server) {
      stopProvider = await startProvider(port, {
        redirect: `${server.url}/-/oidc/callback`,
        postLogoutRedirect: `${server.url}/-/`,
        backChannelLogout: `${server.url.replace('localhost', '127.0.0.1')}/-/oidc/backchannel-logout`,
      });
    },
  });
  after(async () => {
    await stopProvider?.();
    await rm(directory, { recursive: true, force: true });
  });

  browserTest(
    'a user signs in at the provider and comes back to the same page',
    async ({ page, server }) => {
      const wanted = `${server.url}/-/#/settings?part=users`;
      await page.goto(wanted);
      await button(page, 'Continue with SSO').click();
      await signInAtProvider(page, 'ada');

      await button(page, 'Account: Ada Lovelace').waitFor();
      assert.equal(page.url(), wanted);
      const [ada] = (await server.call('GET', 'users?search=ada')).users;
      assert.deepEqual([ada.email, ada.role, ada.hasPassword], ['ada@example.org', 'admin', false]);
      const cookies = await page.context().cookies(`${server.url}/`);
      assert.deepEqual(
        cookies.map(({ sameSite, expires }) => [sameSite, expires > 0]),
        [['Strict', true]],
      );

      // Wait until the access log has the sign-in's requests, and then check that it omits the authorization code. Two
      // servers can write their lines in any order, so in that case the test waits only for the callback request.
      const logged = SERVERS === 1 ? /callback\?.*\/session /s : /callback\?/;
      await eventually(async () => logged.test(await readFile(accessLog, 'utf8')), true);
      assert.doesNotMatch(await readFile(accessLog, 'utf8'), /code=/);
    },
    { signedIn: false },
  );

  browserTest(
    'a private link leads through the provider to its target',
    async ({ page, server }) => {
      await server.add({ longUrl: discovery, shortCode: 'plans', private: true });
      await page.goto(`${server.url}/plans`);
      await button(page, 'Continue with SSO').click();
      await signInAtProvider(page, 'ada');
      await page.waitForURL(discovery);
    },
    { signedIn: false },
  );

  browserTest(
    'two tabs that sign in at once each reach their own link',
    async ({ page, server }) => {
      await server.add(
        ...['older', 'newer'].map((shortCode) => ({ longUrl: `${discovery}?${shortCode}`, shortCode, private: true })),
      );
      await page.goto(`${server.url}/older`);
      await button(page, 'Continue with SSO').click();
      await page.locator('[name=username]').waitFor();

      const newer = await page.context().newPage();
      await newer.goto(`${server.url}/newer`);
      const authorization = newer.waitForRequest((request) => request.url().startsWith(provider));
      await button(newer, 'Continue with SSO').click();
      await newer.locator('[name=username]').waitFor();
      // Navigate away from the sign-in form. Otherwise Keycloak would redirect this tab automatically as soon as the
      // other tab has signed in.
      await newer.goto('about:blank');

      await signInAtProvider(page, 'ada');
      await page.waitForURL(`${discovery}?older`);
      const callback = newer.waitForResponse((response) => response.url().startsWith(`${server.url}/-/oidc/callback`));
      await newer.goto((await authorization).url(), { waitUntil: 'commit' });
      assert.equal((await callback).status(), 200);
      await newer.waitForURL(`${discovery}?newer`);
    },
    { signedIn: false },
  );

  browserTest('a stale tab of a signed-in user opens its page, but only on this server', async ({ page, server }) => {
    const fail = (/** @type {string} */ path) =>
      page.goto(`${server.url}/-/#sso-error=expired&return=${encodeURIComponent(path)}`, { waitUntil: 'commit' });
    await page.goto('about:blank');
    await fail('/s/add');
    await page.waitForURL(`${server.url}/add`);
    await fail(`${provider.replace('http:', '')}/s/add`);
    await button(page, 'Account: admin').waitFor();
    assert.equal(page.url(), `${server.url}/-/#/`);
  });

  for (const place of ['the dashboard', '/add']) {
    browserTest(
      `signing out of ${place} also signs out at the provider`,
      async ({ page, server }) => {
        await signIn(page, server.url);
        if (place === '/add') {
          await page.goto(`${server.url}/add`);
          await button(page, 'Sign out').click();
        } else {
          await button(page, 'Account: Ada Lovelace').click();
          await page.getByRole('menuitem', { name: 'Sign out' }).click();
        }
        await button(page, 'Continue with SSO').click();
        await page.locator('[name=username]').waitFor();
      },
      { signedIn: false },
    );
  }

  browserTest('a session that did not come from the provider ends only in Goto', async ({ page, server }) => {
    await button(page, 'Account: admin').click();
    const signedOut = page.waitForResponse(`${server.url}/-/sign-out?dashboard`);
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
    assert.equal((await signedOut).status(), 303);
    await button(page, 'Continue with SSO').waitFor();
  });

  for (const remember of [false, true]) {
    browserTest(
      `signing out at the provider ends ${remember ? 'a remembered' : 'an ordinary'} session through the back channel`,
      async ({ page, server }) => {
        await signIn(page, server.url, remember);
        const { end_session_endpoint: endpoint } = await (await fetch(discovery)).json();
        await page.goto(endpoint);
        await page.getByRole('button', { name: /^Log ?out$/ }).click();
        await page.getByText('You are logged out').first().waitFor();

        for (let i = 0; i < SERVERS; i++) {
          await eventually(async () => (await page.request.get(`${server.url}/-/api/v1/session`)).status(), 401);
        }
      },
      { signedIn: false },
    );
  }

  browserTest(
    'a form keeps its input while the user signs in again in another tab',
    async ({ page, server }) => {
      await signIn(page, server.url);
      await page.goto(`${server.url}/-/#/settings?part=domains&new=true`);
      await page.getByLabel('Domain', { exact: true }).fill('kept.example');
      await signOutOnSubmit(page);
      await page.getByLabel('Domain', { exact: true }).press('Enter');
      const [tab] = await Promise.all([page.waitForEvent('popup'), button(page, 'Continue with SSO').click()]);
      await signInAtProvider(tab, 'ada');
      await eventually(() => tab.isClosed(), true);
      await page.getByRole('heading', { name: 'Set up kept.example' }).waitFor();
    },
    { signedIn: false },
  );

  browserTest(
    'a user without access is told so in their language',
    async ({ page, server }) => {
      await page.goto(`${server.url}/-/`);
      await button(page, 'Mit SSO anmelden').click();
      await signInAtProvider(page, 'eve');
      await page.getByRole('alert').filter({ hasText: 'Sie haben keinen Zugriff' }).waitFor();
      assert.equal(page.url(), `${server.url}/-/#/`);
    },
    { signedIn: false, locale: 'de-DE' },
  );

  browserTest(
    'a user connects their account, and the first request after a sign-in has the session',
    async ({ page, server }) => {
      const invited = await server.call('POST', 'users', { name: 'G', email: 'g@example.com', role: 'viewer' });
      await page.goto(invited.invitationUrl);
      await page.getByLabel('New password').fill(PASSWORD);
      await button(page, 'Set password').click();
      await page.getByRole('link', { name: 'Settings' }).click();
      await button(page, 'Connect').click();
      await page.getByLabel('Current password').fill(PASSWORD);
      await page.getByRole('dialog').getByRole('button', { name: 'Connect' }).click();
      await signInAtProvider(page, 'grace');
      await button(page, 'Account: Grace Hopper').waitFor();

      await page.goto('about:blank');
      await page.context().clearCookies();
      const account = `${server.url}/-/api/v1/account`;
      await page.goto(`${server.url}/-/oidc/start?return=${new URL(account).pathname}`);
      const response = page.waitForResponse(account);
      await signInAtProvider(page, 'grace');
      assert.equal((await (await response).json()).number, invited.number);
    },
    { signedIn: false },
  );
}
