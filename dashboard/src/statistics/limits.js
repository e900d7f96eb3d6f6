// What the user's role or a cluster does not allow in the statistics. Each function returns the reason, or an empty
// string if there is no limit. ui/limits.js shows the reason.

import { nothing } from '../lib/lit-html.js';
import { isPrivateDomain, isPrivateLink } from '../api/domains.js';
import { mayChange, mayChangeAll } from '../api/ownership.js';
import { currentUser, isInCluster, isLimitedToDomains, may } from '../api/session.js';
import { t } from '../texts.js';

/** @typedef {import('./query.js').Choice} Choice */

const words = t.statistics.limits;

/** Returns the value of a control's title attribute. */
export const titleOf = (/** @type {string} */ limit) => limit || nothing;

const isLimitedToTags = () => !!currentUser()?.tags.length;

export const writeLimit = () => (may('write') ? '' : words.readOnly);

export const orphansLimit = () => (currentUser()?.seesOnlyOwnLinks || isLimitedToTags() ? words.orphans : '');

/** A visitor's clicks can be on any link, so deleting them needs a search of all clicks, and access to all links. */
export function visitorDeletionLimit() {
  if (isInCluster()) {
    return words.visitorInCluster;
  }
  return mayChangeAll() && !isLimitedToDomains() && !isLimitedToTags() ? '' : words.visitor;
}

export function linkSharingLimit(/** @type {Api.Link} */ link) {
  if (isPrivateLink(link)) {
    return words.private;
  }
  return writeLimit() || (mayChange(link) ? '' : words.notOwner);
}

/** Limits sharing a tag, a campaign or a domain. A campaign can have clicks on any link. */
export function groupSharingLimit(/** @type {import('./compared.js').Reference} */ { tag, utmCampaign, domain }) {
  if (!mayChangeAll()) {
    return writeLimit() || words.member;
  }
  if (!tag && (domain || utmCampaign) && isLimitedToTags()) {
    return words.limitedToTags;
  }
  return domain && isPrivateDomain(domain) ? words.private : '';
}
