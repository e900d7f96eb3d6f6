// The change of a breakdown's row from the previous period: in a card, a table or a file.

import { html, nothing } from '../lib/lit-html.js';
import { number } from '../ui/format.js';
import { locale, t } from '../texts.js';
import { changeInPercent, percentChange } from './percent.js';
import { rangeName } from './period.js';

/**
 * @typedef {import('./query.js').Dimension} Dimension
 * @typedef {{current: number, previous: number, details: string, isEstimated: boolean}} Change
 */

/** The breakdowns that the server can compare. @type {Dimension[]} */
export const COMPARED = ['link', 'source', 'utmCampaign', 'country'];

/** @type {WeakMap<Api.Statistics, Map<string, Change>>} */
const indexes = new WeakMap();

const differences = new Intl.NumberFormat(locale, { signDisplay: 'exceptZero' });

/** @returns {Map<string, Change>} */
function index(/** @type {Api.Statistics} */ statistics) {
  const { by, comparison: ranges, estimate } = statistics;
  // All rows would be new after a period without clicks.
  if (!ranges?.previous.clicks) {
    return new Map();
  }
  const [now = '', then = ''] = [ranges.current, ranges.previous].map(({ from, to }) => rangeName(from, to));
  const line = (/** @type {string} */ range, /** @type {number} */ clicks) =>
    t.common.labelled(range, `${estimate ? '≈' : ''}${number(clicks)}`);
  const changes = new Map();
  for (const dimension of COMPARED) {
    for (const { domain = null, value, comparison } of by[dimension]?.values ?? []) {
      if (comparison && comparison.current + comparison.previous > 0) {
        const details = `${line(now, comparison.current)}\n${line(then, comparison.previous)}`;
        changes.set(`${dimension}/${domain}/${value}`, { ...comparison, details, isEstimated: !!estimate });
      }
    }
  }
  return changes;
}

/**
 * Returns the change of a row, if it is known.
 *
 * @param {Api.Statistics} statistics
 * @param {Dimension} dimension
 * @param {string} key the row's key
 */
export function changeOf(statistics, dimension, key) {
  const changes = indexes.get(statistics) ?? index(statistics);
  indexes.set(statistics, changes);
  return changes.get(`${dimension}/${key}`);
}

const text = (/** @type {Change} */ { current, previous, isEstimated }) =>
  `${isEstimated ? '≈' : ''}${previous === 0 ? t.statistics.newRow : percentChange(changeInPercent(current, previous))}`;

/** Returns the clicks that a row has gained, which are negative for a loss. */
export const gainOf = (/** @type {Change} */ { current, previous }) => current - previous;

const direction = (/** @type {Change} */ change) => (gainOf(change) > 0 ? 'up' : gainOf(change) < 0 ? 'down' : '');

/** Renders the change in a card. A row without one gets an empty cell, so that the counts stay aligned. */
export const changeMark = (/** @type {Change | undefined} */ change) =>
  html`<span class="change ${change ? direction(change) : ''}" title=${change?.details ?? nothing}>${change ? text(change) : nothing}</span>`;

/** Renders the cells of a table: the earlier clicks, and the change in clicks and in percent. */
export const changeCells = (/** @type {Change | undefined} */ change) =>
  change
    ? html`<td class="soft">${change.isEstimated ? '≈' : ''}${number(change.previous)}</td>
      <td class="change ${direction(change)}" title=${change.details}
        ><span class="gain">${differences.format(gainOf(change))}</span> <span>${text(change)}</span></td>`
    : html`<td></td><td></td>`;

/** Returns the headings of {@link changeColumns}. */
export const changeHeadings = (/** @type {Api.Statistics} */ { estimate }) =>
  [t.statistics.previousPeriod, t.statistics.columns.changeInPercent].map((name) => (estimate ? `${name} ≈` : name));

/** Returns the cells of a file: the earlier clicks, and the change in percent. */
export function changeColumns(/** @type {Change | undefined} */ change) {
  if (!change) {
    return ['', ''];
  }
  const { current, previous } = change;
  return [previous, previous === 0 ? t.statistics.newRow : changeInPercent(current, previous)];
}
