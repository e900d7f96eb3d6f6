// Numbers over time, as a line chart and as an accessible table with the same numbers.

import { html, nothing } from '../lib/lit-html.js';
import { guard } from '../lib/directives/guard.js';
import { number } from '../ui/format.js';
import { t } from '../texts.js';
import './chart.js';
import { names, rangeName, shortNames } from './period.js';
import { isRunning, pointsOf } from './query.js';

/**
 * @typedef {Api.Statistics} Statistics
 * @typedef {import('./query.js').Metric} Metric
 */

/** Returns the index of the period that is in progress, or Infinity if all periods have ended. */
const unfinishedIndex = (/** @type {Statistics} */ statistics) =>
  isRunning(statistics) ? pointsOf(statistics).length - 1 : Infinity;

/**
 * Returns the line of a metric, which ends at the present.
 *
 * @param {Statistics} statistics
 * @param {Metric} metric
 * @param {string} colour
 * @returns {import('./chart.js').Line}
 */
export function lineOf(statistics, metric, colour) {
  const points = pointsOf(statistics);
  return {
    colour,
    values: statistics.periods.map((_, index) => points[index]?.[metric] ?? null),
    unfinished: unfinishedIndex(statistics),
  };
}

/** Renders a sample of a line's colour. */
export const swatch = (/** @type {string} */ colour) =>
  html`<span class="swatch" .style=${`background:var(${colour})`}></span>`;

/** @param {string} colour @param {unknown} name @param {number} value */
export const tooltipRow = (colour, name, value) =>
  html`<p>${swatch(colour)}<span class="name">${name}</span> <b>${number(value)}</b></p>`;

/** Names a point of the chart, and says if it is still in progress. */
export const pointName = (/** @type {Statistics} */ statistics, /** @type {number} */ index) =>
  html`${names[statistics.interval](statistics.periods[index]?.from ?? statistics.from)}${
    index === unfinishedIndex(statistics) ? html` <span class="soft">${t.statistics.soFar}</span>` : nothing
  }`;

/**
 * @param {Statistics} statistics provides the time axis
 * @param {object} chart
 * @param {string} chart.label the accessible name
 * @param {unknown[]} chart.inputs the chart is only drawn again when one of these changes
 * @param {() => import('./chart.js').Line[]} chart.lines
 * @param {(index: number) => unknown} chart.tooltip
 */
export const lineChart = (statistics, { label, inputs, lines, tooltip }) => html`<line-chart role="group" tabindex="0"
  aria-label="${label} ${t.statistics.chartKeys}" .chart=${guard(inputs, () => ({
    lines: lines(),
    latest: pointsOf(statistics).length - 1,
    label: (/** @type {number} */ index) =>
      shortNames[statistics.interval](statistics.periods[index]?.from ?? statistics.from),
    tooltip,
  }))}></line-chart>`;

/**
 * @param {Statistics} statistics provides the rows
 * @param {[title: string, value: (index: number) => number | undefined][]} columns
 * @param {string} [note]
 */
export const chartTable = (statistics, columns, note = '') => html`<details class="chart-table">
  <summary>${t.statistics.table}</summary>
  <div class="scrolled" tabindex="0" role="region" aria-label=${t.statistics.table}>
    <table>
      <caption class="hidden">${rangeName(statistics.from, statistics.to)}</caption>
      <thead>
        <tr><th scope="col">${t.statistics.time}</th>${columns.map(([title]) => html`<th scope="col">${title}</th>`)}</tr>
      </thead>
      <tbody>
        ${pointsOf(statistics).map(
          ({ from }, index) => html`<tr>
            <th scope="row">${names[statistics.interval](from)}</th>
            ${columns.map(([, value]) => html`<td>${number(value(index) ?? 0)}</td> `)}
          </tr>`,
        )}
      </tbody>
    </table>
  </div>
  ${note ? html`<p class="hint">${note}</p>` : nothing}
</details>`;
