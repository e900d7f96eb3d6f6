// The controls for the period, the interval and bots.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { hostName } from '../api/domains.js';
import { icon } from '../ui/icons.js';
import { menu } from '../ui/menu.js';
import { redraw } from '../ui/redraw.js';
import { change, selectedDomain } from '../route.js';
import { t } from '../texts.js';
import { forgetFirstDay } from './all-time.js';
import {
  adjacentPeriod,
  ALL_TIME,
  datesOf,
  dayOf,
  FIRST_DAY,
  intervalsFor,
  periodOf,
  presets,
  relativePeriod,
  steppedName,
  today,
} from './period.js';
import { intervalOf } from './query.js';

/** @typedef {import('../ui/menu.js').MenuItem | typeof import('../ui/menu.js').SEPARATOR | false} MenuEntry */

const RANGE = 'range';
const STEPPED = 'stepped';

/** Whether the user has selected "Custom range", but has not entered a date yet. */
let isEnteringRange = false;

let rangeError = '';

/** Moves the focus to the statistics before the focused button disappears. */
export function keepFocus() {
  document.getElementById('statistics')?.focus({ preventScroll: true });
}

const option = (/** @type {string} */ value, /** @type {string} */ name, /** @type {string} */ selected) =>
  html`<option value=${value} .selected=${live(value === selected)}>${name}</option>`;

/**
 * Renders a select element that has an icon instead of a visible label.
 *
 * @param {string} label
 * @param {import('../ui/icons.js').IconName} picture
 * @param {unknown} options
 * @param {(value: string) => void} choose
 */
const compactSelect = (label, picture, options, choose) => html`<span class="compact-select">${icon(picture)}
  <select aria-label=${label} @change=${(/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value)}
    >${options}</select></span>`;

/** Selects a preset, ALL_TIME, RANGE or STEPPED. The URL names a relative period, so that a bookmark stays current. */
function choosePeriod(/** @type {string} */ period, otherChanges = {}) {
  isEnteringRange = period === RANGE;
  rangeError = '';
  if (!isEnteringRange && period !== STEPPED) {
    change({ ...otherChanges, period, from: null, to: null, interval: null });
  }
  redraw();
}

export function showAllTime(otherChanges = {}) {
  keepFocus();
  choosePeriod(ALL_TIME, otherChanges);
}

/** Applies a custom range, unless a date is missing or the dates are in the wrong order. */
function chooseDays(/** @type {Event} */ event) {
  const fields = /** @type {HTMLElement} */ (event.currentTarget).querySelectorAll('input');
  const [from, to] = /** @type {[HTMLInputElement, HTMLInputElement]} */ (/** @type {unknown} */ (fields));
  const invalid = [from, to].find((field) => !field.validity.valid);
  rangeError = invalid ? invalid.validationMessage : from.value > to.value ? t.statistics.wrongOrder : '';
  if (!rangeError) {
    isEnteringRange = false;
    change({ period: null, from: from.value, to: to.value, interval: null }, { replace: true });
  }
  redraw();
}

function days(/** @type {URLSearchParams} */ query) {
  const { from, to } = periodOf(query);
  const field = (/** @type {string} */ label, /** @type {string} */ value) => html`<input type="date" required
    min=${FIRST_DAY} max=${to > today() ? dayOf(to) : today()} .value=${dayOf(value)} aria-label=${label} aria-invalid=${!!rangeError} aria-describedby="range-error">`;
  return html`<div class="days" @change=${chooseDays}>
    ${field(t.statistics.firstDay, from)} <span aria-hidden="true">–</span> ${field(t.statistics.lastDay, to)}
    <p id="range-error" class="error" role="alert">${rangeError}</p>
  </div>`;
}

/** Renders an arrow. It uses aria-disabled, so that it keeps the focus at the last period. */
function arrow(/** @type {URLSearchParams} */ query, /** @type {-1 | 1} */ way) {
  const adjacent = adjacentPeriod(query, way);
  const label = way < 0 ? t.statistics.previousPeriod : t.statistics.nextPeriod;
  const step = () => {
    if (adjacent) {
      choosePeriod(STEPPED);
      change(adjacent);
    }
  };
  return html`<button type="button" class="quiet" title=${label} aria-disabled=${!adjacent} @click=${step}
    >${icon(way < 0 ? 'back' : 'forward')}<span class="hidden">${label}</span></button>`;
}

/** Renders the list of periods with its arrows, and the two dates of a custom range. */
export function periodFields(/** @type {URLSearchParams} */ query) {
  const stepped = steppedName(query);
  const shown = isEnteringRange ? RANGE : stepped ? STEPPED : (relativePeriod(query) ?? RANGE);
  const options = [
    stepped ? option(STEPPED, stepped, shown) : nothing,
    ...presets.map((name) => option(name, t.statistics.periods[name], shown)),
    option(ALL_TIME, t.statistics.allTime, shown),
    option(RANGE, t.statistics.range, shown),
  ];
  return html`<div class="period">${compactSelect(t.statistics.period, 'calendar', options, choosePeriod)}${arrow(query, -1)}${arrow(query, 1)}</div>
    ${shown === RANGE ? days(query) : nothing}`;
}

/**
 * Renders the line that replaces the toolbar on paper.
 *
 * @param {URLSearchParams} query
 *
 * @param {string[]} [scope] names the links
 */
export const printedSelection = (query, scope = []) =>
  html`<p class="printed">${[!query.has('code') && selectedDomain() && hostName(selectedDomain()), ...scope, datesOf(query)].filter(Boolean).join(' · ')}</p>`;

/** @type {import('../ui/menu.js').MenuItem} */
export const printItem = { label: t.statistics.print, icon: 'image', run: () => print() };

/**
 * @param {URLSearchParams} query
 * @param {{hasHours?: boolean}} [how] whether the server can count by hour
 */
export function intervalField(query, { hasHours = true } = {}) {
  const interval = intervalOf(query, hasHours);
  const intervals = [...new Set([...intervalsFor(periodOf(query)), interval])].filter(
    (each) => hasHours || each !== 'hour',
  );
  const options = intervals.map((each) => option(each, t.statistics.intervals[each], interval));
  return compactSelect(t.statistics.interval, 'clock', options, (value) => change({ interval: value }));
}

/**
 * Renders the menu that includes or excludes bots.
 *
 * @param {URLSearchParams} query
 * @param {() => MenuEntry[]} [more] further items
 */
export const optionsMenu = (query, more = () => []) =>
  menu({ id: 'statistics-menu', label: t.statistics.options }, () => [
    ...Object.entries(t.statistics.audiences).map(([audience, label]) => ({
      label,
      isChecked: audience === (query.get('bots') ?? 'exclude'),
      run: () => change({ bots: audience === 'exclude' ? null : audience }),
    })),
    ...more(),
  ]);

/** Resets the state that is not stored in the URL. */
export function resetToolbar() {
  isEnteringRange = false;
  rangeError = '';
  forgetFirstDay();
}
