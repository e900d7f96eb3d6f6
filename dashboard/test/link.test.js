import assert from 'node:assert/strict';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { toggleSection } from './support/menus.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests();

const open = (/** @type {Page} */ page, /** @type {string} */ code) =>
  page.goto(`/-/#/link?code=${encodeURIComponent(code)}&tab=edit`);

const tab = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('navigation', { name: 'Link pages' }).getByRole('link', { name, exact: true });

async function chooseAction(/** @type {Page} */ page, /** @type {string} */ name) {
  await page.getByRole('button', { name: 'Link actions' }).click();
  await page.getByRole('menuitem', { name }).click();
}

const field = (/** @type {Page} */ page, /** @type {string} */ label) => page.getByLabel(label, { exact: true });

const save = (/** @type {Page} */ page) => page.getByRole('button', { name: 'Save', exact: true }).click();

const saved = (/** @type {Page} */ page) => page.getByText('Changes saved.').waitFor();

browserTest('the page shows the destination of a link, and copies its short URL', async ({ page, server }) => {
  await server.add({ shortCode: 'docs', longUrl: 'https://example.org/docs', title: 'The manual' });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, 'docs');
  await page.waitForFunction(() => document.title.startsWith('The manual'));
  await eventually(
    () => page.getByRole('link', { name: 'example.org/docs' }).getAttribute('rel'),
    'noreferrer noopener',
  );
  await page.getByText('Active', { exact: true }).waitFor();
  await page.locator('.link-head').getByRole('button', { name: 'Copy' }).click();
  await page.getByText('Copied:').waitFor();
  await eventually(() => page.evaluate(() => navigator.clipboard.readText()), `${server.url}/docs`);
});

browserTest('changed fields are saved together, and nothing else is sent', async ({ page, server }) => {
  await server.add({ shortCode: 'fields', longUrl: 'https://example.org/', note: 'stays' });
  await open(page, 'fields');
  await field(page, 'Destination URL').fill('example.com/new');
  await field(page, 'Title').fill('New title');
  await toggleSection(page, 'Schedule and limits');
  await field(page, 'Visit limit').fill('12');
  await toggleSection(page, 'Advanced');
  await field(page, 'Forward query parameters').check();
  await field(page, 'Redirect type').selectOption('307');
  await page.getByText('5 unsaved changes').waitFor();
  const sent = page.waitForRequest((request) => request.method() === 'PATCH');
  await save(page);
  assert.deepEqual((await sent).postDataJSON(), {
    longUrl: 'example.com/new',
    title: 'New title',
    maxVisits: 12,
    forwardQuery: true,
    redirectStatus: 307,
  });
  await saved(page);
  await page.getByText('0 of 12 visits used').waitFor();
  await page.getByText('unsaved change').waitFor({ state: 'hidden' });
  assert.equal((await server.call('GET', 'links/fields')).longUrl, 'https://example.com/new');
  await page.reload();
  await eventually(() => field(page, 'Redirect type').inputValue(), '307');
  await eventually(() => field(page, 'Forward query parameters').isChecked(), true);
});

browserTest('clearing a field removes its value', async ({ page, server }) => {
  await server.add({
    shortCode: 'clear',
    longUrl: 'https://example.org/',
    title: 'Old',
    validUntil: '2031-01-01T00:00:00Z',
  });
  await open(page, 'clear');
  await field(page, 'Title').fill('');
  await field(page, 'Expires').fill('');
  await save(page);
  await saved(page);
  const { title, validUntil } = await server.call('GET', 'links/clear');
  assert.deepEqual([title, validUntil], [null, null]);
});

browserTest('a field that is changed back to its saved value does not count as a change', async ({ page, server }) => {
  await server.add({ shortCode: 'back', longUrl: 'https://example.org/', title: 'Same' });
  await open(page, 'back');
  await field(page, 'Title').fill('Other');
  await page.getByText('1 unsaved change').waitFor();
  await field(page, 'Title').fill('Same');
  await page.getByText('unsaved change').waitFor({ state: 'hidden' });
});

browserTest('discarding changes can be undone', async ({ page, server }) => {
  await server.add({ shortCode: 'drop', longUrl: 'https://example.org/', title: 'Before' });
  await open(page, 'drop');
  await field(page, 'Title').fill('After');
  await page.getByRole('button', { name: 'Discard' }).click();
  await page.waitForFunction(() => /** @type {any} */ (document.getElementById('link-title')).value === 'Before');
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.waitForFunction(() => /** @type {any} */ (document.getElementById('link-title')).value === 'After');
});

browserTest('a validation error appears at its field, which gets the focus', async ({ page, server }) => {
  await server.add({ shortCode: 'refused', longUrl: 'https://example.org/' });
  await open(page, 'refused');
  await field(page, 'Title').fill('Fine');
  const target = field(page, 'Destination URL');
  await target.fill('javascript:alert(1)');
  await save(page);
  await page.getByText('URLs that start with javascript: are not allowed').waitFor();
  await page.waitForFunction(() => document.activeElement?.id === 'link-longUrl');
  await eventually(() => target.getAttribute('aria-invalid'), 'true');
  assert.equal(await field(page, 'Title').inputValue(), 'Fine');
});

browserTest('in an edit conflict, the user sees the other changes and can keep their own', async ({ page, server }) => {
  await server.add({ shortCode: 'two', longUrl: 'https://example.org/', title: 'First' });
  await open(page, 'two');
  await field(page, 'Title').fill('Mine');
  await server.call('PATCH', 'links/two', { title: 'Their title', note: 'Their note' });
  await save(page);
  const dialog = page.getByRole('dialog', { name: 'Someone else edited this link' });
  await dialog.getByText('Their title').waitFor();
  await dialog.getByText('Their note').waitFor();
  await dialog.getByRole('button', { name: 'Keep my changes' }).click();
  await saved(page);
  const { title, note } = await server.call('GET', 'links/two');
  assert.deepEqual([title, note], ['Mine', 'Their note']);
});

browserTest('in an edit conflict, the user can discard their own changes', async ({ page, server }) => {
  await server.add({ shortCode: 'yield', longUrl: 'https://example.org/', title: 'First' });
  await open(page, 'yield');
  await field(page, 'Title').fill('Mine');
  await server.call('PATCH', 'links/yield', { title: 'Theirs' });
  await save(page);
  await page.getByRole('button', { name: 'Discard my changes' }).click();
  await page.waitForFunction(() => /** @type {any} */ (document.getElementById('link-title')).value === 'Theirs');
  assert.equal((await server.call('GET', 'links/yield')).title, 'Theirs');
});

browserTest('the availability of a code is shown while it is typed', async ({ page, server }) => {
  await server.add(
    { shortCode: 'mine', longUrl: 'https://example.org/1' },
    { shortCode: 'theirs', longUrl: 'https://example.org/2' },
  );
  await open(page, 'mine');
  const code = field(page, 'Short code');
  await code.fill('theirs');
  await page.getByText('This short code is already in use').waitFor();
  await code.fill('what?');
  await page.getByText('A short code cannot contain “?”').waitFor();
  await code.fill('rest');
  await page.getByText('“rest” is reserved for the server').waitFor();
  await code.fill('theirs-too');
  await page.getByText('This short code is available').waitFor();
});

browserTest('a code that was taken just before saving gets an error at its field', async ({ page, server }) => {
  await server.add({ shortCode: 'slow', longUrl: 'https://example.org/1' });
  await open(page, 'slow');
  await field(page, 'Short code').fill('wanted');
  await page.getByText('This short code is available').waitFor();
  await server.add({ shortCode: 'wanted', longUrl: 'https://example.org/2' });
  await save(page);
  await page.getByText('This short code is already in use').waitFor();
  await page.waitForFunction(() => document.activeElement?.id === 'link-shortCode');
});

browserTest(
  'a renamed link is found by its previous code, and the URL of its page changes',
  async ({ page, server }) => {
    await server.add({ shortCode: 'meun', longUrl: 'https://example.org/menu' });
    await open(page, 'meun');
    await field(page, 'Short code').fill('menu');
    await page.getByRole('listitem').filter({ hasText: '/meun' }).getByText('Active').waitFor();
    await save(page);
    await saved(page);
    await page.waitForURL(/code=menu/);
    await page.getByRole('link', { name: 'also /meun' }).waitFor();
    await page.goto('/-/#/link?code=meun');
    await page.waitForURL(/code=menu/);
    await tab(page, 'Edit').click();
    await field(page, 'Destination URL').waitFor();
  },
);

browserTest('tags are completed and chosen by the keyboard alone', async ({ page, server }) => {
  await server.add(
    { shortCode: 'tagged', longUrl: 'https://example.org/', tags: ['old'] },
    { longUrl: 'https://example.org/', tags: ['spring sale'] },
  );
  await open(page, 'tagged');
  const tags = page.getByRole('combobox', { name: 'Tags' });
  await tags.press('Backspace');
  await page.getByRole('button', { name: 'Remove old' }).waitFor({ state: 'detached' });
  await tags.pressSequentially('SALE');
  await page.getByRole('option', { name: 'Create “SALE”' }).waitFor();
  await tags.press('ArrowUp');
  await page.getByRole('option', { name: 'Create “SALE”', selected: true }).waitFor();
  await tags.press('ArrowUp');
  await page.getByRole('option', { name: 'spring sale', selected: true }).waitFor();
  await tags.press('Enter');
  await page.getByRole('button', { name: 'Remove spring sale' }).waitFor();
  await tags.pressSequentially('brand new');
  await tags.press('Enter');
  await page.getByRole('button', { name: 'Remove brand new' }).waitFor();
  await tags.press('Enter');
  await saved(page);
  assert.deepEqual((await server.call('GET', 'links/tagged')).tags, ['brand new', 'spring sale']);
});

browserTest('a tag that was typed but not confirmed is saved as well', async ({ page, server }) => {
  await server.add({ shortCode: 'typed', longUrl: 'https://example.org/' });
  await open(page, 'typed');
  await page.getByRole('combobox', { name: 'Tags' }).fill('half');
  await field(page, 'Title').fill('x');
  await save(page);
  await saved(page);
  assert.deepEqual((await server.call('GET', 'links/typed')).tags, ['half']);
});

browserTest('times are shown in the time zone of the browser', async ({ page, server }) => {
  await server.add({ shortCode: 'times', longUrl: 'https://example.org/', validUntil: '2031-07-01T10:00:00Z' });
  await open(page, 'times');
  await page.getByText('Europe/Berlin').waitFor();
  await eventually(() => field(page, 'Expires').inputValue(), '2031-07-01');
  assert.equal(await field(page, 'Expires: Time').inputValue(), '12:00');
  await field(page, 'Starts').fill('2031-01-01');
  await field(page, 'Starts: Time').fill('08:30');
  await save(page);
  await page.getByText('Scheduled for 1 Jan 2031, 08:30').waitFor();
  assert.equal((await server.call('GET', 'links/times')).validSince, '2031-01-01T07:30:00.000Z');
});

browserTest('the UTM builder changes only its own parameters of the target', async ({ page, server }) => {
  await server.add({ shortCode: 'utm', longUrl: 'https://example.org/?q=a+b%20c&utm_source=old&x#part' });
  await open(page, 'utm');
  await eventually(() => field(page, 'Source').inputValue(), 'old');
  await field(page, 'Source').fill('news & more');
  await field(page, 'Medium').fill('email');
  await eventually(
    () => field(page, 'Destination URL').inputValue(),
    'https://example.org/?q=a+b%20c&utm_source=news%20%26%20more&x&utm_medium=email#part',
  );
  await field(page, 'Source').fill('');
  await eventually(
    () => field(page, 'Destination URL').inputValue(),
    'https://example.org/?q=a+b%20c&x&utm_medium=email#part',
  );
});

browserTest(
  'fields that are filled within one frame, as by autofill, all keep their values',
  async ({ page, server }) => {
    /** Fills the inputs with these IDs all at once, as a browser's autofill does. The page cannot render in between. */
    const autofill = (/** @type {Record<string, string>} */ values) =>
      page.evaluate((entries) => {
        for (const [id, value] of entries) {
          const input = /** @type {HTMLInputElement} */ (document.getElementById(id));
          input.value = value;
          input.dispatchEvent(new InputEvent('input', { bubbles: true }));
        }
      }, Object.entries(values));
    await server.add({ shortCode: 'autofill', longUrl: 'https://example.org/?utm_source=old' });
    await open(page, 'autofill');
    const target = field(page, 'Destination URL');
    const id = (await target.getAttribute('id')) ?? '';
    await autofill({
      [id]: 'https://example.org/new?utm_term=kept',
      'link-utm-source': 'news',
      'link-utm-medium': 'email',
    });
    await eventually(
      () => field(page, 'Destination URL').inputValue(),
      'https://example.org/new?utm_term=kept&utm_source=news&utm_medium=email',
    );

    await page.goto('/-/');
    await page.getByRole('button', { name: 'Create link' }).first().click();
    await page.getByRole('button', { name: 'UTM', exact: true }).click();
    await page.locator('#new-utm-source').waitFor({ state: 'attached' });
    await autofill({
      'new-longUrl': 'https://example.org/?utm_term=kept',
      'new-utm-source': 'news',
      'new-utm-medium': 'email',
    });
    await eventually(
      () => field(page, 'Destination URL').inputValue(),
      'https://example.org/?utm_term=kept&utm_source=news&utm_medium=email',
    );
  },
);

browserTest('a password is set, and removed, and never shown', async ({ page, server }) => {
  await server.add({ shortCode: 'secret', longUrl: 'https://example.org/' });
  await open(page, 'secret');
  await toggleSection(page, 'Access');
  await field(page, 'Password').fill('open sesame');
  await save(page);
  await page.getByText('A password is set').waitFor();
  await eventually(() => field(page, 'Password').inputValue(), '');
  assert.equal((await server.call('GET', 'links/secret')).hasPassword, true);
  await page.getByRole('button', { name: 'Remove password' }).click();
  await page.getByText('The password will be removed when you save').waitFor();
  await save(page);
  await page.getByText('The password will be removed').waitFor({ state: 'detached' });
  assert.equal((await server.call('GET', 'links/secret')).hasPassword, false);
});

browserTest('a disabled link says so, and undo enables it again', async ({ page, server }) => {
  await server.add({ shortCode: 'switch', longUrl: 'https://example.org/' });
  await open(page, 'switch');
  await chooseAction(page, 'Disable');
  await page.getByText('This link is disabled.').waitFor();
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.getByText('Active', { exact: true }).waitFor();
  assert.equal((await server.call('GET', 'links/switch')).enabled, true);
});

browserTest(
  'a deleted link is restored from the trash, or permanently deleted after confirmation',
  async ({ page, server }) => {
    await server.add({ shortCode: 'gone', longUrl: 'https://example.org/' });
    await open(page, 'gone');
    await chooseAction(page, 'Delete');
    await page.getByText('This link is in the trash.').waitFor();
    await eventually(() => field(page, 'Title').isDisabled(), true);
    await page.getByRole('button', { name: 'Restore' }).click();
    await page.getByText('Active', { exact: true }).waitFor();
    await chooseAction(page, 'Delete');
    await page.getByRole('button', { name: 'Delete permanently' }).click();
    const dialog = page.getByRole('dialog', { name: 'Permanently delete gone?' });
    await dialog.getByText('The short code gone becomes available').waitFor();
    await dialog.getByRole('button', { name: 'Delete permanently' }).click();
    await page.getByRole('heading', { name: 'Links' }).waitFor();
    await open(page, 'gone');
    await page.getByText('There is no link with the short code “gone”').waitFor();
  },
);

browserTest('leaving with unsaved changes offers to keep editing or to save', async ({ page, server }) => {
  await server.add({ shortCode: 'leave', longUrl: 'https://example.org/' });
  await open(page, 'leave');
  await field(page, 'Title').fill('Unsaved');
  await page.getByRole('link', { name: 'All links' }).click();
  const dialog = page.getByRole('dialog', { name: 'Save your changes to leave?' });
  await dialog.getByRole('button', { name: 'Keep editing' }).click();
  await page.waitForURL(/code=leave/);
  assert.equal(await field(page, 'Title').inputValue(), 'Unsaved');
  await page.getByRole('link', { name: 'All links' }).click();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await saved(page);
  assert.equal((await server.call('GET', 'links/leave')).title, 'Unsaved');
});

browserTest('a link is edited with the keyboard, and the focus stays in the form', async ({ page, server }) => {
  await server.add({ shortCode: 'keys', longUrl: 'https://example.org/', title: 'A' });
  await open(page, 'keys');
  const title = field(page, 'Title');
  await title.focus();
  await page.keyboard.press('End');
  await page.keyboard.type(' and B');
  await page.keyboard.press('Enter');
  await saved(page);
  assert.equal((await server.call('GET', 'links/keys')).title, 'A and B');
  await eventually(() => title.evaluate((element) => element === document.activeElement), true);
  await page.keyboard.type('!');
  const button = page.getByRole('button', { name: 'Save', exact: true });
  await button.focus();
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.activeElement?.id === 'link-edit');
});

browserTest('HTML in the fields of a link is shown as text', async ({ page, server }) => {
  const html = '<img src=x onerror=alert(1)><script>alert(2)</script>';
  page.on('dialog', (dialog) => assert.fail(dialog.message()));
  await server.add({ shortCode: 'html', longUrl: 'https://example.org/?<b>"', title: html, note: html, tags: [html] });
  await open(page, 'html');
  await page.locator('.link-head').getByRole('paragraph').getByText(html).waitFor();
  await page.getByRole('button', { name: `Remove ${html}` }).waitFor();
  assert.equal(await page.locator('main img[onerror], main script').count(), 0);
});

browserTest(
  'a code with non-ASCII characters and slashes is shown without percent-encoding',
  async ({ page, server }) => {
    await server.add({ shortCode: 'команда/docs-😀', longUrl: 'https://example.org/' });
    await open(page, 'команда/docs-😀');
    await page.getByRole('heading', { name: `${new URL(server.url).host}/команда/docs-😀` }).waitFor();
    await field(page, 'Title').fill('Team');
    await field(page, 'Title').press('Control+s');
    await saved(page);
  },
);

browserTest('an incomplete date gets an error at its field, and prevents saving', async ({ page, server }) => {
  await server.add({ shortCode: 'half', longUrl: 'https://example.org/' });
  await open(page, 'half');
  await toggleSection(page, 'Schedule and limits');
  await field(page, 'Starts').press('1');
  await field(page, 'Title').fill('Waits');
  await page.locator('#link-validSince-help .error').waitFor();
  await toggleSection(page, 'Schedule and limits');
  await tab(page, 'History').click();
  await page.getByText('Version 1').waitFor();
  await save(page);
  await page.waitForFunction(() => document.activeElement?.id === 'link-validSince');
  assert.equal((await server.call('GET', 'links/half')).title, null);
});

browserTest(
  'a read-only user sees all fields, and the actions that would fail are locked',
  async ({ page, server }) => {
    await server.add({ shortCode: 'look', longUrl: 'https://example.org/', title: 'Look' });
    const { secret } = await server.call('POST', 'secrets', { name: 'reader', scopes: ['read'] });
    await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret } });
    await page.reload();
    await open(page, 'look');
    await page.getByText('You have read-only access').waitFor();
    await eventually(() => field(page, 'Title').isDisabled(), true);
    assert.equal(await page.getByRole('button', { name: 'Save' }).count(), 0);
    await page.getByRole('button', { name: 'Link actions' }).click();
    await eventually(() => page.locator('[role=menuitem]:not(.locked)').allInnerTexts(), ['Open']);
  },
);

browserTest(
  'tabs keep the statistics filters and unsaved edits, and an error opens the tab of its field',
  async ({ page, server }) => {
    const rules = [{ longUrl: 'https://example.org/app', conditions: [{ type: 'device', value: 'ios' }] }];
    await server.add({ shortCode: 'tabs', longUrl: 'https://example.org/', rules });
    await page.goto('/-/#/link?code=tabs&country=DE');
    await page.getByRole('region', { name: 'Statistics' }).waitFor();
    await tab(page, 'Edit').click();
    await field(page, 'Title').fill('Kept');
    await tab(page, 'Redirect rules').click();
    await page.getByLabel('redirect to').fill('javascript:alert(1)');
    await tab(page, 'Statistics').click();
    await page.waitForURL(/#\/link\?code=tabs&country=DE$/);
    await page.getByText('2 unsaved changes').waitFor();
    await save(page);
    await page.getByText(/^Rule 1: /).waitFor();
    await page.waitForFunction(() => document.activeElement?.id === 'link-rules');
    await page.getByLabel('redirect to').fill('https://example.org/new');
    await tab(page, 'QR code').click();
    await save(page);
    await saved(page);
    const link = await server.call('GET', 'links/tabs');
    assert.deepEqual([link.title, link.rules[0].longUrl], ['Kept', 'https://example.org/new']);
  },
);

browserTest('"All links" returns to the filtered list', async ({ page, server }) => {
  await server.add({ shortCode: 'filtered', longUrl: 'https://example.org/', tags: ['kept'] });
  await page.goto('/-/#/links?tag=kept');
  await page.locator('main a[href*="code=filtered"]').first().click();
  await tab(page, 'History').click();
  await page.getByRole('link', { name: 'All links' }).click();
  await page.waitForURL(/#\/links\?tag=kept$/);
});

browserTest('a newer version that changed other fields is merged without a dialog', async ({ page, server }) => {
  await server.add({ shortCode: 'merge', longUrl: 'https://example.org/' });
  await open(page, 'merge');
  await toggleSection(page, 'Advanced');
  await field(page, 'Note').fill('Mine');
  await server.call('PATCH', 'links/merge', { title: 'Fetched title' });
  await save(page);
  await saved(page);
  await eventually(() => field(page, 'Title').inputValue(), 'Fetched title');
  const { title, note } = await server.call('GET', 'links/merge');
  assert.deepEqual([title, note], ['Fetched title', 'Mine']);
});

browserTest(
  'the social preview is shown as a card without loading its image, and appears in the history',
  async ({ page, server }) => {
    await server.add({ shortCode: 'social', longUrl: 'https://example.org/' });
    await open(page, 'social');
    await toggleSection(page, 'Social preview');
    await field(page, 'Preview title').fill('Winter sale');
    await field(page, 'Preview description').fill('Up to 40% off');
    await field(page, 'Preview image URL').fill('https://a.example/ https://b.example/');
    await toggleSection(page, 'Social preview');
    await save(page);
    await page.waitForFunction(() => document.activeElement?.id === 'link-ogImage');
    await field(page, 'Preview image URL').fill('https://cdn.example.org/sale.png');
    const mock = page.getByRole('figure', { name: 'Social preview' });
    await mock.getByText('Image from cdn.example.org').waitFor();
    await eventuallyMatches(() => mock.innerText(), /Winter sale\s+Up to 40% off/);
    await save(page);
    await saved(page);
    await tab(page, 'History').click();
    await page.getByText('Preview title: now: Winter sale').waitFor();
    await page.getByText('Preview description: now: Up to 40% off').waitFor();
    await page.getByText('Preview image URL: now: https://cdn.example.org/sale.png').waitFor();
  },
);

browserTest('a link with a blocked destination says so instead of being shown as active', async ({ page, server }) => {
  await server.add({ shortCode: 'blocked', longUrl: 'https://bad.example/' });
  const link = { ...(await server.call('GET', 'links/blocked')), blockedTargets: ['https://bad.example/'] };
  await page.route('**/links/blocked', (route) => route.fulfill({ json: link }));
  await page.goto('/-/#/link?code=blocked');
  await page.getByText('This server does not allow redirects to https://bad.example/.').waitFor();
  await page.locator('.link-head').getByText('Destination blocked').waitFor();
  assert.equal(await page.locator('.link-head .badge.active').count(), 0);
});

browserTest(
  'a broken link says why and can be dismissed, and a protected link does not request its site icon',
  async ({ page, server }) => {
    await server.add(
      { shortCode: 'broken', longUrl: 'https://public.example/' },
      { shortCode: 'once', longUrl: 'https://private.example/', maxVisits: 1 },
    );
    const extend = (/** @type {string} */ url, /** @type {object} */ fields) =>
      page.route(url, async (route) => route.fulfill({ json: { ...(await (await route.fetch()).json()), ...fields } }));
    // The responses are mocked, because the server marks a link as broken only after several checks have failed on
    // different days, and those checks need outbound requests.
    const broken = { since: '2026-01-05T12:00:00Z', checkedAt: '2026-01-07T12:00:00Z', reason: 'status', status: 404 };
    const link = await server.call('GET', 'links/broken');
    await extend('**/links/broken', { broken });
    await page.route('**/links/broken/broken/dismissal', (route) =>
      route.fulfill({
        json: { ...link, [route.request().method() === 'POST' ? 'dismissedFailure' : 'broken']: broken },
      }),
    );
    await extend('**/session', { features: { siteIcons: true } });
    await page.goto('/-/#/link?code=broken&tab=history');
    await page.reload();
    await page.getByText('It responds with HTTP status 404. Checks have failed since 5 Jan 2026').waitFor();
    await eventually(() => page.locator('.link-head img[src$="icons/public.example"]').count(), 1);
    await page.getByRole('button', { name: 'Dismiss', exact: true }).click();
    await page.getByText('It responds with HTTP status 404.').waitFor({ state: 'detached' });
    await page.locator('[popovertarget="link-menu"]').click();
    await page.getByText('Mark as broken again').click();
    await page.getByRole('link', { name: 'Change destination' }).click();
    await field(page, 'Destination URL').waitFor();
    await open(page, 'once');
    await page.getByText('0 / 1 visits').waitFor();
    assert.equal(await page.locator('.link-head img').count(), 0);
  },
);

browserTest('Ctrl+S saves a tag that is still being typed', async ({ page, server }) => {
  await server.add({ shortCode: 'typing', longUrl: 'https://example.org/typing' });
  await open(page, 'typing');
  const tags = page.getByRole('combobox', { name: 'Tags' });
  await tags.fill('unfinished');
  await tags.press('Control+s');
  await saved(page);
  assert.deepEqual((await server.call('GET', 'links/typing')).tags, ['unfinished']);
  assert.ok(await tags.evaluate((input) => input === document.activeElement));
});
