// Exports the selected links as CSV, with the same columns as the server's export, or as NDJSON.

import { previousCodes } from '../api/code-reference.js';
import { csvOf } from '../ui/csv.js';
import { save } from '../ui/files.js';
import { readableNames } from '../fields/link-fields.js';

/** @typedef {Api.Link} Link */

function cell(/** @type {Link} */ link, /** @type {keyof Link} */ column) {
  return column === 'rules'
    ? String(link.rules.length || '')
    : column === 'formerCodes'
      ? previousCodes(link).join(' ')
      : column === 'aliases'
        ? link.aliases.join(' ')
        : String(link[column] ?? '');
}

/** Returns the clicks without bots, plus imported visits. A link's total includes its other codes. */
const clicksOf = (/** @type {Link} */ { clicks, importedVisits, movedTo }) =>
  movedTo ? '' : clicks.total - clicks.bots + importedVisits;

/** @type {(keyof Link)[]} The clicks follow `private`, so that later fields do not move them. */
const COLUMNS = readableNames.flatMap((name) => (name === 'private' ? [name, 'clicks'] : [name]));

const toCsv = (/** @type {Link[]} */ links) =>
  csvOf([
    COLUMNS,
    ...links.map((link) => COLUMNS.map((column) => (column === 'clicks' ? clicksOf(link) : cell(link, column)))),
  ]);

const toLines = (/** @type {Link[]} */ links) => links.map((link) => `${JSON.stringify(link)}\n`).join('');

export const saveCsv = (/** @type {Link[]} */ links) => save('goto-links.csv', 'text/csv', toCsv(links));

export const saveLines = (/** @type {Link[]} */ links) =>
  save('goto-links.ndjson', 'application/x-ndjson', toLines(links));
