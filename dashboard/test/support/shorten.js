/** Shortens URLs in the field above the list, and waits for their short links on a host. */
export async function shorten(
  /** @type {import('playwright-core').Page} */ page,
  /** @type {string} */ urls,
  /** @type {string} */ host,
) {
  await page.getByRole('searchbox').fill(urls);
  await page.locator('#omnibox-help').getByText(host).waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.link-result').getByText(`//${host}`).first().waitFor();
}
