// Tests passkeys, using Chromium's virtual authenticator in place of a real device.

import assert from 'node:assert/strict';
import { browserTests } from './support/browser.js';
import { SERVERS } from './support/cluster.js';

/**
 * @typedef {import('./support/browser.js').Page} Page
 * @typedef {import('./support/server.js').Goto} Goto
 */

const PASSWORD = 'correct horse battery';

const browserTest = browserTests({ servers: SERVERS });

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });

/** Opens the account page as a new admin. */
async function signUp(/** @type {Page} */ page, /** @type {Goto} */ server, /** @type {string} */ name) {
  const user = await server.call('POST', 'users', { name, email: `${name.toLowerCase()}@example.org`, role: 'admin' });
  await page.goto(`/-/${new URL(user.invitationUrl).hash}`);
  await page.getByLabel('New password').fill(PASSWORD);
  await Promise.all([page.waitForEvent('load'), button(page, 'Set password').click()]);
  await page.goto('/-/#/settings');
}

async function addPasskey(/** @type {Page} */ page, /** @type {string} */ name) {
  await button(page, 'Add passkey').click();
  await page.getByLabel('Name', { exact: true }).fill(name);
  await page.getByLabel('Current password').fill(PASSWORD);
  await button(page, 'Continue').click();
}

async function signOut(/** @type {Page} */ page) {
  await page.context().clearCookies();
  await page.reload();
}

browserTest(
  'a user adds a passkey and signs in with it until an admin removes it',
  async ({ page, server }) => {
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('WebAuthn.enable');
    await devTools.send('WebAuthn.addVirtualAuthenticator', {
      options: {
        protocol: 'ctap2',
        transport: 'internal',
        hasResidentKey: true,
        hasUserVerification: true,
        isUserVerified: true,
      },
    });
    await signUp(page, server, 'Ada');

    await addPasskey(page, 'Phone');
    await button(page, 'Rename passkey Phone').click();
    await page.getByLabel('Name', { exact: true }).fill('Laptop');
    await button(page, 'Save').click();
    await button(page, 'Rename passkey Laptop').waitFor();
    await addPasskey(page, 'Again');
    await page.getByText('This device already has a passkey for your account.').waitFor();

    await signOut(page);
    await server.add({ longUrl: 'https://example.org/', shortCode: 'plans', private: true });
    await page.goto('/plans+');
    await button(page, 'Continue with a passkey').click();
    await page.getByText('example.org').first().waitFor();
    assert.equal(new URL(page.url()).pathname, '/plans+', 'the visitor returns to the private link');
    await page.goto('/-/');
    await button(page, 'Account: Ada').waitFor();
    assert.ok((await page.context().cookies()).some(({ expires }) => expires > 0));

    await page.goto('/-/#/settings?part=users');
    await page.getByText('Passkeys (1)').click();
    await button(page, 'Remove passkey Laptop').click();
    await button(page, 'Remove').click();
    await page.getByText('Passkey Laptop removed.').waitFor();
    await signOut(page);
    await button(page, 'Sign in').waitFor();
    assert.equal(await button(page, 'Continue with a passkey').count(), 0, 'nobody has a passkey any more');

    await page.route('**/session/methods', (route) => route.fulfill({ json: { password: true, passkey: true } }));
    await page.reload();
    await button(page, 'Continue with a passkey').click();
    await page.getByText('The passkey was not accepted.').waitFor();
  },
  { signedIn: false },
);

browserTest(
  'at another host name, the account page says where passkeys work, unless that is localhost',
  async ({ page, server }) => {
    await page.goto('/-/');
    await button(page, 'Sign in').waitFor();
    assert.equal(await button(page, 'Continue with a passkey').count(), 0);

    await signUp(page, server, 'Grace');
    await button(page, 'Change password').waitFor();
    assert.equal(await page.getByRole('region', { name: 'Passkeys' }).count(), 0);

    const session = await page.evaluate(async () => (await fetch('/-/api/v1/session')).json());
    await page.route('**/api/v1/session', (route) =>
      route.fulfill({ json: { ...session, baseUrl: 'https://go.example' } }),
    );
    await page.reload();
    await page.getByText('To add a passkey, open the dashboard at https://go.example.').waitFor();
    assert.equal(await button(page, 'Add passkey').count(), 0);
  },
  { signedIn: false, insecure: true },
);
