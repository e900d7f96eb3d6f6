import assert from 'node:assert/strict';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

// By default, the server keeps 20 earlier versions of a link, and one test needs more. Without this flag, that test
// would fail on a cluster, which drops the extra versions immediately. A single server keeps them until it next
// compacts its data.
const browserTest = browserTests({ flags: ['-history-versions', '50'] });

/** @typedef {import('./support/browser.js').Fixture} Fixture */

/** Creates a link, applies the changes, and opens its history. */
async function open(
  /** @type {Fixture} */ { page, server },
  /** @type {string} */ shortCode,
  /** @type {object[]} */ ...changes
) {
  await server.add({ shortCode, longUrl: 'https://example.org/first' });
  for (const change of changes) {
    await server.call('PATCH', `links/${shortCode}`, change);
  }
  await page.goto(`/-/#/link?code=${shortCode}&tab=history`);
}

const versions = (/** @type {import('playwright-core').Page} */ page) =>
  page.getByRole('list', { name: 'Versions, newest first' }).locator('> li');

browserTest('the history says who changed what, newest first, with old values struck through', async (fixture) => {
  const { page } = fixture;
  await open(
    fixture,
    'changes',
    { longUrl: 'https://example.org/second', tags: ['shop'] },
    { title: '<img src=x onerror=alert(1)>', enabled: false },
  );
  const [newest, middle, oldest] = [0, 1, 2].map((place) => versions(page).nth(place));
  await newest?.getByText('Disabled').waitFor();
  await newest?.getByText('<img src=x onerror=alert(1)>').waitFor();
  await newest?.getByText('by admin').waitFor();
  await eventuallyMatches(async () => (await middle?.locator('del').textContent()) ?? '', /example\.org\/first$/);
  await middle?.getByRole('insertion').filter({ hasText: 'https://example.org/second' }).waitFor();
  await oldest?.getByText('Created').waitFor();
});

browserTest('a history that the server has truncated says so', async (fixture) => {
  await fixture.page.route('**/links/large/history*', async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), truncated: true } }),
  );
  await open(fixture, 'large', { title: 'Second' });
  await fixture.page.getByText('The history is too large to show in full.').waitFor();
  await eventually(() => versions(fixture.page).count(), 2);
});

browserTest('restoring a version says if the link becomes more public', async (fixture) => {
  await open(fixture, 'limited', { maxVisits: 1 });
  await fixture.page.getByRole('button', { name: 'Restore version 1' }).click();
  await fixture.page.getByText('The link is now more public').waitFor();
});

browserTest('an earlier version can be restored, and the restore can be undone', async (fixture) => {
  const { page, server } = fixture;
  await open(fixture, 'back', { longUrl: 'https://example.org/second' });
  await page.getByRole('button', { name: 'Restore version 1' }).click();
  await page.getByText('Version 1 restored').waitFor();
  assert.equal((await server.call('GET', 'links/back')).longUrl, 'https://example.org/first');
  await versions(page).filter({ hasText: 'Version 3' }).waitFor();
  await page.getByRole('button', { name: 'Undo' }).click();
  await versions(page).filter({ hasText: 'Version 4' }).waitFor();
  assert.equal((await server.call('GET', 'links/back')).longUrl, 'https://example.org/second');
});

browserTest('Undo is not offered if it could not take back all that a restore has done', async ({ page, server }) => {
  const cases = { locked: { password: 'open sesame' }, hidden: { private: true }, trashed: {} };
  for (const [shortCode, fields] of Object.entries(cases)) {
    await server.add({ shortCode, longUrl: 'https://example.org/first', ...fields });
    await (shortCode === 'trashed'
      ? server.call('DELETE', `links/${shortCode}`)
      : server.call('PATCH', `links/${shortCode}`, { password: null, private: false }));
    await page.goto('about:blank');
    await page.goto(`/-/#/link?code=${shortCode}&tab=history`);
    await page.getByRole('button', { name: 'Restore version 1' }).click();
    await page.getByText('Version 1 restored').waitFor();
    assert.equal(await page.getByRole('button', { name: 'Undo' }).count(), 0, shortCode);
  }
});

browserTest('a restore says that the link keeps its password', async (fixture) => {
  const { page } = fixture;
  await open(fixture, 'guarded', { password: 'open sesame' });
  await page.getByRole('button', { name: 'Restore version 1' }).click();
  await page.getByText('Version 1 restored. The link keeps its password.').waitFor();
});

browserTest('a renamed link keeps its history', async ({ page, server }) => {
  await server.add({ shortCode: 'meun', longUrl: 'https://example.org/menu' });
  await server.call('PATCH', 'links/meun', { title: 'Menu' });
  await server.call('PATCH', 'links/meun', { shortCode: 'menu' });
  await page.goto('/-/#/link?code=menu&tab=history');
  await versions(page).nth(0).getByText('Short code changed to menu').waitFor();
  await versions(page).nth(1).getByText('Title: now: Menu').waitFor();
  await versions(page).nth(2).getByText('Created').waitFor();
});

browserTest('a long history shows its newest versions, and all of them on request', async (fixture) => {
  const { page } = fixture;
  await open(fixture, 'long', ...Array.from({ length: 21 }, (_, index) => ({ title: `Title ${index}` })));
  await page.getByRole('button', { name: 'Show all 22 versions' }).click({ trial: true });
  await eventually(() => versions(page).count(), 20);
  await page.getByRole('button', { name: 'Show all 22 versions' }).click();
  await versions(page).nth(21).getByText('Created').waitFor();
});

browserTest('loading the history can be retried after a timeout', async (fixture) => {
  const { page } = fixture;
  const busy = { type: 'urn:goto:problem:busy', status: 503, detail: 'No page: the search took too long.' };
  await page.route(/\/history$/, (route) => route.fulfill({ status: 503, json: busy }), { times: 1 });
  await open(fixture, 'slow');
  await page.getByRole('alert').filter({ hasText: 'took too long' }).getByRole('button', { name: 'Try again' }).click();
  await versions(page).first().getByText('Created').waitFor();
});
