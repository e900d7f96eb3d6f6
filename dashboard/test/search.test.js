// Tests that every search box finds what redirects in the address bar, and that international short URLs are readable.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { domainToASCII } from 'node:url';
import { readableHost, readableUrl } from '../src/urls/international.js';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

const longUrl = 'https://wiki.example/';

const browserTest = browserTests({
  async prepare(server) {
    await server.call('PATCH', 'domains/DEFAULT', { ignoreSeparators: true });
    await server.call('POST', 'domains', { name: 'zürich.example' });
    await server.add(
      { longUrl, shortCode: 'jira', title: 'Tickets', template: 'https://jira.example/browse/{1}' },
      { longUrl, shortCode: 'org-chart', title: 'People' },
      { longUrl, shortCode: 'handbook', title: 'Résumé tips' },
      { longUrl: 'https://xn--bcher-kva.example/', shortCode: 'menü', title: 'Lunch', domain: 'zürich.example' },
    );
  },
});

test('hosts and codes are decoded only if they stay the same URL', () => {
  for (const host of ['zürich.example:8080', 'пример.рф', '例え.テスト', 'ä-ö.straße.example']) {
    const [name = '', port] = host.split(':');
    assert.equal(readableHost(domainToASCII(name) + (port ? `:${port}` : '')), host);
  }
  assert.equal(readableHost('xn--a.example'), 'xn--a.example');
  assert.equal(readableUrl('https://xn--zrich-kva.example/men%C3%BC%2F%FF'), 'https://zürich.example/menü%2F%FF');
});

browserTest('every search box finds what redirects', async ({ page }) => {
  for (const { view, box, results } of [
    { view: 'home', box: '#home-search', results: '.home li' },
    { view: 'links', box: '#omnibox', results: '.row-name' },
    { view: 'statistics', box: '#picker', results: '#picker-offers li' },
  ]) {
    await page.goto(`/-/#/${view}`);
    if (view === 'statistics') {
      await page
        .getByRole('link', { name: 'Compare' })
        .or(page.getByRole('button', { name: 'Compare' }))
        .click();
    }
    for (const [text, expected] of /** @type {const} */ ([
      ['jira/ABC-1', /^[^|]*jira[^|]*$/],
      ['OrgChart', /^[^|]*org-chart[^|]*$/],
      ['zürich.example/me', /^[^|]*zürich\.example\/menü[^|]*$/],
      ['resume', /^[^|]*handbook[^|]*$/],
    ])) {
      await page.locator(box).fill(text);
      await eventuallyMatches(async () => (await page.locator(results).allTextContents()).join('|'), expected);
    }
  }
});

browserTest('the search in Top links finds what redirects', async ({ page, server }) => {
  const codes = Array.from({ length: 12 }, (_, index) => `other${index}`);
  await server.add(...codes.map((shortCode) => ({ longUrl, shortCode })), {
    longUrl,
    shortCode: 'cafeteria',
    title: 'Crème',
    aliases: ['mensa'],
  });
  await server.call('PATCH', 'links/cafeteria', { shortCode: 'food' });
  for (const code of [...codes, 'food', 'jira']) {
    await server.click(code);
  }
  await server.clicksCounted();
  const dialog = page.getByRole('dialog');
  const finds = async (/** @type {string[]} */ texts, /** @type {RegExp} */ expected) => {
    for (const text of texts) {
      await dialog.getByRole('searchbox').fill('');
      await eventually(() => dialog.getByRole('rowheader').count(), 14);
      await dialog.getByRole('searchbox').fill(text);
      await eventuallyMatches(async () => (await dialog.getByRole('rowheader').allTextContents()).join('|'), expected);
    }
  };
  const open = async (/** @type {string} */ url) => {
    await page.goto(url);
    await page.getByRole('region', { name: 'Top links' }).getByRole('button', { name: 'Show all' }).click();
  };

  await open('/-/#/statistics');
  await finds(['mensa', 'CAFETERIA', `${server.url}/mensa?from=mail`, 'creme'], /^[^|]*food[^|]*$/);
  await finds(['jira/ABC-1'], /^[^|]*jira[^|]*$/);

  // A shared report knows only the short URLs in its rows.
  const { url } = await server.call('POST', 'shares', { domain: 'DEFAULT' });
  await page.context().clearCookies();
  await page.goto('about:blank');
  await open(url);
  await finds([`${server.url}/FOOD?from=mail`, 'creme'], /^[^|]*food[^|]*$/);
});

browserTest('the home page forwards a path, suggests links and offers a free code', async ({ page, server }) => {
  await page.goto('/-/#/home?search=jira+ABC-1');
  await eventually(() => page.locator('.home li a').getAttribute('href'), `${server.url}/jira/ABC-1`);

  await page.locator('#home-search').fill('handbok');
  await page.getByRole('heading', { name: 'Similar links' }).waitFor();
  await page.getByRole('link', { name: 'Résumé tips' }).waitFor();
  assert.deepEqual(await axeViolations(page), []);

  await page.locator('#home-search').fill('wiki');
  await page.getByRole('link', { name: 'Create link wiki' }).click();
  await eventually(() => page.locator('#new-shortCode').inputValue(), 'wiki');
});

browserTest('an international short URL is shown and copied as typed', async ({ page }) => {
  for (const view of ['links', 'settings?part=domains', 'link?code=menü&domain=xn--zrich-kva.example']) {
    await page.goto(`/-/#/${view}`);
    await eventuallyMatches(() => page.locator('main').innerText(), /zürich\.example/);
    assert.doesNotMatch(await page.locator('main').innerText(), /xn--zrich|%C3|bücher/);
  }
  await page.getByRole('button', { name: 'Copy', exact: true }).first().click();
  await page
    .getByText(/http:\/\/zürich\.example:\d+\/menü/)
    .first()
    .waitFor();
});
