// Tests that long content never hides a short code, and never pushes anything off a small screen.

import assert from 'node:assert/strict';
import { browserTests } from './support/browser.js';
import { openSections } from './support/menus.js';
import { overflows } from './support/overflows.js';

/** @typedef {import('playwright-core').Page} Page */

const DOMAIN = 'campaigns.international-acme-shop.example';
const WORD = 'Donaudampfschifffahrtsgesellschaftskapitaenswitwenrentenversicherung';
const LONG_URL = `https://play.google.com/store/apps/details?id=example.acme.${WORD}`;

let sharedHash = '';

const browserTest = browserTests({
  flags: ['-name', WORD.slice(0, 40)],
  async prepare(server) {
    await server.call('POST', 'domains', { name: DOMAIN, unknownRedirect: LONG_URL });
    await server.call('POST', 'secrets', {
      name: WORD.slice(0, 60),
      scopes: ['read'],
      domains: [DOMAIN],
      tags: [WORD],
    });
    const conditions = [
      { type: 'query', name: WORD.slice(0, 60), value: WORD },
      { type: 'country', value: 'GS,VC,CD,UM' },
      { type: 'address', value: '2001:db8:1234:5678:9abc:def0:1234:5678/128' },
    ];
    const long = { domain: DOMAIN, longUrl: LONG_URL, title: WORD, note: WORD, tags: [WORD, 'print', 'shop'] };
    await server.add(
      { ...long, shortCode: WORD, rules: [{ longUrl: LONG_URL, conditions }] },
      { ...long, shortCode: `${WORD}-unclicked` },
      { ...long, shortCode: 'summer-sale', enabled: false },
    );
    await server.import('json', [{ shortCode: 'imported', longUrl: LONG_URL, visits: 1_234_567_890 }]);
    const visit = {
      time: new Date(Date.now() - 60_000).toISOString(),
      domain: DOMAIN,
      referrer: `${WORD.slice(0, 60)}.example`,
    };
    Object.assign(visit, {
      utmCampaign: WORD,
      utmSource: WORD,
      utmMedium: WORD,
      country: 'DE',
      region: WORD,
      city: WORD,
    });
    const unknown = { ...visit, orphan: 'unknown', path: WORD };
    await server.import('clicks', [unknown, ...[WORD, 'summer-sale'].map((shortCode) => ({ ...visit, shortCode }))]);
    await server.call('PUT', `utm-templates/${WORD}`, { source: WORD });
    await server.call('POST', 'shares', { shortCode: WORD, domain: DOMAIN });
    const webhook = {
      url: `${server.url}/${WORD}`,
      description: WORD,
      events: ['import.finished'],
      domains: [DOMAIN],
      tags: [WORD],
      enabled: false,
    };
    await server.call('POST', 'webhooks', webhook);
    sharedHash = new URL((await server.call('POST', 'shares', { tag: WORD })).url).hash;
  },
});

/** Returns whether a text in an element is visible without being cut off. */
const isFullyVisible = (/** @type {import('playwright-core').Locator} */ element, /** @type {string} */ text) =>
  element.evaluate((root, wanted) => {
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (texts.nextNode() && !texts.currentNode.textContent?.endsWith(wanted));
    const range = document.createRange();
    range.selectNodeContents(texts.currentNode);
    const { right } = range.getBoundingClientRect();
    for (let box = texts.currentNode.parentElement; box; box = box.parentElement) {
      if (getComputedStyle(box).overflowX !== 'visible' && box.getBoundingClientRect().right + 0.5 < right) {
        return false;
      }
    }
    return right <= innerWidth;
  }, text);

for (const width of [1440, 390, 320]) {
  browserTest(
    `the domain is shortened instead of the code at ${width} px`,
    async ({ page }) => {
      assert.ok(
        await isFullyVisible(page.getByRole('link', { name: `${DOMAIN}/summer-sale`, exact: true }), 'summer-sale'),
      );
      await page.goto('/-/#/statistics');
      assert.ok(
        await isFullyVisible(
          page.getByRole('region', { name: 'Statistics' }).getByRole('link', { name: 'summer-sale' }),
          'summer-sale',
        ),
      );
    },
    { viewport: { width, height: 800 } },
  );
}

const click = (/** @type {Page} */ page, /** @type {string} */ selector) => page.locator(selector).first().click();

const escape = (/** @type {Page} */ page) => page.keyboard.press('Escape');
const dialog = (/** @type {Page} */ page) => page.locator('dialog').waitFor();

const CSV = `link,custom link,long url,title,tags\nbit.ly/a,${DOMAIN}/${WORD},${LONG_URL},${WORD},${WORD}\n`;
const LINK = `link?code=${WORD}&domain=${DOMAIN}`;

/**
 * The views to check. Each entry has the view's route, a selector that matches once the view has loaded, and the steps
 * that open its menus and dialogs.
 *
 * @type {[string, string, ...((page: Page) => Promise<unknown>)[]][]}
 */
const VIEWS = [
  [
    `links?tag=${WORD}&domain=${DOMAIN}`,
    '.link-rows li',
    (page) => click(page, '.row-menu'),
    escape,
    (page) => click(page, '#filter-button'),
    escape,
    (page) => click(page, '#select-all'),
    (page) => click(page, '[popovertarget=tag-menu]'),
  ],
  [
    'links',
    '.link-rows li',
    (page) => page.getByRole('searchbox').fill(`${LONG_URL} ${LONG_URL}2`),
    (page) => click(page, '.account'),
  ],
  [
    `links?duplicate=${WORD}&from=${DOMAIN}`,
    '.link-rows li',
    (page) => page.locator('#new-shortCode').fill(`${WORD} 2`),
    (page) => click(page, '.section-buttons > button:first-child'),
    (page) => page.locator('#new-utm-source').fill(WORD),
    (page) => page.locator('#new-shortCode').fill(''),
    (page) => click(page, '#new-submit'),
    (page) => page.locator('.link-result').waitFor(),
  ],
  ['links?state=binned', '.notice', (page) => click(page, '[popovertarget=tools]')],
  [LINK, '.breakdowns', (page) => click(page, '[popovertarget=link-menu]')],
  [
    `${LINK}&tab=rules`,
    '.rule',
    (page) => click(page, '.try summary'),
    (page) => page.locator('.try .answer ol').waitFor(),
    (page) => click(page, '.pick > button'),
  ],
  [
    `${LINK}&tab=edit`,
    '#link-shortCode',
    (page) => page.locator('#link-shortCode').fill(`${WORD}2`),
    openSections,
    (page) => page.locator('#link-ogImage').fill(`https://${DOMAIN}/a.png`),
    (page) => click(page, '.link-head .back'),
    dialog,
    (page) => click(page, 'dialog .actions button:nth-child(2)'),
  ],
  [`${LINK}&tab=qr`, '.qr-preview img'],
  [`${LINK}&tab=history`, '.history li'],
  [`link?code=summer-sale&domain=${DOMAIN}&tab=history`, '.link-head .notice'],
  [`link?code=${WORD}-unclicked&domain=${DOMAIN}`, '.state'],
  [`link?code=${WORD}`, '.state a'],
  [
    `statistics?tag=${WORD}&utmCampaign=${WORD}&bots=include&from=2020-01-01`,
    '.world-map svg',
    (page) => click(page, '[popovertarget=statistics-menu]'),
    escape,
    (page) => click(page, '.toolbar-actions > button'),
    (page) => page.locator('dialog .shares').waitFor(),
    (page) => click(page, 'dialog .actions button'),
  ],
  [`statistics?code=${WORD}&domain=${DOMAIN}`, '.breakdowns'],
  ['statistics?orphans=true', '.breakdowns li .button'],
  [
    `statistics?compare=${encodeURIComponent(`code=${WORD}&domain=${DOMAIN}`)}&compare=code%3Dimported`,
    'line-chart',
    (page) => click(page, '.chart-table summary'),
    (page) => click(page, '#picker'),
    (page) => page.locator('#picker-offers li').first().waitFor(),
  ],
  [
    'shared?token=revoked',
    '.state h1',
    (page) => page.goto(`/-/${sharedHash}`),
    (page) => page.locator('.breakdowns').waitFor(),
  ],
  [
    'moving',
    '.items li',
    (page) => click(page, '.sources summary'),
    (page) => click(page, '.downloads summary'),
    (page) =>
      page.locator('#file').setInputFiles({ name: `${WORD}.csv`, mimeType: 'text/csv', buffer: Buffer.from(CSV) }),
    (page) => page.locator('.preview table').waitFor(),
    (page) => click(page, '.import-options summary'),
  ],
  ['settings', '#sessions'],
  ['settings?part=secrets&new=true', '.items li', dialog],
  [`settings?part=domains&domain=${DOMAIN}`, '.items li', dialog],
  [
    'settings?part=tags',
    '.items li',
    (page) => click(page, '.items [aria-haspopup]'),
    (page) => click(page, '.items [role=menuitem]'),
    dialog,
  ],
  ['settings?part=utm', '.items li', (page) => click(page, '#add-item'), dialog],
  ['settings?part=shares', '.items li'],
  [
    'settings?part=webhooks',
    '.items li',
    (page) => click(page, '.items a'),
    (page) => click(page, '#send-test'),
    (page) => click(page, '.deliveries summary'),
    (page) => click(page, '.webhook-actions [aria-haspopup]'),
    (page) => click(page, '.webhook-actions [role=menuitem]'),
    dialog,
  ],
  ['settings?part=server', '.items li'],
  ['settings?part=domains', '.items li', (page) => click(page, '.item-actions > .quiet'), dialog],
];

for (const [width, locale] of /** @type {const} */ ([
  [390, 'en-GB'],
  [320, 'de-DE'],
])) {
  browserTest(
    `every view fits a screen of ${width} px in ${locale}`,
    async ({ page }) => {
      const found = [];
      for (const [view, loaded, ...steps] of VIEWS) {
        await page.goto('about:blank');
        await page.goto(`/-/#/${view}`);
        for (const [index, step] of [() => page.locator(`main ${loaded}`).first().waitFor(), ...steps].entries()) {
          await step(page);
          found.push(...(await overflows(page)).map((error) => `${view.slice(0, 30)}, step ${index}: ${error}`));
        }
      }
      assert.ok(found.length === 0, found.join('\n'));
    },
    { viewport: { width, height: 800 }, locale },
  );
}
