// Tests user accounts: invitations, passwords, personal API keys and the administration of users.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

/**
 * @typedef {import('./support/browser.js').Page} Page
 * @typedef {import('./support/server.js').Goto} Goto
 */

const PASSWORD = ' correct horse battery ';
const SIGNED_OUT = { signedIn: false };

const browserTest = browserTests();

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });
const dialogButton = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true });
const row = (/** @type {Page} */ page, /** @type {string} */ text) =>
  page.getByRole('listitem').filter({ hasText: text });

const invite = (/** @type {Goto} */ server, /** @type {string} */ name, role = 'editor') =>
  server.call('POST', 'users', { name, email: `${name.toLowerCase()}@example.org`, role });

/** Creates a user with a password, and signs the browser in as that user. */
async function signUp(
  /** @type {Page} */ page,
  /** @type {Goto} */ server,
  /** @type {string} */ name,
  role = 'editor',
) {
  const user = await invite(server, name, role);
  const invitation = new URLSearchParams(new URL(user.invitationUrl).hash.slice(1)).get('invitation');
  assert.equal((await post(page, server, 'session', { invitation, password: PASSWORD })).status(), 201);
  return user;
}

const post = (
  /** @type {Page} */ page,
  /** @type {Goto} */ server,
  /** @type {string} */ where,
  /** @type {object} */ data,
) => page.request.post(`/-/api/v1/${where}`, { headers: { Origin: server.url }, data });

async function chooseAction(/** @type {Page} */ page, /** @type {string} */ name, /** @type {string} */ action) {
  await button(page, `Actions for ${name}`).click();
  await page.getByRole('menuitem', { name: action }).click();
}

async function setPassword(/** @type {Page} */ page, /** @type {string} */ password) {
  await page.getByLabel('New password').fill(password);
  await button(page, 'Set password').click();
}

async function declineHandover(/** @type {Page} */ page) {
  await page
    .getByRole('dialog', { name: /^Hand over links/ })
    .getByRole('button', { name: 'Cancel' })
    .click();
}

// These two tests come first, because they need a server without users.
browserTest('the offer to create the first user can be dismissed', async ({ page }) => {
  await page.goto('/-/#/settings');
  await button(page, 'No thanks').click();
  await page.getByRole('link', { name: 'Users' }).click();
  await page.getByText('No users yet').waitFor();
  assert.equal(await button(page, 'Get started').count(), 0);
});

browserTest(
  'an admin with an API key creates their own user, who cannot step down as the only admin',
  async ({ page, server }) => {
    await page.goto('/-/#/settings');
    await button(page, 'Get started').click();
    await page.getByLabel('Name').fill('Root');
    await page.getByLabel('Email').fill('root@example.org');
    await page.getByLabel('Password').fill(PASSWORD);
    await button(page, 'Create account').click();
    await button(page, 'Account: Root').waitFor();
    assert.equal((await server.call('GET', 'users')).users[0].role, 'admin');

    await page.getByRole('link', { name: 'Users' }).click();
    await chooseAction(page, 'Root', 'Edit');
    await page.getByRole('radio', { name: /^Viewer/ }).check();
    await dialogButton(page, 'Save').click();
    await page.getByText('This user is the only admin who can sign in').waitFor();
  },
);

browserTest(
  'an invitation link is shown once, and works once while someone else is signed in',
  async ({ page, server }) => {
    await page.goto('/-/#/settings?part=users');
    await button(page, 'Invite user').click();
    await page.getByLabel('Name').fill('Ada');
    await page.getByLabel('Email').fill('ada+go@example.org');
    await button(page, 'Create invitation').click();
    const url = await page.getByLabel('Invitation link').inputValue();
    await row(page, 'Ada').getByText('Invited').waitFor();
    await button(page, 'Done').click();
    await page.getByLabel('Invitation link').waitFor({ state: 'detached' });

    await page.goto(url);
    await page.getByText('Setting the password signs you in').waitFor();
    await eventually(() => page.url(), `${server.url}/-/#/`);
    await page.reload();
    await eventually(() => page.getByLabel('Email').inputValue(), 'ada+go@example.org');
    assert.ok(await page.getByLabel('Stay signed in').isChecked());
    await setPassword(page, 'x'.repeat(257));
    await page.getByText('Must be 12 to 256 characters long').waitFor();
    await setPassword(page, PASSWORD);
    await button(page, 'Account: Ada').waitFor();

    await page.goto('about:blank');
    await page.goto(url);
    await page.getByText('This link has expired or was already used').waitFor();
    assert.equal(await page.getByLabel('New password').count(), 0);
    assert.deepEqual(await axeViolations(page), []);
    await button(page, 'Close').click();
    await button(page, 'Account: Ada').waitFor();
  },
);

for (const [locale, name, wrong, remember] of /** @type {const} */ ([
  ['en-GB', 'Grace', 'The email address or the password is wrong.', 'Stay signed in'],
  ['de-DE', 'Konrad', 'Die E-Mail-Adresse oder das Passwort ist falsch.', 'Angemeldet bleiben'],
])) {
  browserTest(
    `a user signs in with a password after mistyping it (${locale})`,
    async ({ page, server }) => {
      const { email } = await signUp(page, server, name);
      await page.context().clearCookies();
      await page.goto('/-/');
      await page.locator('#email').fill(email);
      await page.locator('#password').fill(PASSWORD.trim());
      await page.keyboard.press('Enter');
      await page.getByText(wrong).waitFor();
      assert.ok(await page.getByLabel(remember).isChecked());
      await page.locator('#password').fill(PASSWORD);
      const request = page.waitForRequest((each) => each.method() === 'POST');
      await page.keyboard.press('Enter');
      assert.equal((await request).postDataJSON().remember, true);
      await page.getByRole('banner').getByRole('button', { name }).waitFor();
    },
    { ...SIGNED_OUT, locale },
  );
}

browserTest(
  'a viewer changes their password, and creates and revokes a personal API key',
  async ({ page, server }) => {
    const { email } = await signUp(page, server, 'Vera', 'viewer');
    await page.goto('/-/#/settings');
    await button(page, 'Change password').click();
    await page.getByLabel('Current password').fill('not my password');
    await page.getByLabel('New password').fill('another long password');
    await button(page, 'Save').click();
    await page.getByText('Is wrong').waitFor();
    await page.getByLabel('Current password').fill(PASSWORD);
    await button(page, 'Save').click();
    await page.getByText('Password changed.').waitFor();
    await page.getByText('This browser').waitFor();

    await button(page, 'New API key').click();
    await page.getByLabel('Name').fill('Script');
    await eventually(() => page.getByRole('checkbox').count(), 1);
    await page.getByLabel('Current password').fill('another long password');
    await button(page, 'Create API key').click();
    const headers = { Authorization: `Bearer ${await page.getByLabel('API key', { exact: true }).inputValue()}` };
    const status = async () => (await fetch(`${server.url}/-/api/v1/links`, { headers })).status;
    assert.equal(await status(), 200);
    await button(page, 'Revoke Script').click();
    await dialogButton(page, 'Revoke').click();
    await eventually(status, 401);
    assert.equal((await post(page, server, 'session', { email, password: 'another long password' })).status(), 201);
  },
  SIGNED_OUT,
);

browserTest(
  'an admin sees a user in a link history, and manages the user',
  async ({ page, server }) => {
    const { number } = await signUp(page, server, 'Linus');
    await post(page, server, 'links', { shortCode: 'kernel', longUrl: 'https://example.org/kernel' });
    await post(page, server, 'account/keys', { name: 'Laptop', scopes: ['read'], currentPassword: PASSWORD });
    await post(page, server, 'session', { secret: server.secret });
    await page.goto('/-/#/link?code=kernel&tab=history');
    await page.getByText('by Linus').waitFor();

    await page.goto('/-/#/settings?part=users');
    await row(page, 'Linus').getByText('API keys (1)').click();
    await button(page, 'Revoke Laptop').click();
    await dialogButton(page, 'Revoke').click();
    await page.getByText('API keys (1)').waitFor({ state: 'detached' });
    await chooseAction(page, 'Linus', 'Edit');
    await page.getByLabel('Email').fill((await invite(server, 'Taken')).email);
    await button(page, 'Save').click();
    await page.getByText('Another user has this email address.').waitFor();
    await page.getByLabel('Email').fill('torvalds@example.org');
    await page.getByRole('radio', { name: /^Member/ }).check();
    await page.getByRole('combobox', { name: 'Groups' }).fill('cn=kernel,ou=teams');
    await page.keyboard.press('Enter');
    await page.getByRole('combobox', { name: 'Groups' }).fill('git');
    await button(page, 'Save').click();
    await row(page, 'torvalds@example.org').getByText('Member').waitFor();
    assert.deepEqual((await server.call('GET', `users/${number}`)).groups, ['cn=kernel,ou=teams', 'git']);
    await button(page, 'Show users in git').click();
    await eventually(() => page.locator('.items strong').allInnerTexts(), ['Linus']);

    await chooseAction(page, 'Linus', 'Reset password');
    await page.getByLabel('Revoke them now').check();
    await button(page, 'Create link').click();
    await eventuallyMatches(() => page.getByLabel('Password reset link').inputValue(), /#invitation=/);
    assert.equal((await server.call('GET', `users/${number}`)).hasPassword, false);
    await chooseAction(page, 'Linus', 'Disable');
    await page.getByText('The user is signed out').waitFor();
    await dialogButton(page, 'Disable').click();
    await declineHandover(page);
    await row(page, 'Linus').getByText('Disabled', { exact: true }).waitFor();
    assert.equal(await page.getByLabel('Password reset link').count(), 0);
    await chooseAction(page, 'Linus', 'Enable');
    await row(page, 'Linus').getByText('Disabled', { exact: true }).waitFor({ state: 'detached' });
    await chooseAction(page, 'Linus', 'Delete');
    await dialogButton(page, 'Delete').click();
    await declineHandover(page);
    await row(page, 'torvalds@example.org').waitFor({ state: 'detached' });
    await assert.rejects(server.call('GET', `users/${number}`), /404/);
  },
  SIGNED_OUT,
);

browserTest('the list of users has pages and a search', async ({ page, server }) => {
  for (let index = 0; index <= 50; index++) {
    await invite(server, `Temp${index}`);
  }
  await page.goto('/-/#/settings?part=users');
  await button(page, 'Next').click();
  await row(page, 'temp50@').waitFor();
  await button(page, 'Previous').click();
  await row(page, 'temp0@').waitFor();
  await button(page, 'Next').click();
  await row(page, 'temp50@').waitFor();
  await page.getByLabel('Search users').fill('TEMP0');
  await eventually(() => page.locator('.items strong').allInnerTexts(), ['Temp0']);
  await page.getByLabel('Search users').fill('nobody');
  await page.getByText('No users found').waitFor();
});

browserTest('an invitation is for a member, and takes the spelling of an existing group', async ({ page, server }) => {
  await server.call('POST', 'users', {
    name: 'Eve',
    email: 'eve@example.org',
    role: 'member',
    groups: ['Engineering'],
  });
  await page.goto('/-/#/settings?part=users');
  await button(page, 'Invite user').click();
  await page.getByRole('dialog').getByLabel('Name').fill('Fay');
  await page.getByRole('dialog').getByLabel('Email').fill('fay@example.org');
  await page.getByRole('combobox', { name: 'Groups' }).fill('engineering');
  await button(page, 'Create invitation').click();
  await page.getByLabel('Invitation link').waitFor();

  const [{ role, groups }] = (await server.call('GET', 'users?search=fay')).users;
  assert.deepEqual({ role, groups }, { role: 'member', groups: ['Engineering'] });
});

browserTest('an admin sees a remembered session, and signs its user out', async ({ page, server }) => {
  const { invitationUrl } = await invite(server, 'Remy');
  await fetch(`${server.url}/-/api/v1/session`, {
    method: 'POST',
    headers: { Origin: server.url, 'Content-Type': 'application/json' },
    body: JSON.stringify({
      invitation: invitationUrl.match(/invitation=([^&]+)/)[1],
      password: PASSWORD,
      remember: true,
    }),
  });
  await page.goto('/-/#/settings');
  await row(page, 'Remy').waitFor();
  await page.goto('/-/#/settings?part=users');
  await page.getByLabel('Search users').fill('Remy');
  await button(page, 'Actions for Remy').click();
  await page.getByRole('menuitem', { name: 'Sign out' }).click();
  await dialogButton(page, 'Sign out').click();
  await page.getByText('Signed out.').waitFor();
  assert.doesNotMatch(JSON.stringify(await server.call('GET', 'sessions?all=true')), /Remy/);
});
