// The names of the users and API keys that appear in a link's history.

import { get, path, Problem } from '../api.js';
import { allApiKeys, authorName } from '../api-keys.js';
import { may } from '../session.js';
import { t } from '../texts.js';

/** The names of users by number, or null if there is no such user. @type {Map<number, string | null>} */
const userNames = new Map();

async function loadUser(/** @type {number} */ number) {
  try {
    userNames.set(number, (await get(path`users/${number}`)).name);
  } catch (error) {
    if (!(error instanceof Problem && error.status === 404)) {
      throw error;
    }
    userNames.set(number, null);
  }
}

/** Loads the names of these authors, if the current user is an administrator. An author whose request fails keeps their number. */
export async function loadAuthors(/** @type {(number | null)[]} */ authors) {
  if (!may('admin')) {
    return;
  }
  await allApiKeys.load();
  if (allApiKeys.value) {
    const others = [...new Set(authors)].filter((author) => author !== null).filter((author) => !authorName(author));
    await Promise.allSettled(others.filter((author) => userNames.get(author) !== null).map(loadUser));
  }
}

export const authorLabel = (/** @type {number} */ author) => authorName(author) ?? userNames.get(author) ?? t.history.unknownAuthor(author);
