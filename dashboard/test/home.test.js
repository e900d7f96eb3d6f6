// Tests the home page as signed-in users and anonymous visitors see it, and the branding of a domain.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { addCompany } from './support/company.js';

const LOGO =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"><circle cx="4.5" cy="4.5" r="4" fill="#d22"/></svg>';

const browserTest = browserTests({
  flags: ['-add', 'secret'],
  async prepare(server) {
    await addCompany(server);
    await server.add({ longUrl: 'https://intranet.example/handbook', shortCode: 'hr', title: 'Employee handbook' });
  },
});

/** Runs a user's actions in order, and returns their number, so that a test can check how many steps a task takes. */
async function countSteps(/** @type {(() => Promise<unknown>)[]} */ ...steps) {
  for (const step of steps) {
    await step();
  }
  return steps.length;
}

/**
 * Intercepts the visit to a short link, so that the browser does not follow the redirect. Returns a function that waits
 * for the visit and returns the Location header of the redirect.
 */
async function destination(/** @type {import('playwright-core').Page} */ page, /** @type {string} */ url) {
  /** @type {{location?: string | undefined}} */
  const seen = {};
  await page.route(url, async (route) => {
    seen.location = (await route.fetch({ maxRedirects: 0 })).headers()['location'];
    await route.fulfill({ contentType: 'text/html', body: '<h1>Arrived</h1>' });
  });
  return async () => {
    // Wait until the stand-in page has loaded. Otherwise the test could close the page during the intercepted
    // navigation, which can hang.
    await page.getByRole('heading', { name: 'Arrived' }).waitFor();
    return seen.location;
  };
}

const focused = (/** @type {import('playwright-core').Page} */ page) => page.locator('#home-search:focus').waitFor();

browserTest('a colleague finds a link by its title and follows it in three steps', async ({ page, server }) => {
  const arrived = await destination(page, `${server.url}/hr`);
  const steps = await countSteps(
    () => page.goto('/').then(() => focused(page)),
    () => page.keyboard.type('handbook'),
    () => page.keyboard.press('Enter'),
  );
  assert.equal(await arrived(), 'https://intranet.example/handbook');
  assert.equal(steps, 3);
});

browserTest('a colleague follows a much used link in two steps, also from another site', async ({ page, server }) => {
  const arrived = await destination(page, `${server.url}/winter`);
  await page.goto(`data:text/html,<a href="${server.url}/">go/</a>`);
  const steps = await countSteps(
    () => page.getByRole('link').click(),
    async () => {
      await page.getByRole('heading', { name: 'Most used' }).waitFor();
      assert.deepEqual(await axeViolations(page), []);
      await page.getByRole('listitem').getByRole('link').first().click();
    },
  );
  assert.equal(await arrived(), 'https://shop.example.com/winter-sale');
  assert.equal(steps, 2);
});

browserTest(
  'a search without a result creates the link with the domain’s path forwarding',
  async ({ page, server }) => {
    await server.call('PATCH', 'domains/DEFAULT', { defaultExtraPath: 'append' });
    await page.goto('/');
    await focused(page);
    await page.keyboard.type('payroll');
    await page.getByRole('link', { name: 'Create link payroll' }).click();
    await page.locator('#new-longUrl').fill('https://intranet.example/payroll');
    await page.locator('#new-submit').click();
    await page.locator('#copy-result').waitFor();

    assert.equal((await server.call('GET', 'links/payroll')).extraPath, 'append');
  },
);

browserTest('a domain’s brand reaches the public pages', async ({ page, server }) => {
  await page.goto('/-/#/settings?part=domains&domain=DEFAULT');
  await page.getByLabel('Show a preview page').check();
  await page.getByLabel('Hosts without a preview page').fill('example.com, example.org');
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Branding: localhost' }).click();
  await page.getByLabel('Brand name').fill('Acme Outdoor');
  await page
    .getByLabel('Logo', { exact: true })
    .setInputFiles({ name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(LOGO) });
  await page.getByLabel('Accent color').fill('#ffcc00');
  await page.getByLabel('Footer text').fill('Questions? Ask <the help desk>.');
  await page.getByRole('figure').getByText('Acme Outdoor').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.getByRole('button', { name: 'Save' }).click();
  await eventually(
    async () => (await server.call('GET', 'domains/DEFAULT')).previewOutside,
    ['example.com', 'example.org'],
  );
  await page.getByRole('banner').getByText('Acme Outdoor').waitFor();

  await page.goto('about:blank');
  await page.context().clearCookies();
  for (const [url, colorScheme] of /** @type {const} */ ([
    ['/', 'light'],
    ['/hr', 'light'],
    ['/hr', 'dark'],
    ['/-/#/home', 'light'],
  ])) {
    await page.emulateMedia({ colorScheme });
    await page.goto(url);
    await page.getByText('Questions? Ask <the help desk>.').waitFor();
    assert.match(await page.title(), /Acme Outdoor$/);
    assert.deepEqual(await axeViolations(page), [], url);
  }
});
