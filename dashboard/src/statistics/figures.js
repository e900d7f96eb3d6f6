// The key figures, with their change from the previous period.

import { html, nothing } from '../lib/lit-html.js';
import { moment, number } from '../ui/format.js';
import { changeInPercent, percentChange } from './percent.js';
import { icon } from '../ui/icons.js';
import { change } from '../route.js';
import { t } from '../texts.js';
import { rangeName } from './period.js';
import { METRICS } from './query.js';

/**
 * @typedef {Api.Statistics} Statistics
 * @typedef {import('./query.js').Totals} Totals
 * @typedef {import('./query.js').Metric} Metric
 * @typedef {Api.ImportedVisits} Imported the visits before the import, or a lower bound
 */

const totalOf = (/** @type {Totals} */ totals, /** @type {Metric} */ metric) =>
  metric === 'clicks' ? totals.clicks : totals.uniqueVisitors;

/** Formats a total, and marks it if it is an estimate. @param {Totals} totals @param {Metric} metric */
export const totalText = (totals, metric) =>
  `${metric === 'visitors' && totals.visitorsEstimated ? '≈' : ''}${number(totalOf(totals, metric))}`;

/**
 * Renders the change from the previous period, unless the earlier value is 0. The badge reveals the compared counts.
 *
 * @param {Statistics} statistics
 * @param {Metric} metric
 * @param {string} [id] unique on the page
 */
export function trend({ comparison }, metric, id = `trend-${metric}`) {
  if (!comparison || totalOf(comparison.previous, metric) === 0) {
    return nothing;
  }
  const { current, previous } = comparison;
  const percent = changeInPercent(totalOf(current, metric), totalOf(previous, metric));
  const arrow = percent === 0 ? nothing : icon(percent > 0 ? 'up' : 'down');
  const line = (/** @type {Totals} */ totals) =>
    t.common.labelled(rangeName(totals.from, totals.to), totalText(totals, metric));
  const details = `${line(current)}\n${line(previous)}`;
  return html`<button type="button" class="trend badge ${percent > 0 ? 'good' : percent < 0 ? 'bad' : ''}" title=${details}
      popovertarget=${id}>${arrow}${percentChange(percent)}</button>
    <span id=${id} class="popover trend-details" popover>${details}</span>`;
}

/** Renders "Live", or else the time of the report. @param {boolean} isLive @param {number} time */
export const freshness = (isLive, time) =>
  isLive
    ? html`<span class="live badge">${t.statistics.live}</span>`
    : html`<span class="as-of badge">${t.statistics.job.asOf(moment(time))}</span>`;

/**
 * Renders the all-time click total.
 *
 * @param {number} recorded the clicks that this server has recorded
 * @param {Imported} imported
 * @param {unknown} status the result of {@link freshness}
 * @param {string} doubt why the number is an estimate, unless the whole report is marked as one
 */
export const totalFigure = (recorded, { importedVisits: imported, exact }, status, doubt) => html`<div class="all-time">
  <dt>${t.statistics.total}</dt>
  <dd><strong class=${doubt ? 'estimated' : nothing} title=${doubt || nothing}>${number(recorded + imported)}${exact ? '' : '+'}</strong> ${status}
    ${imported > 0 ? html`<small>${t.statistics.imported(`${number(imported)}${exact ? '' : '+'}`)}</small>` : nothing}</dd>
</div>`;

/**
 * Renders the figures. Each one is also a button that shows it in the chart.
 *
 * @param {Statistics} statistics
 * @param {Metric} charted
 * @param {unknown} allTime the result of {@link totalFigure}
 */
export function figures(statistics, charted, allTime) {
  const figure = (/** @type {Metric} */ metric) => {
    const choose = () => change({ metric: metric === METRICS[0] ? null : metric }, { replace: true });
    return html`<div>
      <dt><button type="button" aria-pressed=${metric === charted} title=${metric === 'visitors' ? visitorNotes(statistics) : nothing} @click=${choose}
        >${t.statistics.metrics[metric]}${metric === 'visitors' ? icon('info') : nothing}</button></dt>
      <dd><strong>${totalText(statistics, metric)}</strong> ${trend(statistics, metric)}</dd>
    </div>`;
  };
  return html`<dl class="figures">${METRICS.map(figure)} ${allTime}</dl>`;
}

/** Explains how visitors are counted. */
export const visitorNotes = (/** @type {Statistics} */ { visitorsEstimated, previous, clicksWithoutVisitor }) =>
  [
    t.statistics.visitorsHint,
    (visitorsEstimated || previous.visitorsEstimated) && t.statistics.visitorsEstimated,
    clicksWithoutVisitor > 0 && t.statistics.withoutVisitor(clicksWithoutVisitor),
  ]
    .filter(Boolean)
    .join(' ');

/** Warns if a cluster may have lost some of a campaign's clicks. @param {(Statistics | null)[]} all */
export const incompleteNotice = (...all) =>
  all.some((statistics) => statistics?.incomplete)
    ? html`<p class="notice">${icon('info')}<span>${t.statistics.estimate.incomplete}</span></p>`
    : nothing;
