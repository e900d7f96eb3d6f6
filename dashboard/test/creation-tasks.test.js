// Tests everyday tasks around creating links, on the data of a sample company. The main tasks also check how many steps
// the user needs.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { toggleSection } from './support/menus.js';
import { addCompany } from './support/company.js';

/** @typedef {import('playwright-core').Page} Page */

const CHANNELS = ['poster', 'podcast', 'flyer', 'radio', 'partner', 'search'];

const browserTest = browserTests({
  async prepare(server) {
    await addCompany(server);
    await server.call('PUT', 'utm-templates/Newsletter', { source: 'newsletter', medium: 'email' });
    await server.call('PUT', 'utm-templates/Ads', { source: 'ads', term: 'boots' });
    await server.add(
      ...CHANNELS.map((source) => ({
        shortCode: `thaw-${source}`,
        longUrl: `https://shop.example.com/thaw?size=m&utm_source=${source}&utm_campaign=thaw`,
        tags: ['thaw'],
        rules:
          source === 'radio'
            ? [{ longUrl: 'https://shop.example.com/thaw-b', conditions: [{ type: 'share', value: '50' }] }]
            : [],
      })),
    );
  },
});

const dialog = (/** @type {Page} */ page) => page.getByRole('dialog');
const field = (/** @type {Page} */ page, /** @type {string} */ label) =>
  dialog(page).getByLabel(label, { exact: true });
const button = (/** @type {Page | import('playwright-core').Locator} */ within, /** @type {string} */ name) =>
  within.getByRole('button', { name, exact: true });
const created = (/** @type {Page} */ page) => page.getByRole('region', { name: 'Just created' }).waitFor();
const openDialog = (/** @type {Page} */ page) => button(page.getByRole('main'), 'Create link').click();
const labels = (/** @type {Page} */ page) => dialog(page).locator('label').allInnerTexts();

/** Counts the steps of a task. A step is a click, a selection, a key press, or typing into the focused field. */
function userOf(/** @type {Page} */ page) {
  const user = {
    steps: 0,
    click: (/** @type {import('playwright-core').Locator} */ target) =>
      (user.steps++, target.click()),
    choose: (/** @type {import('playwright-core').Locator} */ menu, /** @type {string} */ option) =>
      (user.steps++, menu.selectOption(option)),
    press: (/** @type {string} */ key) =>
      (user.steps++, page.keyboard.press(key)),
    async type(/** @type {import('playwright-core').Locator} */ focused, /** @type {string} */ text) {
      user.steps++;
      await focused.and(page.locator(':focus')).waitFor();
      await page.keyboard.type(text);
    },
  };
  return user;
}

browserTest('a colleague creates a go link with two fields and Enter', async ({ page, server }) => {
  const user = userOf(page);
  await user.click(button(page.getByRole('main'), 'Create link'));
  await user.type(field(page, 'Destination URL'), 'wiki.example/leave');
  assert.deepEqual(await labels(page), ['Destination URL', 'Short code', 'Title', 'Tags']);
  await user.click(field(page, 'Short code'));
  await user.type(field(page, 'Short code'), 'leave');
  await user.press('Enter');
  await created(page);

  assert.equal((await server.call('GET', 'links/leave')).longUrl, 'https://wiki.example/leave');
  assert.equal(user.steps, 5);
});

browserTest('a marketer creates a campaign link with a UTM template and an A/B test', async ({ page, server }) => {
  const user = userOf(page);
  await user.click(button(page.getByRole('main'), 'Create link'));
  await user.type(field(page, 'Destination URL'), 'shop.example.com/boots');
  await user.click(button(dialog(page), 'UTM'));
  await user.click(field(page, 'Campaign'));
  await user.type(field(page, 'Campaign'), 'boots');
  await user.choose(field(page, 'Template'), 'Newsletter');
  await user.click(button(dialog(page), 'Rules'));
  await user.click(dialog(page).getByRole('button', { name: 'A/B test' }));
  await user.type(field(page, 'Variant B'), 'shop.example.com/boots-b');
  assert.deepEqual(await axeViolations(page), []);
  await user.press('Enter');
  await created(page);

  const [{ longUrl, rules }] = (await server.call('GET', 'links?search=com/boots')).links;
  const utm = '?utm_source=newsletter&utm_medium=email&utm_campaign=boots';
  assert.deepEqual(
    [longUrl, rules.length, rules[0].longUrl, rules[0].conditions[0].value],
    [
      'https://shop.example.com/boots?utm_campaign=boots&utm_source=newsletter&utm_medium=email',
      1,
      `https://shop.example.com/boots-b${utm}`,
      '50',
    ],
  );
  assert.equal(user.steps, 10);
});

browserTest('a marketer ends a campaign with a new destination or an expiration', async ({ page, server }) => {
  const links = async () => /** @type {Api.Link[]} */ ((await server.call('GET', 'links?tag=thaw&order=oldest')).links);
  const before = await links();
  const user = userOf(page);
  await user.click(page.getByRole('link', { name: 'thaw', exact: true }).first());
  await eventually(
    () => page.locator('.row-target').allInnerTexts(),
    CHANNELS.map(() => 'shop.example.com/thaw?size=m'),
  );
  assert.deepEqual(
    [
      await page.locator('.row-campaign bdi').first().innerText(),
      await page.locator('#rows .site-icon:visible').count(),
    ],
    ['thaw', 0],
  );
  await user.click(page.getByLabel('Select all links in the list'));
  await user.click(button(page, 'Edit'));
  await user.click(page.getByRole('menuitem', { name: 'Change destination' }));
  await user.type(field(page, 'Destination URL'), 'shop.example.com/sale?utm_campaign=after');
  await user.click(dialog(page).getByLabel('Remove the redirect rules'));
  assert.deepEqual(await axeViolations(page), []);
  await user.click(button(dialog(page), 'Save'));
  await page.getByText('Destination of 6 links changed').waitFor();
  assert.deepEqual(
    (await links()).map(({ longUrl, rules }) => [longUrl, rules]).sort(),
    CHANNELS.toSorted().map((source) => [`https://shop.example.com/sale?utm_campaign=after&utm_source=${source}`, []]),
  );
  assert.equal(user.steps, 7);

  await button(page, 'Undo').click();
  const targets = (/** @type {typeof before} */ all) => all.map(({ longUrl, rules }) => [longUrl, rules.length]);
  await eventually(async () => targets(await links()), targets(before));

  user.steps = 0;
  await user.click(button(page, 'Edit'));
  await user.click(page.getByRole('menuitem', { name: 'Set expiration' }));
  await user.click(button(dialog(page), 'Save'));
  await eventually(
    async () => (await links()).map(({ state }) => state),
    CHANNELS.map(() => 'expired'),
  );
  assert.equal(user.steps, 3);
});

browserTest('only the UTM section is remembered, and one with a value or an error stays visible', async ({ page }) => {
  await openDialog(page);
  await button(dialog(page), 'Access').click();
  await button(dialog(page), 'UTM').click();
  await button(dialog(page), 'Cancel').click();
  await page.reload();
  await openDialog(page);
  await eventually(() => dialog(page).getByRole('button', { expanded: true }).allInnerTexts(), ['UTM']);
  await button(dialog(page), 'UTM').click();
  await button(dialog(page), 'Access').click();
  await field(page, 'Password').fill('open sesame');
  await button(dialog(page), 'Access').click();
  await field(page, 'Destination URL').fill('https://example.org/?utm_source=pasted');
  await eventually(() => field(page, 'Source').inputValue(), 'pasted');
  await field(page, 'Password').fill('');
  await button(dialog(page), 'Access').click();
  await field(page, 'Password').waitFor({ state: 'detached' });

  await button(dialog(page), 'Rules').click();
  await dialog(page).getByRole('button', { name: 'A/B test' }).click();
  await button(dialog(page), 'Create link').click();
  await dialog(page).getByText('Enter a full URL').waitFor();
  await button(dialog(page), 'Cancel').click();
  await openDialog(page);
  await eventually(() => labels(page), ['Destination URL', 'Short code', 'Title', 'Tags']);
});

browserTest('the fields of every section are saved', async ({ page, server }) => {
  await page.goto('/-/#/links?new=true&code=full&url=https://example.org/full');
  for (const name of ['Schedule', 'Social preview', 'Advanced']) {
    await toggleSection(page, name);
    await dialog(page).getByRole('group', { name }).locator(':focus').waitFor();
  }
  await field(page, 'Starts').fill('2098-01-31');
  await field(page, 'Visit limit').fill('0');
  await field(page, 'Preview title').fill('Boots');
  await field(page, 'Note').fill('For print');
  await field(page, 'Redirect type').selectOption('301');
  await field(page, 'Forward query parameters').check();
  assert.deepEqual(await axeViolations(page), []);
  await button(dialog(page), 'Create link').click();
  await field(page, 'Visit limit').and(page.locator('[aria-invalid=true]:focus')).fill('7');
  await page.keyboard.press('Enter');
  await created(page);
  const link = await server.call('GET', 'links/full');
  const expected = {
    validSince: '2098-01-30T23:00:00.000Z',
    maxVisits: 7,
    ogTitle: 'Boots',
    note: 'For print',
    redirectStatus: 301,
    forwardQuery: true,
  };
  assert.deepEqual(link, { ...link, ...expected });
});

browserTest(
  'path forwarding starts with the default of the domain, and is sent only if it was chosen',
  async ({ page }) => {
    await page.route('**/api/v1/domains', (route) =>
      route.fulfill({ json: { domains: [{ name: 'DEFAULT', defaultExtraPath: 'append' }] } }),
    );
    await page.reload();
    const send = async () => {
      await field(page, 'Destination URL').fill('wiki.example/paths');
      const [request] = await Promise.all([
        page.waitForRequest((each) => each.method() === 'POST'),
        page.keyboard.press('Enter'),
      ]);
      await dialog(page).waitFor({ state: 'detached' });
      return request.postDataJSON().extraPath;
    };
    await openDialog(page);
    await dialog(page).getByText('Path forwarding: Append').waitFor();
    assert.equal(await send(), undefined);

    await openDialog(page);
    await toggleSection(page, 'Paths');
    await eventually(() => field(page, 'Path forwarding').inputValue(), 'append');
    await field(page, 'Path forwarding').selectOption('none');
    assert.equal(await send(), 'none');
  },
);

browserTest(
  'a UTM template replaces the previous template but keeps typed values, and used values are suggested',
  async ({ page }) => {
    await page.goto('/-/#/link?code=winter&tab=edit');
    const input = (/** @type {string} */ label) => page.getByLabel(label, { exact: true });
    const values = () =>
      Promise.all(['Source', 'Medium', 'Campaign', 'Term'].map((label) => input(label).inputValue()));
    await input('Campaign').fill('typed');
    await input('Template').selectOption('Ads');
    await eventually(values, ['ads', '', 'typed', 'boots']);
    await input('Template').selectOption('Newsletter');
    await eventually(values, ['newsletter', 'email', 'typed', '']);
    await page
      .locator(`#${await input('Campaign').getAttribute('list')} [value="black-friday"]`)
      .waitFor({ state: 'attached' });
  },
);

browserTest('a tag field adds what is typed, unless the user picks a suggestion', async ({ page }) => {
  await page.getByRole('checkbox', { name: 'Select thaw-poster' }).check();
  await button(page, 'Tags').click();
  const chosen = [];
  for (const { text, keys, tag } of [
    { text: 'news', keys: ['Enter'], tag: 'news' },
    { text: 'newsl', keys: [','], tag: 'newsl' },
    { text: 'letter', keys: ['Tab'], tag: 'letter' },
    { text: 'newsle', keys: ['ArrowDown', 't', 'Enter'], tag: 'newslet' },
    { text: 'newsle', keys: ['ArrowDown', ','], tag: 'newsletter' },
    { text: 'vid', keys: ['ArrowDown', 'Tab'], tag: 'video' },
    { text: 'THAW', keys: ['Enter'], tag: 'thaw' },
  ]) {
    await page.keyboard.type(text);
    await page.getByRole('option', { name: text === 'THAW' ? 'thaw' : `Create “${text}”` }).waitFor();
    for (const key of keys) {
      await page.keyboard.press(key);
    }
    chosen.push(tag);
    await eventually(() => page.locator('#tag-menu .chosen-tags bdi').allInnerTexts(), chosen);
    await page.locator('#bulk-tags').focus();
  }
});

browserTest('the buttons of the tag menu work while it has suggestions', async ({ page, server }) => {
  await server.add({ shortCode: 'buttons', longUrl: 'https://example.org/' });
  await page.reload();
  await page.getByRole('checkbox', { name: 'Select buttons' }).check();
  await button(page, 'Tags').click();
  await page.keyboard.type('e');
  await page.getByRole('option', { name: 'Create “e”' }).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await button(page, 'Add').click({ delay: 100 });
  await eventually(async () => (await server.call('GET', 'links/buttons')).tags, ['e']);
});

browserTest('the tag filter takes the best match, even before it is shown', async ({ page }) => {
  await button(page, 'Filter').click();
  await page.locator('#filter-tag').focus();
  await page.keyboard.type('vid\n');
  await page.waitForURL(/tag=video/);
});

browserTest(
  'a key that is pressed before the next frame does not bring back the text of an added tag',
  async ({ page }) => {
    await page.getByRole('checkbox', { name: 'Select thaw-poster' }).check();
    await button(page, 'Tags').click();
    await page.keyboard.type('thaw');
    await page.getByRole('option', { name: 'thaw' }).waitFor();
    const resumeFrames = await page.evaluateHandle(() => {
      const request = window.requestAnimationFrame;
      /** @type {FrameRequestCallback[]} */
      const held = [];
      window.requestAnimationFrame = (callback) => held.push(callback);
      return () => {
        window.requestAnimationFrame = request;
        held.forEach((callback) => request(callback));
      };
    });

    await page.keyboard.type('\nsa');
    await resumeFrames.evaluate((resume) => resume());

    assert.equal(await page.locator('#bulk-tags').inputValue(), 'sa');
  },
);

browserTest(
  'an import reads dates in the time zone of the browser, and counts aliases separately',
  async ({ page, server }) => {
    await page.goto('/-/#/moving');
    const csv =
      'Bitlink,Custom Link,Long URL,Created\nbit.ly/3pie,bit.ly/pi-day,https://example.org/pi,3/14/2026\nbit.ly/3tau,,https://example.org/tau,6/28/2026\n';
    await page
      .getByLabel('Choose file')
      .setInputFiles({ name: 'links.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
    await page.getByRole('heading', { name: '2 links and 1 alias ready to import' }).waitFor();
    assert.equal(await page.locator('.report tbody tr').count(), 2);
    await button(page, 'Start import').click();
    await page.getByRole('heading', { name: '2 links and 1 alias imported' }).waitFor();
    assert.equal((await server.call('GET', 'links/pi-day')).createdAt, '2026-03-14T04:00:00.000Z');
  },
  { timezoneId: 'America/New_York' },
);
