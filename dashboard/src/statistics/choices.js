// What the user can select in the statistics: the server's tags, campaigns and domains, and whether it has any links.

import { get } from '../api/client.js';
import { domainNames } from '../api/domains.js';
import { Remote } from '../api/remote.js';
import { isInCluster } from '../api/session.js';
import { may } from '../api/permissions.js';
import { selectedDomain } from '../route.js';
import { unlessTooLarge } from './job.js';
import { keepResult, keptResult } from './job-results.js';
import { daysAgo, FIRST_DAY } from './period.js';

/** @type {Remote<Api.Tag[]>} */
export const allTags = new Remote(async () => (await get('tags', { limit: 1000 })).tags);

const campaignsSince = (/** @type {string} */ from) => ({
  from,
  domain: selectedDomain(),
  interval: 'year',
  by: 'utmCampaign',
  top: 1000,
});

const campaignsIn = (/** @type {Api.Statistics | null} */ list) =>
  list?.by.utmCampaign?.values.map(({ value }) => value) ?? [];

/** A cluster reads one aggregate per day, so it looks back only a year. */
const firstDay = () => (isInCluster() ? daysAgo(364) : FIRST_DAY);

/**
 * The campaigns with the most clicks in the last 7 days, and then those with the most clicks ever.
 * @type {Remote<{names: string[], needJob: boolean}>}
 */
export const allCampaigns = new Remote(async () => {
  const counted = keptResult('campaigns', selectedDomain())?.value;
  const since = (/** @type {string} */ from) => unlessTooLarge(get('stats', campaignsSince(from)));
  const lists = counted ? [] : await Promise.all([daysAgo(6), firstDay()].map(since));
  return { names: [...new Set(counted ?? lists.flatMap(campaignsIn))].filter(Boolean), needJob: lists.includes(null) };
});

/** @type {import('./job.js').Task} */
export async function countCampaigns(requests) {
  const query = campaignsSince(firstDay());
  keepResult('campaigns', query.domain, campaignsIn(await requests.statistics(query)));
  await allCampaigns.load();
}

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
