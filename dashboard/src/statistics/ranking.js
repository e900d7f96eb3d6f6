// A complete ranking, as a searchable table and as a CSV file. Both have the rows and numbers of its card.

import { html, nothing } from '../lib/lit-html.js';
import { repeat } from '../lib/directives/repeat.js';
import { openDialog } from '../ui/dialogs.js';
import { number } from '../ui/format.js';
import { share } from './percent.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { failed } from '../ui/states.js';
import { change } from '../route.js';
import { t } from '../texts.js';
import { toast, toastError } from '../ui/toasts.js';
import { geoipAttribution } from './attribution.js';
import { saveTable } from './downloads.js';
import { LOCATIONS, RAW_SOURCES, SOURCES, withTab } from './groups.js';
import { baseOf } from './query.js';
import { TOP_ALL } from './report.js';
import { clicksText, control, destinationRows, inSteadyOrder, restRows, rowsOf } from './rows.js';
import { rankingSearch } from './ranking-search.js';
import { changeCells, changeColumns, changeHeadings, changeOf, COMPARED, gainOf } from './row-change.js';
import { readableUrl } from '../urls/international.js';

/**
 * @typedef {import('./breakdowns.js').Context} Context
 * @typedef {import('./query.js').Dimension} Dimension
 * @typedef {import('./rows.js').Row} Row
 * @typedef {keyof typeof t.statistics.orders} Order
 */

/** Sorts the rows with clicks first, then those that count the clicks without a value, and then those that fell to zero. */
const tierOf = (/** @type {Row} */ { clicks, isRemainder }) => (clicks === 0 ? 2 : 0) + (isRemainder ? 1 : 0);

/**
 * Returns the loaded rows of a breakdown, with the most clicks first.
 *
 * @param {Context} context
 *
 * @param {Dimension} dimension
 * @returns {Row[]}
 */
export function rankedRows(context, dimension) {
  const { values = [], estimated: isEstimated = false } = context.statistics.by[dimension] ?? {};
  const rows =
    dimension === 'rule'
      ? destinationRows(context, values)
      : values.flatMap((each) => rowsOf(context, dimension, each));
  return rows
    .map((each) => ({ ...each, isEstimated, change: changeOf(context.statistics, dimension, each.key) }))
    .sort((one, other) => tierOf(one) - tierOf(other) || other.clicks - one.clicks);
}

/** Sorts ranked rows by the clicks that they gained or lost. A row whose change is unknown comes last. @param {Row[]} rows @param {Order} order */
function sorted(rows, order) {
  const keyOf = (/** @type {Row} */ row) =>
    row.change ? gainOf(row.change) * (order === 'gain' ? -1 : 1) : Number.MAX_SAFE_INTEGER;
  return order === 'clicks' ? rows : rows.toSorted((one, other) => keyOf(one) - keyOf(other));
}

/**
 * Returns the rows of the report's latest statistics, and a row for the clicks beyond the API's limit.
 *
 * @param {Context} context
 * @param {Dimension} dimension
 * @param {Order} order
 */
function latest(context, dimension, order) {
  const statistics = context.report.statistics ?? context.statistics;
  const others = statistics.by[dimension]?.others ?? 0;
  const ranked = rankedRows({ ...context, statistics }, dimension);
  const isCut = others > 0 || ranked.filter((row) => row.change?.previous).length >= TOP_ALL;
  return {
    statistics,
    rows: sorted(ranked, order).concat(restRows(dimension, others, statistics.by[dimension]?.estimated)),
    hasChanges: ranked.some((row) => row.change),
    lacksChanges: context.report.comparisonFailed && COMPARED.includes(dimension),
    limitNote: isCut ? t.statistics.topOnly(number(ranked.length)) : '',
  };
}

const columnName = (/** @type {Context} */ { choice }, /** @type {Dimension} */ dimension) =>
  choice.orphans && dimension === 'link' ? t.statistics.reasons : t.statistics.of[baseOf(dimension)];

/** @param {Context} context @param {Dimension} dimension @param {Order} order */
async function saveRanking(context, dimension, order) {
  await context.report.complete(dimension);
  if (context.report.failure) {
    toastError(context.report.failure);
    return;
  }
  const { statistics, rows, hasChanges, limitNote } = latest(context, dimension, order);
  const hasLinks = dimension === (context.choice.orphans ? 'expiredLink' : 'link');
  const names = hasLinks
    ? [t.statistics.columns.shortUrl, t.statistics.columns.title]
    : [columnName(context, dimension)];
  saveTable(dimension, statistics, [
    [
      ...names,
      t.statistics.metrics.clicks,
      t.statistics.columns.percent,
      ...(hasChanges ? changeHeadings(statistics) : []),
    ],
    ...rows.map((row) => [
      ...(hasLinks ? [row.shortUrl ? readableUrl(row.shortUrl) : row.name, row.title ?? ''] : [row.name]),
      row.clicks,
      Number(((100 * row.clicks) / Math.max(statistics.clicks, 1)).toFixed(4)),
      ...(hasChanges ? changeColumns(row.change) : []),
    ]),
  ]);
  if (limitNote) {
    toast(limitNote);
  }
}

/** @type {Dimension[]} */
const SOURCE_TABS = ['source', ...RAW_SOURCES];

/** @param {Context} context @param {Dimension} first the dimension that the dialog opens on @param {string} title */
export function showRanking(context, first, title) {
  const { report } = context;
  let dimension = first;
  let order = /** @type {Order} */ ('clicks');
  const search = rankingSearch(context, dimension);
  const hasTabs = SOURCE_TABS.includes(dimension) && !context.isPublic;

  function select(/** @type {Dimension} */ chosen) {
    dimension = chosen;
    change(withTab(context.query, SOURCES, chosen), { replace: true });
    void report.complete(chosen);
  }
  const tab = (/** @type {Dimension} */ each) => html`<button type="button" aria-pressed=${each === dimension}
    @click=${() => select(each)}>${t.statistics.by[baseOf(each)]}</button>`;

  function sort(/** @type {Event} */ { target }) {
    order = /** @type {Order} */ (/** @type {HTMLSelectElement} */ (target).value);
    redraw();
  }
  const orderField = () =>
    html`<select aria-label=${t.statistics.sortBy} @change=${sort}>${Object.entries(t.statistics.orders).map(
      ([value, name]) => html`<option value=${value} .selected=${value === order}>${name}</option>`,
    )}</select>`;
  const comparisonError =
    () => html`<p class="notice warning" role="alert">${icon('warning')}<span>${t.statistics.comparisonFailed}
    <button type="button" class="bare link-like" @click=${() => report.reload()}>${t.common.retry}</button></span></p>`;

  void report.complete(dimension);
  void openDialog(
    hasTabs ? t.statistics.by.source : title,
    (close) => {
      const { statistics, rows, hasChanges, lacksChanges, limitNote } = latest(context, dimension, order);
      const found = inSteadyOrder(context, `${dimension} by ${order}`, '.full-ranking tbody', rows).filter(
        search.matches,
      );
      const leave = (/** @type {Event} */ { target }) =>
        /** @type {Element} */ (target).closest('a, button') && close(null);
      const line = (/** @type {Row} */ row) => html`<tr>
      <th scope="row"><div>${control(context, row, html`${row.picture}${row.label ?? html`<bdi>${row.name}</bdi>`}`)}${row.badge}${row.action}</div></th>
      <td>${clicksText(row)}</td> <td class="soft">${share(row.clicks, statistics.clicks)}</td> ${hasChanges ? changeCells(row.change) : nothing}
    </tr>`;
      return html`<div class="statistics full-ranking">
      <div class="statistics-toolbar">
        <input type="search" aria-label=${t.statistics.search} placeholder=${t.statistics.search} @input=${search.type}>
        ${hasChanges ? orderField() : nothing}
        <button type="button" class="quiet" @click=${() => saveRanking(context, dimension, order)}>${icon('download')} <span class="optional">${t.statistics.downloadCsv}</span></button>
      </div>
      ${hasTabs ? html`<div class="tabs">${SOURCE_TABS.map(tab)}</div>` : nothing}
      ${lacksChanges ? comparisonError() : nothing}
      <div class="scrolled" tabindex="0" role="region" aria-label=${t.statistics.table} aria-busy=${report.isLoading}>
        ${
          report.failure
            ? failed(report.failure, () => report.reload())
            : html`<table>
          <thead><tr>${[
            columnName(context, dimension),
            t.statistics.metrics.clicks,
            t.statistics.columns.percent,
            ...(hasChanges ? [t.statistics.columns.previous, t.statistics.columns.change] : []),
          ].map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
          <tbody @click=${leave} @pointerleave=${redraw}>${repeat(found, ({ key }) => key, line)}</tbody>
        </table>`
        }
      </div>
      <p class="hint" role="status">${t.statistics.rowCount(found.length)} ${report.isLoading ? nothing : limitNote} ${search.error()}</p>
      ${LOCATIONS.includes(dimension) ? geoipAttribution(statistics) : nothing}
    </div>`;
    },
    { isWide: true },
  );
}
