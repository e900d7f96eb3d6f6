// Validates the server's pages and the dashboard's views with the Nu Html Checker.
// The server's own pages are also checked for accessibility and for their layout on a phone.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { browserTests } from './support/browser.js';
import { Goto } from './support/server.js';

const CHECKER = `${import.meta.dirname}/../node_modules/vnu-jar/build/dist/vnu.jar`;
const AXE = new URL('../node_modules/axe-core/axe.min.js', import.meta.url);
const JAVA = process.env['JAVA_HOME'] ? join(process.env['JAVA_HOME'], 'bin', 'java') : 'java';

/**
 * Returns the validation errors of the pages. Each error starts with the name of its page.
 *
 * @param {Record<string, string>} pages HTML by name
 * @returns {Promise<string[]>}
 */
async function errors(pages) {
  const directory = await mkdtemp(join(tmpdir(), 'goto-pages-'));
  try {
    const files = Object.keys(pages).map((name) => join(directory, `${name}.html`));
    await Promise.all(Object.values(pages).map((html, i) => writeFile(/** @type {string} */ (files[i]), html)));
    const printed = await new Promise((resolve) => {
      // The checker exits with status 1 if it finds errors. The execFile callback below therefore ignores the failure,
      // and returns the report that the checker writes to stderr.
      const options = [
        '-XX:TieredStopAtLevel=1',
        '-XX:+UseSerialGC',
        // With the optimizing JIT compiler turned off above, the checker needs a larger stack to load its schema.
        '-Xss8m',
        '-jar',
        CHECKER,
        '--errors-only',
        '--format',
        'json',
        ...files,
      ];
      execFile(JAVA, options, (_failure, _out, err) => resolve(err));
    });
    /** @type {{messages: {url?: string, lastLine?: number, message: string, extract?: string}[]}} */
    const { messages } = JSON.parse(printed);
    return messages.map(
      ({ url, lastLine, message, extract }) => `${url?.split('/').pop()}:${lastLine}: ${message}\n${extract ?? ''}`,
    );
  } finally {
    await rm(directory, { recursive: true });
  }
}

test('the pages that the server sends are valid', async () => {
  const server = await Goto.start();
  try {
    await server.add(
      { longUrl: 'https://example.org/?a=1&b="<c>"', shortCode: 'plain', title: 'A & B <i>' },
      {
        longUrl: 'https://example.org/',
        shortCode: 'card',
        ogTitle: 'A "<b>"',
        ogDescription: 'C & D',
        ogImage: 'https://example.org/a.png',
      },
      { longUrl: 'https://example.org/', shortCode: 'locked', password: 'open sesame' },
      { longUrl: 'https://example.org/', shortCode: 'expired', validUntil: '2020-01-01T00:00:00Z' },
    );
    await server.call('PATCH', 'domains/DEFAULT', { expiredStatus: 410 });
    /** @type {[string, string, number, Record<string, string>?][]} */
    const served = [
      ['dashboard', '/-/', 200],
      ['api', '/-/api/', 200],
      ['add', '/add', 200],
      ['ready', '/add?url=https%3A%2F%2Fexample.org%2F%3Fa%26b', 200],
      ['refused', '/add?url=javascript%3Aalert(1)', 422],
      ['preview', '/plain+', 200],
      ['missing', '/none', 404],
      ['expired', '/expired', 410],
      ['password', '/locked', 403],
      ['admin', '/admin', 404],
      ['japanese', '/plain+', 200, { 'Accept-Language': 'ja' }],
      ['social', '/card', 200, { 'User-Agent': 'Twitterbot/1.0' }],
    ];
    /** @type {Record<string, string>} */
    const pages = {};
    for (const [name, path, status, headers] of served) {
      const response = await fetch(server.url + path, {
        headers: { Accept: 'text/html', ...headers },
        redirect: 'manual',
      });
      assert.equal(response.status, status, path);
      pages[name] = await response.text();
    }
    // One page is invalid on purpose, to prove that the checker reports errors.
    const found = await errors({
      ...pages,
      wrong: '<!doctype html><html lang="en"><title>A</title><p id="a"><p id="a">',
    });
    assert.notEqual(found.length, 0);
    assert.deepEqual(
      found.filter((error) => !error.startsWith('wrong')),
      [],
    );
  } finally {
    await server.stop();
  }
});

const browserTest = browserTests({
  prepare: (server) =>
    server.add(
      { longUrl: `https://example.org/${'x'.repeat(900)}`, shortCode: 'docs', title: 'Docs', tags: ['a'] },
      { longUrl: 'https://example.org/', shortCode: 'locked', password: 'open sesame' },
    ),
});

for (const [colorScheme, locale] of /** @type {const} */ ([
  ['light', 'ru'],
  ['dark', 'de'],
])) {
  browserTest(
    `visitor pages are accessible and fit in 320 pixels (${colorScheme}, ${locale})`,
    async ({ page }) => {
      const axe = await readFile(AXE, 'utf8');
      for (const path of ['/admin', '/docs+', '/locked', '/add']) {
        await page.goto(path);
        await page.evaluate(axe);
        const found = await page.evaluate(async () => {
          const { violations } = await /** @type {any} */ (globalThis).axe.run();
          const { lang, scrollWidth } = document.documentElement;
          return { lang, scrollWidth, violations: violations.map((/** @type {{id: string}} */ { id }) => id) };
        });
        assert.deepEqual(
          { path, ...found },
          { path, lang: path === '/add' ? 'en' : locale, scrollWidth: 320, violations: [] },
        );
      }
    },
    { colorScheme, locale, signedIn: false, viewport: { width: 320, height: 640 } },
  );
}

browserTest(
  'the password form and the preview keep the fragment, unless the target has its own',
  async ({ page, server }) => {
    // After the password is accepted, the server sends a page that forwards the browser to the target with the URL
    // fragment. The response also has a Refresh header, which lacks the fragment. This target responds slowly, so that
    // the header has time to take effect. If it did, the fragment would be lost and the test would fail.
    const site = createServer((_request, response) => setTimeout(() => response.end('target'), 300)).listen(
      0,
      '127.0.0.1',
    );
    await once(site, 'listening');
    try {
      const target = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (site.address()).port}/page`;
      await server.add(
        { longUrl: target, shortCode: 'guide', password: 'open sesame' },
        { longUrl: `${target}#own`, shortCode: 'chapter', password: 'open sesame' },
        { longUrl: target, shortCode: 'public' },
      );
      const arrival = async () => (await page.getByText('target', { exact: true }).waitFor(), page.url());
      const enter = async (/** @type {string} */ password) => {
        await page.getByLabel('Password').fill(password);
        await page.getByRole('button').click();
      };

      await page.goto('/guide#part');
      await enter('wrong');
      await page.getByText('The password is incorrect').waitFor();
      await enter('open sesame');
      assert.equal(await arrival(), `${target}#part`);

      await page.goto('/chapter#part');
      await enter('open sesame');
      assert.equal(await arrival(), `${target}#own`);

      await page.goto('/public+#part');
      await page.getByRole('link', { name: 'Open link' }).click();
      assert.equal(await arrival(), `${target}#part`);
    } finally {
      site.close();
      site.closeAllConnections();
    }
  },
  { signedIn: false, hosts: ['127.0.0.1'] },
);

browserTest('the views that the dashboard draws are valid', async ({ page }) => {
  /** @type {Record<string, string>} */
  const views = {};
  for (const view of ['links', 'link?code=docs', 'statistics', 'moving', 'settings']) {
    await page.goto(`/-/#/${view}`);
    await page.getByRole('main').getByRole('heading').first().waitFor();
    views[view.replace(/\W.*/, '')] = `<!doctype html>${await page.locator('html').evaluate((html) => html.outerHTML)}`;
  }
  assert.deepEqual(await errors(views), []);
});
