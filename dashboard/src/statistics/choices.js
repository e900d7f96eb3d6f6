// What the user can select in the statistics: the server's tags and domains, and whether it has any links.

import { get } from '../api.js';
import { allDomains } from '../domains.js';
import { Remote } from '../remote.js';

/**
 * The server's tags. At most 1,000 are loaded, because a longer scope menu would be unusable.
 * @type {Remote<{name: string}[]>}
 */
export const allTags = new Remote(async () => (await get('tags', { limit: 1000 })).tags);

/** @type {Remote<boolean>} */
const isEmpty = new Remote(async () => {
  const { links, next } = await get('links', { limit: 1 });
  return links.length === 0 && !next;
});

export const hasNoLinks = () => isEmpty.value === true;

export function loadChoices() {
  [allTags, allDomains, isEmpty].forEach((remote) => remote.refresh());
}
