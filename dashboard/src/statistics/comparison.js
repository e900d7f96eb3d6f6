// Compares the clicks on several links, tags, campaigns or domains, as one line each and as a table.

import { html, nothing } from '../lib/lit-html.js';
import { get, path, Problem } from '../api/client.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { SEPARATOR } from '../ui/menu.js';
import { Remote } from '../api/remote.js';
import { change, go, link, selectedDomain } from '../route.js';
import { empty, loading } from '../ui/states.js';
import { t } from '../texts.js';
import { countedLine, estimateLine } from './accuracy.js';
import { countDates, estimateOfDates, isFindingDates, whenDatesAreKnown } from './all-time.js';
import { isDistinct } from './choices.js';
import { comparedItems, comparisonUrl, MAX_COMPARED, parametersOf, referenceText } from './compared.js';
import { saveTable } from './downloads.js';
import { incompleteNotice, totalText, trend } from './figures.js';
import { filterChips } from './filters.js';
import { following, keepPeriod, restorePeriod } from './following.js';
import { isTooLarge, Job } from './job.js';
import { jobOffer } from './job-control.js';
import { nameOf } from './names.js';
import { chartTable, lineChart, lineOf, pointName, swatch, tooltipRow } from './over-time.js';
import { rangeName } from './period.js';
import { createPicker } from './picker.js';
import { pictureOf } from './pictures.js';
import { isSameReport, selection, timeAxis } from './query.js';
import { Refresher } from './refresher.js';
import { Report } from './report.js';
import { kindOf, subjectLabel, subjectName } from './subject.js';
import {
  intervalField,
  keepFocus,
  optionsMenu,
  periodFields,
  printedSelection,
  printItem,
  resetToolbar,
} from './toolbar.js';

/**
 * @typedef {import('./compared.js').Reference} Reference
 * @typedef {Reference & {colour: string, report: Report, details: Remote<Api.Link> | null}} Entry
 */

const COLOURS = Array.from({ length: MAX_COMPARED }, (_, index) => `--chart-${index + 1}`);

const words = t.statistics.compare;

/** @type {Entry[]} */
let entries = [];

let query = new URLSearchParams();
let isShown = false;

const job = new Job();

/** Creates an entry. It gets the first free colour, so that the other lines keep theirs. @returns {Entry} */
function createEntry(/** @type {Reference} */ reference) {
  const { code, domain } = reference;
  const colour = COLOURS.find((each) => !entries.some((entry) => entry.colour === each)) ?? '';
  const details = code ? new Remote(() => get(path('links/{shortCode}', code), { domain })) : null;
  void details?.load();
  return { ...reference, colour, report: new Report({ compares: false }), details };
}

/** Returns a link's title, or the name of another subject. If two names are equal, it adds what tells them apart. */
function nameOfEntry(/** @type {Entry} */ entry) {
  const plain = (/** @type {Entry} */ each) => each.details?.value?.title || subjectName(each);
  const isUnique = entries.every((other) => other === entry || plain(other) !== plain(entry));
  const detail = kindOf(entry) || subjectName(entry);
  return isUnique || detail === plain(entry) ? plain(entry) : `${plain(entry)} (${detail})`;
}

const isCompared = (/** @type {Reference} */ reference) =>
  entries.some((entry) => referenceText(entry) === referenceText(reference));

/** Keeps the entries of these references, adds the missing ones and stops all others. */
function select(/** @type {Reference[]} */ references) {
  const wanted = references.map(referenceText);
  const isWanted = (/** @type {Entry} */ entry) => wanted.includes(referenceText(entry));
  entries.filter((entry) => !isWanted(entry)).forEach(({ report }) => report.stop());
  entries = entries.filter(isWanted);
  for (const reference of references) {
    if (!isCompared(reference)) {
      entries.push(createEntry(reference));
    }
  }
}

const picker = createPicker({
  id: 'picker',
  label: words.addSubject,
  isOffered: (subject) => isDistinct(subject) && !isCompared(subject),
  pick(subject) {
    go(comparisonUrl([...entries, subject], query));
    if (entries.length === MAX_COMPARED) {
      keepFocus();
    }
  },
});

function chip(/** @type {Entry} */ entry) {
  const name = nameOfEntry(entry);
  const remove = () => {
    go(
      comparisonUrl(
        entries.filter((each) => each !== entry),
        query,
      ),
    );
    focusOn('#picker');
  };
  return html`<li class="chip">${swatch(entry.colour)}<bdi>${name}</bdi>
    <button type="button" class="bare" aria-label=${words.remove(name)} @click=${remove}>${icon('close')}</button></li>`;
}

const loadedEntries = () =>
  entries.flatMap((entry) => {
    const { statistics, failure } = entry.report;
    return statistics && !failure ? [{ ...entry, name: nameOfEntry(entry), statistics }] : [];
  });

const HOUR_MILLIS = 3_600_000;

/** A cluster's aggregates move a border to the next UTC hour, but the clicks of a single link do not. */
const isSameBorder = (/** @type {string} */ one, /** @type {string} */ other) =>
  Math.abs(Date.parse(one) - Date.parse(other)) < HOUR_MILLIS;

function chart() {
  const loaded = loadedEntries();
  const axis = loaded[0]?.statistics;
  if (!axis) {
    return entries.some(({ report }) => !report.failure)
      ? html`<div class="card placeholder">${loading()}</div>`
      : nothing;
  }
  // After the period has changed, the responses arrive one by one.
  const shown = loaded.filter(
    ({ statistics: { from, to, interval } }) =>
      isSameBorder(from, axis.from) && isSameBorder(to, axis.to) && interval === axis.interval,
  );
  const time = rangeName(axis.from, axis.to);
  return html`<div class="card overview">
    ${lineChart(axis, {
      label: words.chart(time),
      inputs: shown.flatMap(({ name, statistics }) => [name, statistics]),
      lines: () => shown.map(({ statistics, colour }) => lineOf(statistics, 'clicks', colour)),
      tooltip: (index) => html`<p><strong class="name">${pointName(axis, index)}</strong></p>
        ${shown.map(({ name, colour, statistics }) => tooltipRow(colour, name, statistics.periods[index]?.clicks ?? 0))}`,
    })}
    <div class="chart-foot"><p class="legend">${t.statistics.metrics.clicks}, ${time}</p>${intervalField(query)}</div>
    <div class="chart-notes">${chartTable(
      axis,
      shown.map(({ name, statistics }) => [name, (index) => statistics.periods[index]?.clicks]),
    )}</div>
  </div>`;
}

function cells(/** @type {Entry} */ { report, colour }) {
  const { statistics, failure } = report;
  if (failure instanceof Problem && [404, 501].includes(failure.status)) {
    return html`<td colspan="4" class="soft">${failure.status === 404 ? words.missing : t.statistics.job.notCounted}</td>`;
  }
  if (failure) {
    return html`<td colspan="4">${/** @type {Error} */ (failure).message}
      <button type="button" class="bare link-like" @click=${() => report.reload()}>${t.common.retry}</button></td>`;
  }
  if (!statistics) {
    return html`<td colspan="4" class="soft">${t.common.loading}</td>`;
  }
  const badge = trend(statistics, 'clicks', `trend${colour}`);
  const source = statistics.by.source?.values.find(({ clicks }) => clicks > 0)?.value;
  return html`<td>${totalText(statistics, 'clicks')}</td> <td>${totalText(statistics, 'visitors')}</td>
    <td>${badge === nothing ? '–' : badge}</td>
    <td>${source === undefined ? '–' : html`<span class="pictured">${pictureOf('source', source)}<bdi>${nameOf('source', source)}</bdi></span>`}</td>`;
}

const table = () => html`<div class="card compared">
  <table aria-label=${words.title}>
    <thead>
      <tr>${[words.name, t.statistics.metrics.clicks, t.statistics.metrics.visitors, words.trend, words.topSource].map(
        (title) => html`<th scope="col">${title}</th>`,
      )}</tr>
    </thead>
    <tbody>
      ${entries.map(
        (entry) => html`<tr>
          <th scope="row"><a class="pictured" href=${link(entry.code ? 'link' : 'statistics', { ...following(query), ...parametersOf(entry) })}
            >${swatch(entry.colour)}${subjectLabel({ ...entry, link: entry.details?.value ?? null })}</a></th>
          ${cells(entry)}
        </tr>`,
      )}
    </tbody>
  </table>
</div>`;

/** @returns {import('./toolbar.js').MenuEntry[]} */
function menuItems() {
  const loaded = loadedEntries();
  const period = loaded[0]?.statistics;
  if (!period || entries.some(({ report }) => report.isLoading)) {
    return [];
  }
  const rows = [
    [words.name, t.statistics.metrics.clicks, t.statistics.metrics.visitors],
    ...loaded.map(({ name, statistics }) => [name, statistics.clicks, statistics.uniqueVisitors]),
  ];
  return [
    SEPARATOR,
    { label: t.statistics.downloadCsv, icon: 'download', run: () => saveTable('comparison', period, rows) },
    printItem,
  ];
}

/** Selects the clicks of an entry. A tag or campaign counts only those on the selected domain. */
const clicksOf = (/** @type {Reference} */ entry) => ({
  domain: entry.code ? '' : selectedDomain(),
  ...parametersOf(entry),
});

const load = () =>
  Promise.all(
    entries.map((entry) =>
      entry.report.show({ ...selection({}, query), ...clicksOf(entry), ...timeAxis(query) }, ['source']),
    ),
  );

const loadPeriod = () => whenDatesAreKnown(query, entries.map(clicksOf), load);

const refresher = new Refresher({ reports: () => entries.map(({ report }) => report), load: loadPeriod });

const isRefused = (/** @type {Report} */ report) => isTooLarge(report.failure);

/** Counts reports in turn, because a server runs one job at a time. @returns {import('./job.js').Task} */
const counting = (/** @type {(report: Report) => unknown} */ isWanted) => async (requests) => {
  await countDates(query, requests);
  await load();
  for (const { report } of entries) {
    if (isRefused(report) || isWanted(report)) {
      await report.count(requests, ['source']);
    }
  }
};

/** Renders one control for the jobs of all entries. */
function accuracy() {
  const reports = entries.map(({ report }) => report);
  const estimates = [...loadedEntries().map(({ statistics }) => statistics.estimate), estimateOfDates(query)];
  if (reports.some(isRefused)) {
    return html`${estimateLine(estimates)}<div class="card">${jobOffer(job, counting(isRefused))}</div>`;
  }
  return (
    estimateLine(estimates, { job, task: counting(({ statistics }) => statistics?.estimate) }) ??
    countedLine(
      reports.map(({ counted }) => counted),
      { job, task: counting(({ counted }) => counted) },
    )
  );
}

export const comparison = {
  /** @param {URLSearchParams} parameters the URL's parameters */
  show(parameters) {
    if (restorePeriod(parameters)) {
      return;
    }
    const references = comparedItems(parameters);
    if (parameters.has('utmCampaign') && references.some(({ utmCampaign }) => utmCampaign)) {
      change({ utmCampaign: null }, { replace: true }); // The filter would hide every other campaign.
      return;
    }
    if (!isShown && references.length < 2) {
      focusOn('#picker');
    }
    if (!isSameReport(query, parameters)) {
      job.cancel();
    }
    isShown = true;
    query = new URLSearchParams(parameters);
    select(references);
    refresher.start();
    loadPeriod();
  },

  refresh: () => refresher.refresh(),

  render: () => html`<section id="statistics" class="statistics" tabindex="-1" aria-label=${words.title}>
    <div class="statistics-toolbar">
      ${entries.length < MAX_COMPARED ? picker() : html`<p class="subject-picker soft">${words.limit(MAX_COMPARED)}</p>`}
      ${periodFields(query)}
      <div class="toolbar-actions">${optionsMenu(query, menuItems)}</div>
    </div>
    ${printedSelection(query)}
    ${entries.length > 0 ? html`<ul class="chips" aria-label=${words.links}>${entries.map(chip)}</ul>` : nothing}
    ${filterChips(query)}
    <div class="numbers" aria-busy=${isFindingDates(query) || entries.some(({ report }) => report.isLoading)}>
      ${accuracy()} ${incompleteNotice(...entries.map(({ report }) => report.statistics))}
      ${
        entries.length > 0
          ? html`${chart()} ${table()}`
          : html`<div class="card placeholder">${empty(words.none, nothing, 'compare')}</div>`
      }
    </div>
  </section>`,

  leave() {
    isShown = false;
    refresher.stop();
    job.cancel();
    select([]);
    resetToolbar();
    keepPeriod();
  },
};
