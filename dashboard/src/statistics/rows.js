// The rows of a breakdown. Clicking a row filters all statistics by its value, or opens its link.

import { html, nothing } from '../lib/lit-html.js';
import { number } from '../ui/format.js';
import { share } from './percent.js';
import { icon } from '../ui/icons.js';
import { tagLabel } from '../ui/labels.js';
import { change, link } from '../route.js';
import { shortLink, shortLinkText } from '../ui/short-link.js';
import { t } from '../texts.js';
import { breakable } from '../fields/names.js';
import { following } from './following.js';
import { may } from '../api/permissions.js';
import { countDestinations } from './destinations.js';
import { destinationName, nameOf } from './names.js';
import { pictureOf } from './pictures.js';
import { UNKNOWN } from './query.js';
import { isPointedAt } from './refresher.js';
import { changeMark } from './row-change.js';
import { keepFocus } from './toolbar.js';
import { readableHost } from '../urls/international.js';

/**
 * @typedef {import('./breakdowns.js').Context} Context
 * @typedef {import('./query.js').Dimension} Dimension
 * @typedef {import('./query.js').Value} Value
 *
 * @typedef {object} Row
 * @property {string} key identifies the row within its list
 * @property {string} name
 * @property {number} clicks
 * @property {boolean} [isEstimated]
 * @property {import('./row-change.js').Change | undefined} [change] from the previous period
 * @property {boolean} [isRemainder] whether the row counts the clicks without a value, which do not compete with the
 *   others
 * @property {unknown} [label] shown instead of the name
 * @property {unknown} [picture]
 * @property {unknown} [badge] shown after the name
 * @property {string} [href]
 * @property {string | undefined} [shortUrl]
 * @property {string} [title] the title and UTM label of a link
 * @property {Record<string, string>} [filter] the URL parameters that select the row's clicks
 * @property {unknown} [action] a button at the end of the row
 */

/** The dimensions that most clicks lack. */
const SPARSE = ['tag', 'utmCampaign', 'utmSource', 'utmMedium'];

/** Renders a link's title, if it has one, its short link without the default domain, and any UTM label. */
export const linkLabel = (
  /** @type {string | null} */ domain,
  /** @type {string} */ code,
  /** @type {string | null} */ title,
  utmLabel = '',
) =>
  html`<span class="link-label">${title ? html`<bdi class="link-title">${title}</bdi>` : nothing} <span
    class=${utmLabel ? 'with-utm' : nothing}>${shortLink(domain, code)}${utmLabel ? html`<span class="utm-label" translate="no"><bdi>${utmLabel}</bdi></span>` : nothing}</span></span>`;

/**
 * Returns the rows for one value, which is usually a single row.
 *
 * @param {Context} context
 * @param {Dimension} dimension
 * @param {Value} entry
 * @returns {Row[]}
 */
export function rowsOf(context, dimension, entry) {
  const { choice, rules, report, isPublic } = context;
  const { value, clicks, domain = null } = entry;
  const plain = {
    key: `${domain}/${value}`,
    name: nameOf(dimension, value, rules),
    clicks,
    isRemainder: !value && SPARSE.includes(dimension),
    picture: pictureOf(dimension, value),
  };
  if (dimension === 'link') {
    return [{ ...plain, ...(choice.orphans ? reasonDetails(entry) : value && linkDetails(context, entry)) }];
  }
  if (dimension === 'expiredLink') {
    return [{ ...plain, name: nameOf('link', value), ...(value && linkDetails(context, entry)) }];
  }
  if (dimension === 'tag') {
    // The API selects only one tag at a time, and cannot select the links without a tag.
    const isSelectable = value && (choice.tag ?? value) === value;
    return [{ ...plain, ...(value && { label: tagLabel(value) }), ...(isSelectable && { filter: { tag: value } }) }];
  }
  if (dimension === 'rule' && !value && report.unrecorded.length > 0) {
    return report.unrecorded.map((target) => ({
      key: `position ${target.value}`,
      name: t.statistics.byPosition(nameOf('target', target.value)),
      clicks: target.clicks,
      filter: { rule: UNKNOWN, target: target.value },
    }));
  }
  return [
    {
      ...plain,
      ...(!isPublic && { filter: { [dimension]: value || UNKNOWN } }),
      ...(dimension === 'path' && pathDetails(entry)),
    },
  ];
}

/** Returns the rows of Destinations. @returns {Row[]} */
export function destinationRows(/** @type {Context} */ context, /** @type {Value[]} */ values) {
  const all = context.rules ? countDestinations(context.rules, values) : [];
  // The API can only select the clicks of all default destinations together.
  const defaults = all.filter(({ ids }) => ids.includes('default'));
  const rows = all.map((destination) => {
    const { key, clicks, ids } = destination;
    const name = destinationName(destination);
    const label = html`<bdi class="destination-label">${breakable(name)}</bdi>`;
    const canFilter = defaults.length < 2 || !defaults.includes(destination);
    return { key, name, label, clicks, ...(canFilter && { filter: { rule: ids.join(',') } }) };
  });
  return [...values.filter(({ value }) => !value).flatMap((value) => rowsOf(context, 'rule', value)), ...rows];
}

/** @param {Context} context @param {Value} entry */
function linkDetails({ query, isPublic }, { value: code, domain = null, shortUrl, title = null, utmLabel, inTrash }) {
  return {
    name: [title, shortLinkText(domain, code), utmLabel].filter(Boolean).join(' · '),
    label: linkLabel(domain, code, title, utmLabel),
    badge: inTrash ? html`<span class="badge">${t.links.states.binned}</span>` : nothing,
    shortUrl,
    title: [title, utmLabel].filter(Boolean).join(' · '),
    ...(!isPublic && { href: link('link', { code, domain, ...following(query) }) }),
  };
}

function reasonDetails(/** @type {Value} */ { value, domain }) {
  const reason = t.statistics.orphans[value] ?? value;
  return { name: domain ? `${reason} · ${readableHost(domain)}` : reason };
}

function pathDetails(/** @type {Value} */ { value: code, domain = null }) {
  const name = `${readableHost(domain ?? '')}/${code}`;
  const label = t.common.labelled(t.statistics.createThisLink, name);
  const content = html`${icon('add')}${t.statistics.create}`;
  const action = may('create')
    ? html`<a class="button quiet" href=${link('links', { new: true, code, domain })} aria-label=${label}>${content}</a>`
    : nothing;
  return { name, ...(domain && { label: shortLink(domain, code) }), action };
}

/**
 * @param {Context} context
 * @param {Row} entry
 * @param {object} list
 * @param {number} list.most the clicks of the largest row, whose bar has the full width
 * @param {boolean} list.hasChanges whether the change takes the place of the percentage, which the bar also shows
 * @param {string} medium the class that limits the row to the screen or to paper, if any
 */
export function row(context, entry, { most, hasChanges }, medium) {
  const { name, clicks, isRemainder, label, picture, badge, action } = entry;
  const content = html`<span class="meter" .style=${`--part:${isRemainder ? 0 : clicks / most}`}>${picture}<span class="name" title=${name}
    >${label ?? html`<bdi>${name}</bdi>`}</span>${badge}</span>
    <span class="count">${clicksText(entry)}</span> ${hasChanges ? changeMark(entry.change) : html`<span class="percent">${share(clicks, context.statistics.clicks)}</span>`}`;
  return html`<li class="${isRemainder ? 'remainder' : ''} ${medium}">${control(context, entry, content)}${action}</li>`;
}

/**
 * Wraps a row's content in a link, a filter button or plain text.
 *
 * @param {Context} context
 *
 * @param {Row} entry
 *
 * @param {unknown} content
 */
export function control({ query }, { href, filter }, content) {
  if (!filter) {
    return href ? html`<a class="value" href=${href}>${content}</a>` : html`<span class="value">${content}</span>`;
  }
  const isChosen = Object.entries(filter).every(([parameter, value]) => query.get(parameter) === value);
  const toggle = () => {
    if ('tag' in filter) {
      keepFocus(); // A tag selects other links, so the whole panel reloads.
    }
    change(isChosen ? Object.fromEntries(Object.keys(filter).map((parameter) => [parameter, null])) : filter);
  };
  return html`<button type="button" class="value" aria-pressed=${isChosen}
    @click=${toggle}>${content}</button>`;
}

/**
 * Keeps the order of a list while the mouse rests on it, so that a refresh does not move the row that the user aims at.
 *
 * @param {Context} context
 * @param {string} list identifies the list
 * @param {string} selector matches the element around it
 * @param {Row[]} rows
 */
export function inSteadyOrder({ report }, list, selector, rows) {
  const places = new Map(isPointedAt(selector) ? report.orders.get(list)?.map((key, place) => [key, place]) : []);
  const placeOf = (/** @type {Row} */ { key }) => places.get(key) ?? places.size;
  const ordered = rows.toSorted((one, other) => placeOf(one) - placeOf(other));
  report.orders.set(
    list,
    ordered.map(({ key }) => key),
  );
  return ordered;
}

export const clicksText = (/** @type {Row} */ { clicks, isEstimated }) => `${isEstimated ? '≈' : ''}${number(clicks)}`;

/** Returns a row for the clicks that are not listed. Tags have none, because a click counts for each tag of its link. */
export const restRows = (/** @type {Dimension} */ dimension, /** @type {number} */ clicks, isEstimated = false) =>
  clicks > 0 && dimension !== 'tag'
    ? [{ key: '', name: t.statistics.others, clicks, isEstimated, isRemainder: true }]
    : [];
