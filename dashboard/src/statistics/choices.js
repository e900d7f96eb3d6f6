// What the user can select in the statistics: the server's tags, campaigns and domains, and whether it has any links.

import { get } from '../api/client.js';
import { domainNames } from '../api/domains.js';
import { Remote } from '../api/remote.js';
import { isInCluster, may } from '../api/session.js';
import { selectedDomain } from '../route.js';
import { campaignLimit } from './limits.js';
import { daysAgo, FIRST_DAY } from './period.js';

/** @type {Remote<Api.Tag[]>} */
export const allTags = new Remote(async () => (await get('tags', { limit: 1000 })).tags);

/**
 * The campaigns with the most clicks in the last 7 days, and then those with the most clicks ever. A cluster reads
 * one aggregate per day, so it looks back only a year.
 * @type {Remote<string[]>}
 */
export const allCampaigns = new Remote(async () => {
  const since = (/** @type {string} */ from) =>
    get('stats', { from, domain: selectedDomain(), interval: 'year', by: 'utmCampaign', top: 1000 });
  const lists = await Promise.all([daysAgo(6), isInCluster() ? daysAgo(364) : FIRST_DAY].map(since));
  const usable = lists.filter((list) => !campaignLimit(list)).flatMap(({ by }) => by.utmCampaign?.values ?? []);
  return [...new Set(usable.map(({ value }) => value))].filter(Boolean);
});

/** @type {Remote<boolean>} */
const isEmpty = new Remote(async () => {
  const { links, next } = await get('links', { limit: 1 });
  return links.length === 0 && !next;
});

export const hasNoLinks = () => isEmpty.value === true;

/** Returns false for the only domain of a server, because its report would cover all links. */
export const isDistinct = (/** @type {import('./compared.js').Reference} */ { domain }) =>
  !domain || domainNames().length > 0;

/** The selected domain for which the campaigns are current. @type {string | null} */
let campaignsDomain = null;

/** Loads the campaigns once a picker needs them, because the query reads all clicks. */
export function loadCampaigns() {
  if (campaignsDomain !== selectedDomain() || allCampaigns.error) {
    campaignsDomain = selectedDomain();
    allCampaigns.refresh();
  }
}

export function loadChoices() {
  campaignsDomain = null;
  if (may('read')) {
    [allTags, isEmpty].forEach((remote) => remote.refresh());
  }
}
