// Tests that the settings name the effects of an action beforehand, and offer only an Undo that restores everything.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

/**
 * @typedef {import('./support/browser.js').Page} Page
 * @typedef {import('./support/server.js').Goto} Goto
 */

const browserTest = browserTests({ flags: ['-member-access', 'own'] });

const PASSWORD = 'correct horse battery';

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });
const submit = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();

async function chooseAction(/** @type {Page} */ page, /** @type {string} */ name, /** @type {string} */ action) {
  await button(page, `Actions for ${name}`).click();
  await page.getByRole('menuitem', { name: action }).click();
}

async function pick(/** @type {Page} */ page, /** @type {string} */ label, /** @type {string} */ name) {
  await page.getByRole('combobox', { name: label }).fill(name);
  await page.getByRole('option', { name }).click();
}

async function expectEffects(/** @type {Page} */ page, /** @type {string[]} */ lines) {
  await eventually(() => page.getByRole('region', { name: 'Effects' }).locator('h3, li').allInnerTexts(), lines);
  assert.deepEqual(await axeViolations(page), []);
}

/** Creates a user, and returns them with a function that posts to the API in their session. */
async function join(/** @type {Goto} */ server, /** @type {string} */ name, /** @type {string} */ role) {
  const user = await server.call('POST', 'users', { name, email: `${name.toLowerCase()}@example.org`, role });
  let cookie = '';
  const post = async (/** @type {string} */ path, /** @type {object} */ body) => {
    const headers = { Origin: server.url, Cookie: cookie, 'Content-Type': 'application/json' };
    const response = await fetch(`${server.url}/-/api/v1/${path}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    });
    assert.ok(response.ok, await response.text());
    cookie ||= response.headers.getSetCookie()[0]?.split(';')[0] ?? '';
  };
  await post('session', { invitation: /invitation=([^&]+)/.exec(user.invitationUrl)?.[1], password: PASSWORD });
  return { ...user, post };
}

browserTest('deleting a tag names its effects, and asks again if a colleague adds one', async ({ page, server }) => {
  await server.add({ longUrl: 'https://example.org/', tags: ['sale'] });
  await server.call('POST', 'secrets', { name: 'Shop', scopes: ['read'], tags: ['sale'] });
  await page.goto('/-/#/settings?part=tags');
  await chooseAction(page, 'sale', 'Delete');
  const keys = ['API keys that lose access to these links', 'Shop'];
  await expectEffects(page, keys);

  await server.call('POST', 'shares', { tag: 'sale', name: 'Client report' });
  await submit(page, 'Delete');
  await page.getByText('The effects have changed.').waitFor();
  await expectEffects(page, ['Shared statistics that are permanently revoked', 'Client report', ...keys]);
  await submit(page, 'Delete');
  await page.getByText('Tag “sale” deleted.').waitFor();
  await page.getByRole('link', { name: 'Audit log' }).click();
  await page.getByText('deleted a tag.').waitFor();
  await page.getByText('revoked shared statistics.').waitFor();
});

browserTest('removing a domain has no Undo if it changes a share', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'a.example', baseUrlRedirect: 'https://example.org/' });
  await server.call('POST', 'domains', { name: 'plain.example' });
  await server.call('POST', 'shares', { domains: ['a.example', 'DEFAULT'], name: 'All brands' });
  await page.goto('/-/#/settings?part=domains');
  await page.reload();
  await chooseAction(page, 'a.example', 'Remove');
  await expectEffects(page, [
    'Shared statistics that permanently lose this domain',
    'All brands',
    'Redirects and app link files that stop working',
    'a.example',
  ]);
  await submit(page, 'Remove');
  await page.getByText('a.example removed.').waitFor();
  assert.equal(await button(page, 'Undo').count(), 0);

  await chooseAction(page, 'plain.example', 'Remove');
  await button(page, 'Undo').waitFor();
});

browserTest('the keys and webhooks of an admin are named in the lists and the dialog', async ({ page, server }) => {
  const ada = await join(server, 'Ada', 'admin');
  await ada.post('secrets', { name: 'Deploy', scopes: ['read'] });
  await ada.post('webhooks', { url: 'https://hooks.example/', description: 'CRM', events: ['link.deleted'] });
  for (const part of ['API keys', 'Webhooks']) {
    await page.goto('/-/#/settings?part=users');
    await page.getByRole('link', { name: part, exact: true }).click();
    await page.getByText('Created by Ada').waitFor();
  }
  await page.goto('/-/#/settings?part=users');
  await chooseAction(page, 'Ada', 'Disable');
  await expectEffects(page, [
    'API keys that this user created, which stay valid',
    'Deploy',
    'Webhooks that this user created, which stay active',
    'CRM',
  ]);
});

browserTest('a deleted member is found by name, and their share is handed over', async ({ page, server }) => {
  const [mia, tom] = [await join(server, 'Mia', 'member'), await join(server, 'Tom', 'editor')];
  await join(server, 'Zoe', 'editor');
  await mia.post('links', { longUrl: 'https://example.org/', shortCode: 'mias' });
  await mia.post('shares', { shortCode: 'mias', name: 'Launch' });
  await server.call('DELETE', `users/${mia.number}`);
  await server.call('DELETE', `users/${tom.number}`);
  await page.locator('[popovertarget=tools]').click();
  await page.getByRole('menuitem', { name: 'Hand over links' }).click();
  await pick(page, 'Current owner', 'Tom');
  await pick(page, 'Current owner', 'Mia');
  await pick(page, 'New owner', 'Zoe');
  await expectEffects(page, ['Shared statistics that go to the new owner', 'Launch']);
  await submit(page, 'Hand over links');
  await page.getByText('1 link handed over. 1 share handed over.').waitFor();
});

browserTest('correcting an email address replaces the invitation', async ({ page, server }) => {
  await server.call('POST', 'users', { name: 'Ivy', email: 'ivy@exmple.org', role: 'viewer' });
  await page.goto('/-/#/settings?part=users');
  await chooseAction(page, 'Ivy', 'Edit');
  await page.getByLabel('Email').fill('ivy@example.org');
  await submit(page, 'Save');
  await eventuallyMatches(() => page.getByRole('textbox', { name: /^Invitation/ }).inputValue(), /ivy%40example.org/);
});

browserTest('the admin key has a warning, and the card of a revoked key is closed', async ({ page }) => {
  await page.goto('/-/#/settings');
  await page.getByRole('link', { name: 'API keys', exact: true }).click();
  await button(page, 'Revoke admin').click();
  await page.getByText('Commands on the server use this key.').waitFor();
  await submit(page, 'Cancel');

  await page.locator('#add-item').click();
  await page.getByLabel('Name', { exact: true }).fill('Brief');
  await page.keyboard.press('Enter');
  await page.locator('#created-key').waitFor();
  await button(page, 'Revoke Brief').click();
  await submit(page, 'Revoke');
  await page.locator('#created-key').waitFor({ state: 'detached' });
});
