// Renders one row of the link list.

import { codeLabel, otherCodeLabels } from '../api/code-reference.js';
import { currentDestination } from '../api/destination.js';
import { hostName } from '../api/domains.js';
import { copyShortUrl } from '../ui/copy.js';
import { day, listOf, moment, number, readable, shortNumber } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { initial, siteIcon, tagLabel } from '../ui/labels.js';
import { html, nothing } from '../lib/lit-html.js';
import { keyed } from '../lib/directives/keyed.js';
import { live } from '../lib/directives/live.js';
import { ownerIcon, ownerLabel } from '../api/ownership.js';
import { may } from '../api/permissions.js';
import { link as linkTo } from '../route.js';
import { hasFeature } from '../api/session.js';
import { shortLink, shortLinkText } from '../ui/short-link.js';
import { many, t, withMarkup } from '../texts.js';
import { readUtm, VARIANT, withoutUtm } from '../urls/utm.js';
import { restore } from './actions.js';
import { badges } from './badges.js';
import { isNew } from './pages.js';
import { pageOf, withTag } from './query.js';
import { rowMenu } from './row-menu.js';
import { isSelected, toggle } from './selection.js';
import { sparkline } from './sparkline.js';
import { isPublic } from './titles.js';
import { readableUrl } from '../urls/international.js';

/** @typedef {Api.Link} Link */

const TAGS_SHOWN = 2;

/** Placeholder counts for a newly created link, because the API response for a new link has no daily click counts. */
const NO_CLICKS = Array(30).fill(0);

/** Whether Shift was held during the last checkbox click. The change event does not report it. */
let isRange = false;

/**
 * @param {Link} link
 * @param {number} index the position in the list, starting at 0
 * @param {number} total the number of links in the list, or -1 if it is unknown
 * @param {boolean} isOutline whether to leave out the controls, the site icon and the clicks
 */
export const row = (link, index, total, isOutline) => html`<li
    class="${isSelected(link) ? 'selected' : ''} ${isNew(link) ? 'new' : ''} ${link.state === 'active' ? '' : 'inactive'}"
    .style=${`top:calc(${index} * var(--row))`} data-row=${index} aria-posinset=${index + 1} aria-setsize=${total}>
  ${may('read') && !isOutline ? checkbox(link, index) : nothing}
  ${isOutline ? nothing : picture(link)}
  ${description(link, isOutline)}
  <span class="row-badges">${badges(link)}${otherCodes(link)}${isOutline ? nothing : [campaign(link), utmLabel(link)]}</span>
  <span class="row-tags">${tags(link.tags)}</span>
  ${isOutline ? nothing : link.state === 'binned' && may('change', link) ? restoreButton(link) : link.movedTo ? nothing : clicks(link)}
  <time datetime=${link.createdAt} title=${isOutline ? nothing : moment(link.createdAt)}>${day(link.createdAt)}</time>
  ${link.owner ? owner(link) : nothing}
  ${may('read') && !isOutline ? rowMenu(link, index) : nothing}
</li>`;

const description = (/** @type {Link} */ link, /** @type {boolean} */ isOutline) => html`<span class="row-name">
    ${shortLink(hostName(link.domain), html`<a href=${pageOf(link)} aria-label=${shortLinkText(link.domain, link.shortCode)}>${link.shortCode}</a>`)}
    ${isOutline ? nothing : copyButton(link)}
  </span>
  <span class="row-about">${link.title ? html`<bdi class="row-title">${link.title}</bdi>` : nothing}
    <span class="row-target" translate="no">${isOutline ? nothing : icon('destination')}<bdi>${link.movedTo ? t.links.codeOf(codeLabel(link, link.movedTo, '/')) : readable(withoutUtm(currentDestination(link)))}</bdi>${isOutline ? nothing : utmLabel(link)}</span>
  </span>`;

function otherCodes(/** @type {Link} */ link) {
  const codes = otherCodeLabels(link);
  return codes[0]
    ? html`<span class="badge" title=${listOf(codes)}>${t.links.moreCodes(codes.length)}</span>`
    : nothing;
}

/** Renders the UTM campaign, which stands in for the parameters that the row's destination omits. */
function campaign(/** @type {Link} */ { longUrl }) {
  const name = readUtm(longUrl, 'campaign');
  const href = hasFeature('clicks') ? linkTo('statistics', { utmCampaign: name, period: 'all' }) : nothing;
  return name
    ? html`<a class="row-campaign" href=${href}>${icon('campaign')}<span class="hidden">${t.links.campaign}: </span><bdi>${name}</bdi></a>`
    : nothing;
}

/**
 * Renders the UTM value that tells the links of a campaign apart, like utmLabel in the statistics API. It leaves out the
 * suffix of an A/B variant, because the row covers all variants. A phone shows it after the destination.
 */
function utmLabel(/** @type {Link} */ { longUrl, rules }) {
  const isTest = rules.some((rule) => VARIANT.test(readUtm(rule.longUrl, 'content')));
  const text = readUtm(longUrl, 'content').replace(isTest ? VARIANT : '', '') || readUtm(longUrl, 'term');
  return text ? html`<span class="utm-label" translate="no"><bdi>${text}</bdi></span>` : nothing;
}

/**
 * Renders the site icon. The server fetches it with the title, so the image is requested again when the title arrives.
 */
const picture = (/** @type {Link} */ link) =>
  isPublic(link) ? keyed(link.title, siteIcon(link.longUrl)) : initial(readable(link.longUrl).replace(/[/:?#].*/s, ''));

const owner = (/** @type {Link} */ link) => html`<span class="row-owner" title=${t.links.ownedBy(ownerLabel(link))}
  >${icon(ownerIcon(link.owner))}<span class="hidden">${t.links.ownedBy('')}</span><bdi>${ownerLabel(link)}</bdi></span>`;

function tags(/** @type {string[]} */ names) {
  const others = names.slice(TAGS_SHOWN);
  return html`${names.slice(0, TAGS_SHOWN).map((name) => tagLabel(name, withTag(name)))}
    ${others.length > 0 ? html`<span class="badge" title=${listOf(others)}>+${others.length}</span>` : nothing}`;
}

const checkbox = (/** @type {Link} */ link, /** @type {number} */ index) => html`<label class="row-check"
  @click=${(/** @type {MouseEvent} */ event) => (isRange ||= event.shiftKey)}
  ><input type="checkbox" .checked=${live(isSelected(link))} aria-label=${t.links.select(shortLinkText(link.domain, link.shortCode))}
    @change=${() => {
      toggle(index, isRange);
      isRange = false;
    }}></label>`;

const copyButton = (
  /** @type {Link} */ link,
) => html`<button type="button" class="bare" aria-label=${t.links.copyLink(readableUrl(link.shortUrl))}
  title=${t.common.copy} @click=${() => copyShortUrl(link)}>${icon('copy')}</button>`;

const restoreButton = (/** @type {Link} */ link) => html`<button type="button" class="quiet row-restore"
  aria-label=${t.links.restoreLink(shortLinkText(link.domain, link.shortCode))} @click=${() => restore([link])}
  >${icon('undo')}${t.common.restore}</button>`;

/**
 * Renders the click count, including imported visits. Bot clicks are excluded here, in the sparkline and in the sort
 * order.
 */
function clicks(/** @type {Link} */ link) {
  const { total, bots, days = NO_CLICKS } = link.clicks;
  const people = total - bots + link.importedVisits;
  const summary = t.links.clicksOf(number(people), number(days.reduce((sum, each) => sum + each, 0)));
  const imported = link.importedVisits > 0 ? `\n${t.links.imported(number(link.importedVisits))}` : '';
  return html`<span class="row-clicks" title=${summary + imported}>
    ${sparkline(days)}<span>${withMarkup((shown) => many(people, t.links.clicks, shown), html`<strong>${shortNumber(people)}</strong>`)}</span></span>`;
}
