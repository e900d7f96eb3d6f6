// A complete ranking, as a searchable table and as a CSV file. Both have the rows and numbers of its card.

import { html, nothing } from '../lib/lit-html.js';
import { openDialog } from '../ui/dialogs.js';
import { number } from '../ui/format.js';
import { share } from './percent.js';
import { icon } from '../ui/icons.js';
import { failed } from '../ui/states.js';
import { change } from '../route.js';
import { t } from '../texts.js';
import { toast, toastError } from '../ui/toasts.js';
import { geoipAttribution } from './attribution.js';
import { saveTable } from './downloads.js';
import { LOCATIONS, RAW_SOURCES, SOURCES, withTab } from './groups.js';
import { baseOf } from './query.js';
import { clicksText, control, destinationRows, restRows, rowsOf } from './rows.js';
import { rankingSearch } from './ranking-search.js';
import { changeCell, changeColumns, changeHeadings, changeOf } from './row-change.js';
import { readableUrl } from '../urls/international.js';

/**
 * @typedef {import('./breakdowns.js').Context} Context
 * @typedef {import('./query.js').Dimension} Dimension
 * @typedef {import('./rows.js').Row} Row
 */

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
    .map((each) => ({ ...each, isEstimated, change: changeOf(context.report.compared, dimension, each.key) }))
    .sort((one, other) => Number(!other.isRemainder) - Number(!one.isRemainder) || other.clicks - one.clicks);
}

/**
 * Returns the rows of the report's latest statistics, and a row for the clicks beyond the API's limit.
 *
 * @param {Context} context
 * @param {Dimension} dimension
 */
function latest(context, dimension) {
  const statistics = context.report.statistics ?? context.statistics;
  const others = statistics.by[dimension]?.others ?? 0;
  const ranked = rankedRows({ ...context, statistics }, dimension);
  return {
    statistics,
    rows: ranked.concat(restRows(dimension, others, statistics.by[dimension]?.estimated)),
    hasChanges: ranked.some((row) => row.change),
    limitNote: others > 0 ? t.statistics.topOnly(number(ranked.length)) : '',
  };
}

const columnName = (/** @type {Context} */ { choice }, /** @type {Dimension} */ dimension) =>
  choice.orphans && dimension === 'link' ? t.statistics.reasons : t.statistics.of[baseOf(dimension)];

/** @param {Context} context @param {Dimension} dimension */
async function saveRanking(context, dimension) {
  await context.report.complete(dimension);
  await context.report.changesLoaded();
  if (context.report.failure) {
    toastError(context.report.failure);
    return;
  }
  const { statistics, rows, hasChanges, limitNote } = latest(context, dimension);
  const hasLinks = dimension === (context.choice.orphans ? 'expiredLink' : 'link');
  const names = hasLinks
    ? [t.statistics.columns.shortUrl, t.statistics.columns.title]
    : [columnName(context, dimension)];
  saveTable(dimension, statistics, [
    [
      ...names,
      t.statistics.metrics.clicks,
      t.statistics.columns.percent,
      ...(hasChanges ? changeHeadings(context.report.compared) : []),
    ],
    ...rows.map((row) => [
      ...(hasLinks ? [row.shortUrl ? readableUrl(row.shortUrl) : row.name, row.title ?? ''] : [row.name]),
      row.clicks,
      Number(((100 * row.clicks) / statistics.clicks).toFixed(4)),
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
  const search = rankingSearch(context, dimension);
  const hasTabs = SOURCE_TABS.includes(dimension) && !context.isPublic;

  function select(/** @type {Dimension} */ chosen) {
    dimension = chosen;
    change(withTab(context.query, SOURCES, chosen), { replace: true });
    void report.complete(chosen);
  }
  const tab = (/** @type {Dimension} */ each) => html`<button type="button" aria-pressed=${each === dimension}
    @click=${() => select(each)}>${t.statistics.by[baseOf(each)]}</button>`;

  void report.complete(dimension);
  void openDialog(
    hasTabs ? t.statistics.by.source : title,
    (close) => {
      const { statistics, rows, hasChanges, limitNote } = latest(context, dimension);
      const found = rows.filter(search.matches);
      const leave = (/** @type {Event} */ { target }) =>
        /** @type {Element} */ (target).closest('a, button') && close(null);
      const line = (/** @type {Row} */ row) => html`<tr>
      <th scope="row"><div>${control(context, row, html`${row.picture}${row.label ?? html`<bdi>${row.name}</bdi>`}`)}${row.action}</div></th>
      <td>${clicksText(row)}</td> <td class="soft">${share(row.clicks, statistics.clicks)}</td> ${hasChanges ? changeCell(row.change) : nothing}
    </tr>`;
      return html`<div class="statistics full-ranking">
      <div class="statistics-toolbar">
        <input type="search" aria-label=${t.statistics.search} placeholder=${t.statistics.search} @input=${search.type}>
        <button type="button" class="quiet" @click=${() => saveRanking(context, dimension)}>${icon('download')} ${t.statistics.downloadCsv}</button>
      </div>
      ${hasTabs ? html`<div class="tabs">${SOURCE_TABS.map(tab)}</div>` : nothing}
      <div class="scrolled" tabindex="0" role="region" aria-label=${t.statistics.table} aria-busy=${report.isLoading}>
        ${
          report.failure
            ? failed(report.failure, () => report.reload())
            : html`<table>
          <thead><tr>${[
            columnName(context, dimension),
            t.statistics.metrics.clicks,
            t.statistics.columns.percent,
            ...(hasChanges ? [t.statistics.columns.change] : []),
          ].map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
          <tbody @click=${leave}>${found.map(line)}</tbody>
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
