// Tests that a bulk tag edit and its Undo keep what other users change in the meantime.

import { browserTests, eventually } from './support/browser.js';

const browserTest = browserTests();

// A few links are read one by one, and many are read from the list.
for (const count of [2, 30]) {
  for (const { action, tag, edited } of [
    { action: 'Add', tag: 'sale', edited: ['early', 'old', 'sale'] },
    { action: 'Remove', tag: 'old', edited: ['early'] },
  ]) {
    browserTest(`Undo reverts only its own change: ${action} a tag on ${count} links`, async ({ page, server }) => {
      const name = `${action}${count}`;
      const [changed, untouched] = [`${name}-0`, `${name}-1`];
      const tagsOf = async (/** @type {string} */ code) => (await server.call('GET', `links/${code}`)).tags.toSorted();
      const addTag = async (/** @type {string} */ other) =>
        server.call('PATCH', `links/${changed}`, { tags: [...(await tagsOf(changed)), other] });
      await server.add(
        ...Array.from({ length: count }, (_, index) => ({
          shortCode: `${name}-${index}`,
          longUrl: 'https://example.org/',
          tags: [index === 1 ? 'sale' : 'old'],
        })),
      );
      await page.goto(`/-/#/links?search=${name}-`);
      await page.getByRole('link', { name: `${name}-${count - 1}`, exact: true }).waitFor();
      await page.locator('#select-all').check();
      await page.getByRole('button', { name: 'Tags', exact: true }).click();
      await page.locator('#bulk-tags').fill(tag);
      await page.keyboard.press('Enter');
      await addTag('early');
      await page.locator('#tag-menu .actions').getByRole('button', { name: action }).click();
      await page.getByRole('button', { name: 'Undo' }).hover();
      await eventually(() => tagsOf(changed), edited);

      await addTag('late');
      await page.getByRole('button', { name: 'Undo' }).click();
      await eventually(() => tagsOf(changed), ['early', 'late', 'old']);
      await eventually(() => tagsOf(untouched), ['sale']);
    });
  }
}
