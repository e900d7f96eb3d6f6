// The list of shared statistics, where users copy and revoke the read-only URLs.

import { html, nothing } from '../lib/lit-html.js';
import { link } from '../route.js';
import { callJson, get, path } from '../api/client.js';
import { domainName } from '../api/domains.js';
import { copy } from '../ui/copy.js';
import { confirm } from '../ui/dialogs.js';
import { anyOf, day, readable } from '../ui/format.js';
import { iconTile, tagLabel } from '../ui/labels.js';
import { SEPARATOR } from '../ui/menu.js';
import { Remote } from '../api/remote.js';
import { shortLinkText } from '../ui/short-link.js';
import { sharedPeriodName } from '../statistics/period.js';
import { t } from '../texts.js';
import { emptyCard, facts, item, listCard, rowMenu } from './cards.js';
import { showOutcome } from './outcome.js';
import { readableUrl } from '../urls/international.js';

/** @typedef {Api.Share} Share */

/** @type {Remote<Share[]>} */
const shares = new Remote(async () => (await get('shares')).shares);

/** The API's placeholder for a code in a domain that the user cannot see. */
const HIDDEN_CODE = '?';

const subjectOf = (/** @type {Share} */ { tag, utmCampaign, shortUrl, shortCode, domain, domains }) =>
  tag ??
  utmCampaign ??
  (shortUrl
    ? readable(readableUrl(shortUrl))
    : shortCode === HIDDEN_CODE
      ? t.settings.shares.hiddenLink
      : shortCode
        ? shortLinkText(domain, shortCode)
        : (domains ?? []).map(domainName).join(', '));

const nameOf = (/** @type {Share} */ share) => share.name ?? subjectOf(share);

async function revoke(/** @type {Share} */ share) {
  const texts = t.settings.shares;
  if (await confirm(texts.revokeTitle(nameOf(share)), texts.revokeText, texts.revoke)) {
    await showOutcome(callJson('DELETE', path('shares/{id}', share.id)), texts.revoked, () => shares.load());
  }
}

function row(/** @type {Share} */ share, /** @type {number} */ index) {
  const texts = t.settings.shares;
  const { tag, utmCampaign, shortCode: code, domains } = share;
  const domain = code || domains?.length !== 1 ? share.domain : domains[0];
  const name = nameOf(share);
  const label = html`<bdi>${subjectOf(share)}</bdi>`;
  const href = code ? share.shortUrl && link('link', { code, domain }) : link('statistics', { utmCampaign, domain });
  const linkTitle = href ? html`<a href=${href}>${label}</a>` : label;
  const reason = code ? texts.inactiveHint : tag || utmCampaign ? '' : t.statistics.limits.private;
  const owner = share.createdByName ?? (share.createdBy && texts.apiKey);
  return item({
    picture: iconTile(tag ? 'tag' : utmCampaign ? 'campaign' : code ? 'links' : 'globe'),
    title: html`${share.name ? html`<strong><bdi>${share.name}</bdi></strong>` : nothing}
      ${tag ? tagLabel(tag, link('statistics', { tag, domain })) : linkTitle}
      ${share.active ? nothing : html`<span class="badge warning" title=${`${reason} ${texts.outsideHint}`.trim()}>${texts.inactive}</span>`}`,
    details: facts(
      domains && (tag || utmCampaign) && t.settings.limits.onlyDomains(anyOf(domains.map(domainName))),
      share.period && sharedPeriodName(share.period),
      share.hasPassword && t.statistics.sharing.hasPassword,
      texts.created(day(share.createdAt)),
      owner && texts.owner(owner),
      texts.zone(share.zone.replaceAll('_', ' ')),
    ),
    actions: html`<button type="button" class="quiet" aria-label=${texts.copyOne(name)} @click=${() => copy(share.url, texts.copied)}
        >${t.common.copy}</button>
      ${rowMenu(index, name, () => [
        { label: texts.open, icon: 'open', run: () => window.open(share.url, '_blank', 'noopener') },
        SEPARATOR,
        { label: texts.revoke, icon: 'bin', isDestructive: true, run: () => revoke(share) },
      ])}`,
  });
}

function list(/** @type {Share[]} */ all) {
  const texts = t.settings.shares;
  return all.length > 0
    ? listCard(all.map(row))
    : emptyCard(
        'share',
        texts.none,
        html`<p>${texts.noneText}</p><a class="button quiet" href=${link('statistics')}>${t.sections.statistics}</a>`,
      );
}

/** @type {import('./view.js').Part} */
export const sharesPart = {
  icon: 'share',
  permission: 'write',
  show: () => void shares.load(),
  refresh: () => shares.refresh(),
  render: () => shares.show(list),
};
