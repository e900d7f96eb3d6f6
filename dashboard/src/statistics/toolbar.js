// The controls for the period, the interval and bots.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { icon } from '../icons.js';
import { menu } from '../menu.js';
import { redraw } from '../redraw.js';
import { change } from '../route.js';
import { t } from '../texts.js';
import { dayOf, FIRST_DAY, intervalsFor, parametersOf, periodOf, presetOf, presets, today } from './period.js';
import { intervalOf } from './query.js';

/** @typedef {import('../menu.js').MenuItem | typeof import('../menu.js').SEPARATOR | false} MenuEntry */
/** @typedef {() => Promise<string>} FindStart returns the first day of "All time" */

const RANGE = 'range';
const ALL_TIME = 'all';

/** The last selected preset, ALL_TIME, or RANGE while the user is entering a custom range. */
let chosen = '';

/** The first day of "All time". It is empty while it is being looked up. */
let allTimeStart = '';

let rangeError = '';

/** Moves the focus to the statistics before the focused button disappears. */
export function keepFocus() {
  document.getElementById('statistics')?.focus({ preventScroll: true });
}

export const option = (/** @type {string} */ value, /** @type {string} */ name, /** @type {string} */ selected) =>
  html`<option value=${value} .selected=${live(value === selected)}>${name}</option>`;

/**
 * Renders a select element that has an icon instead of a visible label.
 *
 * @param {string} label
 * @param {import('../icons.js').IconName} picture
 * @param {unknown} options
 * @param {(value: string) => void} choose
 * @param {string} [tint] the colour of the selected tag
 */
export const compactSelect = (label, picture, options, choose, tint = '') => html`<span class="compact-select">${icon(picture)}
  <select aria-label=${label} class=${tint ? 'tinted' : nothing} .style=${tint}
    @change=${(/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value)}
    >${options}</select></span>`;

export async function chooseAllTime(/** @type {FindStart} */ findStart) {
  [chosen, allTimeStart, rangeError] = [ALL_TIME, '', ''];
  redraw();
  const from = await findStart();
  if (chosen === ALL_TIME) {
    allTimeStart = from;
    change({ from, to: today(), interval: null });
  }
}

function choosePeriod(/** @type {string} */ period) {
  chosen = period;
  rangeError = '';
  const preset = presets.find((name) => name === chosen);
  if (preset) {
    change({ ...parametersOf(preset), interval: null });
  }
  redraw();
}

/** Applies a custom range, unless a date is missing or the dates are in the wrong order. */
function chooseDays(/** @type {Event} */ event) {
  const fields = /** @type {HTMLElement} */ (event.currentTarget).querySelectorAll('input');
  const [from, to] = /** @type {[HTMLInputElement, HTMLInputElement]} */ (/** @type {unknown} */ (fields));
  const invalid = [from, to].find((field) => !field.validity.valid);
  rangeError = invalid ? invalid.validationMessage : from.value > to.value ? t.statistics.wrongOrder : '';
  if (!rangeError) {
    chosen = RANGE;
    change({ from: from.value, to: to.value, interval: null }, { replace: true });
  }
  redraw();
}

function days(/** @type {URLSearchParams} */ query) {
  const { from, to } = periodOf(query);
  const field = (/** @type {string} */ label, /** @type {string} */ value) => html`<input type="date" required
    min=${FIRST_DAY} max=${today()} .value=${dayOf(value)} aria-label=${label} aria-invalid=${!!rangeError} aria-describedby="range-error">`;
  return html`<div class="days" @change=${chooseDays}>
    ${field(t.statistics.firstDay, from)} <span aria-hidden="true">–</span> ${field(t.statistics.lastDay, to)}
    <p id="range-error" class="error" role="alert">${rangeError}</p>
  </div>`;
}

/** Returns the entry of the list that describes a period. */
function entryOf(/** @type {import('./period.js').Period} */ period) {
  const isAllTime = chosen === ALL_TIME && (!allTimeStart || (period.from === allTimeStart && period.to === today()));
  return isAllTime || chosen === RANGE ? chosen : (presetOf(period, chosen) ?? RANGE);
}

/**
 * Renders the list of periods, and the two dates of a custom range.
 *
 * @param {URLSearchParams} query
 * @param {FindStart} findStart
 */
export function periodFields(query, findStart) {
  const shown = entryOf(periodOf(query));
  const options = [
    ...presets.map((name) => option(name, t.statistics.periods[name], shown)),
    option(ALL_TIME, t.statistics.allTime, shown),
    option(RANGE, t.statistics.range, shown),
  ];
  const choose = (/** @type {string} */ value) => (value === ALL_TIME ? void chooseAllTime(findStart) : choosePeriod(value));
  return html`${compactSelect(t.statistics.period, 'calendar', options, choose)} ${shown === RANGE ? days(query) : nothing}`;
}

/**
 * @param {URLSearchParams} query
 * @param {{hasHours?: boolean}} [how] whether the server can count by hour
 */
export function intervalField(query, { hasHours = true } = {}) {
  const interval = intervalOf(query, hasHours);
  const intervals = [...new Set([...intervalsFor(periodOf(query)), interval])].filter((each) => hasHours || each !== 'hour');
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
  chosen = '';
  rangeError = '';
}
