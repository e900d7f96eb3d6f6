// The tests that every real identity provider must pass. Goto is on localhost and the provider on 127.0.0.1, which
// browsers treat as different sites.

import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { browserTests, eventually } from './browser.js';
import { freePort } from './server.js';

/** @typedef {import('./browser.js').Page} Page */

/** The secret has characters that HTTP Basic authentication must encode. */
export const CLIENT = { id: 'goto', secret: 'a secret: 100% +random' };

export const PASSWORD = 'correct horse battery';

/** The provider's users. Each has the verified email address USERNAME@example.org. */
export const USERS = [
  { username: 'ada', firstName: 'Ada', lastName: 'Lovelace', groups: ['it', 'staff'] },
  { username: 'grace', firstName: 'Grace', lastName: 'Hopper', groups: ['staff'] },
  { username: 'eve', firstName: 'Eve', lastName: 'Example', groups: [] },
];

const button = (/** @type {Page} */ page, /** @type {string} */ name) => page.getByRole('button', { name, exact: true });

async function signInAtProvider(/** @type {Page} */ page, /** @type {string} */ username) {
  await page.locator('[name=username]').fill(username);
  await page.locator('[name=password]').fill(PASSWORD);
  await button(page, 'Sign In').click();
}

/**
 * Declares the tests. The provider starts after Goto, which must not need it to start.
 *
 * @param {string} issuerPath
 * @param {(port: number, redirectUri: string) => Promise<() => unknown>} startProvider returns a function that stops it
 */
export async function signOnTests(issuerPath, startProvider) {
  const port = await freePort();
  const provider = `http://127.0.0.1:${port}`;
  const directory = await mkdtemp(join(tmpdir(), 'goto-sso-'));
  const accessLog = join(directory, 'access.log');
  /** @type {(() => unknown) | undefined} */
  let stopProvider;
  process.env['GOTO_OIDC_CLIENT_SECRET'] = CLIENT.secret;
  const browserTest = browserTests({
    provider,
    basePath: '/s',
    flags: ['-oidc-issuer', provider + issuerPath, '-oidc-client-id', CLIENT.id, '-oidc-roles', 'it=admin,staff=editor', '-access-log', accessLog],
    async prepare(server) {
      stopProvider = await startProvider(port, `${server.url}/-/oidc/callback`);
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
      await page.getByLabel('Stay signed in').first().check();
      await button(page, 'Continue with SSO').click();
      await signInAtProvider(page, 'ada');

      await button(page, 'Account: Ada Lovelace').waitFor();
      assert.equal(page.url(), wanted);
      const [ada] = (await server.ask('GET', 'users?search=ada')).users;
      assert.deepEqual([ada.email, ada.role, ada.hasPassword], ['ada@example.org', 'admin', false]);
      const cookies = await page.context().cookies(`${server.url}/`);
      assert.deepEqual(cookies.map(({ sameSite, expires }) => [sameSite, expires > 0]), [['Strict', true]]);

      await eventually(async () => /callback\?.*\/session /s.test(await readFile(accessLog, 'utf8')), true);
      assert.doesNotMatch(await readFile(accessLog, 'utf8'), /code=/);
    },
    { signedIn: false },
  );

  browserTest(
    'a private link leads through the provider to its target',
    async ({ page, server }) => {
      const target = `${provider}${issuerPath}/.well-known/openid-configuration`;
      await server.add({ longUrl: target, shortCode: 'plans', private: true });
      await page.goto(`${server.url}/plans`);
      await button(page, 'Continue with SSO').click();
      await signInAtProvider(page, 'ada');
      await page.waitForURL(target);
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
      const invited = await server.ask('POST', 'users', { name: 'G', email: 'g@example.com', role: 'viewer' });
      await page.goto(invited.invitationUrl);
      await page.getByLabel('New password').fill(PASSWORD);
      await button(page, 'Set password').click();
      await page.getByRole('link', { name: 'Settings' }).click();
      await button(page, 'Connect').click();
      await page.getByLabel('Current password').fill(PASSWORD);
      await page.getByRole('dialog').getByRole('button', { name: 'Connect' }).click();
      await signInAtProvider(page, 'grace');
      await button(page, 'Account: Grace Hopper').waitFor();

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
