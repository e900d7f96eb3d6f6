// Takes the screenshots for the README and the manual from a server with sample data: npm run pictures.
// Install the font Inter as the system font, and an emoji font. Without an emoji font, the flags appear as empty boxes.

import { mkdir } from 'node:fs/promises';
import { launch } from '../test/support/browser.js';
import { addCompany } from '../test/support/company.js';
import { Goto } from '../test/support/server.js';

const DIRECTORY = `${import.meta.dirname}/../../docs/images/`;

const CSV = `code,url,title,tags,clicks
tour,https://shop.example.com/store-tour,Store tour,video,1204
gift,https://shop.example.com/gift-cards,Gift cards,sale,6941
winter,https://shop.example.com/last-winter,Last year's winter sale,sale,388
`;

/** @typedef {import('playwright-core').Page} Page */

/**
 * @type {Record<string, {hash: string, height?: number, colorScheme?: 'dark', prepare?: (page: Page) =>
 *   Promise<unknown>}>}
 */
const SCREENSHOTS = {
  links: { hash: '#/' },
  'links-dark': { hash: '#/', colorScheme: 'dark' },
  create: {
    hash: '#/links?new=true&code=spring',
    height: 920,
    async prepare(page) {
      await page.locator('#new-longUrl').fill('https://shop.example.com/spring-collection');
      await page.locator('#new-title').fill('Spring collection');
      await page.getByRole('button', { name: 'UTM', exact: true }).click();
      await page.getByRole('combobox', { name: /^Template/ }).selectOption('Newsletter');
      await page.locator('#new-utm-campaign').fill('spring');
      await page.getByRole('button', { name: 'Remove all' }).waitFor();
    },
  },
  link: { hash: '#/link?code=winter', height: 840 },
  rules: { hash: '#/link?code=app&tab=rules', height: 900 },
  qr: { hash: '#/link?code=winter&tab=qr', height: 1040 },
  statistics: { hash: '#/statistics', height: 1770 },
  import: {
    hash: '#/moving',
    height: 1220,
    async prepare(page) {
      await page.locator('#file').setInputFiles({ name: 'links.csv', mimeType: 'text/csv', buffer: Buffer.from(CSV) });
      await page.locator('.preview table').waitFor();
    },
  },
};

await mkdir(DIRECTORY, { recursive: true });
const server = await Goto.start('-host', 'https://go.acme.example');
const browser = await launch({ fullBrowser: true });
try {
  await addCompany(server);
  await server.call('PUT', 'utm-templates/Newsletter', { source: 'newsletter', medium: 'email' });
  for (const [name, { hash, height = 800, colorScheme = 'light', prepare }] of Object.entries(SCREENSHOTS)) {
    const page = await browser.newPage({
      baseURL: server.url,
      locale: 'en-GB',
      viewport: { width: 1280, height },
      colorScheme,
    });
    await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret: server.secret } });
    await page.goto(`/-/${hash}`);
    await page.waitForLoadState('networkidle');
    await prepare?.(page);
    await page.screenshot({ path: `${DIRECTORY}${name}.png` });
    await page.close();
  }
} finally {
  await browser.close();
  await server.stop();
}
