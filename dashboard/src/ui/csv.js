// CSV files for spreadsheets.

/** Matches cells that spreadsheets treat as formulas, and the apostrophe that escapes them. */
const FORMULA = /^['=+\-@\t\r\n＝＋－＠]/;

function cell(/** @type {string | number} */ value) {
  const text = String(value);
  const safe = typeof value === 'string' && FORMULA.test(text) ? `'${text}` : text;
  // A spreadsheet may split at semicolons or tabs, which must not start a new cell either.
  return /[",;\t\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

export const csvLine = (/** @type {(string | number)[]} */ row) => `${row.map(cell).join(',')}\r\n`;

/** Returns an RFC 4180 file. The byte order mark tells Excel that it is UTF-8. */
export const csvOf = (/** @type {(string | number)[][]} */ rows) => `\uFEFF${rows.map(csvLine).join('')}`;
