// Starts the session of a page, and ends it at a defined moment.

/**
 * Invites a user, and signs the page in as them.
 *
 * @param {import('playwright-core').Page} page
 * @param {import('./server.js').Goto} server
 * @param {string} name
 * @param {Api.User['role']} role
 * @returns {Promise<Api.User>}
 */
export async function signInAsNewUser(page, server, name, role) {
  const user = await server.call('POST', 'users', { name, email: `${name.toLowerCase()}@example.org`, role });
  const invitation = new URLSearchParams(new URL(user.invitationUrl).hash.slice(1)).get('invitation');
  await page.request.post('/-/api/v1/session', {
    headers: { Origin: server.url },
    data: { invitation, password: 'a long passphrase' },
  });
  return user;
}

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
