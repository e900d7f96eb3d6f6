// The subject of a report: a link, a tag, a campaign, a domain, the unmatched visits or all links.

import { html } from '../lib/lit-html.js';
import { hostName } from '../api/domains.js';
import { tagLabel } from '../ui/labels.js';
import { shortLinkText } from '../ui/short-link.js';
import { t } from '../texts.js';
import { campaignOf } from './query.js';
import { linkLabel } from './rows.js';

/** @typedef {import('./compared.js').Reference & {orphans?: boolean, link?: Api.Link | null}} Subject */

/**
 * Returns the subject that a URL selects. It lies within the selected domain, and all else in the URL is a filter.
 *
 * @param {import('./query.js').Choice} choice
 * @param {URLSearchParams} query
 * @returns {Subject}
 */
export function subjectOf({ code, domain, tag, orphans }, query) {
  const utmCampaign = campaignOf(query);
  if (code || orphans) {
    return code ? { code, domain: domain ?? null } : { orphans: true };
  }
  return tag ? { tag } : utmCampaign ? { utmCampaign } : {};
}

/** Returns what Share and Compare start from. A tag or a campaign keeps the selected domain. @returns {Subject | null} */
export function referenceOf(/** @type {import('./query.js').Choice} */ choice, /** @type {URLSearchParams} */ query) {
  const subject = { ...subjectOf({ ...choice, orphans: false }, query), domain: choice.domain ?? null };
  return Object.values(subject).some(Boolean) ? subject : null;
}

export function subjectName(/** @type {Subject} */ { code, domain, tag, utmCampaign, orphans }) {
  const all = orphans ? t.statistics.orphansTitle : t.statistics.everything;
  return code ? shortLinkText(domain, code) : (tag ?? utmCampaign ?? (domain ? hostName(domain) : all));
}

/** Returns "Tag", "Campaign" or "Domain", or an empty string for any other subject. */
export const kindOf = (/** @type {Subject} */ { code, domain, tag, utmCampaign }) =>
  tag ? t.statistics.of.tag : utmCampaign ? t.statistics.of.utmCampaign : domain && !code ? t.statistics.domain : '';

/** Names a subject with its kind, as in "Tag: sale". */
export const subjectText = (/** @type {Subject} */ subject) =>
  kindOf(subject) ? t.common.labelled(kindOf(subject), subjectName(subject)) : subjectName(subject);

export const subjectLabel = (/** @type {Subject} */ subject) =>
  subject.code
    ? linkLabel(subject.domain ?? null, subject.code, subject.link?.title ?? null)
    : html`<span class="link-label"><bdi class="link-title">${subject.tag ? tagLabel(subject.tag) : subjectName(subject)}</bdi> <span
        >${kindOf(subject)}</span></span>`;
