// Loads the statistics of one selection: totals, breakdowns and the chart data of the previous period.

import { EMPTY, Problem } from '../api/client.js';
import { DEFAULT_DOMAIN } from '../api/domains.js';
import { redraw } from '../ui/redraw.js';
import { getInZone } from '../api/zone.js';
import { isTooLarge, unlessTooLarge } from './job.js';
import { keepResult, keptResult } from './job-results.js';
import { COMPARED, hasChanges } from './row-change.js';

/**
 * @typedef {import('../api/client.js').Parameters} Selection
 * @typedef {Api.ClickBreakdown} Breakdown
 * @typedef {import('./query.js').Dimension} Dimension
 * @typedef {Api.Statistics} Statistics
 * @typedef {import('./query.js').Value} Value
 * @typedef {(parameters: Selection) => Promise<Statistics>} Request
 */

/** The number of values requested for each dimension. It is enough for every country on the map. */
const TOP = 250;

/** The API's maximum, which is requested once the user opens or downloads a list that has more values. */
const TOP_ALL = 1_000;

/** The maximum number of domains whose unknown paths are listed. Each domain takes one request. */
const MAX_DOMAINS = 10;

/** @type {Api.Destinations} */
const NO_DESTINATIONS = { rules: [], defaults: [] };

const withoutTags = (/** @type {Dimension[]} */ by) => by.filter((dimension) => dimension !== 'tag');

export class Report {
  /** The last response, which is kept during a reload. @type {Statistics | null} */
  statistics = null;

  /** The points of the previous period. Empty if it had no clicks. @type {import('./query.js').Point[]} */
  before = [];

  /** The same report with the change of each row, which loads after the report is shown. @type {Statistics | null} */
  compared = null;

  /** The clicks without a rule ID, by the position of their rule. @type {Value[]} */
  unrecorded = [];

  /** The URLs of the link's earlier rules, and the clicks of each default destination that it had. */
  destinations = NO_DESTINATIONS;

  /** Whether the breakdown by tag is missing, because it needs a job. */
  tagsNeedJob = false;

  /** A job's result, which is shown until the selection changes. @type {import('./job-results.js').Result<Statistics> | null} */
  counted = null;

  /** @type {unknown} */
  failure = null;

  isLoading = false;

  /** @type {Selection} */
  #selection = {};

  /** @type {Dimension[]} */
  #dimensions = [];

  #isRefused = false;
  #top = TOP;
  #loading = Promise.resolve();
  #comparing = Promise.resolve();
  #controller = new AbortController();
  #retryTimer = 0;
  #send;

  /** @param {(parameters: Selection, signal: AbortSignal) => Promise<Statistics>} [send] requests statistics */
  constructor(send = (parameters, signal) => getInZone('stats', parameters, signal)) {
    this.#send = send;
  }

  /**
   * Loads the statistics, unless they have already been requested.
   *
   * @param {Selection} selection
   * @param {Dimension[]} dimensions
   */
  async show(selection, dimensions) {
    const isSame = JSON.stringify(selection) === JSON.stringify(this.#selection);
    if (!isSame || dimensions.some((dimension) => !this.#dimensions.includes(dimension))) {
      this.#selection = selection;
      this.#dimensions = dimensions;
      if (!isSame) {
        const kept = keptResult('statistics', selection);
        this.counted = withoutTags(dimensions).every((each) => kept?.value.by[each]) ? kept : null;
        this.tagsNeedJob = false;
        this.compared = null;
      }
      this.#loading = this.#load({ isExtension: isSame });
    }
    await this.#loaded();
  }

  /**
   * Counts the selection in a job.
   *
   * @param {import('./job.js').Requests} requests
   * @param {Dimension[]} dimensions all that the user can open afterwards
   */
  async count(requests, dimensions) {
    const selection = this.#selection;
    const statistics = await requests.statistics({
      ...selection,
      top: TOP_ALL,
      by: dimensions.join(','),
      compare: true,
    });
    const result = keepResult('statistics', selection, statistics);
    if (JSON.stringify(selection) === JSON.stringify(this.#selection)) {
      this.counted = result;
      this.reload();
      await this.#loaded();
    }
  }

  /** Loads as many values of a breakdown as the API provides. */
  async complete(/** @type {Dimension} */ dimension) {
    await this.#loaded();
    if (this.#top < TOP_ALL && this.statistics?.by[dimension]?.others) {
      this.#top = TOP_ALL;
      this.#loading = this.#load({ isExtension: true });
      await this.#loaded();
    }
  }

  /** Waits until the rows have their changes, or these have failed to load. */
  async changesLoaded() {
    await this.#loaded();
    await this.#comparing;
  }

  /** Waits for the running request, and for any that replaces it. */
  async #loaded() {
    let awaited;
    while (awaited !== this.#loading) {
      awaited = this.#loading;
      await awaited;
    }
  }

  reload() {
    this.#loading = this.#load();
  }

  /** Reloads in the background, unless a request is running or the report takes a job. A temporary failure keeps the old numbers. */
  refresh() {
    if (!this.isLoading && !this.counted && !this.#isRefused && 'from' in this.#selection) {
      void this.#load({ isRefresh: !this.failure });
    }
  }

  stop() {
    this.#controller.abort();
    clearTimeout(this.#retryTimer);
  }

  /**
   * @param {object} [how]
   * @param {boolean} [how.isRefresh] repeats the query in the background
   * @param {boolean} [how.isExtension] only adds a breakdown or rows, so the previous period need not be loaded again
   */
  async #load({ isRefresh = false, isExtension = false } = {}) {
    this.stop();
    this.#controller = new AbortController();
    const { signal } = this.#controller;
    const selection = { ...this.#selection, top: this.#top };
    /** @type {Request} */
    const request = (parameters) => this.#send({ ...selection, ...parameters }, signal);
    const keepsPrevious = (isRefresh || isExtension) && !this.isLoading && this.before.length > 0;
    this.isLoading = !isRefresh;
    redraw();
    try {
      const by = this.tagsNeedJob ? withoutTags(this.#dimensions) : this.#dimensions;
      const statistics = structuredClone(this.counted?.value) ?? (await loadBreakdowns(request, by));
      const unrecorded = await loadPositions(request, statistics, 'target' in selection);
      const isSame = isRefresh && JSON.stringify(statistics.by.rule) === JSON.stringify(this.statistics?.by.rule);
      const destinations = isSame ? this.destinations : await loadDestinations(this.#selection, statistics, signal);
      if (statistics.by.path) {
        statistics.by.path = await loadPathsByDomain(request, statistics.by.path, statistics.by.link);
      }
      signal.throwIfAborted();
      if (!keepsPrevious || statistics.previous.from !== this.statistics?.previous.from) {
        this.before = [];
        void this.#loadPrevious(request, statistics);
      }
      this.#comparing = this.#loadChanges(request, statistics);
      this.statistics = statistics;
      this.unrecorded = unrecorded;
      this.destinations = destinations;
      this.tagsNeedJob = this.#dimensions.includes('tag') && !statistics.by.tag;
      this.#isRefused = false;
      this.failure = null;
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      this.#isRefused = isTooLarge(error);
      if (!isRefresh || (error instanceof Problem && error.status === 404)) {
        this.#fail(error);
      }
    }
    this.isLoading = false;
    redraw();
  }

  /** Shows an error. If the server is busy, the request is repeated after the delay in its Retry-After header. */
  #fail(/** @type {unknown} */ error) {
    this.failure = error;
    if (error instanceof Problem && error.retryAfter > 0) {
      this.#retryTimer = window.setTimeout(() => this.reload(), error.retryAfter * 1000);
    }
  }

  /** The earlier changes of the same selection stay until the new ones arrive. @param {Request} request @param {Statistics} statistics */
  async #loadChanges(request, statistics) {
    const by = COMPARED.filter((dimension) => statistics.by[dimension]);
    const rowsOf = (/** @type {Statistics | null} */ report) =>
      JSON.stringify([
        report?.comparison?.previous.clicks,
        by.map((each) => report?.by[each]?.values.map(({ clicks }) => clicks)),
      ]);
    if (this.counted || !hasChanges(statistics) || by.length === 0) {
      this.compared = this.counted ? statistics : null;
    } else if (rowsOf(statistics) !== rowsOf(this.compared)) {
      try {
        this.compared = await request({ by: by.join(','), compare: true });
        redraw();
      } catch {
        // The rows show no change, as for any earlier count that is unknown. The next refresh tries again.
      }
    }
  }

  /** @param {Request} request @param {Statistics} statistics */
  async #loadPrevious(request, { estimate, previous: { from, to, clicks } }) {
    if (clicks > 0) {
      try {
        const previous = await request({ from, to });
        // An exact report shows no estimated line that contradicts its total.
        this.before = previous.estimate && !estimate && previous.clicks !== clicks ? [] : previous.periods;
        redraw();
      } catch {
        // The chart omits the line of the previous period. The change in the totals is still shown.
      }
    }
  }
}

/**
 * Loads the statistics with their breakdowns. A cluster cannot count every selection by tag, so after a 501 the other
 * breakdowns are requested without the tags.
 *
 * @param {Request} request
 * @param {Dimension[]} by
 */
async function loadBreakdowns(request, by) {
  const withTags = by.includes('tag') ? await unlessTooLarge(request({ by: by.join(',') })) : null;
  return withTags ?? request({ by: withoutTags(by).join(',') });
}

/**
 * Loads the rule positions of the clicks that have no rule ID, such as those recorded by an earlier version.
 *
 * @param {Request} request
 * @param {Statistics} statistics
 * @param {boolean} isFiltered whether the clicks are filtered by position
 * @returns {Promise<Value[]>} empty if there are no such clicks, or if no click matched a rule
 */
async function loadPositions(request, { by }, isFiltered) {
  const hasPositions = isFiltered || by.target?.values.some(({ value }) => value !== '0');
  const isNeeded = hasPositions && by.rule?.values.some(({ value }) => !value);
  return isNeeded ? ((await request({ rule: EMPTY, by: 'target' })).by.target?.values ?? []) : [];
}

/**
 * Loads the destinations of a link that has clicks on rules.
 *
 * @param {Selection} selection
 * @param {Statistics} statistics
 * @param {AbortSignal} signal
 */
async function loadDestinations(selection, { by }, signal) {
  const hasRules = by.rule?.values.some(({ value }) => 'rule' in selection || (value && value !== 'default'));
  const query = /** @type {Selection} */ ({ ...selection, interval: null });
  return selection['code'] && hasRules ? getInZone('stats/destinations', query, signal) : NO_DESTINATIONS;
}

/**
 * Adds the domain to each unknown path. The API's breakdown by path combines all domains.
 *
 * @param {Request} request
 * @param {Breakdown} paths
 * @param {Breakdown | undefined} reasons why visits matched no link, by domain
 * @returns {Promise<Breakdown>}
 */
async function loadPathsByDomain(request, paths, reasons) {
  const domains = (reasons?.values ?? []).filter(({ value }) => value === 'unknown').map(({ domain = null }) => domain);
  const lists = await Promise.all(
    domains.slice(0, MAX_DOMAINS).map(async (domain) => {
      const own =
        domains.length === 1 ? paths : (await request({ domain: domain ?? DEFAULT_DOMAIN, by: 'path' })).by.path;
      return (own?.values ?? []).map((value) => ({ ...value, domain }));
    }),
  );
  const values = lists.flat().filter(({ value }) => value);
  const sum = (/** @type {Value[]} */ rows) => rows.reduce((all, { value, clicks }) => all + (value ? clicks : 0), 0);
  return { values, others: Math.max(0, sum(paths.values) + paths.others - sum(values)) };
}
