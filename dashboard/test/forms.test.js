// Tests what all forms have in common: they keep their input through a sign-out, and send only what has changed.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { signOutOnSubmit } from './support/session.js';

/** @typedef {import('playwright-core').Page} Page */

const MESSAGE = 'You were signed out. Sign in to save your changes.';
const PASSWORD = 'correct horse battery';
const IOS = [{ type: 'device', value: 'ios' }];

const browserTest = browserTests({
  async prepare(server) {
    await server.add(
      { shortCode: 'edited', longUrl: 'https://example.org/?utm_source=a', tags: ['old'] },
      {
        shortCode: 'ruled',
        longUrl: 'https://example.org/',
        rules: [{ longUrl: 'https://a.example/', conditions: IOS }],
      },
      { shortCode: 'bulk', longUrl: 'https://example.org/' },
    );
    await server.call('POST', 'domains', { name: 'go.example', assetLinks: '[\r\n]\n', previewOutside: [] });
    await server.call('POST', 'users', { name: 'Ada', email: 'ada@example.org', role: 'editor' });
    await server.call('POST', 'webhooks', {
      url: 'https://hooks.example/',
      description: 'CRM',
      events: ['link.updated', 'link.created'],
      enabled: false,
    });
    await server.call('PUT', 'utm-templates/Mail', { source: 'mail' });
  },
});

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true }).last();

const press = (/** @type {string} */ name) => (/** @type {Page} */ page) => button(page, name).click();

const choose = (/** @type {string} */ menu, /** @type {string} */ name) => async (/** @type {Page} */ page) => {
  await button(page, menu).click();
  await page.getByRole('menuitem', { name }).click();
};

async function signIn(/** @type {Page} */ page, /** @type {string} */ secret) {
  await page.locator('#secret').waitFor({ state: 'attached' });
  await page.locator('.other-methods').evaluateAll((all) => all.forEach((each) => each.setAttribute('open', '')));
  await page.getByLabel('API key').fill(secret);
  await button(page, 'Sign in with API key').click();
}

/**
 * The forms, each with the input to enter and the fields that its request must have. `only` means no others.
 *
 * @type {Record<string, {at: string, open?: (page: Page) => Promise<void>, input: Record<string, string>,
 *   submit?: string, sends: object, only?: boolean}>}
 */
const FORMS = {
  'Create link': {
    at: 'links?new=true',
    input: { 'Destination URL': 'https://example.org/new', Title: 'New' },
    submit: 'Create link',
    sends: { longUrl: 'https://example.org/new', title: 'New' },
  },
  'Edit link': { at: 'link?code=edited&tab=edit', input: { Title: 'Typed' }, sends: { title: 'Typed' }, only: true },
  'Redirect rules': {
    at: 'link?code=ruled&tab=rules',
    input: { 'redirect to': 'https://b.example/' },
    sends: { rules: [{ longUrl: 'https://b.example/', conditions: IOS }] },
    only: true,
  },
  'Change destination': {
    at: 'links',
    async open(page) {
      await page.getByRole('checkbox', { name: /bulk/ }).check();
      await choose('Edit', 'Change destination')(page);
    },
    input: { 'Destination URL': 'https://example.org/bulk' },
    sends: { shortCode: 'bulk', domain: null, longUrl: 'https://example.org/bulk' },
    only: true,
  },
  'Find and replace': {
    at: 'links',
    async open(page) {
      await page.locator('[popovertarget=tools]').click();
      await page.getByText('Find and replace').click();
      await page.getByLabel('Include subdomains').check();
    },
    input: { Find: 'a.example', 'Replace with': 'b.example' },
    submit: 'Preview',
    sends: { find: 'a.example', replace: 'b.example', subdomains: true },
  },
  'Add domain': {
    at: 'settings?part=domains&new=true',
    input: { Domain: 'new.example' },
    submit: 'Add domain',
    sends: { name: 'new.example' },
  },
  'Edit domain': {
    at: 'settings?part=domains&domain=go.example',
    input: { 'Expired link redirect': 'https://example.org/gone' },
    sends: { expiredRedirect: 'https://example.org/gone' },
    only: true,
  },
  'Edit user': {
    at: 'settings?part=users',
    open: choose('Actions for Ada', 'Edit'),
    input: { Email: 'lovelace@example.org' },
    sends: { email: 'lovelace@example.org' },
    only: true,
  },
  'New API key': {
    at: 'settings?part=secrets',
    open: press('New API key'),
    input: { Name: 'Shop' },
    submit: 'Create API key',
    sends: { name: 'Shop' },
  },
  'Edit webhook': {
    at: 'settings?part=webhooks',
    open: choose('Actions for CRM', 'Edit'),
    input: { Description: 'Sales' },
    sends: { description: 'Sales' },
    only: true,
  },
  'Rename tag': {
    at: 'settings?part=tags',
    open: choose('Actions for old', 'Rename'),
    input: { 'New name': 'new' },
    sends: { name: 'new' },
    only: true,
  },
  'Edit UTM template': {
    at: 'settings?part=utm',
    open: choose('Actions for Mail', 'Edit'),
    input: { Medium: 'email' },
    sends: { source: 'mail', medium: 'email' },
  },
};

for (const [name, { at, open, input, submit = 'Save', sends, only }] of Object.entries(FORMS)) {
  browserTest(`${name} is saved after a sign-out`, async ({ page, server }) => {
    await page.goto(`/-/#/${at}`);
    await open?.(page);
    for (const [label, value] of Object.entries(input)) {
      await page.getByLabel(label, { exact: true }).last().fill(value);
    }
    await signOutOnSubmit(page);
    await button(page, submit).click();
    await page.getByText(MESSAGE).waitFor();
    assert.equal(await page.locator('dialog, nav').count(), 0);

    const saved = page.waitForResponse(
      (response) => response.request().method() !== 'GET' && !/session|dryRun/.test(response.url()),
    );
    await signIn(page, server.secret);
    assert.ok((await saved).ok());
    const body = JSON.parse((await saved).request().postData() ?? '');
    assert.deepEqual(body, only ? sends : { ...body, ...sends });
  });
}

/** Ends the session, and lets the dashboard notice that as it does when the user returns to the tab. */
async function expire(/** @type {Page} */ page) {
  await page.context().clearCookies();
  await page.evaluate(() => dispatchEvent(new Event('focus')));
  await page.getByText(MESSAGE).waitFor();
}

browserTest('an open dialog comes back after each sign-in with a password or a link', async ({ page, server }) => {
  const { invitationUrl } = await server.call('POST', 'users', { name: 'Bo', email: 'bo@example.org', role: 'admin' });
  await page.goto(invitationUrl);
  await page.getByLabel('New password').fill(PASSWORD);
  await button(page, 'Set password').click();
  await button(page, 'Account: Bo').waitFor();
  await page.goto('/-/#/settings?part=users');
  await button(page, 'Invite user').click();
  await page.getByLabel('Email', { exact: true }).fill('half@typed');
  await expire(page);
  await page.getByLabel('Email').fill('bo@example.org');
  await page.getByLabel('Password').fill('wrong password');
  await button(page, 'Sign in').click();
  await page.getByText('Ask your administrator for a password reset link.').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.getByLabel('Password').fill(PASSWORD);
  await button(page, 'Sign in').click();
  await eventually(() => page.getByRole('dialog').locator(':focus').inputValue(), 'half@typed');

  await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret: server.secret } });
  await page.reload();
  await button(page, 'Invite user').click();
  await page.getByLabel('Email', { exact: true }).fill('second@typed');
  await expire(page);
  await page.goto((await server.call('POST', 'sign-in-links')).url);
  await eventually(() => page.getByRole('dialog').locator(':focus').inputValue(), 'second@typed');
  assert.equal(page.url(), `${server.url}/-/#/settings?part=users`);
  await page.keyboard.press('Escape');
  await page.locator('dialog').waitFor({ state: 'detached' });
});

browserTest('a different user neither sees nor saves the input, and gets no prompt', async ({ page, server }) => {
  const { secret } = await server.call('POST', 'secrets', { name: 'Other', scopes: ['admin'] });
  page.on('dialog', (dialog) => assert.fail(dialog.type()));
  await page.goto('/-/#/link?code=ruled&tab=edit');
  await page.getByLabel('Title', { exact: true }).fill('Confidential');
  await signOutOnSubmit(page);
  await page.getByLabel('Title', { exact: true }).press('Control+s');
  await page.getByText(MESSAGE).waitFor();
  await signIn(page, secret);
  await button(page, 'Account: Other').waitFor();
  assert.equal(await page.getByLabel('Title', { exact: true }).inputValue(), '');
  assert.ok(!(await server.call('GET', 'links/ruled')).title);
});

browserTest('saving a domain and undoing that keep a concurrent change', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'team.example' });
  const stored = async () => {
    const domain = await server.call('GET', 'domains/team.example');
    return [domain.private, domain.unknownRedirect];
  };
  await page.goto('/-/#/settings?part=domains&domain=team.example');
  await page.getByLabel('Not found redirect').fill('https://example.org/');
  await server.call('PATCH', 'domains/team.example', { private: true });
  await button(page, 'Save').click();
  await button(page, 'Undo').waitFor();
  assert.deepEqual(await stored(), [true, 'https://example.org/']);
  await button(page, 'Undo').click();
  await eventually(stored, [true, null]);
});

browserTest('saving a UTM template keeps a concurrent change', async ({ page, server }) => {
  await server.call('PUT', 'utm-templates/Ads', { source: 'ads' });
  await page.goto('/-/#/settings?part=utm');
  await choose('Actions for Ads', 'Edit')(page);
  await page.getByLabel('Medium').fill('cpc');
  await server.call('PUT', 'utm-templates/Ads', { source: 'google' });
  await button(page, 'Save').click();
  await page.locator('.toast').waitFor();
  const [{ source, medium }] = (await server.call('GET', 'utm-templates')).templates;
  assert.deepEqual([source, medium], ['google', 'cpc']);
});
