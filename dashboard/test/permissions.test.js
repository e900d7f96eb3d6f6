// Uses the controls of the statistics and the tags in each role. A control that looks usable must work.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { IS_CLUSTER } from './support/cluster.js';
import { signInAsNewUser } from './support/session.js';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').Locator} Locator */
/** @typedef {import('./support/server.js').Goto} Goto */

const SIGNED_OUT = { signedIn: false };

async function prepare(/** @type {Goto} */ server) {
  await server.call('POST', 'domains', { name: 'shop.example' });
  await server.add({ shortCode: 'theirs', longUrl: 'https://example.org/?utm_campaign=fall', tags: ['sale'] });
  await server.click('theirs');
}

const ofTeam = browserTests({ prepare });
const ofOwnLinks = browserTests({ prepare, flags: ['-member-access', 'own'] });

const button = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('button', { name, exact: true });

const textsOf = async (/** @type {Locator} */ all) =>
  (await all.allTextContents()).map((text) => text.replace(/\s+/g, ' ').trim());

/** Opens a page by way of the settings, so that no control of the previous one is left. */
async function open(/** @type {Page} */ page, /** @type {string} */ at) {
  await page.goto('/-/#/settings');
  await page.getByText('Signed in as').waitFor();
  await page.goto(`/-/#/${at}`);
}

/** Creates a URL in the open share dialog. */
async function completeShare(/** @type {Page} */ page) {
  const [another, create] = [button(page, 'New URL'), button(page, 'Create URL')];
  await another.or(create).waitFor();
  if (await another.isVisible()) {
    await another.click();
  }
  await Promise.all([
    page.waitForResponse((each) => each.url().endsWith('/shares') && each.status() === 201),
    create.click(),
  ]);
}

/** Shares what the page shows, or checks that its Share button is locked and says why. */
async function share(/** @type {Page} */ page, /** @type {string} */ at, /** @type {boolean} */ isAllowed) {
  await open(page, at);
  await button(page, 'Share')
    .and(page.locator(isAllowed ? ':not(.locked)' : '.locked'))
    .click();
  await (isAllowed ? completeShare(page) : page.getByRole('dialog', { name: 'Not available' }).waitFor());
}

/** Shares each subject that the picker offers. */
async function shareEach(/** @type {Page} */ page, /** @type {string[]} */ expected) {
  const options = page.getByRole('dialog').getByRole('option');
  for (const index of expected.keys()) {
    await open(page, 'statistics');
    await button(page, 'Share').click();
    await eventually(() => textsOf(options), expected);
    await options.nth(index).click();
    await completeShare(page);
  }
}

for (const [name, role, browserTest] of /** @type {const} */ ([
  ['a viewer', 'viewer', ofTeam],
  ['a member', 'member', ofTeam],
  ['a member with -member-access own', 'member', ofOwnLinks],
  ['an editor', 'editor', ofTeam],
  ['an admin', 'admin', ofTeam],
])) {
  const [writes, editsAll, seesAll] = [
    role !== 'viewer',
    role === 'editor' || role === 'admin',
    browserTest === ofTeam,
  ];

  browserTest(
    `${name} can use every control that is not locked`,
    async ({ page, server }) => {
      const { number } = await signInAsNewUser(page, server, role, role);
      const { owner } = await (await page.request.get('/-/api/v1/session')).json();
      await server.add({ shortCode: 'mine', longUrl: `https://example.org/${number}`, owner, tags: ['sale'] });
      // These newer links fill the picker's first page, and none of them can be shared by a member.
      const newer = editsAll ? [] : Array.from({ length: 20 }, (_, index) => `newer-${index}`);
      await server.add(
        { shortCode: 'hidden', longUrl: 'https://example.org/hidden', owner, private: true },
        ...newer.map((shortCode) => ({ shortCode, longUrl: 'https://example.org/' })),
      );
      await server.click('mine');
      await server.clicksCounted();
      await server.click('misprint');
      /** @type {string[]} */
      const refused = [];
      page.on('response', (response) => response.status() === 403 && refused.push(response.url()));

      try {
        await share(page, 'link?code=mine', writes);
        await share(page, 'link?code=hidden', false);
        await share(page, 'statistics?tag=sale', editsAll);
        await share(page, 'statistics?utmCampaign=fall', editsAll);
        await share(page, 'statistics?domain=shop.example', editsAll);
        if (seesAll) {
          await share(page, 'link?code=theirs', editsAll);
          await share(page, 'statistics?orphans=true', false);
          await page.keyboard.press('Escape');
          await page.getByText('/misprint').first().waitFor();
          assert.equal(await page.getByLabel(/^Create.*misprint/).count(), writes ? 1 : 0);
        }
        if (writes) {
          const host = new URL(server.url).host;
          const groups = ['All links', `${host} Domain`, 'shop.example Domain', 'fall Campaign', 'sale Tag'];
          await shareEach(page, editsAll ? [...groups, 'mine', 'theirs'] : ['mine']);
        } else {
          await share(page, 'statistics', false);
        }

        await open(page, 'statistics');
        await page.getByLabel('Clicks on').click();
        await page.getByRole('option', { name: 'All links' }).waitFor();
        assert.equal(await page.getByRole('option', { name: 'Unmatched visits' }).count(), seesAll ? 1 : 0);
        await page.keyboard.press('Escape');

        await page.locator('#single-clicks').click();
        await page.locator('.clicks li').first().waitFor();
        await page.evaluate(() => scrollTo(0, 0));
        assert.deepEqual(await axeViolations(page), []);
        const deletions = page.getByRole('button', { name: 'Delete this visitor’s clicks' });
        if (editsAll && !IS_CLUSTER) {
          await deletions.first().click();
          await button(page, 'Delete').click();
          await page.getByText(/clicks? deleted/).waitFor();
          await server.click('theirs');
        } else {
          assert.equal(await deletions.count(), 0);
        }

        await open(page, 'links');
        await page.locator('#select-all').waitFor();
        await page.keyboard.press('?');
        await page.getByRole('dialog').waitFor();
        assert.equal(await page.getByRole('dialog').getByText('Create link').count(), writes ? 1 : 0);

        await open(page, 'settings?part=tags');
        if (editsAll) {
          await button(page, 'Actions for sale').click();
          await page.getByRole('menuitem', { name: 'Rename' }).click();
          await page.getByRole('dialog').getByRole('textbox').fill('offer');
          await button(page, 'Save').click();
          await button(page, 'Undo').click();
          await button(page, 'Actions for sale').waitFor();
        } else {
          await page.getByText(/only editors and admins/).waitFor();
          assert.equal(await page.getByRole('link', { name: 'Tags' }).count(), 0);
        }
        assert.deepEqual(refused, []);
      } finally {
        for (const code of ['mine', 'hidden', ...newer]) {
          await server.call('DELETE', `links/${code}?release=true`);
        }
      }
    },
    SIGNED_OUT,
  );
}

ofTeam(
  'a member who is demoted learns that from the next refusal, and loses the controls',
  async ({ page, server }) => {
    const { number } = await signInAsNewUser(page, server, 'Demoted', 'member');
    await page.goto('/-/#/links');
    await page.locator('#select-all').waitFor();
    await page.getByRole('searchbox').fill('https://example.org/too-late');
    await server.call('PATCH', `users/${number}`, { role: 'viewer' });
    await page.keyboard.press('Enter');
    await page.getByText('Your permissions have changed').waitFor();
    await button(page, 'Create link').and(page.locator('.locked')).waitFor();
    await page.getByRole('searchbox', { name: 'Search', exact: true }).waitFor();
    assert.equal(await button(page, 'Shorten').count(), 0);
  },
  SIGNED_OUT,
);

ofTeam(
  'a new role applies when the user returns to the tab or opens another view',
  async ({ page, server }) => {
    const { number } = await signInAsNewUser(page, server, 'Changing', 'viewer');
    await page.goto('/-/#/settings?part=tags');
    await page.getByText(/only editors and admins/).waitFor();
    await server.call('PATCH', `users/${number}`, { role: 'editor' });
    await page.evaluate(() => dispatchEvent(new Event('focus')));
    await button(page, 'Actions for sale').waitFor();

    await server.call('PATCH', `users/${number}`, { role: 'viewer' });
    await page.getByRole('link', { name: 'Links', exact: true }).click();
    await button(page, 'Create link').and(page.locator('.locked')).waitFor();
  },
  SIGNED_OUT,
);
