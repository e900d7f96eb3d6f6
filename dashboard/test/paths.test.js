// Tests path forwarding, which passes the rest of the path after a short code on to the destination. The tests cover
// the create dialog, the link form, the history and the rule tester.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exampleOf, toTemplate } from '../src/urls/template.js';
import { browserTests, eventually } from './support/browser.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests();

const field = (/** @type {Page} */ page, /** @type {string} */ label) => page.getByLabel(label, { exact: true });

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });

const example = (/** @type {Page} */ page) => page.getByRole('list', { name: 'Example' });

/** Waits until the field with this label has the focus, is marked as invalid, and shows the expected error. */
async function expectError(/** @type {Page} */ page, /** @type {string} */ label, /** @type {RegExp} */ error) {
  const ids = await field(page, label)
    .and(page.locator('[aria-invalid="true"]:focus'))
    .getAttribute('aria-describedby');
  await page
    .locator(
      String(ids)
        .split(' ')
        .map((id) => `#${id}`)
        .join(),
    )
    .getByText(error)
    .waitFor();
}

async function locationOf(/** @type {Page} */ page, /** @type {string} */ path) {
  return (await page.request.get(path, { maxRedirects: 0 })).headers()['location'];
}

test('the placeholders of other products become a template', () => {
  for (const [destination = '', longUrl, template] of [
    ['jira.example/browse/ABC-{1}', 'https://jira.example/browse/', 'https://jira.example/browse/ABC-{1}'],
    ['https://a.example/%s/issues/%s', 'https://a.example/', 'https://a.example/{1}/issues/{2}'],
    ['https://a.example/s?l=en&q={{ QueryEscape .Path }}', 'https://a.example/s', 'https://a.example/s?l=en&q={path}'],
    ['http://who{{if .Path}}/p/{{.Path}}{{else}}/me{{end}}', 'http://who/me', 'http://who/p/{path}'],
    ['https://a.example/?v=2#/{path}', 'https://a.example/?v=2', 'https://a.example/?v=2#/{path}'],
  ]) {
    assert.deepEqual(toTemplate(destination), { longUrl, template });
  }
  for (const impossible of ['https://{1}.example/', 'https://a.example/{{ToLower .Path}}', 'mailto:%s@a.example']) {
    assert.equal(toTemplate(impossible), null, impossible);
  }
});

browserTest('the example agrees with the server', async ({ page, server }) => {
  /** @type {import('../src/urls/template.js').Forwarding[]} */
  const links = [
    { longUrl: 'https://a.example/docs/?v=1#top', extraPath: 'append', template: null },
    { longUrl: 'https://a.example/docs', extraPath: 'append', template: null },
    { longUrl: 'https://a.example/docs', extraPath: 'ignore', template: null },
    { longUrl: 'https://a.example/', extraPath: 'none', template: 'https://a.example/{3}/{path}?q={path}#{path}' },
  ];
  for (const [index, link] of links.entries()) {
    await server.add({ ...link, shortCode: `example-${index}` });
    const sample = exampleOf(link, (number) => `p${number}`);
    assert.ok(sample);
    assert.equal(await locationOf(page, `/example-${index}/${sample.path}`), sample.target);
  }
});

browserTest('a pasted URL with a placeholder becomes a template instead of a dead link', async ({ page }) => {
  const create = page.getByRole('dialog').getByRole('button', { name: 'Create link' });
  await page.locator('#omnibox').fill('https://jira.example/browse/%s');
  await page.locator('#omnibox').press('Enter');
  await field(page, 'Short code').fill('jira');
  await create.click();
  await expectError(page, 'Destination URL', /%s is not replaced.*%25s/);

  await button(page, 'Use as template').click();
  await example(page).getByText('https://jira.example/browse/part1').waitFor();
  await field(page, 'URL template').fill('https://jira.example/browse/{id}');
  await create.click();
  await expectError(page, 'URL template', /unknown placeholder "\{id\}"/);

  await field(page, 'URL template').fill('https://jira.example/browse/{1}');
  await create.click();
  await page
    .getByRole('listitem')
    .filter({ hasText: 'jira' })
    .getByTitle('https://jira.example/browse/{1}')
    .getByText('Path forwarding')
    .waitFor();
  assert.equal(await locationOf(page, '/jira/ABC-1'), 'https://jira.example/browse/ABC-1');
  assert.equal(await locationOf(page, '/jira'), 'https://jira.example/browse/');
});

browserTest('a duplicate keeps the template and what happens to other paths', async ({ page, server }) => {
  await server.add({
    shortCode: 'both',
    longUrl: 'https://a.example/',
    extraPath: 'append',
    template: 'https://a.example/one/{1}',
  });
  await page.goto('/-/#/link?code=both');
  await button(page, 'Link actions').click();
  await page.getByRole('menuitem', { name: 'Duplicate' }).click();
  await page.getByRole('dialog').getByLabel('Short code', { exact: true }).fill('copy');
  await page.getByRole('dialog').getByRole('button', { name: 'Create link' }).click();
  await eventually(() => locationOf(page, '/copy/a'), 'https://a.example/one/a');
  assert.equal(await locationOf(page, '/copy/a/b'), 'https://a.example/a/b');
});

browserTest(
  'the link form edits path forwarding, and the conflict dialog and history name the change',
  async ({ page, server }) => {
    await server.add({ shortCode: 'docs', longUrl: 'https://a.example/docs' });
    await page.goto('/-/#/link?code=docs&tab=edit');
    await page.getByRole('button', { name: 'Paths' }).click();
    await field(page, 'Path forwarding').selectOption('template');
    await button(page, 'Save').click();
    await expectError(page, 'URL template', /Enter a URL template/);

    await field(page, 'Path forwarding').selectOption('append');
    await example(page).getByText('https://a.example/docs/part1/part2').waitFor();
    await server.call('PATCH', 'links/docs', { extraPath: 'ignore' });
    await button(page, 'Save').click();
    await page.getByRole('dialog').locator('ins', { hasText: 'Ignore the path' }).waitFor();
    await button(page, 'Keep my changes').click();
    await eventually(() => locationOf(page, '/docs/api'), 'https://a.example/docs/api');
    await page.getByText('Changes saved.').waitFor();

    await page.getByRole('link', { name: 'History' }).click();
    await page.locator('.history ins', { hasText: 'Append the path to the destination' }).waitFor();
  },
);

browserTest('the rule tester follows a path, and says why it is not forwarded', async ({ page, server }) => {
  await server.add({ shortCode: 'issue', longUrl: 'https://a.example/', template: 'https://a.example/issues/{1}' });
  await page.goto('/-/#/link?code=issue&tab=rules');
  await page.getByText('Test rules').click();
  for (const [path = '', result = ''] of [
    ['/7', 'https://a.example/issues/7'],
    ['7/8', 'the link does not forward this path'],
    ['../x', 'This path is never forwarded'],
  ]) {
    await field(page, 'Path after the short code').fill(path);
    await page.locator('.answer').getByText(result).waitFor();
  }
});

browserTest(
  'the offer and the errors of a template are in German',
  async ({ page, server }) => {
    await server.add({ shortCode: 'suche', longUrl: 'https://a.example/' });
    await page.goto('/-/#/link?code=suche&tab=edit');
    await field(page, 'Ziel-URL').fill('https://a.example/suche?q={{.Path}}');
    await button(page, 'Als Vorlage verwenden').click();
    await page.getByText('https://a.example/suche?q=teil1%2Fteil2').waitFor();
    await field(page, 'URL-Vorlage').fill('https://{1}.example/');
    await button(page, 'Speichern').click();
    await expectError(page, 'URL-Vorlage', /Die Vorlage ist ungültig/);
  },
  { locale: 'de-DE' },
);
