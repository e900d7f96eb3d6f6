// Keeps an open page of statistics current. While its tab is visible, a named period follows the clock, and a report is
// loaded again after its clicks have changed, or else once a minute. A slow report is loaded less often.

import { redraw } from '../ui/redraw.js';
import { today } from './period.js';

/** @typedef {import('./report.js').Report} Report */

const TICK_MILLIS = 500;

/** A trend changes with each minute, even without a click. This also serves the pages that have no live total. */
const MAX_AGE_MILLIS = 60_000;

/** The time between two requests is a multiple of their duration, so that an open tab cannot occupy the server. */
const PAUSE_FACTOR = 5;
const MIN_PAUSE_MILLIS = 5_000;
const MAX_PAUSE_MILLIS = 300_000;

/** A live page is at most ten seconds behind. The live total and the next tick take the rest of that time. */
const LIVE_MILLIS = 8_500;

const pauseOf = (/** @type {Report} */ { duration }) =>
  Math.min(Math.max(PAUSE_FACTOR * duration, MIN_PAUSE_MILLIS), MAX_PAUSE_MILLIS);

/** Returns whether a report shows a change of its clicks within ten seconds. */
export const keepsUp = (/** @type {Report} */ report) =>
  report.isRefreshable && !report.hasFailed && pauseOf(report) + report.duration <= LIVE_MILLIS;

/** Returns whether a mouse rests on an element. After a tap, `:hover` stays true although nothing points there. */
export const isPointedAt = (/** @type {string} */ selector) =>
  matchMedia('(hover: hover)').matches && !!document.querySelector(`${selector}:hover`);

export class Refresher {
  #timer = 0;
  #day = '';
  #changedAt = -Infinity;
  #keptUp = true;
  #view;

  /**
   * @param {object} view
   * @param {() => Report[]} view.reports returns the reports that are shown
   * @param {() => void} view.load shows the period that the URL means now
   * @param {(isRefreshed: boolean) => void} [view.onTick] updates other parts of the page
   */
  constructor(view) {
    this.#view = view;
  }

  start() {
    if (!this.#timer) {
      this.#day = today();
      this.#timer = window.setInterval(() => document.hidden || this.#tick((each) => this.#isDue(each)), TICK_MILLIS);
    }
  }

  stop() {
    clearInterval(this.#timer);
    this.#timer = 0;
    this.#changedAt = -Infinity;
  }

  /** Notes that the clicks have changed. @param {number} delayMillis how much later a report may get the change */
  markChanged(delayMillis) {
    this.#changedAt = performance.now() + delayMillis;
  }

  /** Refreshes all reports at once. */
  refresh() {
    if (this.#timer) {
      this.#tick(() => true);
    }
  }

  #isDue(/** @type {Report} */ report) {
    const age = performance.now() - report.requestedAt;
    const isBehind = this.#changedAt > report.requestedAt || (report.hasFailed && !report.failure);
    return age >= pauseOf(report) && (isBehind || age >= MAX_AGE_MILLIS);
  }

  #tick(/** @type {(report: Report) => boolean} */ isDue) {
    const { reports, load, onTick } = this.#view;
    if (this.#day !== today()) {
      this.#day = today();
      load();
      redraw();
    }
    const due = reports().filter((report) => report.isRefreshable && !report.isBusy && isDue(report));
    due.forEach((report) => report.refresh());
    onTick?.(due.length > 0);
    if (this.#keptUp !== reports().every(keepsUp)) {
      this.#keptUp = !this.#keptUp;
      redraw();
    }
  }
}
