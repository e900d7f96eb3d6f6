// Tests two-factor authentication and the -sso-only flag. On a cluster, two servers take turns to handle requests.

import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { describe } from 'node:test';
import { axeViolations } from './support/axe.js';
import { browserTests } from './support/browser.js';
import { IS_CLUSTER } from './support/cluster.js';

/**
 * @typedef {import('./support/browser.js').Page} Page
 * @typedef {import('./support/server.js').Goto} Goto
 */

const EMAIL = 'ada@example.org';
const PASSWORD = 'correct horse battery';

const servers = IS_CLUSTER ? 2 : 1;

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });

/**
 * Computes the one-time code (TOTP) for a setup key. With `stepsAhead` set to 1, it returns the code for the next 30
 * seconds. The server accepts that code too, so a test can use two codes without waiting.
 */
function codeOf(/** @type {string} */ key, stepsAhead = 0) {
  const bits = [...key.replaceAll(' ', '')].map((letter) =>
    'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0'),
  );
  const secret = Buffer.from((bits.join('').match(/.{8}/g) ?? []).map((byte) => parseInt(byte, 2)));
  const step = Buffer.alloc(8);
  step.writeBigInt64BE(BigInt(Math.floor(Date.now() / 30_000) + stepsAhead));
  const mac = createHmac('sha1', secret).update(step).digest();
  return String((mac.readUInt32BE(mac.readUInt8(19) & 15) & 0x7fffffff) % 1_000_000).padStart(6, '0');
}

async function openInvitation(/** @type {Page} */ page, /** @type {Goto} */ server) {
  const user = await server.call('POST', 'users', { name: 'Ada', email: EMAIL, role: 'admin' });
  await page.goto(`/-/${new URL(user.invitationUrl).hash}`);
  return user;
}

async function choosePassword(/** @type {Page} */ page) {
  await page.getByLabel('New password').fill(PASSWORD);
  await button(page, 'Set password').click();
}

async function enterPassword(/** @type {Page} */ page) {
  await page.context().clearCookies();
  await page.reload();
  await page.getByLabel('Email').fill(EMAIL);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
}

async function enterCode(/** @type {Page} */ page, /** @type {string} */ code, label = 'Authentication code') {
  await page.getByLabel(label, { exact: true }).fill(code);
  await button(page, 'Verify').click();
}

/** Finishes the setup in the open dialog, and returns the setup key and the recovery codes. */
async function finishSetup(/** @type {Page} */ page) {
  await page
    .getByAltText('QR code for your authenticator app')
    .evaluate((image) => /** @type {HTMLImageElement} */ (image).decode());
  const key = await page.locator('.setup-key').innerText();
  await enterCode(page, '000');
  await page.getByText('Is wrong or has already been used').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await enterCode(page, codeOf(key));
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
  const codes = await page.getByRole('list', { name: 'Recovery codes' }).getByRole('listitem').allInnerTexts();
  assert.equal(codes.length, 10);
  assert.equal(await readFile(await download.path(), 'utf8'), `${codes.join('\n')}\n`);
  await button(page, 'Done').click();
  return { key, codes };
}

describe('optional two-factor authentication', () => {
  browserTests({ servers })(
    'a user sets it up, signs in with both kinds of code, and turns it off',
    async ({ page, server }) => {
      const user = await openInvitation(page, server);
      await Promise.all([page.waitForEvent('load'), choosePassword(page)]);
      await page.goto('/-/#/settings');
      await button(page, 'Set up').click();
      await page.getByLabel('Current password').fill(PASSWORD);
      await button(page, 'Continue').click();
      const { key, codes } = await finishSetup(page);
      await page.getByText('10 of 10 left').waitFor();

      const code = codeOf(key, 1);
      await enterPassword(page);
      await enterCode(page, code);
      await button(page, 'Account: Ada').waitFor();

      await enterPassword(page);
      await enterCode(page, code);
      await page.getByText('The code is wrong or has already been used.').waitFor();
      assert.deepEqual(await axeViolations(page), []);
      await button(page, 'Use a recovery code').click();
      await enterCode(page, String(codes[0]), 'Recovery code');
      await page.getByText('9 of 10 left').waitFor();

      const { invitationUrl } = await server.call('POST', `users/${user.number}/invitation`);
      await page.goto(`/-/${new URL(invitationUrl).hash}`);
      await choosePassword(page);
      await Promise.all([page.waitForEvent('load'), enterCode(page, String(codes[1]))]);

      await page.goto('/-/#/settings');
      await button(page, 'Turn off').click();
      await page.getByLabel('Current password').fill(PASSWORD);
      await page.getByLabel('Authentication code').fill(String(codes[2]));
      await page.getByRole('dialog').getByRole('button', { name: 'Turn off' }).click();
      await button(page, 'Set up').waitFor();
    },
    { signedIn: false },
  );
});

describe('the first account with required two-factor authentication', () => {
  browserTests({ servers, flags: ['-require-2fa'] })('its form leads to the setup', async ({ page }) => {
    await page.goto('/-/#/settings?part=users');
    await button(page, 'Get started').click();
    await page.getByLabel('Name').fill('Ada');
    await page.getByLabel('Email').fill(EMAIL);
    await page.getByRole('dialog').getByLabel('Password').fill(PASSWORD);
    await button(page, 'Create account').click();
    await finishSetup(page);
    await button(page, 'Account: Ada').waitFor();
  });
});

describe('a form that is submitted repeatedly', () => {
  browserTests({ servers, flags: ['-require-2fa'] })(
    'sends an invitation and a recovery code only once',
    async ({ page, server }) => {
      let attempts = 0;
      page.on('request', (request) => {
        attempts += Number(request.method() === 'POST' && request.url().endsWith('/session'));
      });
      const submitTwice = () =>
        page.locator('main form').evaluate((/** @type {HTMLFormElement} */ form) => {
          form.requestSubmit();
          form.requestSubmit();
        });
      await page.route('**/two-factor-setup', (route) => submitTwice().then(() => route.continue()));
      await openInvitation(page, server);
      await page.getByLabel('New password').fill(PASSWORD);
      await submitTwice();
      await page.locator('.setup-key').waitFor();
      assert.equal(attempts, 1);
      const { codes } = await finishSetup(page);
      await button(page, 'Account: Ada').waitFor();

      await enterPassword(page);
      await page.getByLabel('Authentication code').fill(String(codes[0]));
      attempts = 0;
      await submitTwice();
      await button(page, 'Account: Ada').waitFor();
      assert.equal(attempts, 1);
    },
    { signedIn: false },
  );
});

describe('required two-factor authentication', () => {
  browserTests({ servers, flags: ['-require-2fa'] })(
    'an invitation leads to the setup, and so does a sign-in after a reset',
    async ({ page, server }) => {
      await openInvitation(page, server);
      await choosePassword(page);
      await page.getByText('This server requires two-factor authentication. Scan').waitFor();
      assert.deepEqual(await page.context().cookies(), []);
      await finishSetup(page);
      await button(page, 'Account: Ada').waitFor();

      await page.goto('/-/#/settings?part=users');
      await page.getByText('2FA', { exact: true }).waitFor();
      await button(page, 'Actions for Ada').click();
      await page.getByRole('menuitem', { name: 'Reset 2FA' }).click();
      await Promise.all([page.waitForResponse(/two-factor$/), button(page, 'Reset 2FA').click()]);

      await enterPassword(page);
      await finishSetup(page);
      await button(page, 'Account: Ada').waitFor();
    },
    { signedIn: false },
  );
});

describe('single sign-on only', () => {
  browserTests({ servers, flags: ['-sso-only', '-trust-proxy', '127.0.0.1', '-trust-user-header', 'Remote-User'] })(
    'neither the sign-in page nor an invitation asks for a password',
    async ({ page, server }) => {
      await openInvitation(page, server);
      await page.getByText(`Use single sign-on with the account for ${EMAIL}.`).waitFor();
      assert.equal(await page.getByLabel('New password').count(), 0);

      await button(page, 'Sign in').click();
      await page.getByLabel('API key').waitFor();
      assert.equal(await page.getByLabel('Password').count(), 0);
      assert.equal(await page.getByRole('button', { name: /passkey/ }).count(), 0);
    },
    { signedIn: false },
  );
});
