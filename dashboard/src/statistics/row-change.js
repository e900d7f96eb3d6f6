// The change of a breakdown's row from the previous period: a quiet mark in a card, and text in a table or file.

import { html, nothing } from '../lib/lit-html.js';
import { number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';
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

/** Returns whether the rows can have changed. They would all be new after a period without clicks. */
export const hasChanges = (/** @type {Api.Statistics} */ { clicks, comparison }) =>
  clicks > 0 && !!comparison?.previous.clicks;

/** @returns {Map<string, Change>} */
function index(/** @type {Api.Statistics} */ statistics) {
  const { by, comparison: ranges, estimate } = statistics;
  if (!ranges || !hasChanges(statistics)) {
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
 * @param {Api.Statistics | null} compared the response to a request with `compare`
 * @param {Dimension} dimension
 * @param {string} key the row's key
 */
export function changeOf(compared, dimension, key) {
  if (!compared) {
    return undefined;
  }
  const changes = indexes.get(compared) ?? index(compared);
  indexes.set(compared, changes);
  return changes.get(`${dimension}/${key}`);
}

const text = (/** @type {Change} */ { current, previous, isEstimated }) =>
  `${isEstimated ? '≈' : ''}${previous === 0 ? t.statistics.newRow : percentChange(changeInPercent(current, previous))}`;

/** Returns the name of the arrow, which is empty for a new or unchanged row. */
function direction(/** @type {Change} */ { current, previous }) {
  const percent = previous === 0 ? 0 : changeInPercent(current, previous);
  return percent > 0 ? 'up' : percent < 0 ? 'down' : '';
}

/** Renders an arrow, or the word for a new row. */
export function changeMark(/** @type {Change | undefined} */ change) {
  const arrow = change && direction(change);
  if (!change || (!arrow && change.previous > 0)) {
    return nothing;
  }
  return html`<span class="change" title=${`${text(change)}\n${change.details}`}
    >${arrow ? html`${icon(arrow)}<span class="hidden">${text(change)}</span>` : text(change)}</span>`;
}

export const changeCell = (/** @type {Change | undefined} */ change) =>
  html`<td class="change ${change ? direction(change) : ''}" title=${change?.details ?? nothing}>${change ? text(change) : nothing}</td>`;

/** Returns the headings of {@link changeColumns}. */
export const changeHeadings = (/** @type {Api.Statistics | null} */ compared) =>
  [t.statistics.previousPeriod, t.statistics.columns.changeInPercent].map((name) =>
    compared?.estimate ? `${name} ≈` : name,
  );

/** Returns the cells of a file: the earlier clicks, and the change in percent. */
export function changeColumns(/** @type {Change | undefined} */ change) {
  if (!change) {
    return ['', ''];
  }
  const { current, previous } = change;
  return [previous, previous === 0 ? t.statistics.newRow : changeInPercent(current, previous)];
}
