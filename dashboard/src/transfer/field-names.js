// The dashboard's names for the fields that the server mentions in an import.

import { t } from '../texts.js';

const LINK_FIELDS = /** @type {Record<string, {label?: string}>} */ (t.fields);

/** @type {Record<string, string>} */
const NAMES = {
  domain: t.fields.newDomain.label,
  state: t.transfer.columnFields.status,
  binned: t.links.states.binned,
  formerCodes: t.link.codes.title,
  ...t.transfer.columnFields,
};

export const nameOf = (/** @type {string} */ field) => NAMES[field] ?? LINK_FIELDS[field]?.label ?? field;

/** The index of the first field in the values of a message that lists fields. @type {Record<string, number>} */
const FIRST_FIELD = { 'existing-link': 0, 'update-conflict': 1 };

/** Returns the row with the names of the fields that its message lists. */
export function withFieldNames(/** @type {Api.JobRow} */ row) {
  const first = FIRST_FIELD[row.code ?? ''];
  return first === undefined
    ? row
    : { ...row, values: (row.values ?? []).map((value, index) => (index < first ? value : nameOf(value))) };
}
