// The statistics panel for a link, a tag, a campaign, a domain or all links, with a chart, breakdowns and filters.

import { html, nothing } from '../lib/lit-html.js';
import { get, path } from '../api/client.js';
import { icon } from '../ui/icons.js';
import { SEPARATOR } from '../ui/menu.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { hasFeature } from '../api/session.js';
import { may } from '../api/permissions.js';
import { empty, failed, loading } from '../ui/states.js';
import { t } from '../texts.js';
import { getInZone } from '../api/zone.js';
import { countedLine, estimateLine, reasonOf } from './accuracy.js';
import { countDates, estimateOfDates, isFindingDates, whenDatesAreKnown } from './all-time.js';
import { breakdowns } from './breakdowns.js';
import { cancelClickLog, chooseClicks, clickLog, forgetClickLog, refreshClickLog } from './clicks.js';
import { forgetResults } from './job-results.js';
import { comparisonUrl } from './compared.js';
import { downloadItems } from './downloads.js';
import { freshness, incompleteNotice, totalFigure } from './figures.js';
import { filterChips } from './filters.js';
import { dropPeriod, keepPeriod, restorePeriod } from './following.js';
import { dimensionsOf, dimensionsOfJob, groupsOf } from './groups.js';
import { isTooLarge, Job } from './job.js';
import { jobOffer } from './job-control.js';
import { countOf, follow, unfollow } from './live.js';
import { noClicks } from './no-clicks.js';
import { overview } from './overview.js';
import { ALL_TIME, FIRST_DAY, hasPeriod } from './period.js';
import { campaignOf, filtersOf, hasFigures, isSameReport, selection, timeAxis } from './query.js';
import { isPointedAt, keepsUp, Refresher } from './refresher.js';
import { Report } from './report.js';
import { shareButton } from './share-dialog.js';
import { subjectOf, subjectText } from './subject.js';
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
 * @typedef {import('./query.js').Choice} Choice
 * @typedef {import('./names.js').Rules} Rules
 */

/** A cluster updates the aggregates of the live total before it stores the clicks that an exact report reads. */
const CLUSTER_DELAY = 10_000;

/** How long the first report waits for the live total. If that arrives later, the report is requested again. */
const TOTAL_TIMEOUT = 300;

/** @type {Choice} */
let choice = {};

let query = new URLSearchParams();
let report = new Report();
let isShown = false;
let isLogBehind = false;

const job = new Job();
const refresher = new Refresher({ reports: () => [report], load, onTick: updateClickLog });

/** The URL's parameters. Unlike `query`, they never have a period that the panel has chosen. */
let requested = query;

/** The last all-time click total that the stream has sent. @type {import('./live.js').Total | null} */
let total = null;

let isStreaming = false;

/** Set while the first report waits for the live total. A click that the report misses then changes that total. */
let totalTimer = 0;

/** Whether the URL's period came from an earlier view. */
let isPeriodRestored = false;

/** The selected link, if any. It provides its rules and imported visits. @type {Remote<Api.Link> | null} */
let link = null;
let linkLoaded = Promise.resolve();

/** The imported visits of several links. @type {Remote<import('./figures.js').Imported> | null} */
let imported = null;

/**
 * Whether the default period gives way to "All time", because it has no clicks.
 *
 * @type {'unknown' | 'checking' | 'yes' | 'no'}
 */
let widening = 'unknown';

function start(/** @type {Choice} */ scope) {
  stop();
  const { code, domain, tag, orphans } = scope;
  choice = scope;
  isShown = true;
  refresher.start();
  link = code ? new Remote(() => get(path('links/{shortCode}', code), { domain })) : null;
  linkLoaded = Promise.resolve(link?.load());
  imported = code || orphans ? null : new Remote(() => get('stats/imported', { domain, tag }));
  void imported?.load();
  if (!orphans) {
    totalTimer = window.setTimeout(stopWaiting, TOTAL_TIMEOUT);
    follow(choice, listen);
  }
}

function stop() {
  unfollow();
  refresher.stop();
  clearTimeout(totalTimer);
  totalTimer = 0;
  resetToolbar();
  job.cancel();
  cancelClickLog();
  report.stop();
  report = new Report();
  isShown = false;
  isLogBehind = false;
  total = null;
  isStreaming = false;
  isPeriodRestored = false;
  link = null;
  imported = null;
  widening = 'unknown';
}

function stopWaiting() {
  clearTimeout(totalTimer);
  totalTimer = 0;
  load();
}

function listen(/** @type {import('./live.js').Total | null} */ now) {
  if (totalTimer) {
    stopWaiting();
  } else if (now && now.total !== total?.total) {
    refresher.markChanged(now.estimate && !report.statistics?.estimate ? CLUSTER_DELAY : 0);
  }
  total = now ?? total;
  isStreaming = now !== null;
  redraw();
}

/** Refreshes the log with the report. New rows wait while the mouse is on a button that deletes a visitor's clicks. */
function updateClickLog(/** @type {boolean} */ isRefreshed) {
  isLogBehind ||= isRefreshed;
  if (isLogBehind && report.statistics && !isPointedAt('.click-log li button')) {
    isLogBehind = false;
    void refreshClickLog();
  }
}

/** Returns the campaign if it is the subject of the report, rather than a filter. */
const campaign = () => subjectOf(choice, query).utmCampaign;

/** Returns the URL's parameters without that campaign. */
const filterQuery = () => new URLSearchParams([...query].filter(([name]) => name !== 'utmCampaign' || !campaign()));

function showReport() {
  const chosen = selection(choice, query);
  chooseClicks(chosen);
  return report.show({ ...chosen, ...timeAxis(query) }, dimensionsOf(groupsOf(choice), query));
}

/** @type {import('./job.js').Task} */
async function count(requests) {
  await countDates(query, requests);
  void showReport();
  await report.count(requests, dimensionsOfJob(groupsOf(choice), query));
}

function load() {
  if (widening === 'yes' && !hasPeriod(query)) {
    query.set('period', ALL_TIME); // The URL stays as it is, because the user has not chosen this period.
  }
  whenDatesAreKnown(query, [{ ...choice, utmCampaign: campaignOf(query) }], async () => {
    if (totalTimer) {
      return;
    }
    const shown = report;
    await showReport();
    if (isPeriodRestored) {
      await dropPeriodBeforeLink();
    }
    if (shown === report && widening === 'unknown') {
      await widenIfEmpty();
    }
  });
}

/** Leaves a period that came from an earlier view, if it ended before the link existed and has no imported clicks. */
async function dropPeriodBeforeLink() {
  await linkLoaded;
  const { statistics, isLoading } = report;
  const isEmpty = statistics?.clicks === 0 && !isLoading;
  if (isPeriodRestored && isEmpty && Date.parse(statistics.to) <= Date.parse(link?.value?.createdAt ?? '')) {
    report.stop();
    report = new Report();
    widening = 'unknown';
    dropPeriod();
  }
}

/** Switches to "All time" if the panel has opened on the default period, and all clicks are older. */
async function widenIfEmpty() {
  const shown = report;
  if (
    !shown.statistics ||
    hasFigures(shown.statistics) ||
    hasPeriod(query) ||
    filtersOf(filterQuery()).length > 0 ||
    choice.orphans
  ) {
    widening = 'no';
    return;
  }
  widening = 'checking';
  const older = { ...selection(choice, query), from: FIRST_DAY, to: shown.statistics.from, interval: 'year' };
  // If this fails, the empty state still offers "All time".
  const hasOlder = await getInZone('stats', older).then(
    ({ clicks }) => clicks > 0,
    () => false,
  );
  if (shown === report) {
    widening = hasOlder ? 'yes' : 'no';
    if (hasOlder && !hasPeriod(query)) {
      report = new Report();
    }
    load();
    redraw();
  }
}

/** Names the selected links on paper. A link is named by the heading, and a further tag by its chip. */
const scopeNames = () => (choice.code ? [] : [subjectText(subjectOf(choice, query))]);

/** @returns {Rules} */
const rulesOf = (/** @type {Api.Link | null} */ saved) => saved && { ...saved, destinations: report.destinations };

function failure() {
  if (isTooLarge(report.failure)) {
    return jobOffer(job, count);
  }
  return failed(report.failure, () => {
    keepFocus();
    report.reload();
  });
}

function content(/** @type {Rules} */ rules) {
  const { statistics } = report;
  if (report.failure) {
    return html`<div class="card">${failure()}</div>`;
  }
  if (!statistics || widening === 'checking' || (link && !link.value && !link.error)) {
    return html`<div class="card placeholder">${loading()}</div>`;
  }
  const audience = query.get('bots');
  const ofLink = { importedVisits: link?.value?.importedVisits ?? 0, exact: !imported?.error };
  const earlier = audience === 'only' ? { importedVisits: 0, exact: true } : (imported?.value ?? ofLink);
  const recorded = total ?? link?.value?.clicks;
  // The server has no all-time total for a filter.
  const hasTotal = recorded && filtersOf(query).length === 0;
  const estimate = statistics.estimate ?? estimateOfDates(query);
  const doubt = total?.estimate && !estimate ? reasonOf(total.estimate) : '';
  const { inactiveClicks } = statistics;
  // The stream does not announce the visits to an inactive link.
  const isLive = isStreaming && keepsUp(report) && inactiveClicks === undefined;
  const status = report.counted ? nothing : freshness(isLive, report.time);
  const allTime = hasTotal ? totalFigure(countOf(recorded, audience), earlier, status, doubt) : nothing;
  const action = { job, task: count };
  return html`<div class="numbers" aria-busy=${report.isLoading || isFindingDates(query)}>
    ${estimateLine([estimate], action) ?? countedLine([report.counted], action)}
    ${incompleteNotice(statistics)}
    ${inactiveClicks ? html`<p class="notice">${icon('info')}<span>${t.statistics.inactiveVisits(inactiveClicks)}</span></p>` : nothing}
    ${
      !hasFigures(statistics)
        ? html`<div class="card">${hasTotal && earlier.importedVisits > 0 ? html`<dl class="figures">${allTime}</dl>` : nothing}
          ${noClicks(choice, filterQuery(), statistics, recorded?.total === 0)}</div>`
        : html`${overview(statistics, report.before, query, intervalField(query), allTime)}
          ${breakdowns(groupsOf(choice), { report, statistics, query, choice, rules, action, isPublic: false })}
          ${clickLog(() => report.reload())}`
    }
  </div>`;
}

/** @returns {import('./toolbar.js').MenuEntry[]} */
function menuItems() {
  const { code, domain = null } = choice;
  const downloads =
    report.statistics && hasFigures(report.statistics) && !isTooLarge(report.failure)
      ? downloadItems(report.statistics, selection(choice, query))
      : [];
  return [
    downloads.length > 0 && SEPARATOR,
    ...downloads,
    downloads.length > 0 && printItem,
    !!code && SEPARATOR,
    !!code && {
      label: t.statistics.compare.withOthers,
      icon: 'compare',
      href: comparisonUrl([{ code, domain }], query),
    },
  ];
}

/** The panel reads its period and filters from the URL, so any view can embed it. */
export const statisticsPanel = {
  /**
   * Loads the statistics if the selection or the URL's parameters have changed.
   *
   * @param {Choice} scope the links to show
   * @param {URLSearchParams} parameters the URL's parameters
   */
  show(scope, parameters) {
    if (!may('read')) {
      return;
    }
    if (restorePeriod(parameters)) {
      isPeriodRestored = true;
      return;
    }
    if (!isShown || JSON.stringify(scope) !== JSON.stringify(choice)) {
      start(scope);
    }
    if (!isSameReport(requested, parameters)) {
      job.cancel();
      isPeriodRestored = false;
    }
    requested = new URLSearchParams(parameters);
    query = new URLSearchParams(parameters);
    load();
  },

  /** Reloads the statistics, unless they are already loading. */
  refresh() {
    link?.refresh();
    refresher.refresh();
  },

  /** Discards all loaded results, because some of their clicks were deleted. */
  forgetClicks() {
    forgetResults();
    forgetClickLog();
    if (isShown) {
      start(choice);
      query = new URLSearchParams(requested);
      load();
    }
  },

  /**
   * @param {Api.Link | null} [saved] the selected link, for a view that can change it
   * @param {unknown} [scopeField] a field at the start of the toolbar that selects the links
   */
  render: (saved = link?.value ?? null, scopeField = nothing) =>
    may('read')
      ? html`<section id="statistics" class="statistics" tabindex="-1" aria-label=${t.statistics.title}>
          <div class="statistics-controls">
            <div class="statistics-toolbar">
              ${scopeField} ${periodFields(query)}
              <div class="toolbar-actions">${shareButton(choice, saved, query)} ${optionsMenu(query, menuItems)}</div>
            </div>
            ${printedSelection(query, scopeNames())} ${filterChips(filterQuery(), choice, rulesOf(saved))}
          </div>
          ${choice.orphans ? html`<p class="notice">${icon('info')} ${t.statistics.orphansHint}</p>` : nothing}
          ${hasFeature('clicks') ? nothing : html`<p class="notice warning">${icon('warning')} ${t.statistics.off}</p>`}
          ${content(rulesOf(saved))}
        </section>`
      : empty(t.common.forbidden, html`<p>${t.limits.read}</p>`, 'lock'),

  leave() {
    stop();
    keepPeriod();
  },
};
