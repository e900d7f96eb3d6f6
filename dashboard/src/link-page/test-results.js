// Loads the clicks of the variants in a link's A/B test.

import { get, path } from '../api/client.js';
import { lazyRemote } from '../api/lazy-remote.js';
import { variantUrls } from '../fields/variants.js';
import { countVariants, isSameVariant } from '../statistics/destinations.js';

/** Counts from the time when the newest variant was added, so that no variant has a head start. */
const resultsOf = lazyRemote(async (/** @type {Api.Link} */ link) => {
  const [{ shortCode: code, domain }, urls] = [link, variantUrls(link)];
  const { versions } = await get(path('links/{shortCode}/history', code), { domain });
  const before = versions
    .map(variantUrls)
    .findIndex((old) => old.length < urls.length || urls.some((url) => !old.some((each) => isSameVariant(each, url))));
  const first = (before < 0 ? versions.at(-1) : versions[before - 1]) ?? link;
  const since = first.version === 1 ? link.createdAt : first.changedAt;
  const query = { code, domain, from: `${since.slice(0, 16)}:00Z` };
  const [{ by }, destinations] = await Promise.all([
    get('stats', { ...query, by: 'rule', interval: 'month', top: 1000 }),
    get('stats/destinations', query),
  ]);
  return { since, clicks: countVariants({ ...link, destinations }, by.rule?.values ?? []) };
});

/** Returns the clicks of the variants in the form, or null if they have not loaded, or if the form has other variants. */
export function testResults(/** @type {import('./draft.js').SavedDraft} */ draft) {
  const { link } = draft;
  const [saved, edited] = [variantUrls(link), variantUrls(draft.finalUrls())];
  const isSaved = saved.length === edited.length && saved.every((url, at) => isSameVariant(url, edited[at] ?? ''));
  return isSaved && saved.length > 1 ? resultsOf(link).value : null;
}
