// Shows the titles that the server fetches shortly after a link is created.

import { get, path } from '../api/client.js';
import { hasFeature } from '../api/session.js';
import { may } from '../api/permissions.js';
import { keyOf, pages, replaceLink } from './pages.js';

/** @typedef {Api.Link} Link */

const DELAYS_MILLIS = [1_500, 5_000];

/** Each link takes a request, so only the top rows of a batch are followed. The others get their titles on a reload. */
const MAX_FOLLOWED = 20;

/** Whether the server may contact a link's destination. It never does for a link with a password or a visit limit. */
export const isPublic = (/** @type {Link} */ link) => !link.hasPassword && link.maxVisits === null;

export async function followTitles(/** @type {Link[]} */ links) {
  if (!hasFeature('siteIcons') || !may('read')) {
    return;
  }
  const keys = new Set(links.filter(isPublic).slice(-MAX_FOLLOWED).map(keyOf));
  for (const delay of DELAYS_MILLIS) {
    await new Promise((resolve) => setTimeout(resolve, delay));
    // A failed request only leaves the row without a title until the list reloads.
    await Promise.allSettled(pages.links.filter((link) => !link.title && keys.has(keyOf(link))).map(loadTitle));
  }
}

async function loadTitle(/** @type {Link} */ link) {
  const { title } = await get(path('links/{shortCode}', link.shortCode), { domain: link.domain });
  if (title) {
    replaceLink(link, { ...link, title });
  }
}
