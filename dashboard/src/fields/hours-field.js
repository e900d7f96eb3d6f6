// The picker for the days, hours and time zone of a time condition.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { zone } from '../api/zone.js';
import { t } from '../texts.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { selectField } from '../ui/select-field.js';
import { textOf } from './link-fields.js';
import { dayName } from './names.js';
import { DAYS, readHours, writeHours } from './weekly-hours.js';

/** @typedef {import('./weekly-hours.js').Hours} Hours */

const ALL_DAY = { from: '', until: '' };
const OFFICE_HOURS = { from: '09:00', until: '17:00' };

const ZONES = Intl.supportedValuesOf('timeZone');

/** @param {import('./condition-field.js').Field} field @param {string} describedBy */
export function hoursField({ id, condition, change }, describedBy) {
  const rows = readHours(condition.value);
  const edit = (/** @type {(now: Hours[]) => Hours[]} */ how) =>
    change((now) => ({ ...now, value: writeHours(how(readHours(now.value))) }));

  function row(/** @type {Hours} */ hours, /** @type {number} */ index) {
    const set = (/** @type {(now: Hours) => Partial<Hours>} */ how) =>
      edit((all) => all.map((each, at) => (at === index ? { ...each, ...how(each) } : each)));
    const toggle = (/** @type {number} */ day) =>
      set(({ days }) => ({ days: days.includes(day) ? days.filter((each) => each !== day) : [...days, day] }));
    const isAllDay = !hours.from && !hours.until;
    const setTime = (/** @type {'from' | 'until'} */ end, /** @type {string} */ text) => {
      set(() => ({ [end]: text }));
      // Without times, the row is a whole day and has no inputs for them.
      if (!text && !hours[end === 'from' ? 'until' : 'from']) {
        focusOn(`#${id}-all-day-${index}`);
      }
    };
    const time = (
      /** @type {'from' | 'until'} */ end,
    ) => html`<input type="time" aria-label=${t.rules[end]} aria-describedby=${describedBy}
      .value=${live(hours[end])} @input=${(/** @type {Event} */ event) => setTime(end, textOf(event))}>`;
    const remove = () => {
      edit((all) => all.toSpliced(index, 1));
      focusOn(`#${id}-add`);
    };
    return html`<div class="hours">
      <div class="days">${DAYS.map(
        (_, day) =>
          html`<button type="button" class="quiet" aria-pressed=${hours.days.includes(day)} @click=${() => toggle(day)}>${dayName(day)}</button>`,
      )}</div>
      <div>
        <label class="choice"><input type="checkbox" id="${id}-all-day-${index}" .checked=${live(isAllDay)}
          @change=${() => set(() => (isAllDay ? OFFICE_HOURS : ALL_DAY))}>${t.rules.allDay}</label>
        ${isAllDay ? nothing : html`<span>${time('from')}–${time('until')}</span>`}
        ${rows.length > 1 ? html`<button type="button" class="bare" aria-label=${t.rules.removeHours} @click=${remove}>${icon('bin')}</button>` : nothing}</div>
    </div>`;
  }

  const name = condition.name ?? zone;
  const zones = [...new Set([zone, 'UTC', ...ZONES, name])].map(
    (each) => /** @type {const} */ ([each, each.replaceAll('_', ' ')]),
  );
  return html`${rows.map(row)}
    <button type="button" id="${id}-add" class="quiet" @click=${() => edit((all) => [...all, { days: [], ...ALL_DAY }])}
      >${icon('add')}${t.rules.addHours}</button>
    ${selectField(t.rules.zone, name, zones, (other) => change((now) => ({ ...now, name: other })))}`;
}
