// Tests how the dashboard shows and edits link owners and private links.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { chooseForSelection, toggleSection } from './support/menus.js';

/**
 * @typedef {import('./support/browser.js').Page} Page
 * @typedef {import('./support/server.js').Goto} Goto
 */

const SIGNED_OUT = { signedIn: false };

const browserTest = browserTests({
  prepare: (server) => server.add({ shortCode: 'old', longUrl: 'https://example.org/old' }),
});

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });
const submit = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
const codes = (/** @type {Page} */ page) => page.locator('.row-name a').allInnerTexts();

const invite = (/** @type {Goto} */ server, /** @type {string} */ name, role = 'member') =>
  server.call('POST', 'users', { name, email: `${name.toLowerCase()}@example.org`, role });

/** Creates a user, and signs the browser in as that user. */
async function signUp(
  /** @type {Page} */ page,
  /** @type {Goto} */ server,
  /** @type {string} */ name,
  /** @type {string} */ role,
) {
  const user = await invite(server, name, role);
  const invitation = new URLSearchParams(new URL(user.invitationUrl).hash.slice(1)).get('invitation');
  await page.request.post('/-/api/v1/session', {
    headers: { Origin: server.url },
    data: { invitation, password: 'a long passphrase' },
  });
  return user;
}

const addLink = (/** @type {Goto} */ server, /** @type {string} */ shortCode, /** @type {string} */ owner) =>
  server.add({ shortCode, longUrl: `https://example.org/${shortCode}`, owner });

async function pick(/** @type {Page} */ page, /** @type {string} */ label, /** @type {string} */ text) {
  await page.getByRole('combobox', { name: label, exact: true }).fill(text);
  await page.keyboard.press('Enter');
}

// This test comes first, because it needs a server without users.
browserTest('without users, nothing mentions owners, and a link can be private', async ({ page, server }) => {
  await button(page, 'Create link').click();
  await page.getByLabel('Destination URL').fill('https://example.org/wiki');
  await page.getByLabel('Short code').fill('wiki');
  await button(page, 'Access').click();
  await page.getByLabel('Private: visitors must sign in').check();
  assert.doesNotMatch(await page.getByRole('dialog').innerText(), /owner/i);
  await submit(page, 'Create link');
  await page.locator('.link-rows').getByText('Private', { exact: true }).waitFor();
  await page.getByLabel('Select all links in the list').check();
  await button(page, 'Delete').waitFor();
  assert.doesNotMatch(await page.locator('main').innerText(), /owner|my links/i);

  await page.goto('/-/#/link?code=wiki&tab=edit');
  await page.getByLabel('Private: visitors must sign in').uncheck();
  assert.doesNotMatch(await page.locator('main').innerText(), /owner/i);
  await button(page, 'Save').click();
  await page.getByRole('link', { name: 'History' }).click();
  await page.getByText('Made public').waitFor();
  await server.call('DELETE', 'links/wiki');
});

browserTest(
  'a member filters their links, and can change only those',
  async ({ page, server }) => {
    const [mia, bob] = [await signUp(page, server, 'Mia', 'member'), await invite(server, 'Bob')];
    await addLink(server, 'mias', mia.email);
    await addLink(server, 'bobs', bob.email);
    await page.goto('/-/');
    await button(page, 'My links').click();
    await eventually(() => codes(page), ['mias']);
    await eventuallyMatches(() => page.url(), /owner=mine/);
    await button(page, 'Filter').click();
    await pick(page, 'Owner', 'bob');
    await eventually(() => codes(page), ['bobs']);
    await page.reload();
    await button(page, 'Remove filter Owner: Bob').click();

    await page.getByRole('button', { name: /^Actions for .*bobs/ }).click();
    await eventually(
      async () => (await page.locator('[role=menuitem]:not(.locked)').allInnerTexts()).map((text) => text.trim()),
      ['QR code', 'Duplicate'],
    );
    await page.keyboard.press('Escape');
    await eventually(async () => (await codes(page)).length, 3);
    await page.getByLabel('Select all links in the list').check();
    await page.getByText('2 are read-only').waitFor();
    await chooseForSelection(page, 'More', 'Disable');
    await page.getByText('1 link disabled.').waitFor();
    assert.equal(await page.getByRole('alert').count(), 0);

    await page.goto('/-/#/link?code=bobs');
    await page.locator('#link-head').waitFor();
    assert.equal(await page.getByText('This link belongs to Bob.').count(), 0);
    await page.goto('/-/#/link?code=bobs&tab=edit');
    await page.getByText('This link belongs to Bob.').waitFor();
    await eventually(() => page.getByLabel('Destination URL').isDisabled(), true);
    assert.deepEqual(await axeViolations(page), []);
  },
  SIGNED_OUT,
);

browserTest(
  'an editor selects an owner in both forms and in bulk, and the history has the names',
  async ({ page, server }) => {
    await signUp(page, server, 'Eve', 'editor');
    await invite(server, 'Grace');
    await page.goto('/-/#/links?new=true&code=plan&url=https://example.org/plan');
    await toggleSection(page, 'Advanced');
    await page.getByRole('combobox', { name: 'Owner' }).fill('grace@');
    await page.getByRole('option', { name: 'Grace' }).waitFor();
    assert.deepEqual(await axeViolations(page), []);
    await page.getByRole('option', { name: 'Grace' }).click();
    await submit(page, 'Create link');

    await page.getByRole('checkbox', { name: /plan$/ }).check();
    await chooseForSelection(page, 'Edit', 'Change owner');
    await submit(page, 'Change owner');
    await page.getByText('Select a user or a group from the list.').waitFor();
    await pick(page, 'New owner', 'eve');
    await eventually(() => page.getByRole('combobox', { name: 'New owner' }).inputValue(), 'Eve');
    await submit(page, 'Change owner');
    await page.getByTitle('Owner: Eve').waitFor();
    await page.getByRole('status').getByRole('button', { name: 'Undo' }).click();
    await page.getByTitle('Owner: Grace').waitFor();

    await page.goto('/-/#/link?code=plan&tab=edit');
    await toggleSection(page, 'Advanced');
    await pick(page, 'Owner', 'no owner');
    await button(page, 'Save').click();
    await page.getByText('Changes saved.').waitFor();
    await page.getByRole('link', { name: 'History' }).click();
    await eventually(
      () => page.locator('.history del').allTextContents(),
      ['before: Grace', 'before: Eve', 'before: Grace'],
    );
  },
  SIGNED_OUT,
);

browserTest('a deleted user who has only shares is handed over too', async ({ page, server }) => {
  await signUp(page, server, 'Una', 'editor');
  await page.request.post('/-/api/v1/shares', { headers: { Origin: server.url }, data: { domain: 'DEFAULT' } });
  await signUp(page, server, 'Vic', 'admin');
  await page.goto('about:blank');
  await page.goto('/-/#/settings?part=users');
  await button(page, 'Actions for Una').click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await submit(page, 'Delete');
  await page.getByText('Una still has shared statistics').waitFor();
  await page.getByRole('combobox', { name: 'New owner' }).fill('vic');
  await page.getByRole('option', { name: 'Vic' }).click();
  await submit(page, 'Hand over links');
  await page.getByText('1 share handed over.').waitFor();
  await page.getByRole('link', { name: 'Audit log' }).click();
  await page.getByText('From: Una').waitFor();
});

browserTest('the links of a deleted user can be handed over right away, or later', async ({ page, server }) => {
  const [tom, zoe] = [await invite(server, 'Tom'), await invite(server, 'Zoe')];
  await addLink(server, 'toms', tom.email);
  await page.goto('/-/#/settings?part=users');
  await button(page, 'Actions for Tom').click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await submit(page, 'Delete');
  await page.getByText('Tom still owns links').waitFor();
  await submit(page, 'Cancel');

  await page.goto('/-/#/link?code=toms&tab=history');
  await page.getByRole('link', { name: 'Owner: Deleted user' }).click();
  await button(page, 'Hand over links').click();
  await page.getByRole('combobox', { name: 'New owner' }).fill('zoe');
  await page.getByRole('option', { name: 'Zoe' }).click();
  assert.deepEqual(await axeViolations(page), []);
  await submit(page, 'Hand over links');
  await page.getByText('No links found').waitFor();
  assert.equal((await server.call('GET', 'links/toms')).owner, zoe.id);
});
