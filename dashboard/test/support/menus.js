// Chooses items in the menus of the link list and the create dialog.

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} page @param {'Edit' | 'More'} menu @param {string} item */
export async function chooseForSelection(page, menu, item) {
  await page.locator('.bulk-actions').getByRole('button', { name: menu }).click();
  await page.getByRole('menuitem', { name: item }).click();
}

/** Opens a section of the create dialog that is in the More menu. */
export async function addSection(/** @type {Page} */ page, /** @type {string} */ name) {
  await page.getByRole('dialog').getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
}
