// Loads the statistics of one selection: totals, breakdowns and the chart data of the previous period.

import { EMPTY, Problem } from '../api/client.js';
import { DEFAULT_DOMAIN } from '../api/domains.js';
import { redraw } from '../ui/redraw.js';
import { getInZone } from '../api/zone.js';
import { isTooLarge, unlessTooLarge } from './job.js';
import { keepResult, keptResult } from './job-results.js';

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
export const TOP_ALL = 1_000;

/** The maximum number of domains whose unknown paths are listed. Each domain takes one request. */
const MAX_DOMAINS = 10;

/** @type {Api.Destinations} */
const NO_DESTINATIONS = { rules: [], defaults: [] };

const withoutTags = (/** @type {Dimension[]} */ by) => by.filter((dimension) => dimension !== 'tag');

/**
 * Returns the API's parameters. A selection has its dates, and also the name of a period that the server must know.
 *
 * @param {Selection} selection
 * @param {Selection} parameters replace the selection's parameters
 * @returns {Selection}
 */
const queryOf = (selection, parameters) => ({
  ...selection,
  ...(selection['period'] && !parameters['from'] ? { from: null, to: null } : { period: null }),
  ...parameters,
});

export class Report {
  /** The last response, which is kept during a reload. @type {Statistics | null} */
  statistics = null;

  /** The points of the previous period. Empty if it had no clicks. @type {import('./query.js').Point[]} */
  before = [];

  /** Whether the rows lack their changes, because the server could count the report only without them. */
  comparisonFailed = false;

  /** The keys of each list's rows as they were last shown. Only a refresh keeps them. @type {Map<string, string[]>} */
  orders = new Map();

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

  /** Whether the user waits for a request. */
  isLoading = false;

  /** Whether a request is running, even in the background. */
  isBusy = false;

  /** Whether the last request has failed, even in the background. */
  hasFailed = false;

  /** When the last request started, as `performance.now()`. */
  requestedAt = 0;

  /** The time of day at which the statistics were requested, as `Date.now()`. */
  time = 0;

  #lastDuration = 0;

  /** @type {Selection} */
  #selection = {};

  /** @type {Dimension[]} */
  #dimensions = [];

  #isRefused = false;
  #top = TOP;
  #loading = Promise.resolve();
  #controller = new AbortController();
  #retryTimer = 0;
  #send;
  #compares;

  /**
   * @param {object} [how]
   * @param {(parameters: Selection, signal: AbortSignal) => Promise<Statistics>} [how.send] requests statistics
   * @param {boolean} [how.compares] whether the rows need their changes
   */
  constructor({ send = (parameters, signal) => getInZone('stats', parameters, signal), compares = true } = {}) {
    this.#send = send;
    this.#compares = compares;
  }

  /** The milliseconds that the last request took, or that the running one has taken if that is more. */
  get duration() {
    return Math.max(this.#lastDuration, this.isBusy ? performance.now() - this.requestedAt : 0);
  }

  /** Whether the report has been requested, and needs no job. */
  get isRefreshable() {
    return !this.counted && !this.#isRefused && 'from' in this.#selection;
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
    const statistics = await requests.statistics(
      queryOf(selection, { top: TOP_ALL, by: dimensions.join(','), compare: true }),
    );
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
    const { values = [], others = 0 } = this.statistics?.by[dimension] ?? {};
    // A list without others can still lack values of the previous period.
    if (this.#top < TOP_ALL && (others > 0 || values.length >= TOP)) {
      this.#top = TOP_ALL;
      this.#loading = this.#load({ isExtension: true });
      await this.#loaded();
    }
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

  /** Reloads in the background. A temporary failure keeps the old numbers. */
  refresh() {
    void this.#load({ isRefresh: !this.failure });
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
    const request = (parameters) => this.#send(queryOf(selection, parameters), signal);
    const keepsPrevious = (isRefresh || isExtension) && !this.isLoading && this.before.length > 0;
    const time = Date.now();
    this.isLoading = !isRefresh;
    this.isBusy = true;
    this.requestedAt = performance.now();
    redraw();
    try {
      const by = this.tagsNeedJob ? withoutTags(this.#dimensions) : this.#dimensions;
      const kept = structuredClone(this.counted?.value);
      const compared = kept ?? (this.#compares ? await loadCompared(request, by) : null);
      const statistics = compared ?? (await loadBreakdowns(request, by));
      const unrecorded = await loadPositions(request, statistics, 'target' in selection);
      const isSame = isRefresh && JSON.stringify(statistics.by.rule) === JSON.stringify(this.statistics?.by.rule);
      const destinations = isSame ? this.destinations : await loadDestinations(this.#selection, statistics, signal);
      if (statistics.by.path) {
        statistics.by.path = await loadPathsByDomain(request, statistics.by.path, statistics.by.link);
      }
      signal.throwIfAborted();
      if (!keepsPrevious || JSON.stringify(statistics.previous) !== JSON.stringify(this.statistics?.previous)) {
        this.before = [];
        void this.#loadPrevious(request, statistics);
      }
      if (!isRefresh) {
        this.orders.clear();
      }
      this.statistics = statistics;
      this.time = time;
      this.comparisonFailed = this.#compares && !compared;
      this.unrecorded = unrecorded;
      this.destinations = destinations;
      this.tagsNeedJob = this.#dimensions.includes('tag') && !statistics.by.tag;
      this.#isRefused = false;
      this.hasFailed = false;
      this.failure = null;
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      this.#isRefused = isTooLarge(error);
      this.hasFailed = true;
      if (!isRefresh || (error instanceof Problem && error.status === 404)) {
        this.#fail(error);
      }
    }
    this.#lastDuration = performance.now() - this.requestedAt;
    this.isLoading = false;
    this.isBusy = false;
    redraw();
  }

  /** Shows an error. If the server is busy, the request is repeated after the delay in its Retry-After header. */
  #fail(/** @type {unknown} */ error) {
    this.failure = error;
    if (error instanceof Problem && error.retryAfter > 0) {
      this.#retryTimer = window.setTimeout(() => this.reload(), error.retryAfter * 1000);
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
 * Loads the rows with their changes in one request, so that both cover the same time.
 *
 * @param {Request} request
 * @param {Dimension[]} by
 * @returns {Promise<Statistics | null>} null if the server could not count that much
 */
async function loadCompared(request, by) {
  try {
    return await loadBreakdowns((query) => request({ ...query, compare: true }), by);
  } catch (error) {
    if (error instanceof Problem && (error.status >= 500 || error.status === 422) && !(error.retryAfter > 0)) {
      return null;
    }
    throw error;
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
  const query = /** @type {Selection} */ ({ ...selection, period: null, interval: null });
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
