import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const svg = (/** @type {string} */ colour) =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 3 2"><path fill="${colour}" d="M0 0h3v2H0z"/></svg>`;

const directory = await mkdtemp(join(tmpdir(), 'goto-logo-'));
await writeFile(join(directory, 'logo.svg'), svg('#00f'));
after(() => rm(directory, { recursive: true }));

const browserTest = browserTests({
  flags: ['-name', 'Acme', '-logo', join(directory, 'logo.svg')],
  prepare: async (server) => {
    await server.call('POST', 'domains', { name: 'go.example' });
    await server.add(
      { shortCode: 'docs', longUrl: 'https://example.org/docs' },
      { shortCode: 'team/menu', longUrl: 'https://example.org/menu', domain: 'go.example' },
    );
  },
});

const open = (/** @type {Page} */ page) => page.goto('/-/#/link?code=docs&tab=qr');

async function download(/** @type {Page} */ page, /** @type {string} */ format) {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: `Download ${format}` }).click(),
  ]);
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

const fromApi = async (/** @type {Page} */ page, /** @type {string} */ path) =>
  (await page.request.get(`/-/api/v1/links/${path}`)).body();

/**
 * Returns the colour of one pixel of the QR code preview, such as "255,0,0". `share` is the pixel's position as a
 * fraction of the width and height, so 0.5 is the centre.
 */
const colourAt = (/** @type {Page} */ page, /** @type {number} */ share) =>
  page.getByRole('img', { name: 'QR code for http' }).evaluate((element, at) => {
    const image = /** @type {HTMLImageElement} */ (element);
    const canvas = new OffscreenCanvas(1, 1).getContext('2d');
    canvas?.drawImage(image, -Math.floor(at * image.naturalWidth), -Math.floor(at * image.naturalHeight));
    return canvas?.getImageData(0, 0, 1, 1).data.slice(0, 3).join();
  }, share);

const chooseLogo = (/** @type {Page} */ page, /** @type {string} */ mimeType, /** @type {Buffer} */ buffer) =>
  page.getByLabel('Choose image').setInputFiles({ name: 'logo', mimeType, buffer });

browserTest('downloads have the chosen design, which the browser remembers for other links', async ({ page }) => {
  await open(page);
  assert.deepEqual(await download(page, 'PNG'), {
    name: 'docs.png',
    bytes: await fromApi(page, 'docs/qr.png?size=1024&dpi=300&track=true'),
  });
  await page.getByRole('radio', { name: '4096 px 34.7 cm' }).check();
  await page.getByLabel('Foreground as hex code').fill('0B5FFF');
  await page.getByText('More options').click();
  await page.getByLabel('Margin').selectOption('Narrow');
  await page.getByLabel('Count scans separately').uncheck();
  await page.goto('/-/#/link?code=team%2Fmenu&domain=go.example&tab=qr');
  await page.reload();
  await page.getByRole('img', { name: /QR code for http:\/\/go\.example.*\/team\/menu/ }).waitFor();
  const bytes = await fromApi(page, 'team/menu/qr.svg?domain=go.example&size=4096&color=0b5fff&margin=2');
  assert.deepEqual(await download(page, 'SVG'), { name: 'team-menu.svg', bytes });
  await page.getByRole('button', { name: 'Reset design' }).click();
  await page.getByRole('radio', { name: '1024 px', checked: true }).waitFor();
});

browserTest(
  'the image can be copied',
  async ({ page }) => {
    await open(page);
    await page.getByRole('button', { name: 'Copy image' }).click();
    await page.getByText('QR code copied.').waitFor();
    await eventually(() => page.evaluate(async () => (await navigator.clipboard.read())[0]?.types), ['image/png']);
  },
  { permissions: ['clipboard-read', 'clipboard-write'] },
);

browserTest('weak contrast gets a warning, and unreadable colours cannot be downloaded', async ({ page }) => {
  await open(page);
  const background = page.getByLabel('Background', { exact: true });
  await background.fill('#666666');
  await page.getByRole('alert').filter({ hasText: 'The contrast is weak' }).waitFor();
  await eventually(() => colourAt(page, 0), '102,102,102');
  await background.fill('#101010');
  await page.getByRole('alert').filter({ hasText: 'The contrast is too low' }).waitFor();
  await eventually(() => page.getByRole('button', { name: 'Download PNG' }).isDisabled(), true);
  await background.fill('#ffffee');
  await eventually(() => colourAt(page, 0), '255,255,238');
  assert.equal(await page.getByText('The contrast is').count(), 0);
});

browserTest("the server's logo or any image becomes the logo, and is remembered", async ({ page }) => {
  await open(page);
  await page.getByRole('radio', { name: 'Acme' }).check();
  await eventually(() => colourAt(page, 0.5), '0,0,255');
  await chooseLogo(page, 'image/png', Buffer.from('not an image'));
  await page.getByText('This file cannot be read as an image').waitFor();
  await chooseLogo(page, 'image/svg+xml', Buffer.from(svg('#f00')));
  await eventually(() => colourAt(page, 0.5), '255,0,0');
  await page.reload();
  await eventually(() => colourAt(page, 0.5), '255,0,0');
  await eventually(() => page.getByLabel('Error correction').isDisabled(), true);

  // This photo consists of random pixels, which do not compress. It is too large for a request unless the dashboard
  // scales it down first.
  const photo = await page.evaluate(() => {
    const pixels = new ImageData(1200, 900);
    pixels.data.forEach((_, index) => (pixels.data[index] = index % 4 === 3 ? 255 : Math.random() * 256));
    const canvas = Object.assign(document.createElement('canvas'), { width: pixels.width, height: pixels.height });
    canvas.getContext('2d')?.putImageData(pixels, 0, 0);
    return canvas.toDataURL('image/jpeg').split(',')[1] ?? '';
  });
  await chooseLogo(page, 'image/jpeg', Buffer.from(photo, 'base64'));
  await eventually(async () => (await colourAt(page, 0.5)) === '255,0,0', false);
  assert.match(String((await download(page, 'SVG')).bytes), /<image [^>]*data:image\/png/);
  await page.getByRole('radio', { name: 'No logo' }).check();
  assert.doesNotMatch(String((await download(page, 'SVG')).bytes), /<image/);
});

browserTest('only the QR code of a localhost URL has a warning', async ({ page }) => {
  await open(page);
  await page.getByText('Phones cannot open localhost').waitFor();
  await page.goto('/-/#/link?code=team/menu&domain=go.example&tab=qr');
  await page.getByRole('img', { name: /go\.example/ }).waitFor();
  assert.equal(await page.getByText('Phones cannot open').count(), 0);
});
