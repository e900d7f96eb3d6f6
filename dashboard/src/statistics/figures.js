// The key figures, with their change from the previous period.

import { html, nothing } from '../lib/lit-html.js';
import { number, percentChange } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { change } from '../route.js';
import { t } from '../texts.js';
import { exactRangeName } from './period.js';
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
 * Returns the totals that a trend compares. While the period is in progress, they cover equal elapsed times.
 *
 * @param {Statistics} statistics
 * @returns {{current: Totals, previous: Totals}}
 */
const comparedTotals = (statistics) => statistics.trend ?? { current: statistics, previous: statistics.previous };

/** Returns whether any time has been compared. A share leaves out the current hour, so it has none before 01:00. */
const hasElapsed = (/** @type {Totals} */ { from, to }) => from !== to;

/** Names the two numbers from which a trend is calculated. @param {Statistics} statistics @param {Metric} metric */
export function trendNumbers(statistics, metric) {
  const { current, previous } = comparedTotals(statistics);
  return hasElapsed(current) ? t.statistics.versus(totalText(current, metric), totalText(previous, metric)) : '';
}

/**
 * Names the two time ranges that a trend compares.
 *
 * @param {Statistics} statistics
 * @param {(now: string, then: string) => string} sentence
 */
export function trendDates(statistics, sentence) {
  const { current, previous } = comparedTotals(statistics);
  return hasElapsed(current)
    ? sentence(exactRangeName(current.from, current.to), exactRangeName(previous.from, previous.to))
    : t.statistics.noTrendYet;
}

/**
 * Renders the change from the previous period with an arrow and a colour. There is none if the earlier value is 0.
 *
 * @param {Statistics} statistics
 * @param {Metric} metric
 */
export function trend(statistics, metric) {
  const { current, previous } = comparedTotals(statistics);
  const [now, then] = [totalOf(current, metric), totalOf(previous, metric)];
  if (then === 0) {
    return nothing;
  }
  const percent = Math.round((100 * (now - then)) / then);
  const arrow = percent === 0 ? nothing : icon(percent > 0 ? 'up' : 'down');
  return html`<span class="trend badge ${percent > 0 ? 'good' : percent < 0 ? 'bad' : ''}">${arrow}${percentChange(percent)}</span>`;
}

/**
 * Renders the all-time click total.
 *
 * @param {number} recorded the clicks that this server has recorded
 * @param {Imported} imported
 * @param {boolean} isLive whether the number changes with each click
 */
export const totalFigure = (recorded, { importedVisits: imported, exact }, isLive) => html`<div class="all-time">
  <dt>${t.statistics.total}</dt>
  <dd><strong>${number(recorded + imported)}${exact ? '' : '+'}</strong> ${isLive ? html`<span class="live badge">${t.statistics.live}</span>` : nothing}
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
    const note = statistics.trend
      ? trendNumbers(statistics, metric)
      : t.statistics.previously(totalText(statistics.previous, metric));
    return html`<div>
      <dt><button type="button" aria-pressed=${metric === charted} title=${metric === 'visitors' ? visitorNotes(statistics) : nothing} @click=${choose}
        >${t.statistics.metrics[metric]}${metric === 'visitors' ? icon('info') : nothing}</button></dt>
      <dd><strong>${totalText(statistics, metric)}</strong> ${trend(statistics, metric)}
        <small>${note}</small></dd>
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
    ? html`<p class="notice">${icon('info')}<span>${t.statistics.cluster.incomplete}</span></p>`
    : nothing;
