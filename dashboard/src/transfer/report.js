// Reads the NDJSON report of a job, and saves it as CSV.

import { call, path } from '../api/client.js';
import { csvLine, csvOf } from '../ui/csv.js';
import { save } from '../ui/files.js';
import { isTranslated, t } from '../texts.js';
import { changedFieldsText, hasChangedFields, keptCellText, loadOwnerNames } from './changed-fields.js';
import { withFieldNames } from './field-names.js';

/**
 * @typedef {Api.JobRow} ReportRow
 *
 * @typedef {object} Report
 * @property {ReportRow[]} rows the first rows of each outcome and of each kind of warning
 */

/** The maximum number of rows shown for each outcome and for each kind of warning. */
export const MAX_SHOWN = 100;

/** The number of rows of one outcome after which the preview no longer parses them. */
const MAX_READ = 50_000;

/** @type {Report} */
export const EMPTY_REPORT = { rows: [] };

/** Whether a row is an alias that needs no attention. Such a row is shown with its link. */
export const isPlainAlias = (/** @type {ReportRow} */ { link, outcome }) =>
  !!link?.movedTo && (outcome === 'new' || outcome === 'same');

/** Returns the position of a row in the user's language, such as "line 7". */
export const positionOf = (/** @type {ReportRow} */ { row = '' }) => t.transfer.translation.position(row);

/**
 * @param {number} id the job ID
 * @param {number} [maxOutcomes] how many rows of each outcome to return
 * @returns {AsyncGenerator<ReportRow>}
 */
async function* rowsOf(id, maxOutcomes = Infinity) {
  const { body } = await call('GET', path('jobs/{id}/report', id));
  const reader = /** @type {ReadableStream<Uint8Array>} */ (body).getReader();
  const decoder = new TextDecoder();
  let rest = '';
  /** @type {Record<string, number>} */
  const counts = {};
  try {
    for (let { done, value } = await reader.read(); !done; { done, value } = await reader.read()) {
      const lines = (rest + decoder.decode(value, { stream: true })).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        const outcome = /"outcome":"(\w+)"/.exec(line)?.[1];
        if (!outcome || (counts[outcome] = (counts[outcome] ?? 0) + 1) <= maxOutcomes) {
          yield JSON.parse(line);
        }
      }
    }
  } finally {
    await reader.cancel();
  }
}

/**
 * Reads the first rows of each kind in a job's report.
 *
 * @param {number} id the job ID
 * @returns {Promise<Report>}
 */
export async function readReport(id) {
  /** @type {Record<string, number>} */
  const counts = {};
  const rows = [];
  for await (const row of rowsOf(id, MAX_READ)) {
    const kind = isPlainAlias(row) ? 'alias' : `${row.outcome ?? row.code} ${!!row.link?.changed}`;
    counts[kind] = (counts[kind] ?? 0) + 1;
    if (counts[kind] <= MAX_SHOWN) {
      rows.push(row);
    }
  }
  await loadOwnerNames(rows);
  return { rows };
}

/** The server's message is the most detailed one, so the file has it unless the changed fields say the same. */
function detailsOf(/** @type {ReportRow} */ row) {
  const changes = hasChangedFields(row) ? changedFieldsText(row) : keptCellText(row);
  return isTranslated ? [changes ?? t.transfer.rowMessage(withFieldNames(row)), row.words] : [changes ?? row.words];
}

/**
 * Saves the whole report as a CSV file.
 *
 * @param {number} id the job ID
 * @param {string} [kind] a part of the file name
 */
export async function saveReport(id, kind = 'import') {
  const columns = [...t.transfer.reportColumns, ...(isTranslated ? [t.problems.details] : [])];
  const lines = [csvOf([columns])];
  for await (const row of rowsOf(id)) {
    const cells = [positionOf(row), row.shortCode ?? '', row.outcome ? t.transfer.outcomes[row.outcome] : ''];
    lines.push(csvLine([...cells, ...detailsOf(row)]));
  }
  save(`goto-${kind}-${id}.csv`, 'text/csv', lines);
}
