// Compares the clicks on several links, as one line each and as a table.

import { html, nothing } from '../lib/lit-html.js';
import { get, path, Problem } from '../api.js';
import { defaultHost } from '../domains.js';
import { focusOn } from '../focus.js';
import { icon } from '../icons.js';
import { Remote } from '../remote.js';
import { go, link } from '../route.js';
import { shortLinkText } from '../short-link.js';
import { empty, loading } from '../states.js';
import { t } from '../texts.js';
import { firstDay, unfiltered } from './all-time.js';
import { comparedLinks, comparisonUrl, MAX_COMPARED, referenceText } from './compared.js';
import { previousTotal, totalText, trend } from './figures.js';
import { filterChips } from './filters.js';
import { following, keepFilters, restoreFilters } from './following.js';
import { linkPicker } from './link-picker.js';
import { nameOf } from './names.js';
import { chartTable, lineChart, lineOf, pointName, swatch, tooltipRow } from './over-time.js';
import { rangeName } from './period.js';
import { pictureOf } from './pictures.js';
import { intervalOf, selection } from './query.js';
import { Report } from './report.js';
import { linkLabel } from './rows.js';
import { intervalField, keepFocus, optionsMenu, periodFields, resetToolbar } from './toolbar.js';

/**
 * @typedef {import('./compared.js').Reference} Reference
 * @typedef {Reference & {name: string, colour: string, report: Report, details: Remote<import('../types.js').Link>}} Entry
 */

const COLOURS = Array.from({ length: MAX_COMPARED }, (_, index) => `--chart-${index + 1}`);

const words = t.statistics.compare;

/** @type {Entry[]} */
let entries = [];

let query = new URLSearchParams();

/** Starts loading a link. It gets the first free colour, so that the other lines keep theirs. @returns {Entry} */
function createEntry(/** @type {Reference} */ { code, domain }) {
  const colour = COLOURS.find((each) => !entries.some((entry) => entry.colour === each)) ?? '';
  const details = new Remote(() => get(path`links/${code}`, { domain }));
  void details.load();
  return { code, domain, name: shortLinkText(domain ?? defaultHost(), code), colour, report: new Report(), details };
}

/** Keeps the entries of these links, adds the missing ones and stops all others. */
function select(/** @type {Reference[]} */ references) {
  const wanted = references.map(referenceText);
  const isWanted = (/** @type {Entry} */ entry) => wanted.includes(referenceText(entry));
  entries.filter((entry) => !isWanted(entry)).forEach(({ report }) => report.stop());
  entries = entries.filter(isWanted);
  for (const reference of references) {
    if (!entries.some((entry) => referenceText(entry) === referenceText(reference))) {
      entries.push(createEntry(reference));
    }
  }
}

function add(/** @type {Reference} */ reference) {
  go(comparisonUrl([...entries, reference], query));
  if (entries.length === MAX_COMPARED) {
    keepFocus();
  }
}

function chip(/** @type {Entry} */ entry) {
  const remove = () => {
    go(comparisonUrl(entries.filter((each) => each !== entry), query));
    focusOn('#link-picker');
  };
  return html`<li class="chip">${swatch(entry.colour)}<bdi>${entry.name}</bdi>
    <button type="button" class="bare" aria-label=${words.remove(entry.name)} @click=${remove}>${icon('close')}</button></li>`;
}

function chart() {
  const loaded = entries.flatMap(({ name, colour, report: { statistics, failure } }) => (statistics && !failure ? [{ name, colour, statistics }] : []));
  const axis = loaded[0]?.statistics;
  if (!axis) {
    return entries.some(({ report }) => report.isLoading) ? html`<div class="card placeholder">${loading()}</div>` : nothing;
  }
  // After the period has changed, the responses arrive one by one.
  const shown = loaded.filter(({ statistics: { from, to, interval } }) => from === axis.from && to === axis.to && interval === axis.interval);
  const time = rangeName(axis.from, axis.to);
  return html`<div class="card overview">
    ${lineChart(axis, {
      label: words.chart(time),
      inputs: shown.map(({ statistics }) => statistics),
      lines: () => shown.map(({ statistics, colour }) => lineOf(statistics, 'clicks', colour)),
      tooltip: (index) => html`<p><strong class="name">${pointName(axis, index)}</strong></p>
        ${shown.map(({ name, colour, statistics }) => tooltipRow(colour, name, statistics.periods[index]?.clicks ?? 0))}`,
    })}
    <div class="chart-foot"><p class="legend">${t.statistics.metrics.clicks}, ${time}</p>${intervalField(query)}</div>
    <div class="chart-notes">${chartTable(axis, shown.map(({ name, statistics }) => [name, (index) => statistics.periods[index]?.clicks]))}</div>
  </div>`;
}

function cells(/** @type {Report} */ report) {
  const { statistics, before, failure } = report;
  if (failure instanceof Problem && failure.status === 404) {
    return html`<td colspan="4" class="soft">${words.missing}</td>`;
  }
  if (failure) {
    return html`<td colspan="4">${/** @type {Error} */ (failure).message}
      <button type="button" class="bare link-like" @click=${() => report.reload()}>${t.common.retry}</button></td>`;
  }
  if (!statistics) {
    return html`<td colspan="4" class="soft">${t.common.loading}</td>`;
  }
  const previous = previousTotal(statistics, before, 'clicks');
  const source = statistics.by.source?.values[0]?.value;
  return html`<td>${totalText(statistics, 'clicks')}</td> <td>${totalText(statistics, 'visitors')}</td>
    <td>${previous > 0 ? trend(statistics.clicks, previous) : '–'}</td>
    <td>${source === undefined ? '–' : html`<span class="pictured">${pictureOf('source', source)}<bdi>${nameOf('source', source)}</bdi></span>`}</td>`;
}

const table = () => html`<div class="card compared">
  <table aria-label=${words.title}>
    <thead>
      <tr>${[t.statistics.of.link, t.statistics.metrics.clicks, t.statistics.metrics.visitors, words.trend, words.topSource].map(
        (title) => html`<th scope="col">${title}</th>`,
      )}</tr>
    </thead>
    <tbody>
      ${entries.map(
        ({ code, domain, colour, details, report }) => html`<tr>
          <th scope="row"><a class="pictured" href=${link('link', { code, domain, ...following(query) })}
            >${swatch(colour)}${linkLabel(domain, code, details.value?.title ?? null)}</a></th>
          ${cells(report)}
        </tr>`,
      )}
    </tbody>
  </table>
</div>`;

export const comparison = {
  /** @param {URLSearchParams} parameters the URL's parameters */
  show(parameters) {
    if (restoreFilters(parameters, true)) {
      return;
    }
    query = new URLSearchParams(parameters);
    select(comparedLinks(query));
    for (const { code, domain, report } of entries) {
      report.show({ ...selection({ code, ...(domain && { domain }) }, query), interval: intervalOf(query) }, ['source']);
    }
  },

  refresh() {
    entries.forEach(({ report }) => report.refresh());
  },

  render: () => html`<section id="statistics" class="statistics" tabindex="-1" aria-label=${words.title}>
    <div class="statistics-toolbar">
      ${entries.length < MAX_COMPARED ? linkPicker(entries, add) : html`<p class="link-picker soft">${words.limit(MAX_COMPARED)}</p>`}
      ${periodFields(query, () => firstDay(unfiltered({})))}
      <div class="toolbar-actions">${optionsMenu(query)}</div>
    </div>
    ${entries.length > 0 ? html`<ul class="chips" aria-label=${words.links}>${entries.map(chip)}</ul>` : nothing}
    ${filterChips(query)}
    <div class="numbers" aria-busy=${entries.some(({ report }) => report.isLoading)}>
      ${entries.length > 0
        ? html`${chart()} ${table()}`
        : html`<div class="card placeholder">${empty(words.none, html`<p>${words.noneHint(MAX_COMPARED)}</p>`, 'compare')}</div>`}
    </div>
  </section>`,

  leave() {
    select([]);
    resetToolbar();
    keepFilters();
  },
};
