// Tests private links. The visitor signs in on the dashboard's host, and is then sent back to the link's domain, which
// sets its own cookie.

import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { after } from 'node:test';
import { browserTests, eventually } from './support/browser.js';

/** An external site. It is the target of the short link, and it also serves a page that links to the short link. */
const site = createServer((_, response) =>
  response.setHeader('Content-Type', 'text/html').end(`<a href="${shortUrl}">Plans</a>`),
);
await new Promise((resolve) => site.listen(0, '127.0.0.1', () => resolve(undefined)));
after(() => site.close());
const SITE = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (site.address()).port}`;
const TARGET = `${SITE}/wiki/2027?tab=a%20b#budget`;
const hosts = ['team.localhost', 'www.team.localhost', '127.0.0.1'];
let shortUrl = '';

const browserTest = browserTests({
  basePath: '/s',
  async prepare(server) {
    await server.call('POST', 'domains', { name: 'team.localhost', private: true });
    await server.add({
      longUrl: `${SITE}/wiki`,
      shortCode: 'plans',
      domain: 'team.localhost',
      extraPath: 'append',
      forwardQuery: true,
    });
    shortUrl = `${server.url.replace('localhost', 'team.localhost')}/plans/2027?tab=a%20b#budget`;
  },
});

/**
 * Opens the private short link, and waits until the dashboard has tried twice to sign the visitor in to the link's
 * domain. Each attempt has to load the dashboard, so the function waits for the two attempts separately, each with the
 * full timeout.
 *
 * @param {import('playwright-core').Page} page
 * @returns a function that returns the number of attempts so far
 */
async function openWithRetry(page) {
  let attempts = 0;
  page.on('request', (request) => (attempts += Number(request.url().endsWith('/visit-tokens'))));
  await page.goto(shortUrl, { waitUntil: 'commit' });
  await eventually(() => attempts > 0, true);
  await eventually(() => attempts, 2);
  return () => attempts;
}

browserTest(
  'a click on another site leads through the sign-in to the target, and later clicks go straight there',
  async ({ page, server }) => {
    await page.goto(SITE);
    await page.getByRole('link').click();
    await page.locator('#secret').fill(server.secret);
    await page.locator('#secret').press('Enter');
    await page.waitForURL(TARGET);

    /** @type {string[]} */
    const requested = [];
    await page.goto(SITE);
    page.on('request', (request) => request.isNavigationRequest() && requested.push(new URL(request.url()).pathname));
    await page.getByRole('link').click();
    await page.waitForURL(TARGET);
    assert.deepEqual(requested, ['/s/plans/2027', '/wiki/2027']);
  },
  { signedIn: false, hosts },
);

browserTest(
  'a signed-in user needs no step, even from an alias of the domain',
  async ({ page }) => {
    await page.goto(SITE);
    await page.evaluate((url) => location.assign(url), shortUrl.replace('team.', 'www.team.'));
    await page.waitForURL(TARGET);
  },
  { hosts },
);

browserTest(
  'a tab tries again if another one that opened at the same time has replaced its cookie',
  async ({ page }) => {
    await page.route(
      '**/visit-tokens',
      async (route) => {
        const cookies = await page.context().cookies(shortUrl);
        await page.context().addCookies(cookies.map((cookie) => ({ ...cookie, value: '0'.repeat(32) })));
        await route.continue();
      },
      { times: 1 },
    );
    await openWithRetry(page);
    await page.waitForURL(TARGET);
  },
  { hosts },
);

browserTest(
  'a browser that drops the cookies of the domain gets an explanation instead of a loop',
  async ({ page }) => {
    // The page detects a sign-in loop by the time between visits. The clock is frozen, so that the result does not
    // depend on the speed of the machine.
    await page.clock.setFixedTime(Date.now());
    await page.route('**/visit-tokens', async (route) => {
      await page.context().clearCookies({ domain: 'team.localhost' });
      await route.continue();
    });
    const attempts = await openWithRetry(page);
    await page.getByRole('alert').getByText('allows cookies').waitFor();
    assert.equal(attempts(), 2);
    await eventually(() => new URL(page.url()).hash, '');
  },
  { hosts },
);

browserTest('the statistics of a link on a private domain cannot be shared', async ({ page, server }) => {
  await server.add({ longUrl: `${SITE}/news`, shortCode: 'news' });
  const share = page.getByRole('button', { name: 'Share', exact: true });
  await page.goto(`${server.url}/-/#/link?code=news`);
  await share.waitFor();
  await page.goto(`${server.url}/-/#/link?code=plans&domain=team.localhost`);
  await page.getByRole('heading', { name: 'plans' }).waitFor();
  await page.getByRole('region', { name: 'Statistics' }).waitFor();
  await share.and(page.locator('.locked')).click();
  await page.getByRole('dialog').getByText('private domains cannot be shared').waitFor();
});

browserTest(
  'a sign-in link that is pasted into the sign-in page leads to the target',
  async ({ page, server }) => {
    await page.goto(shortUrl);
    await page.getByLabel('API key').waitFor();
    await page
      .goto((await server.call('POST', 'sign-in-links')).url)
      .catch((error) => assert.match(error.message, /interrupted|ABORTED/));
    await page.waitForURL(TARGET);
  },
  { signedIn: false, hosts },
);

browserTest(
  'once users exist, the sign-in page names the link, asks for a password and hides the API key',
  async ({ page, server }) => {
    const [email, password] = ['ada@example.org', 'correct horse battery'];
    const { invitationUrl } = await server.call('POST', 'users', { name: 'Ada', email, role: 'member' });
    const data = { invitation: /=([^&]+)/.exec(invitationUrl)?.[1], password };
    await page.request.post(`${server.url}/-/api/v1/session`, {
      headers: { Origin: new URL(server.url).origin },
      data,
      failOnStatusCode: true,
    });
    await page.context().clearCookies();

    await page.goto(shortUrl);
    await page.getByRole('heading', { name: 'Sign in to open team.localhost/s/plans/2027' }).waitFor();
    assert.deepEqual(await page.getByRole('button').allInnerTexts(), ['Sign in', 'Language']);
    assert.equal(await page.getByLabel('API key').isVisible(), false);
    await page.getByLabel('Email').fill(email);
    await page.getByLabel('Password').fill(password);
    await page.keyboard.press('Enter');
    await page.waitForURL(TARGET);
  },
  { signedIn: false, hosts },
);
