// Shows how the server reads each column of a file, with a menu that changes it.

import { html, nothing } from '../lib/lit-html.js';
import { locale } from '../language.js';
import { listOf } from '../ui/format.js';
import { selectField } from '../ui/select-field.js';
import { many, t } from '../texts.js';
import { nameOf } from './field-names.js';
import { setOption, state } from './importer.js';
import { columnsWithWarnings, notice } from './warnings.js';

/** @typedef {Api.ColumnReading['columns'][number]} Column */

/** The fields at the top of a menu, in their order. */
const COMMON =
  `ignore shortCode shortUrl longUrl title tags note domain utmSource utmMedium utmCampaign utmTerm utmContent
  createdAt validUntil importedVisits`.split(/\s+/);

/** The fields of particular formats, which a menu has only if the file uses them. */
const PECULIAR = `hasPassword restricted banned archiveOn pin ttl secretKey targeting statusCode includeSubdomains
  subpathMatching preservePathSuffix rules`.split(/\s+/);

/** @type {WeakMap<Blob, Set<string>>} the fields that a file has had, so that the user can select them again */
const usedFields = new WeakMap();

/** The number of left-out columns that are named above the menus. */
const MAX_NAMED = 8;

const titleOf = (/** @type {Column} */ { name, position }) => name || t.transfer.columnNumber(position);

/** Whether a column has values that are not imported, although the user has not chosen that. */
const isLeftOut = (/** @type {Column} */ { field, sample }) => field === 'unused' && sample !== '';

/**
 * Names the left-out columns that have no warning of their own.
 *
 * @param {Api.ColumnReading | undefined} reading
 * @param {Api.JobRow[]} rows
 */
export function leftOutColumns(reading, rows) {
  const named = columnsWithWarnings(rows);
  const titles = (reading?.columns ?? [])
    .filter((column) => isLeftOut(column) && !named.includes(column.name || `${column.position}`))
    .map(titleOf);
  const names = titles.length > MAX_NAMED ? `${titles.slice(0, MAX_NAMED).join(', ')}, …` : listOf(titles);
  return titles.length > 0
    ? notice(
        html`<strong>${t.common.labelled(many(titles.length, t.transfer.leftOut), names)}</strong><br>${t.transfer.leftOutHint}`,
      )
    : nothing;
}

function menuOf(/** @type {Api.ColumnReading} */ reading) {
  const file = state.content ?? new Blob();
  const used = new Set([...(usedFields.get(file) ?? []), ...reading.columns.map(({ field }) => field)]);
  usedFields.set(file, used);
  const option = (/** @type {string} */ field) => /** @type {const} */ ([field, nameOf(field)]);
  const rare = reading.fields
    .filter((field) => field !== 'unused' && !COMMON.includes(field) && (used.has(field) || !PECULIAR.includes(field)))
    .map(option)
    .sort(([, one], [, other]) => one.localeCompare(other, locale));
  return [...COMMON.map(option), /** @type {const} */ ([t.transfer.moreFields, rare])];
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
  const menu = withMenus && menuOf(reading);
  const item = (/** @type {Column} */ column) => {
    const name = titleOf(column);
    const field = column.field === 'unused' ? 'ignore' : column.field;
    return html`<li class=${isLeftOut(column) ? 'unused left-out' : field === 'ignore' ? 'unused' : ''}>
      ${menu ? selectField(name, field, menu, (chosen) => correct(reading, column, chosen)) : html`<div><bdi>${name}</bdi> → ${nameOf(field)}</div>`}
      <small translate="no">${column.sample}</small>
    </li>`;
  };
  return html`<fieldset class="file-columns"><legend>${t.transfer.columns}</legend>
    <ul>${reading.columns.map(item)}</ul></fieldset>`;
}

export const columnsButton = (/** @type {string} */ label, /** @type {string} */ mapping) =>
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
