// What the user can select in the statistics: the server's tags, campaigns and domains, and whether it has any links.

import { get } from '../api/client.js';
import { allDomains } from '../api/domains.js';
import { Remote } from '../api/remote.js';
import { FIRST_DAY } from './period.js';

/**
 * The server's tags. At most 1,000 are loaded, because a longer scope menu would be unusable.
 * @type {Remote<Api.Tag[]>}
 */
export const allTags = new Remote(async () => (await get('tags', { limit: 1000 })).tags);

/**
 * The campaigns with the most clicks ever.
 * @type {Remote<string[]>}
 */
export const allCampaigns = new Remote(async () => {
  /** @type {Api.Statistics} */
  const { by } = await get('stats', { from: FIRST_DAY, interval: 'year', by: 'utmCampaign', top: 1000 });
  return (by.utmCampaign?.values ?? []).map(({ value }) => value).filter(Boolean);
});

/** @type {Remote<boolean>} */
const isEmpty = new Remote(async () => {
  const { links, next } = await get('links', { limit: 1 });
  return links.length === 0 && !next;
});

export const hasNoLinks = () => isEmpty.value === true;

export function loadChoices() {
  [allTags, allDomains, isEmpty].forEach((remote) => remote.refresh());
}
