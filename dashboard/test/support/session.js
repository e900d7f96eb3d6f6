// Ends the session of a page at a defined moment.

/**
 * Ends the session when the page sends its next change. If it ended earlier, a background request could notice that
 * first, and the lock screen would replace the form before the test has submitted it.
 */
export async function signOutOnSubmit(/** @type {import('playwright-core').Page} */ page) {
  let isRefused = false;
  await page.route('**/api/v1/**', async (route) => {
    if (isRefused || route.request().method() === 'GET' || route.request().url().includes('dryRun')) {
      return route.continue();
    }
    isRefused = true;
    await page.context().clearCookies();
    return route.fulfill({ status: 401, json: {} });
  });
}
