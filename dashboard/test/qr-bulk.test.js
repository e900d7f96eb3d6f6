// Tests the ZIP file of many QR codes and the public image URL, on a server with a base path.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { members } from '../src/transfer/zip.js';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';

/** @typedef {import('playwright-core').Page} Page */

const longUrl = 'https://example.org/';

const browserTest = browserTests({
  basePath: '/s',
  async prepare(server) {
    await server.call('POST', 'domains', { name: 'go.example' });
    await server.add(
      { shortCode: 'team/menü', longUrl, tags: ['print'] },
      { shortCode: 'docs', longUrl, tags: ['print'], domain: 'go.example' },
      { shortCode: 'other', longUrl, domain: 'go.example' },
      { shortCode: 'gone', longUrl },
    );
    await server.call('DELETE', 'links/gone');
  },
});

async function openDialog(/** @type {Page} */ page, query = '') {
  await page.goto(`/s/-/#/links?${query}`);
  await page.locator('[popovertarget=tools]').click();
  await page.getByRole('menuitem', { name: 'Download QR codes' }).click();
}

const button = (/** @type {Page} */ page, format = 'PNG') => page.getByRole('button', { name: `Download ${format}` });

/** Returns the images of the ZIP file by name. */
async function download(/** @type {Page} */ page, format = 'PNG') {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, format).click()]);
  assert.equal(file.suggestedFilename(), 'qr-codes.zip');
  const all = await members(new Blob([new Uint8Array(await readFile(await file.path()))]));
  const index = await all.find(({ name }) => name === 'index.csv')?.unpack();
  assert.match(String(await index?.text()), /^file,shortUrl,title\r\n/);
  const images = all
    .filter(({ name }) => name !== 'index.csv')
    .map(async ({ name, unpack }) => [name, Buffer.from(await (await unpack()).arrayBuffer())]);
  return Object.fromEntries(await Promise.all(images));
}

const fromApi = async (/** @type {Page} */ page, /** @type {string} */ path) =>
  (await page.request.get(`/s/-/api/v1/links/${path}`)).body();

browserTest('the ZIP file has the links that match the filter and the domain', async ({ page }) => {
  await openDialog(page, 'tag=print');
  await page.getByText('ZIP file: 2 links').waitFor();
  await page.getByRole('radio', { name: '512 px' }).check();
  assert.deepEqual(await download(page), {
    'localhost/team-menü.png': await fromApi(page, 'team/menü/qr.png?size=512&dpi=300&track=true'),
    'go.example/docs.png': await fromApi(page, 'docs/qr.png?domain=go.example&size=512&dpi=300&track=true'),
  });
  assert.deepEqual(await axeViolations(page), []);
  await openDialog(page, 'tag=print&domain=go.example');
  assert.deepEqual(Object.keys(await download(page)), ['docs.png']);
  await openDialog(page, 'state=binned');
  assert.deepEqual(Object.keys(await download(page)), ['gone.png']);
  await openDialog(page, 'tag=unused');
  await page.getByRole('dialog').getByText('No links found').waitFor();
});

browserTest('the ZIP file of a selection has only those links, with the logo', async ({ page }) => {
  await page.getByRole('checkbox', { name: 'other' }).check();
  await chooseForSelection(page, 'More', 'Download QR codes');
  await page.getByText('ZIP file: 1 link selected').waitFor();
  const buffer = await fromApi(page, 'team/menü/qr.png');
  await page.getByLabel('Choose image').setInputFiles({ name: 'logo', mimeType: 'image/png', buffer });
  await page.locator('[value=custom]:checked').waitFor();
  const images = await download(page, 'SVG');
  assert.deepEqual(Object.keys(images), ['other.svg']);
  assert.match(String(images['other.svg']), /<image/);
});

browserTest('1,000 links are accepted and 1,001 are refused, even on short pages', async ({ page, server }) => {
  const link = await server.call('GET', 'links/docs?domain=go.example');
  await page.route(/\/v1\/links\?.*limit=1000/, (route) => {
    const query = new URL(route.request().url()).searchParams;
    const at = Number(query.get('cursor'));
    const length = [1, 0, 999, query.has('tag') ? 0 : 1][at] ?? 0;
    const links = Array.from({ length }, (_, i) => (at ? { ...link, shortCode: `${at}-${i}` } : link));
    return route.fulfill({ json: { links, next: at < 3 ? String(at + 1) : null, searchExact: at !== 1 } });
  });
  await openDialog(page);
  await page.getByText('at most 1,000 QR codes').waitFor();
  assert.equal(await button(page).count(), 0);
  await openDialog(page, 'tag=print');
  await page.getByText('ZIP file: 1,000 links').waitFor();
  await page.getByText('Older links are found only').waitFor();
});

browserTest('the dialog shows errors and progress, and closing it cancels the request', async ({ page }) => {
  await openDialog(page);
  await page.route(/qr\.zip/, (route) => route.fulfill({ status: 503, json: { detail: 'Too busy.' } }));
  await button(page).click();
  await page.getByRole('dialog').getByText('Too busy.').waitFor();
  await page.route(/qr\.zip/, () => {});
  const [request] = await Promise.all([page.waitForRequest(/qr\.zip/), button(page).click()]);
  await page.getByText('Creating the ZIP file').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await Promise.all([page.waitForEvent('requestfailed', (each) => each === request), page.keyboard.press('Escape')]);
  await openDialog(page);
  assert.equal(await page.locator('.qr-downloads [role=status]').textContent(), '');
});

browserTest(
  'the image URL follows the link and the design, and needs no session',
  async ({ page, server }) => {
    await page.goto('/s/-/#/link?code=team/menü&tab=qr');
    await page.getByRole('radio', { name: '4096 px' }).check();
    await page.getByRole('button', { name: 'Copy URL' }).click();
    await page.getByText('Copied: Image URL').waitFor();
    const url = await page.evaluate(() => navigator.clipboard.readText());
    assert.equal(url, `${server.url}/-/qr/team/men%C3%BC.png?size=1024&track=true`);
    assert.deepEqual(
      Buffer.from(await (await fetch(url)).arrayBuffer()),
      await fromApi(page, 'team/menü/qr.png?size=1024&track=true'),
    );
    await page.getByRole('radio', { name: '512 px' }).check();
    await page.getByLabel('Count scans separately').uncheck();
    await page.goto('/s/-/#/link?code=docs&domain=go.example&tab=qr');
    await eventually(
      () => page.getByLabel('Image URL').inputValue(),
      `${server.url.replace('localhost', 'go.example')}/-/qr/docs.png?size=512`,
    );
  },
  { permissions: ['clipboard-read', 'clipboard-write'] },
);
