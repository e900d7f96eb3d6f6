// The grid of cards that list the top values of each dimension.

import { html, nothing } from '../lib/lit-html.js';
import { repeat } from '../lib/directives/repeat.js';
import { change, link } from '../route.js';
import { hasFeature } from '../api/session.js';
import { may } from '../api/permissions.js';
import { redraw } from '../ui/redraw.js';
import { empty, loading } from '../ui/states.js';
import { t } from '../texts.js';
import { geoipAttribution } from './attribution.js';
import { hasValue, isWide, selectedTabs, sourceDetails, tabsOf, withTab } from './groups.js';
import { jobOffer } from './job-control.js';
import { worldMap } from './map.js';
import { baseOf } from './query.js';
import { rankedRows, showRanking } from './ranking.js';
import { COMPARED } from './row-change.js';
import { inSteadyOrder, restRows, row } from './rows.js';

/**
 * @typedef {import('./query.js').Dimension} Dimension
 * @typedef {import('./groups.js').Group} Group
 *
 * @typedef {object} Context
 * @property {import('./report.js').Report} report
 * @property {Api.Statistics} statistics the report's statistics
 * @property {URLSearchParams} query
 * @property {import('./query.js').Choice} choice
 * @property {import('./names.js').Rules} rules the rules of the selected link
 * @property {import('./accuracy.js').Action} [action] counts the report in a job
 * @property {boolean} isPublic whether this is a shared page, whose readers cannot use the dashboard
 */

/** The number of rows on a card. All channels fit, so that "Other" does not appear beside "Other sources". */
const cardRows = (/** @type {Dimension} */ dimension) => (dimension === 'channelGroup' ? 9 : 7);

/** The number of rows on paper, where the reader cannot select "Show all". */
const printedRows = (/** @type {Dimension} */ dimension) => (dimension === 'link' ? 50 : 25);

const geoipHelp = () =>
  html`<p>${may('admin') ? html`<a href=${link('settings', { part: 'server' })}>${t.statistics.setUpCountries}</a>` : t.statistics.askForCountries}</p>`;

/** Renders the cards. Without clicks, only the lists that show a drop have rows. @param {Group[]} groups @param {Context} context */
export function breakdowns(groups, context) {
  const hasClicks = context.statistics.clicks > 0;
  return html`<div class="breakdowns ${hasClicks ? '' : 'only-drops'}" @pointerleave=${redraw}>${repeat(
    hasClicks
      ? groups
      : groups.map((group) => group.filter((each) => COMPARED.includes(each))).filter(({ length }) => length > 0),
    ([first]) => first,
    (group) => card(context, group),
  )}</div>`;
}

/** @param {Context} context @param {Group} group */
function card(context, group) {
  const { query, statistics, choice } = context;
  const tabs = tabsOf(group, statistics, query);
  const dimension = tabs.find((each) => selectedTabs(query).includes(each)) ?? tabs[0];
  if (!dimension) {
    return nothing;
  }
  const title = choice.orphans && dimension === 'link' ? t.statistics.reasons : t.statistics.by[baseOf(dimension)];
  const tab = (/** @type {Dimension} */ each) => html`<button type="button" aria-pressed=${each === dimension}
    @click=${() => change(withTab(query, group, each), { replace: true })}>${t.statistics.by[baseOf(each)]}</button>`;
  const hasCountries = group.includes('country') && hasValue(statistics, 'country');
  return html`<section class="card ${isWide(group) && statistics.clicks > 0 ? 'wide' : ''}" aria-labelledby="by-${dimension}">
    <h2 id="by-${dimension}" class=${tabs.length > 1 ? 'hidden' : ''} tabindex="-1">${title}</h2>
    ${tabs.length > 1 ? html`<div class="tabs">${repeat(tabs, (each) => each, tab)}</div>` : nothing}
    <div class="card-body">
      ${hasCountries && statistics.clicks > 0 ? worldMap(statistics, !context.isPublic) : nothing}
      <div class="ranking">${explanation(context, dimension) ?? ranking(context, dimension, title)}</div>
    </div>
    ${hasCountries ? geoipAttribution(statistics) : nothing}
  </section>`;
}

/**
 * Explains why a list has nothing to show. Returns nothing if the list is useful as it is.
 *
 * @param {Context} context
 * @param {Dimension} dimension
 */
function explanation({ report, statistics, query, action, isPublic }, dimension) {
  const note = (/** @type {import('../ui/icons.js').IconName} */ picture, /** @type {string} */ title, hint = '') =>
    empty(title, hint && !isPublic ? html`<p>${hint}</p>` : nothing, picture);
  if (dimension === 'tag' && report.tagsNeedJob && action) {
    return jobOffer(action.job, action.task);
  }
  const breakdown = statistics.by[dimension];
  if (!breakdown || breakdown.valuesHidden || hasValue(statistics, dimension) || query.has(dimension)) {
    return undefined;
  }
  switch (dimension) {
    case 'country':
      return empty(t.statistics.noCountries, isPublic || hasFeature('countries') ? nothing : geoipHelp(), 'globe');
    case 'utmCampaign':
      return note('campaign', t.statistics.noCampaigns, t.statistics.noCampaignsHint);
    case 'path':
      return note('search', t.statistics.noPaths);
    default:
      return undefined;
  }
}

/** @param {Context} context @param {Dimension} dimension @param {string} title */
function ranking(context, dimension, title) {
  const detail = (/** @type {Dimension} */ each) => html`<section aria-labelledby="by-${each}">
    <h3 id="by-${each}">${t.statistics.by[baseOf(each)]}</h3>${list(context, each)}</section>`;
  const details = sourceDetails(context.query).filter(
    (each) => dimension === 'source' && hasValue(context.statistics, each),
  );
  return html`${list(context, dimension)} ${details.map(detail)}
    <button type="button" class="bare show-all" aria-label="${t.common.showAll}: ${title}"
      @click=${() => showRanking(context, details.at(-1) ?? dimension, title)}>${t.common.showAll}</button>`;
}

/**
 * Gives the last place of a full card to the largest row that fell to zero, if it had more clicks than the row there.
 *
 * @param {import('./rows.js').Row[]} rows
 * @param {number} places
 */
function withLargestDrop(rows, places) {
  const at = rows.findIndex((each) => each.clicks === 0 && !!each.change);
  const [drop, last] = [rows[at], rows[places - 1]];
  return at >= places && drop?.change && last && drop.change.previous > last.clicks
    ? rows.toSpliced(at, 1).toSpliced(places - 1, 0, drop)
    : rows;
}

/** @param {Context} context @param {Dimension} dimension */
function list(context, dimension) {
  const { statistics } = context;
  const breakdown = statistics.by[dimension];
  if (!breakdown) {
    return loading();
  }
  const ranked = withLargestDrop(rankedRows(context, dimension), cardRows(dimension));
  const rows = inSteadyOrder(context, dimension, '.breakdowns', ranked);
  const shown = rows.slice(0, printedRows(dimension));
  const most = Math.max(1, ...rows.map(({ isRemainder, clicks }) => (isRemainder ? 0 : clicks)));
  const layout = { most, hasChanges: rows.some((each) => each.change) };
  const restAfter = (/** @type {number} */ count, /** @type {string} */ medium) => {
    const rest = rows.slice(count).reduce((sum, { clicks }) => sum + clicks, breakdown.others);
    return restRows(dimension, rest, breakdown.estimated).map((each) => row(context, each, layout, medium));
  };
  return html`<ul>
      ${repeat(
        shown,
        ({ key }) => key,
        (each, index) => row(context, each, layout, index < cardRows(dimension) ? '' : 'print-only'),
      )}
      ${restAfter(cardRows(dimension), 'screen-only')} ${restAfter(shown.length, 'print-only')}
    </ul>
    ${breakdown.valuesHidden ? html`<p class="hint">${t.statistics.shared.valuesHidden}</p>` : nothing}`;
}
