// Chooses items in the menus of the link list, and sections of the link form.

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} page @param {'Edit' | 'More'} menu @param {string} item */
export async function chooseForSelection(page, menu, item) {
  await page.locator('.bulk-actions').getByRole('button', { name: menu }).click();
  await page.getByRole('menuitem', { name: item }).click();
}

/** Shows or hides a section of the link form. */
export const toggleSection = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('group', { name: 'More options' }).getByRole('button', { name }).click();

/** Opens every section of the link form, if the page has one. */
export async function openSections(/** @type {Page} */ page) {
  const closed = page.locator('.section-buttons > [aria-expanded=false]');
  await closed.evaluateAll((buttons) => buttons.forEach((each) => /** @type {HTMLElement} */ (each).click()));
  await closed.first().waitFor({ state: 'detached' });
}
