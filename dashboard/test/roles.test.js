// Tests that every role sees the same controls, and that a control that the role does not allow says why.

import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests } from './support/browser.js';
import { signInAsNewUser } from './support/session.js';

const browserTest = browserTests({
  async prepare(server) {
    const longUrl = 'https://example.org/?utm_source=web';
    await server.add({ shortCode: 'theirs', longUrl }, { shortCode: 'gone', longUrl });
    await server.call('PATCH', 'links/theirs', { title: 'Second version' });
    await server.call('DELETE', 'links/gone');
    await server.call('PUT', 'utm-templates/Mail', { source: 'mail' });
  },
});

/** @typedef {'viewer' | 'member' | 'editor' | 'admin'} Role */
/** @typedef {Partial<Record<Role, RegExp>>} Reasons */

const CREATE = { viewer: /Member role.*Create links/ };
const WRITE = { viewer: /Member role.*Edit links/ };
const CHANGE = { ...WRITE, member: /only their own/ };
const HAND_OVER = { viewer: /Only editors/, member: /Only editors/ };
const ADMIN = { viewer: /Admin role/, member: /Admin role/, editor: /Admin role/ };
const TEMPLATES = { member: /share the UTM templates/ };

/**
 * The controls of each screen, with the reason that each role is given. A role without a reason can use the control.
 *
 * @type {{at: string, menu?: string, select?: boolean, except?: Role, controls: Record<string, Reasons>}[]}
 */
const SCREENS = [
  { at: 'links', controls: { 'Create link': CREATE } },
  {
    at: 'links',
    menu: '[popovertarget=tools]',
    controls: {
      Trash: {},
      'Find and replace': WRITE,
      'Hand over': HAND_OVER,
      'Export all': {},
      'Download QR codes': {},
      'Import & export': ADMIN,
      Bookmarklet: CREATE,
    },
  },
  { at: 'links', menu: '.row-menu', controls: { Edit: CHANGE, Duplicate: CREATE, Archive: CHANGE, Delete: CHANGE } },
  { at: 'links', select: true, controls: { Tags: CHANGE, Archive: CHANGE, Delete: CHANGE } },
  {
    at: 'links',
    select: true,
    menu: '[popovertarget=bulk-menu]',
    controls: { Disable: CHANGE, CSV: {}, 'Download QR codes': {} },
  },
  { at: 'link?code=gone&tab=qr', controls: { Restore: CHANGE } },
  { at: 'links?state=binned', menu: '.row-menu', controls: { 'Delete permanently': CHANGE } },
  { at: 'link?code=theirs&tab=history', controls: { Restore: CHANGE } },
  {
    at: 'link?code=theirs&tab=history',
    menu: '[popovertarget=link-menu]',
    controls: { Duplicate: CREATE, Delete: CHANGE },
  },
  { at: 'home?search=free', controls: { 'Create link': CREATE } },
  { at: 'settings?part=utm', except: 'viewer', controls: { 'New template': TEMPLATES } },
  { at: 'settings?part=utm', except: 'viewer', menu: '[popovertarget=item-menu-0]', controls: { Edit: TEMPLATES } },
];

const SIGNED_OUT = { signedIn: false };

async function hasExplained(/** @type {import('playwright-core').Page} */ page, /** @type {RegExp} */ reason) {
  const dialog = page.getByRole('dialog', { name: 'Not available' });
  await dialog.getByText(reason).waitFor();
  await page.keyboard.press('Escape');
  await page.locator('dialog').waitFor({ state: 'detached' });
}

for (const role of /** @type {Role[]} */ (['viewer', 'member', 'editor', 'admin'])) {
  browserTest(
    `the ${role} role can use each control, or is told why not`,
    async ({ page, server }) => {
      await signInAsNewUser(page, server, role, role);
      for (const { at, menu, select, controls } of SCREENS.filter(({ except }) => except !== role)) {
        await page.goto(`/-/#/${at}`);
        // The rows of the previous list stay until the new ones arrive.
        await page.locator(at.startsWith('links') ? '#select-all:enabled' : 'main h1').waitFor();
        if (select) {
          await page.locator('#select-all').check();
        }
        for (const [name, reasons] of Object.entries(controls)) {
          const reason = reasons[role];
          if (menu && !(await page.locator(':popover-open').count())) {
            await page.locator(menu).click();
          }
          const control = page
            .locator(menu ? ':popover-open' : 'main')
            .locator('a, button')
            .filter({ hasText: name, visible: true });
          const locked = control.and(page.locator(reason ? '.locked' : ':not(.locked)'));
          await (reason ? locked.click().then(() => hasExplained(page, reason)) : locked.waitFor());
        }
        await page.keyboard.press('Escape');
      }

      await page.goto('/-/#/settings');
      await page.getByText('Signed in as').waitFor();
      assert.equal(await page.getByText('This requires').count(), 0);
      if (role !== 'admin') {
        assert.deepEqual(await axeViolations(page), []);
        await page.goto('/-/#/settings?part=webhooks');
        await page.getByText(/^This requires the Admin role/).waitFor();
      }
    },
    SIGNED_OUT,
  );
}

browserTest(
  'an API key that can only create links is told why it cannot view them',
  async ({ page, server }) => {
    const { secret } = await server.call('POST', 'secrets', { name: 'Kiosk', scopes: ['create'] });
    await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret } });
    await page.goto('/-/');
    await page.getByRole('searchbox').fill('https://example.org/kiosk');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'QR code' }).click();
    await hasExplained(page, /View links/);
    assert.deepEqual(await axeViolations(page), []);
    await page.getByRole('link', { name: 'Statistics' }).click();
    await page
      .locator('main')
      .getByText(/View links/)
      .waitFor();
  },
  SIGNED_OUT,
);
