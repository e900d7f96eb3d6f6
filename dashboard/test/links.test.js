import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';
import { IS_CLUSTER } from './support/cluster.js';

/** @typedef {import('playwright-core').Page} Page */

const COUNT = 3_000;

/**
 * The result count that the page shows when a search matches all 3,000 links. A cluster stops counting after two
 * seconds, so it may show "At least" with a lower number.
 */
const ALL_FOUND = IS_CLUSTER ? /^(At least [\d,]+|3,000) links$/ : '3,000 links';

const browserTest = browserTests({
  prepare: async (server) => {
    const links = Array.from({ length: COUNT }, (_, index) => ({
      longUrl: `https://example.org/page/${index}`,
      shortCode: `page-${index}`,
      tags: index % 100 === 0 ? ['round'] : [],
    }));
    // A cluster saves the links of one bulk request concurrently, so their order in the list would be unpredictable. On
    // a cluster, each link is therefore added in its own request.
    for (const batch of IS_CLUSTER ? links.map((link) => [link]) : [links]) {
      await server.add(...batch);
    }
  },
});

/** The options for tests of copy buttons, which need permission to read the clipboard. */
const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] };

const row = (/** @type {Page} */ page, /** @type {string} */ code) =>
  page.getByRole('listitem').filter({ has: page.getByRole('link', { name: code, exact: true }) });

const field = (/** @type {Page} */ page) => page.getByRole('searchbox');

const select = (/** @type {Page} */ page, /** @type {string} */ code) =>
  page.getByRole('checkbox', { name: `Select ${code}`, exact: true });

const count = (/** @type {Page} */ page, /** @type {string | RegExp} */ text) =>
  page.getByRole('status').getByText(text, { exact: true });

async function chooseInRow(/** @type {Page} */ page, /** @type {string} */ code, /** @type {string} */ action) {
  await page.getByRole('button', { name: `Actions for ${code}`, exact: true }).click();
  await page.getByRole('menuitem', { name: action, exact: true }).click();
}

const search = async (/** @type {Page} */ page, /** @type {string} */ text, /** @type {string} */ found) => {
  await field(page).fill(text);
  await count(page, found).waitFor();
};

/**
 * Creates an API key, and signs in with it.
 *
 * @param {Page} page
 * @param {import('./support/server.js').Goto} server
 * @param {object} secret the key's fields, such as its scopes
 */
async function signInWith(page, server, secret) {
  const made = await server.call('POST', 'secrets', { name: 'limited', ...secret });
  await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret: made.secret } });
  await page.reload();
}

browserTest(
  'Enter creates a link, copies it, and shows it on a card with Undo',
  async ({ page, server }) => {
    await count(page, '3,000 links').waitFor();
    await search(page, 'https://example.org/page/2999', '1 link');
    await page.getByText('Existing links to this URL').waitFor();
    await search(page, 'example.org/enter', '3,000 links');
    assert.equal(await page.getByText('Existing links to this URL').count(), 0);
    await field(page).press('Enter');
    const card = page.getByRole('region', { name: 'Just created' });
    await card.getByText('Short link created and copied.').waitFor();
    const { shortCode, shortUrl, longUrl } = (await server.call('GET', 'links?search=example.org/enter')).links[0];
    assert.equal(longUrl, 'https://example.org/enter');
    await eventually(() => page.evaluate(() => navigator.clipboard.readText()), shortUrl);
    await card.getByText(shortUrl).waitFor();
    await eventually(
      () => card.getByRole('link', { name: 'Edit' }).getAttribute('href'),
      `#/link?code=${shortCode}&tab=edit`,
    );
    await eventuallyMatches(() => page.getByRole('listitem').first().innerText(), /example\.org\/enter/);
    await count(page, '3,001 links').waitFor();
    await card.getByRole('button', { name: 'QR code' }).click();
    await page
      .getByRole('dialog')
      .getByRole('img', { name: `QR code for ${shortUrl}` })
      .waitFor();
    await page.keyboard.press('Escape');
    await card.getByRole('button', { name: 'Undo' }).click();
    await card.waitFor({ state: 'detached' });
    await row(page, shortCode).waitFor({ state: 'detached' });
    await count(page, '3,000 links').waitFor();
    assert.deepEqual((await server.call('GET', 'links?search=example.org/enter')).links, []);
  },
  CLIPBOARD,
);

browserTest(
  'Enter searches for a bare name that has matches, and only the button shortens it',
  async ({ page, server }) => {
    await server.add({ longUrl: 'https://calendar.example/team', shortCode: 'team' });
    const targets = async (/** @type {string} */ text) =>
      (await server.call('GET', `links?search=${text}`)).links.map(
        (/** @type {{longUrl: string}} */ link) => link.longUrl,
      );
    await field(page).fill('calendar.example');
    await field(page).press('Enter');
    await page.waitForFunction(() => document.activeElement?.textContent === 'team');
    await page.getByRole('button', { name: 'Shorten' }).click();
    await eventually(() => field(page).inputValue(), '');
    assert.deepEqual(await targets('calendar.example'), ['https://calendar.example/', 'https://calendar.example/team']);

    await field(page).fill('unknown.example');
    await field(page).press('Enter');
    await eventually(() => targets('unknown.example'), ['https://unknown.example/']);
    await eventually(() => field(page).inputValue(), '');

    await search(page, 'report.pdf', '0 links');
    assert.equal(await page.getByRole('button', { name: 'Shorten' }).count(), 0);
  },
);

browserTest('a row shows the title, tags and settings of its link', async ({ page, server }) => {
  const rules = [{ longUrl: 'https://example.org/de', conditions: [{ type: 'language', value: 'de' }] }];
  const settings = {
    password: 'open sesame',
    rules,
    validUntil: '2099-03-04T12:00:00Z',
    maxVisits: 50,
    enabled: false,
  };
  await server.add({
    longUrl: 'https://example.org/all',
    shortCode: 'all',
    title: 'Everything',
    tags: ['a', 'b', 'c', 'd'],
    ...settings,
  });
  await search(page, 'Everything', '1 link');
  for (const text of [
    'Everything',
    'example.org/all',
    'Disabled',
    'Password',
    '1 rule',
    'Expires 4 Mar 2099',
    '0 of 50 visits',
    '+2',
  ]) {
    await row(page, 'all').getByText(text, { exact: true }).waitFor();
  }
});

browserTest('the row menu shows the QR code, and disables, deletes and restores a link', async ({ page, server }) => {
  const state = async () => (await server.call('GET', 'links/page-2400')).state;
  await search(page, 'page-2400', '1 link');
  await chooseInRow(page, 'page-2400', 'QR code');
  await page
    .getByRole('dialog')
    .getByRole('img', { name: /page-2400$/ })
    .waitFor();
  await page.keyboard.press('Escape');
  await chooseInRow(page, 'page-2400', 'Disable');
  await row(page, 'page-2400').getByText('Disabled', { exact: true }).waitFor();
  await chooseInRow(page, 'page-2400', 'Enable');
  await row(page, 'page-2400').getByText('Disabled', { exact: true }).waitFor({ state: 'detached' });
  await chooseInRow(page, 'page-2400', 'Delete');
  await page.getByText('1 link moved to the trash').waitFor();
  assert.equal(await state(), 'binned');
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Trash' }).click();
  await page.getByText('Links in the trash do not redirect').waitFor();
  await page.getByRole('button', { name: 'Restore page-2400' }).click();
  await page.getByText('1 link restored').waitFor();
  assert.equal(await state(), 'active');
  await page.goto('/-/#/links?search=page-2400');
  await chooseInRow(page, 'page-2400', 'Edit');
  await page.waitForURL(/#\/link\?code=page-2400&tab=edit$/);
});

browserTest('rows show site icons and broken destinations, which can be filtered', async ({ page, server }) => {
  await server.add(
    { longUrl: 'https://dead.example/', shortCode: 'dead' },
    { longUrl: 'https://dead.example/', shortCode: 'once', maxVisits: 1 },
  );
  // The responses are mocked, because fetching site icons and checking links would need outbound requests.
  const broken = { since: '2026-01-05T12:00:00Z', checkedAt: '2026-01-07T12:00:00Z', reason: 'status', status: 404 };
  const features = { siteIcons: true, linkChecks: true };
  const image = await (await page.request.get('/-/api/v1/links/dead/qr.png')).body();
  const dead = { ...(await server.call('GET', 'links/dead')), broken };
  await page.route('**/session', async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), features } }),
  );
  await page.route('**/icons/*', (route) => route.fulfill({ contentType: 'image/png', body: image }));
  let isDismissed = false;
  await page.route(/links\?.*broken=true/, (route) =>
    route.fulfill({ json: { links: isDismissed ? [] : [dead], next: null } }),
  );
  await page.reload();
  await row(page, 'dead').locator('img.loaded[src$="icons/dead.example"]').waitFor();
  assert.equal(await row(page, 'once').locator('img').count(), 0, 'the destination of a limited link is private');

  await page.getByRole('button', { name: 'Filter', exact: true }).click();
  await page.getByLabel('Only broken links').check();
  await row(page, 'dead').getByText('Broken: HTTP 404').waitFor();
  await page.route('**/links/dead/broken/dismissal', (route) => {
    isDismissed = route.request().method() === 'POST';
    return route.fulfill({ status: 204 });
  });
  await row(page, 'dead').getByRole('checkbox').check();
  await chooseForSelection(page, 'More', 'Dismiss');
  await row(page, 'dead').getByText('Broken: HTTP 404').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo' }).click();
  await row(page, 'dead').getByText('Broken: HTTP 404').waitFor();
  await page.getByRole('button', { name: 'Remove filter Broken links' }).click();
  await row(page, 'once').waitFor();
});

browserTest('the list is sorted by date, or by arrival while the server cannot do that', async ({ page, server }) => {
  await server.add({ longUrl: 'https://dated.example/', shortCode: 'recent' });
  await server.import('json', [
    { longUrl: 'https://dated.example/', shortCode: 'ancient', createdAt: '2020-01-01T00:00:00Z' },
  ]);
  const codes = () => page.getByRole('listitem').getByRole('link').allTextContents();
  await field(page).fill('dated.example');
  await eventually(codes, ['recent', 'ancient']);
  await page.goto('/-/#/links?search=dated.example&order=newest');
  await eventually(codes, ['ancient', 'recent']);

  await page.route(/order=created/, (route) => route.fulfill({ status: 503, json: {} }));
  await page.goto('/-/#/links?search=dated');
  await page.reload();
  await eventually(codes, ['ancient', 'recent']);
  await eventually(() => page.getByLabel('Sort by').inputValue(), 'newest');
});

browserTest('rows do not wait for the total, and a short list does not ask for it', async ({ page }) => {
  /** @type {import('playwright-core').Route[]} */
  const held = [];
  await count(page, /^[\d,]+ links$/).waitFor();
  await page.route(/total=true/, (route) => void held.push(route));
  await page.goto('/-/#/links?tag=round');
  await count(page, '30 links').waitFor();
  await page.goto('/-/#/links?search=page-');
  await count(page, /^At least \d+ links$/).waitFor();
  await row(page, 'page-2999').waitFor();
  await eventually(
    async () => held.map((route) => new URL(route.request().url()).search),
    ['?search=page-&partialUrl=true&total=true&limit=1'],
  );
  const answer = await (await held[0]?.fetch())?.json();
  assert.ok(IS_CLUSTER ? answer.total <= COUNT : answer.total === COUNT && answer.totalExact);
  await held[0]?.fulfill({ json: { ...answer, total: COUNT, totalExact: true } });
  await count(page, '3,000 links').waitFor();
});

browserTest('the reason for rejecting a URL appears at the field', async ({ page }) => {
  await field(page).fill('ftp://example.org/');
  await field(page).press('Enter');
  await page.getByText('URLs that start with ftp: are not allowed').waitFor();
  await eventually(() => field(page).getAttribute('aria-invalid'), 'true');
});

browserTest('other text is searched for while it is typed, and the search can be bookmarked', async ({ page }) => {
  await field(page).pressSequentially('page-299');
  await page.getByRole('status').getByText('11 links', { exact: true }).waitFor();
  assert.equal(await page.getByRole('button', { name: 'Shorten' }).count(), 0);
  await page.reload();
  await page.getByRole('status').getByText('11 links', { exact: true }).waitFor();
  await eventually(() => field(page).inputValue(), 'page-299');
  await search(page, 'nothing like this', '0 links');
  await page.getByRole('button', { name: 'Show all links' }).click();
  await count(page, /^3,\d+ links$/).waitFor();
});

browserTest('HTML in the fields of a link is shown as text', async ({ page, server }) => {
  const evil = '<img src=x onerror=alert(1)>';
  await server.add({
    longUrl: `https://evil.example/?q="><script>alert(2)</script>`,
    shortCode: "'(alert)'&amp;",
    title: `${evil} title`,
    tags: [evil, '"quoted"'],
  });
  await page.reload();
  await row(page, "'(alert)'&amp;").getByText(`${evil} title`).waitFor();
  await page.getByRole('link', { name: evil, exact: true }).click();
  await page.getByRole('status').getByText('1 link', { exact: true }).waitFor();
  await page.getByRole('button', { name: `Remove filter ${evil}` }).waitFor();
  assert.equal(await page.locator('main :is(img, script)').count(), 0);
});

browserTest('all links can be scrolled through, and few of them are in the document', async ({ page }) => {
  await page.goto('/-/#/links?search=page-');
  await count(page, ALL_FOUND).waitFor();
  await page.waitForFunction(() => {
    scrollTo(0, document.body.scrollHeight);
    return [...document.querySelectorAll('main li')].some((item) => item.textContent?.includes('page-0'));
  });
  const rows = page.getByRole('listitem');
  assert.ok((await rows.count()) < 100);
  await eventually(() => rows.last().getAttribute('aria-posinset'), String(COUNT));
});

browserTest('the list keeps its scroll position after a visit to a link page', async ({ page }) => {
  await page.goto('/-/#/links?search=page-&order=oldest');
  await row(page, 'page-10').waitFor();
  await page.mouse.wheel(0, 5_000);
  const link = page.getByRole('link', { name: 'page-75', exact: true });
  await link.scrollIntoViewIfNeeded();
  const before = await link.boundingBox();
  await link.click();
  await page.waitForURL(/#\/link\?code=page-75/);
  await link.waitFor({ state: 'detached' });
  await page.goBack();
  await link.waitFor();
  await page.waitForFunction(() => document.activeElement?.textContent === 'page-75');
  assert.deepEqual(await link.boundingBox(), before);
});

browserTest('filters are kept in the URL, and each has a chip that removes it', async ({ page, server }) => {
  await server.add({ longUrl: 'https://example.org/off', shortCode: 'off', enabled: false, tags: ['round'] });
  await page.reload();
  await row(page, 'off').getByRole('link', { name: 'round' }).click();
  await page.getByRole('status').getByText('31 links', { exact: true }).waitFor();
  await page.getByRole('button', { name: 'Filter', exact: true }).click();
  await page.getByLabel('Status').selectOption('Disabled');
  await page.getByRole('status').getByText('1 link', { exact: true }).waitFor();
  await eventuallyMatches(() => page.url(), /#\/links\?tag=round&state=disabled$/);
  await page.keyboard.press('Escape');
  await eventually(
    () => page.getByRole('link', { name: 'Statistics for round' }).getAttribute('href'),
    '#/statistics?tag=round',
  );
  await row(page, 'off').getByRole('link', { name: 'off' }).click();
  await page.getByRole('link', { name: 'All links' }).click();
  await page.getByRole('button', { name: 'Remove filter round' }).click();
  await page.getByRole('button', { name: 'Remove filter Disabled' }).click();
  await count(page, /^3,\d+ links$/).waitFor();
});

browserTest('the list can be sorted by clicks', async ({ page, server }) => {
  const headers = { 'User-Agent': 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0' };
  await server.click('page-7', headers);
  await server.click('page-7', headers);
  await server.clicksCounted();
  await page.getByLabel('Sort by').selectOption('Most clicks');
  await page.getByRole('listitem').first().getByRole('link', { name: 'page-7', exact: true }).waitFor();
  await row(page, 'page-7').getByText('2 clicks').waitFor();
});

browserTest('a list that is not exact says so, and shows a repeated link once', async ({ page, server }) => {
  const [first, second] = (await server.call('GET', 'links?limit=2')).links;
  await page.route(/order=visits/, (route) => {
    const isFirstPage = !new URL(route.request().url()).searchParams.get('cursor');
    return route.fulfill({
      json: {
        links: isFirstPage ? [first] : [first, second],
        next: isFirstPage ? 'more' : null,
        orderExact: false,
        searchExact: false,
      },
    });
  });
  const notice = page.getByText('Only the most clicked links are sorted.');
  await page.getByLabel('Sort by').selectOption('Most clicks');
  await notice.waitFor();
  await page.getByText('Older links are found only by').waitFor();
  await count(page, '2 links').waitFor();
  await page.getByLabel('Sort by').selectOption('Newest');
  await notice.waitFor({ state: 'detached' });
});

browserTest(
  'tagging many links at once keeps the tags that others add, and can be undone',
  async ({ page, server }) => {
    await search(page, 'page-249', '11 links');
    await select(page, 'page-2499').click();
    await select(page, 'page-2490').click({ modifiers: ['Shift'] });
    await page.getByText('10 links selected').waitFor();
    await page.getByRole('button', { name: 'Tags', exact: true }).click();
    await page.getByLabel('Tags to add or remove').click();
    await page.getByRole('listbox').getByRole('option').first().getByText('round').waitFor();
    await page.getByLabel('Tags to add or remove').fill('winter');
    await page.getByRole('listbox').waitFor({ state: 'hidden' });
    await server.call('PATCH', 'links/page-2494', { tags: ['theirs'] });
    await page.getByRole('button', { name: 'Add', exact: true }).click();
    await page.getByText('Tags added to 10 links').waitFor();
    assert.deepEqual((await server.call('GET', 'links/page-2494')).tags, ['theirs', 'winter']);
    assert.equal((await server.call('GET', 'links?tag=winter')).links.length, 10);
    await row(page, 'page-2495').getByRole('link', { name: 'winter' }).waitFor();
    await page.getByRole('button', { name: 'Undo' }).click();
    await row(page, 'page-2495').getByRole('link', { name: 'winter' }).waitFor({ state: 'detached' });
    assert.equal((await server.call('GET', 'links?tag=winter')).links.length, 0);
  },
);

browserTest('links are disabled, deleted and restored', async ({ page, server }) => {
  await search(page, 'page-2500', '1 link');
  await select(page, 'page-2500').check();
  await chooseForSelection(page, 'More', 'Disable');
  await row(page, 'page-2500').getByText('Disabled').waitFor();
  await chooseForSelection(page, 'More', 'Enable');
  await row(page, 'page-2500').getByText('Disabled').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Delete' }).click();
  await page.getByText('1 link moved to the trash').waitFor();
  assert.equal((await server.call('GET', 'links/page-2500')).state, 'binned');
  await page
    .getByRole('status')
    .filter({ hasText: 'moved to the trash' })
    .getByRole('button', { name: 'Undo' })
    .last()
    .click();
  await row(page, 'page-2500').waitFor();
  assert.equal((await server.call('GET', 'links/page-2500')).state, 'active');
});

browserTest('permanent deletion asks for confirmation', async ({ page, server }) => {
  await server.call('DELETE', 'links/page-2600');
  await page.goto('/-/#/links?state=binned&search=page-2600');
  await select(page, 'page-2600').check();
  await page.getByRole('button', { name: 'Delete permanently' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  assert.equal((await server.call('GET', 'links/page-2600')).state, 'binned');
  await page.getByRole('button', { name: 'Delete permanently' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete permanently' }).click();
  await page.getByText('1 link permanently deleted').waitFor();
  await assert.rejects(server.call('GET', 'links/page-2600'), /404/);
});

browserTest('links that could not be changed are named with the reason', async ({ page, server }) => {
  await search(page, 'page-270', '11 links');
  await page.getByRole('checkbox', { name: 'Select all links' }).check();
  await server.call('DELETE', 'links/page-2705');
  await chooseForSelection(page, 'More', 'Disable');
  const report = page.getByRole('alert');
  await report.getByText('1 link could not be updated').waitFor();
  await report.getByText('The link is in the trash').waitFor();
  await report.getByText('page-2705').waitFor();
  await page.getByText('10 links disabled').waitFor();
});

/** Exports the selection, and returns the lines of the file. */
async function exportedLines(/** @type {Page} */ page) {
  const [file] = await Promise.all([page.waitForEvent('download'), chooseForSelection(page, 'More', 'CSV')]);
  return (await readFile(await file.path(), 'utf8')).trimEnd().split('\r\n');
}

browserTest('thousands of selected links are exported as one CSV file with one header', async ({ page }) => {
  await field(page).fill('example.org/page/1');
  await page.getByRole('link', { name: 'page-1999', exact: true }).waitFor();
  await page.locator('#select-all').check();
  await page.getByRole('button', { name: /^Select all/ }).click();
  await page.getByText(/^1,\d+ links selected/).waitFor();
  const selected = Number((await page.getByText(/links selected/).innerText()).replace(/\D/g, ''));
  const [header, ...lines] = await exportedLines(page);
  assert.match(header ?? '', /^\uFEFFshortCode,shortUrl,longUrl,/);
  const numbers = lines.map((line) => Number(/^page-(\d+),/.exec(line)?.[1]));
  assert.equal(new Set(numbers).size, selected);
  assert.ok(numbers.every((number, index) => number > (numbers[index - 1] ?? 0)));
});

browserTest('an export says that a selected link is gone, and then works without it', async ({ page, server }) => {
  await server.add(...['stays', 'goes'].map((shortCode) => ({ shortCode, longUrl: 'https://example.org/sum' })));
  await search(page, 'example.org/sum', '2 links');
  await page.locator('#select-all').check();
  await server.call('DELETE', 'links/goes?release=true');
  await chooseForSelection(page, 'More', 'CSV');
  await page.getByText('Some selected links are no longer available').waitFor();
  await page.getByText('1 link selected').waitFor();
  assert.match((await exportedLines(page)).slice(1).join('\n'), /^stays,.*$/);
});

browserTest(
  'the keyboard alone finds, selects, copies and opens links',
  async ({ page, server }) => {
    await page.keyboard.press('/');
    await page.keyboard.type('page-289');
    await page.getByRole('status').getByText('11 links', { exact: true }).waitFor();
    await page.keyboard.press('Enter');
    await page.waitForFunction(() => document.activeElement?.textContent === 'page-2899');
    await page.keyboard.press('j');
    await page.keyboard.press('x');
    await page.getByText('1 link selected').waitFor();
    await page.keyboard.press('Escape');
    await page.getByText('1 link selected').waitFor({ state: 'detached' });
    await page.keyboard.press('c');
    await page.getByText(`Copied: ${server.url}/page-2898`).waitFor();
    await page.keyboard.press('k');
    await page.waitForFunction(() => document.activeElement?.textContent === 'page-2899');
    await page.keyboard.press('Enter');
    await page.waitForURL(/#\/link\?code=page-2899/);
  },
  CLIPBOARD,
);

browserTest(
  'a user without links gets a plain empty state',
  async ({ page, server }) => {
    await signInWith(page, server, { scopes: ['create', 'read', 'write'], tags: ['nobody'] });
    await page.getByText('No links yet').waitFor();
    await field(page).fill('example.org/first');
    await field(page).press('Enter');
    await page.getByRole('listitem').getByText('example.org/first').waitFor();
  },
  CLIPBOARD,
);

browserTest('a reader can compare two to five links, but cannot create or change any', async ({ page, server }) => {
  await signInWith(page, server, { scopes: ['read'] });
  await search(page, 'example.org/page/299', '11 links');
  const comparisons = async () => {
    await page.locator('.bulk-actions').getByRole('button', { name: 'More' }).click();
    await page.locator('[role=menuitem]:focus').waitFor();
    const found = await page
      .getByRole('menuitem', { name: 'Compare' })
      .evaluateAll((all) => all.map((each) => each.getAttribute('href')));
    await page.keyboard.press('Escape');
    return found;
  };
  await select(page, 'page-2999').check();
  assert.deepEqual(await comparisons(), []);
  await select(page, 'page-2998').check();
  assert.deepEqual(await comparisons(), ['#/statistics?compare=code%3Dpage-2999&compare=code%3Dpage-2998']);
  await select(page, 'page-2994').click({ modifiers: ['Shift'] });
  assert.deepEqual(await comparisons(), []);
  const changes = page.getByRole('button', { name: /^(Shorten|Create link|Delete|Disable|Tags)$/ });
  assert.equal(await changes.and(page.locator(':not(.locked)')).count(), 0);
  await page.getByRole('button', { name: 'Actions for page-2999' }).click();
  await eventually(() => page.locator('[role=menuitem]:not(.locked)').allTextContents(), ['QR code']);
});

browserTest(
  'a user who may only create links can do so without the list',
  async ({ page, server }) => {
    await signInWith(page, server, { scopes: ['create'] });
    await page.getByText('not to view them').waitFor();
    await field(page).fill('example.org/only-create');
    await field(page).press('Enter');
    await page.getByRole('listitem').getByText('example.org/only-create').waitFor();
  },
  CLIPBOARD,
);

browserTest(
  'on a phone, the list does not scroll sideways',
  async ({ page }) => {
    await row(page, 'page-2999').waitFor();
    await page
      .getByRole('checkbox', { name: /^Select / })
      .nth(1)
      .check();
    await page.getByRole('button', { name: 'Delete' }).waitFor();
    await eventually(() => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
  },
  { viewport: { width: 390, height: 780 } },
);

browserTest('without a connection the list says so, and can be tried again', async ({ page }) => {
  await page.route('**/-/api/v1/links?*', (route) => route.abort());
  await field(page).fill('page-2999');
  await page.getByRole('alert').getByText('The server cannot be reached').waitFor();
  await page.unroute('**/-/api/v1/links?*');
  await page.getByRole('button', { name: 'Try again' }).click();
  await row(page, 'page-2999').waitFor();
});

browserTest('the offer to select all links stays until all are selected', async ({ page, server }) => {
  const offer = page.getByRole('button', { name: 'Select all matching links' });
  await server.add(...Array.from({ length: 400 }, (_, index) => ({ longUrl: `https://many.example/${index}` })));
  await page.goto('/-/#/links?search=many.example');
  await page.getByText('400 links').waitFor();
  await page.locator('#select-all').check();
  await page.mouse.wheel(0, 100_000);
  await page.locator('#select-all:indeterminate').waitFor();
  await offer.click();
  await page.getByText('400 links selected').waitFor();
  await Promise.all([page.waitForResponse(/v1\/links\?.*days=/), chooseForSelection(page, 'More', 'Disable')]);
  await page.getByText('400 links disabled').waitFor();
  await page.getByText('400 links selected').waitFor();
  assert.equal(await offer.count(), 0);
});

browserTest('Enter opens the link whose destination is typed as the list shows it', async ({ page, server }) => {
  await server.add(
    { shortCode: 'doors', longUrl: 'https://www.shop.example/t%C3%BCren' },
    { shortCode: 'red-doors', longUrl: 'https://www.shop.example/t%C3%BCren/rot%E2%80%AE%2F' },
  );
  await field(page).fill('shop.example/tür');
  await row(page, 'red-doors').getByText('shop.example/türen/rot%E2%80%AE%2F').waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.link-list :focus').waitFor();
  await field(page).fill('shop.example/türen');
  await page.keyboard.press('Enter');
  await page.waitForURL(/link\?code=doors$/);
  assert.equal((await server.call('GET', 'links?search=shop.example')).links.length, 2);
});
