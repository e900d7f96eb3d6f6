import assert from 'node:assert/strict';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

const browserTest = browserTests({ flags: ['-trust-proxy', '127.0.0.1', '-trust-user-header', 'Remote-User'] });

browserTest(
  'an API key signs in, and signing out returns to the sign-in page',
  async ({ page, server }) => {
    await page.goto('/-/');
    await page.getByLabel('API key').fill(server.secret);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('heading', { name: 'Links' }).waitFor();
    await eventuallyMatches(() => page.title(), /^Links · Goto$/);
    await page.getByRole('button', { name: 'Account:' }).click();
    await page.getByRole('menuitem', { name: 'Sign out' }).click();
    await page.getByLabel('API key').waitFor();
  },
  { signedIn: false },
);

browserTest(
  'a wrong API key is reported',
  async ({ page }) => {
    await page.goto('/-/');
    await page.getByLabel('API key').fill('wrong');
    assert.equal(await page.getByLabel('Email').count(), 0, 'no user has a password');
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByText('This API key is invalid').waitFor();
  },
  { signedIn: false },
);

browserTest(
  'the dashboard is in German if the browser prefers it',
  async ({ page }) => {
    await page.getByRole('heading', { name: 'Links' }).waitFor();
    await page.getByRole('link', { name: 'Einstellungen' }).waitFor();
  },
  { locale: 'de-DE' },
);

browserTest(
  'a sign-in link signs in, and its token is removed from the URL',
  async ({ page, server }) => {
    const { url } = await server.call('POST', 'sign-in-links');
    await page.goto(url);
    await page.getByRole('heading', { name: 'Links' }).waitFor();
    await eventually(() => page.url(), `${server.url}/-/#/`);
  },
  { signedIn: false },
);

browserTest(
  'a used sign-in link is reported',
  async ({ page, server }) => {
    const { url } = await server.call('POST', 'sign-in-links');
    const used = { headers: { Origin: server.url }, data: { token: url.replace(/.*=/, '') } };
    await page.request.post('/-/api/v1/session', used);
    await page.context().clearCookies();
    await page.goto(url);
    await page.getByRole('alert').filter({ hasText: 'has expired or was already used' }).waitFor();
    await page.getByLabel('API key').waitFor();
  },
  { signedIn: false },
);

browserTest(
  'a sign-in link works in a tab that already shows the sign-in page',
  async ({ page, server }) => {
    await page.goto('/-/');
    await page.getByLabel('API key').waitFor();
    const { url } = await server.call('POST', 'sign-in-links');
    await page.goto(url);
    await page.getByRole('heading', { name: 'Links' }).waitFor();
  },
  { signedIn: false },
);

browserTest('the home page of a new server leads to the checklist', async ({ page }) => {
  await page.evaluate(() => localStorage.clear());
  await page.goto('/');
  await page.getByRole('button', { name: 'Create your account' }).waitFor();
});

browserTest(
  'a sign-in link leads to creating an account, even if the server has links already',
  async ({ page, server }) => {
    await server.add({ longUrl: 'https://example.org/' });
    await page.goto((await server.call('POST', 'sign-in-links')).url);
    await page.getByRole('button', { name: 'Create your account' }).click();
    await page.getByLabel('Name').fill('Root');
    await page.getByLabel('Email').fill('root@example.org');
    await page.getByLabel('Password').fill('passwordpassword');
    assert.ok(await page.getByLabel('Stay signed in').isChecked());
    await page.getByRole('button', { name: 'Create account' }).click();
    await page.getByText('This is too easy to guess').waitFor();
    assert.equal(await page.getByLabel('Password').getAttribute('aria-invalid'), 'true');
    assert.deepEqual((await server.call('GET', 'audit-log?action=user')).events, []);
    await page.getByLabel('Password').fill('correct horse battery');
    await page.getByRole('button', { name: 'Create account' }).click();
    await page.getByRole('listitem').filter({ hasText: 'Create your account (done)' }).waitFor();
  },
  { signedIn: false },
);

browserTest(
  'help for the operator is left out for visitors of a private link or a branded domain',
  async ({ page, server }) => {
    await server.call('POST', 'domains', { name: 'city.example' });
    await server.call('PATCH', 'domains/city.example', { brandName: 'City' });
    for (const [url, count] of /** @type {const} */ ([
      ['/-/', 1],
      ['/-/?brand=city.example', 0],
      ['/-/#/visit?domain=DEFAULT&path=/plans', 0],
    ])) {
      await page.goto(url);
      await page.getByLabel('API key').waitFor({ state: 'attached' });
      assert.equal(await page.getByText('goto signin').count(), count, url);
    }
  },
  { signedIn: false },
);

browserTest(
  'a user of a sign-in proxy needs no sign-in, and is not offered to sign out',
  async ({ page }) => {
    await page.goto('/-/');
    await page.getByRole('heading', { name: 'Links' }).waitFor();
    await page.getByRole('button', { name: 'Account:' }).click();
    await page.getByText('ada').waitFor();
    await page.getByRole('menuitemradio', { name: 'Deutsch' }).waitFor();
    assert.equal(await page.getByRole('menuitem', { name: 'Sign out' }).count(), 0);
  },
  { signedIn: false, extraHTTPHeaders: { 'Remote-User': 'ada' } },
);

browserTest('an admin limits a user of a sign-in proxy before their first request', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'agency.example' });
  await server.call('POST', 'proxy-users', { subject: 'cleo' });
  await page.goto('/-/#/settings?part=users');
  await page.getByRole('button', { name: 'Add proxy user' }).click();
  const form = page.getByRole('dialog');
  await form.getByLabel('User name').fill('bea');
  await form.getByLabel('agency.example').check();
  await form.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('listitem').filter({ hasText: 'bea' }).getByText('agency.example').waitFor();
});

browserTest(
  'a user of a sign-in proxy signs in again in a new tab',
  async ({ page }) => {
    await page.goto('/-/');
    await page.getByRole('heading', { name: 'Links' }).waitFor();
    // Only this tab's requests are refused, until the new tab has opened.
    let isSignedOut = true;
    await page.route('**/api/v1/**', (route) =>
      isSignedOut ? route.fulfill({ status: 401, json: {} }) : route.continue(),
    );
    page.context().once('page', () => (isSignedOut = false));
    await page.evaluate(() => dispatchEvent(new Event('focus')));
    await page.getByRole('link', { name: 'Sign in' }).click();
    await page.getByRole('heading', { name: 'Links' }).waitFor();
  },
  { signedIn: false, extraHTTPHeaders: { 'Remote-User': 'ada' } },
);
