import { browserTests } from './support/browser.js';

const browserTest = browserTests({
  async prepare(server) {
    await server.add({ shortCode: 'spring', longUrl: 'https://example.org/spring' });
    await server.add({ shortCode: 'summer', longUrl: 'https://example.org/summer' });
  },
});

browserTest('archived links leave the default list, and a search finds them', async ({ page }) => {
  const rows = page.locator('#rows > li');
  const press = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true }).click();
  await page.getByRole('button', { name: /^Actions for .*spring$/ }).click();
  await page.getByRole('menuitem', { name: 'Archive', exact: true }).click();
  await rows.filter({ hasText: 'spring' }).waitFor({ state: 'detached' });
  await press('Undo');
  await rows.filter({ hasText: 'spring' }).waitFor();

  await page.locator('#select-all').check();
  await press('Archive');
  await page.getByText('All links are archived').waitFor();
  await page.getByRole('link', { name: 'Archived links' }).click();
  await rows.nth(1).waitFor();

  await page.goto('/-/#/links?search=spring');
  await rows.nth(1).waitFor({ state: 'detached' });
  await rows.filter({ hasText: 'spring' }).getByText('Archived', { exact: true }).waitFor();

  await page.getByRole('button', { name: /^Actions for .*spring$/ }).click();
  await page.getByRole('menuitem', { name: 'Unarchive' }).click();
  await rows.getByText('Archived', { exact: true }).waitFor({ state: 'detached' });
  await page.reload();
  await page.getByRole('button', { name: /^Actions for .*spring$/ }).click();
  await page.getByRole('menuitem', { name: 'Archive', exact: true }).click();
  await page.getByText('1 link archived.').waitFor();
  const undone = page.waitForRequest((request) => request.postData()?.includes('"archived":false') ?? false);
  await press('Undo');
  await (await undone).response();

  await page.goto('/-/#/link?code=summer');
  await page.locator('[popovertarget=link-menu]').click();
  await page.getByRole('menuitem', { name: 'Unarchive' }).click();
  await page.getByText('1 link unarchived.').waitFor();
  await page.goto('/-/#/links');
  await rows.nth(1).waitFor();
});
