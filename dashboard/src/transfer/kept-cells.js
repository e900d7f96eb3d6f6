// Lists the cells of a spreadsheet that an import does not apply, each with the value in Goto and the one in the file.

import { html, nothing } from '../lib/lit-html.js';
import { many, t } from '../texts.js';
import { comparedValues, keptCellOf } from './changed-fields.js';
import { MAX_SHOWN, positionOf } from './report.js';
import { list, notice } from './warnings.js';

/** @typedef {NonNullable<ReturnType<typeof keptCellOf>> & { row: Api.JobRow }} Cell */

/** The reasons that need the user's attention, in their order. */
const SERIOUS = /** @type {const} */ (['conflict', 'emptied', 'privateDomain', 'state', 'aliases', 'respelled']);

/** @returns {Cell[]} */
const cellsWith = (/** @type {Api.JobRow[]} */ rows, /** @type {Cell['reason']} */ reason) =>
  rows.flatMap((row) => {
    const cell = keptCellOf(row);
    return cell?.reason === reason ? [{ ...cell, row }] : [];
  });

const item = (/** @type {Cell} */ { row, shortCode, label, values }) => html`
  <p><strong><bdi translate="no">${shortCode}</bdi></strong> · ${label} <small class="soft">${positionOf(row)}</small></p>
  ${comparedValues(values)}`;

const cellList = (
  /** @type {Cell[]} */ cells,
) => html`${list(cells.map(item), 'remarks verbatim differences kept-cells')}
  ${cells.length < MAX_SHOWN ? nothing : html`<p class="hint">${t.transfer.notAll}</p>`}`;

/** Renders one notice for each reason why edits are not applied, which says once what to do. */
export const unappliedEdits = (/** @type {Api.Job} */ job, /** @type {Api.JobRow[]} */ rows) =>
  SERIOUS.map((reason) => {
    const cells = cellsWith(rows, reason);
    const { reasons, conflicts } = t.transfer.cells;
    const count = reason === 'conflict' && html`<strong>${many(job.conflicts ?? cells.length, conflicts)}</strong><br>`;
    const isInTrash = cells.some(({ field }) => field === 'binned');
    return cells.length > 0
      ? notice(
          html`${count || nothing}${reasons[reason]} ${isInTrash ? t.transfer.trashHint : nothing}${cellList(cells)}`,
          true,
          count ? 'conflict' : '',
        )
      : nothing;
  });

/** Renders the values that were changed only in Goto. Nothing is wrong with them, so they are no warning. */
export function keptValues(/** @type {Api.JobRow[]} */ rows) {
  const cells = cellsWith(rows, 'kept');
  return cells.length > 0 ? notice([t.transfer.cells.reasons.kept, cellList(cells)]) : nothing;
}
