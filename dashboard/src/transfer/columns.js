// Shows how the server reads each column of a file, with a menu that changes it.

import { html, nothing } from '../lib/lit-html.js';
import { selectField } from '../ui/select-field.js';
import { t } from '../texts.js';
import { setOption, state } from './importer.js';

/** @typedef {Api.ColumnReading['columns'][number]} Column */

/** Returns the names of the common fields in the order of the menu. The others have their names from the manual. */
function fieldNames() {
  const { ignore, shortUrl, customUrl, ...others } = t.transfer.columnFields;
  const { shortCode, longUrl, title, tags, note, newDomain: domain, validSince, validUntil, maxVisits } = t.fields;
  const { redirectStatus, forwardQuery, expiredUrl, password, owner } = t.fields;
  const names = {
    ...{ ignore, shortCode, shortUrl, customUrl, longUrl, title, tags, note, domain, validSince, validUntil },
    ...{ maxVisits, redirectStatus, forwardQuery, expiredUrl, password, owner, ...others },
  };
  return new Map(Object.entries(names).map(([field, name]) => [field, typeof name === 'string' ? name : name.label]));
}

function correct(/** @type {Api.ColumnReading} */ reading, /** @type {Column} */ column, /** @type {string} */ field) {
  // The user may change the next menu before the server has answered.
  column.field = field;
  reading.mapping = [reading.mapping, `${column.position}=${field}`].filter(Boolean).join(',');
  return setOption('columns', reading.mapping);
}

/**
 * @param {Api.ColumnReading | undefined} reading
 * @param {{withMenus: boolean}} options
 */
export function columns(reading, { withMenus }) {
  if (!reading) {
    return nothing;
  }
  const names = fieldNames();
  reading.fields.filter((each) => each !== 'unused' && !names.has(each)).forEach((each) => names.set(each, each));
  const item = (/** @type {Column} */ column) => {
    const name = column.name || t.transfer.columnNumber(column.position);
    const field = column.field === 'unused' ? 'ignore' : column.field;
    return html`<li class=${field === 'ignore' ? 'unused' : ''}>
      ${withMenus ? selectField(name, field, [...names], (chosen) => correct(reading, column, chosen)) : html`<div><bdi>${name}</bdi> → ${names.get(field)}</div>`}
      <small translate="no">${column.sample}</small>
    </li>`;
  };
  return html`<fieldset class="file-columns"><legend>${t.transfer.columns}</legend>
    <ul>${reading.columns.map(item)}</ul></fieldset>`;
}

const columnsButton = (/** @type {string} */ label, /** @type {string} */ mapping) =>
  html`<p><button type="button" class="quiet" @click=${() => setOption('columns', mapping)}>${label}</button></p>`;

/** Renders the choices that no menu has. The keys of a map become a column only on request. */
export function columnActions() {
  if (state.options['columns']) {
    return columnsButton(t.transfer.resetColumns, '');
  }
  return state.report.rows.some(({ code }) => code === 'ignored-keys')
    ? columnsButton(t.transfer.useKeys, 'code=key')
    : nothing;
}
