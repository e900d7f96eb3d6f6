// Tests that the link form saves the destination that it shows: its text, and the UTM parameters that its checkbox keeps.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { toggleSection } from './support/menus.js';

/**
 * @typedef {import('playwright-core').Page} Page
 * @typedef {import('./support/server.js').Goto} Goto
 */

const browserTest = browserTests({
  prepare: (server) => server.call('PUT', 'utm-templates/Mail', { source: 'mail', medium: 'email' }),
});

const SALE = 'https://a.example/sale';
const CAMPAIGN = 'utm_source=news&utm_medium=email&utm_content=hero';

const field = (/** @type {Page} */ page, /** @type {string} */ label) => page.getByLabel(label, { exact: true });
const destination = (/** @type {Page} */ page) => field(page, 'Destination URL');
const keepBox = (/** @type {Page} */ page) => page.getByRole('checkbox', { name: /^Keep the UTM parameters/ });
const nextFrame = (/** @type {Page} */ page) => page.evaluate(() => new Promise(requestAnimationFrame));

/** @param {Page} page @param {Goto} server @param {string} shortCode @param {string} longUrl */
async function edit(page, server, shortCode, longUrl) {
  await server.add({ shortCode, longUrl });
  await page.goto(`/-/#/link?code=${shortCode}&tab=edit`);
  await eventually(() => destination(page).inputValue(), longUrl);
}

/** @param {Page} page @param {Goto} server @param {string} shortCode @param {string} longUrl */
async function duplicate(page, server, shortCode, longUrl) {
  await server.add({ shortCode, longUrl });
  await page.goto(`/-/#/links?search=${shortCode}`);
  await page.getByRole('button', { name: new RegExp(`^Actions for .*${shortCode}`) }).click();
  await page.getByRole('menuitem', { name: 'Duplicate' }).click();
  await eventually(() => destination(page).inputValue(), longUrl);
}

async function save(/** @type {Page} */ page) {
  const sent = page.waitForRequest((request) => request.method() === 'PATCH');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.locator('.save-bar').waitFor({ state: 'hidden' });
  return (await sent).postDataJSON();
}

/** Submits the dialog, and returns the destinations of the new links in their order. */
async function create(/** @type {Page} */ page, /** @type {Goto} */ server) {
  const count = (await destination(page).inputValue()).split('\n').length;
  await page.locator('#new-submit').click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  /** @type {{links: Api.Link[]}} */
  const { links } = await server.call('GET', `links?limit=${count}`);
  return links.map(({ longUrl }) => longUrl).reverse();
}

async function append(/** @type {Page} */ page, /** @type {string} */ text) {
  await destination(page).press('ControlOrMeta+End');
  await page.keyboard.insertText(text);
}

browserTest('another page keeps the named parameters, unless the user declines', async ({ page, server }) => {
  await edit(page, server, 'page', `${SALE}?${CAMPAIGN}`);
  await destination(page).fill('https://www.a.example/new?utm_content=footer');
  await page
    .getByRole('checkbox', { name: 'Keep the UTM parameters utm_source=news, utm_medium=email', exact: true })
    .waitFor();
  assert.deepEqual(await axeViolations(page), []);
  const longUrl = 'https://www.a.example/new?utm_content=footer&utm_source=news&utm_medium=email';
  assert.deepEqual(await save(page), { longUrl });
  assert.deepEqual([await destination(page).inputValue(), await keepBox(page).count()], [longUrl, 0]);

  await destination(page).fill('https://b.example/');
  await keepBox(page).uncheck();
  await append(page, 'plain');
  assert.deepEqual(await save(page), { longUrl: 'https://b.example/plain' });
});

browserTest('deleted parameters and those beside a new campaign are only offered', async ({ page, server }) => {
  await edit(page, server, 'deleted', `${SALE}?${CAMPAIGN}`);
  await destination(page).fill('https://b.example/?utm_source=ads');
  await eventually(() => keepBox(page).isChecked(), false);
  await keepBox(page).check();
  assert.deepEqual(await save(page), {
    longUrl: 'https://b.example/?utm_source=ads&utm_medium=email&utm_content=hero',
  });

  await destination(page).fill('https://b.example/');
  assert.deepEqual(await save(page), { longUrl: 'https://b.example/' });
});

browserTest('an untouched destination is not sent, even after an undo', async ({ page, server }) => {
  const longUrl = 'https://a.example/?utm_source=a+b&q=%7e&UTM_Campaign=old';
  await edit(page, server, 'untouched', longUrl);
  await field(page, 'Title').fill('Ads');
  await destination(page).fill('https://b.example/?utm_source=wrong');
  await destination(page).press('Tab');
  await destination(page).press('ControlOrMeta+z');
  assert.equal(await destination(page).inputValue(), longUrl);
  assert.deepEqual(await save(page), { title: 'Ads' });
});

browserTest('a second URL in a duplicate gets the campaign, and the first keeps its own', async ({ page, server }) => {
  await duplicate(page, server, 'second', `${SALE}?${CAMPAIGN}`);
  await append(page, '&utm_term=a');
  await append(page, '\nhttps://b.example/');
  assert.deepEqual(await create(page, server), [`${SALE}?${CAMPAIGN}&utm_term=a`, `https://b.example/?${CAMPAIGN}`]);
});

browserTest(
  'the UTM fields apply to every URL of a list, and one URL gives none to another',
  async ({ page, server }) => {
    await page.goto('/-/#/links?new=true');
    await destination(page).fill('<https://a.example/?utm_source=own&utm_term=own>,\nhttps://b.example/');
    await toggleSection(page, 'UTM');
    await field(page, 'Term').fill('typo');
    await field(page, 'Term').fill('');
    await field(page, 'Source').fill('all');
    await eventually(
      () => destination(page).inputValue(),
      'https://a.example/?utm_source=all&utm_term=own\nhttps://b.example/',
    );
    assert.deepEqual(await create(page, server), [
      'https://a.example/?utm_source=all&utm_term=own',
      'https://b.example/?utm_source=all',
    ]);
  },
);

browserTest('a long list gets the value of a UTM field that submits the form', async ({ page }) => {
  const urls = Array.from({ length: 101 }, (_, index) => `https://long.example/${index}?utm_source=own`);
  await page.goto('/-/#/links?new=true');
  await destination(page).fill(urls.join('\n'));
  await toggleSection(page, 'UTM');
  const sent = page.waitForRequest((request) => request.method() === 'POST' && request.url().endsWith('/links'));
  await page.route('**/api/v1/links', (route) => route.abort());
  await field(page, 'Source').pressSequentially('all\n');
  assert.equal((await sent).postDataJSON().longUrl, 'https://long.example/0?utm_source=all');
});

browserTest('a template can be chosen before the URL', async ({ page, server }) => {
  await page.goto('/-/#/links?new=true');
  await toggleSection(page, 'UTM');
  await field(page, 'Template').selectOption('Mail');
  await destination(page).pressSequentially(SALE);
  assert.deepEqual(await create(page, server), [`${SALE}?utm_source=mail&utm_medium=email`]);
});

browserTest('after random edits, the saved URLs are those that the form shows', async ({ page, server }) => {
  let seed = 1;
  const below = (/** @type {number} */ limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const pick = (/** @type {string[]} */ all) => all[below(all.length)] ?? '';
  const pair = () => `utm_${pick(['source', 'medium', 'campaign', 'term', 'content', 'id'])}=v${below(3)}`;
  const url = () =>
    pick([SALE, 'https://www.a.example/sale', 'https://b.example/x']) +
    pick(['', '?q=1', `?${pair()}`, `?q=1&${pair()}`, `?${CAMPAIGN}`]);
  const text = () => destination(page).inputValue();
  const edits = [
    () => destination(page).fill(url()),
    async () => append(page, ((await text()).split('\n').at(-1)?.includes('?') ? '&' : '?') + pair()),
    async () => destination(page).fill((await text()).replace(/[?&]utm_\w+=\w+$/, '')),
    () => field(page, pick(['Source', 'Medium', 'Campaign', 'Term', 'Content'])).fill(pick(['', 'typed'])),
    async () => (await text()).includes('\n') || field(page, 'Template').selectOption(pick(['', 'Mail'])),
    async () => (await keepBox(page).count()) > 0 && keepBox(page).click(),
    async () =>
      destination(page)
        .fill('')
        .then(() => destination(page).fill(url())),
    () => append(page, `\n${url()}`),
  ];
  const params = (/** @type {string} */ each) => [
    each.split('?')[0],
    ...[...new URL(each).searchParams].map(String).sort(),
  ];
  for (let round = 0; round < 16; round++) {
    const isNew = round % 2 === 0;
    const code = `random-${round}x`;
    await (isNew ? duplicate : edit)(page, server, code, `${SALE}?${CAMPAIGN}`);
    await field(page, 'Title').fill('Edited');
    for (let step = below(6); step >= 0; step--) {
      await edits[below(edits.length - (isNew ? 0 : 1))]?.();
      await nextFrame(page);
    }
    const isKept = (await keepBox(page).count()) > 0 && (await keepBox(page).isChecked());
    const kept = isKept ? (await page.locator('.kept-utm small').first().innerText()).split(', ') : [];
    const skipsCampaigns = await page.getByText('A URL with its own source').isVisible();
    const shown = (await text()).split('\n').map((line) => {
      const isSkipped = skipsCampaigns && /utm_(source|medium|campaign)=/.test(line);
      const lacking = kept.filter(
        (each) => !line.includes(each.slice(0, each.indexOf('=') + 1)) && (!isSkipped || each.endsWith('=typed')),
      );
      return line + lacking.map((each, index) => (index > 0 || line.includes('?') ? '&' : '?') + each).join('');
    });
    const saved = isNew
      ? await create(page, server)
      : await save(page).then(async () => [(await server.call('GET', `links/${code}`)).longUrl]);
    assert.deepEqual(saved.map(params), shown.map(params), `round ${round}`);
  }
});

browserTest('a note is under Advanced until the link has one', async ({ page, server }) => {
  await edit(page, server, 'noted', SALE);
  assert.equal(await field(page, 'Note').count(), 0);
  await toggleSection(page, 'Advanced');
  await field(page, 'Note').fill('For print');
  await save(page);
  await page.reload();
  await eventually(() => field(page, 'Note').inputValue(), 'For print');
  assert.equal(await field(page, 'Redirect type').count(), 0);
});
