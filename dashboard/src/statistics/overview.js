// The card with the key figures and their chart, which also shows the previous period.

import { html, nothing } from '../lib/lit-html.js';
import { number } from '../ui/format.js';
import { t } from '../texts.js';
import { figures, visitorNotes } from './figures.js';
import { chartTable, lineChart, lineOf, pointName, swatch, tooltipRow } from './over-time.js';
import { names, rangeName } from './period.js';
import { METRICS, metricOf, pointsOf } from './query.js';

/**
 * @typedef {Api.Statistics} Statistics
 * @typedef {import('./query.js').Point} Point
 * @typedef {import('./query.js').Metric} Metric
 */

const CURRENT = '--chart-current';
const PREVIOUS = '--chart-previous';

/** @param {Statistics} statistics @param {Metric} metric */
function summary(statistics, metric) {
  const [peak] = pointsOf(statistics).sort((one, other) => other[metric] - one[metric]);
  const best = peak?.[metric] ? names[statistics.interval](peak.from) : '';
  const time = rangeName(statistics.from, statistics.to);
  return t.statistics.chart(t.statistics.metrics[metric], time, best, number(peak?.[metric] ?? 0));
}

/** @param {Statistics} statistics @param {Point[]} before @param {Metric} metric */
function chart(statistics, before, metric) {
  const current = lineOf(statistics, metric, CURRENT);
  const previous = {
    colour: PREVIOUS,
    width: 1,
    values: statistics.periods.map((_, index) => before[index]?.[metric] ?? null),
  };
  const tooltip = (/** @type {number} */ index) => {
    const [now = null, then] = [current.values[index], before[index]];
    return html`<p><strong class="name">${t.statistics.metrics[metric]}</strong></p>
      ${now === null ? nothing : tooltipRow(CURRENT, pointName(statistics, index), now)}
      ${then ? tooltipRow(PREVIOUS, names[statistics.interval](then.from), then[metric]) : nothing}`;
  };
  const lines = () => [previous, { ...current, fill: '--chart-fill' }];
  return lineChart(statistics, {
    label: summary(statistics, metric),
    inputs: [statistics, before, metric],
    lines,
    tooltip,
  });
}

/**
 * @param {Statistics} statistics
 * @param {Point[]} before the points of the previous period; empty if it had no clicks
 * @param {URLSearchParams} query
 * @param {unknown} intervalField
 * @param {unknown} [allTime] a further figure
 */
export function overview(statistics, before, query, intervalField, allTime = nothing) {
  const metric = metricOf(query);
  const { from, to, previous, periods } = statistics;
  return html`<div class="card overview">
    ${figures(statistics, metric, allTime)} ${chart(statistics, before, metric)}
    <div class="chart-foot">
      <p class="legend"><span>${swatch(CURRENT)}${rangeName(from, to)}</span>
        ${before.length > 0 ? html`<span>${swatch(PREVIOUS)}${rangeName(previous.from, previous.to)}</span>` : nothing}</p>
      ${intervalField}
    </div>
    <div class="chart-notes">
      ${chartTable(
        statistics,
        METRICS.map((each) => [t.statistics.metrics[each], (index) => periods[index]?.[each]]),
        visitorNotes(statistics),
      )}
    </div>
  </div>`;
}
