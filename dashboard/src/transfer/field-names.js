// The dashboard's names for the fields that the server mentions in an import.

import { t } from '../texts.js';

const LINK_FIELDS = /** @type {Record<string, {label?: string}>} */ (t.fields);

/** @type {Record<string, string>} */
const NAMES = {
  domain: t.fields.newDomain.label,
  state: t.transfer.columnFields.status,
  formerCodes: t.link.codes.title,
  ...t.transfer.columnFields,
};

export const nameOf = (/** @type {string} */ field) => NAMES[field] ?? LINK_FIELDS[field]?.label ?? field;

/** The codes of the warnings whose values are a short code and then fields. */
const ABOUT_FIELDS = ['outdated-row', 'update-conflict'];

/** Returns the row with the names of the fields that its message lists. */
export const withFieldNames = (/** @type {Api.JobRow} */ row) =>
  ABOUT_FIELDS.includes(row.code ?? '')
    ? { ...row, values: (row.values ?? []).map((value, index) => (index === 0 ? value : nameOf(value))) }
    : row;
