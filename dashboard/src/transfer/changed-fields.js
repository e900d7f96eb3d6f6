// Describes the fields in which an import's row differs from an existing link, each with both values.

import { html, nothing } from '../lib/lit-html.js';
import { get } from '../api/client.js';
import { groupOf } from '../api/ownership.js';
import { fieldTexts } from '../fields/link-fields.js';
import { moment } from '../ui/format.js';
import { t } from '../texts.js';
import { readablePath } from '../urls/international.js';
import { nameOf } from './field-names.js';

/**
 * @typedef {object} Change
 * @property {string} label the name of the field, or the whole description if there are no values
 * @property {[before: string, after: string]} [values] an empty text stands for no value
 */

/** The number of unchanged characters that are shown on each side of a change in a long value. */
const CONTEXT = 24;

/** The word joiner keeps the ellipsis on the line of the text that follows it. */
const LEADING_ELLIPSIS = '…\u2060';

/** The names of users by their IDs. @type {Map<string, string>} */
const ownerNames = new Map();

/** A list is spelled as a JSON array if one of its items contains a separator. */
const list = (/** @type {RegExp} */ separator) => (/** @type {string} */ text) => {
  try {
    return /** @type {string[]} */ (JSON.parse(text)).join(', ');
  } catch {
    return text.split(separator).join(', ');
  }
};

/** Formats the values that are not shown as the CSV export spells them. @type {Record<string, (text: string) => string>} */
const FORMATS = {
  longUrl: readablePath,
  expiredUrl: readablePath,
  validSince: moment,
  validUntil: moment,
  tags: list(/,/),
  aliases: list(/[\s,;|]+/),
  formerCodes: list(/ /),
  owner: (id) => groupOf(id) ?? ownerNames.get(id) ?? id,
  extraPath: (mode) => Reflect.get(t.paths.modes, mode) ?? mode,
  state: (state) => Reflect.get(t.links.states, state) ?? state,
  // A cell has only the number of rules.
  rules: (text) => (/^\d+$/.test(text) ? t.links.rules(Number(text)) : text),
};

const yesOrNo = (/** @type {string} */ text) => ({ true: t.audit.yes, false: t.audit.no })[text] ?? text;

/** @returns {[string, string]} */
function formatted(/** @type {string} */ field, /** @type {string} */ one, /** @type {string} */ other) {
  const formatter = field === 'binned' || fieldTexts(field).turnedOn ? yesOrNo : FORMATS[field];
  const format = (/** @type {string} */ text) => text && (formatter?.(text) ?? text);
  // Two times may differ only in their seconds, and two users may have the same name.
  return format(one) === format(other) ? [one, other] : [format(one), format(other)];
}

/** @returns {Change} */
function changeOf(/** @type {{ field: string, from: string, to: string }} */ { field, from: before, to: after }) {
  const { turnedOn, turnedOff } = fieldTexts(field);
  if (turnedOn && turnedOff) {
    return { label: after === 'true' ? turnedOn : turnedOff };
  }
  if (field === 'binned') {
    return { label: after === 'true' ? t.history.trashed : t.history.untrashed };
  }
  return { label: nameOf(field), values: formatted(field, before, after) };
}

/** @returns {keyof typeof t.transfer.cells.reasons | undefined} */
function reasonOf(/** @type {Api.JobRow} */ { code, values: [, field, , inFile] = [] }) {
  switch (code) {
    case 'edit-conflict':
      return 'conflict';
    case 'kept-value':
      return 'kept';
    case 'respelled-cell':
      return 'respelled';
    case 'ignored-edit':
      return field === 'state' || field === 'aliases' ? field : inFile ? 'privateDomain' : 'emptied';
    default:
      return undefined;
  }
}

/** Describes the cell in a warning that a link keeps its value. Returns null for any other row. */
export function keptCellOf(/** @type {Api.JobRow} */ row) {
  const reason = reasonOf(row);
  const [shortCode = '', field = '', inGoto = '', inFile = ''] = row.values ?? [];
  return reason ? { reason, shortCode, field, label: nameOf(field), values: formatted(field, inGoto, inFile) } : null;
}

export const hasChangedFields = (/** @type {Api.JobRow} */ { changes }) => changes !== undefined;

const changesOf = (/** @type {Api.JobRow} */ { changes = [] }) => changes.map(changeOf);

/** Loads the names of users if a row has another owner. Users beyond the first hundred are shown by their IDs. */
export async function loadOwnerNames(/** @type {Api.JobRow[]} */ rows) {
  if (rows.some((row) => [keptCellOf(row), ...(row.changes ?? [])].some((each) => each?.field === 'owner'))) {
    const { owners } = await get('owners', { limit: 100 });
    owners.forEach(({ owner, name }) => ownerNames.set(owner, name));
  }
}

/** Returns one line for each change, with the whole values. */
export const changedFieldsText = (/** @type {Api.JobRow} */ row) =>
  changesOf(row)
    .map(({ label, values }) =>
      values ? t.common.labelled(label, values.map((text) => text || t.history.none).join(' → ')) : label,
    )
    .join('\n');

/** Returns the reason and the whole values if the row is a warning that a link keeps its value. */
export function keptCellText(/** @type {Api.JobRow} */ row) {
  const cell = keptCellOf(row);
  if (!cell) {
    return undefined;
  }
  const { inGoto, inFile, reasons } = t.transfer.cells;
  const values = [inGoto, inFile].map((where, index) => t.common.labelled(where, cell.values[index] || t.history.none));
  return [`${cell.shortCode} · ${cell.label}`, ...values, reasons[cell.reason]].join('\n');
}

/** Splits a text into words and single other characters. */
const tokensOf = (/** @type {string} */ text) => text.match(/[\p{L}\p{M}\p{N}]+|./gsu) ?? [];

function countEqual(/** @type {string[]} */ one, /** @type {string[]} */ other) {
  const first = one.findIndex((token, index) => token !== other[index]);
  return first < 0 ? one.length : first;
}

/** Emphasizes the part of a value that differs from the other one, and shortens only the parts around it. */
function withDifference(/** @type {string} */ text, /** @type {string} */ other) {
  const [own, others] = [tokensOf(text), tokensOf(other)];
  const start = countEqual(own, others);
  const end = own.length - countEqual(own.slice(start).reverse(), others.slice(start).reverse());
  const [head, tail] = [[...own.slice(0, start).join('')], [...own.slice(end).join('')]];
  if (head.length + tail.length === 0) {
    return text;
  }
  const before = head.length > 2 * CONTEXT ? [LEADING_ELLIPSIS, ...head.slice(-CONTEXT)] : head;
  const after = tail.length > CONTEXT ? [...tail.slice(0, CONTEXT), '…'] : tail;
  return html`${before.join('')}<b>${own.slice(start, end).join('')}</b>${after.join('')}`;
}

const none = () => html`<span class="soft">${t.history.none}</span>`;

const valueOf = (/** @type {string} */ text, /** @type {string} */ other) =>
  html`<bdi translate="no" title=${text}>${withDifference(text, other)}</bdi>`;

/** @param {string} when a label for screen readers @param {string} text @param {string} other */
const valueView = (when, text, other) => html`<span class="hidden">${when}: </span>${valueOf(text, other)}`;

export const comparedValues = (/** @type {[string, string]} */ [inGoto, inFile]) => html`<dl>
  <dt>${t.transfer.cells.inGoto}</dt><dd>${inGoto ? valueOf(inGoto, inFile) : none()}</dd>
  <dt>${t.transfer.cells.inFile}</dt><dd>${inFile ? valueOf(inFile, inGoto) : none()}</dd>
</dl>`;

const valuesView = (/** @type {[string, string]} */ [before, after]) => html`
  ${before ? html`<del>${valueView(t.history.was, before, after)}</del>` : none()}
  <span class="new-value"><span class="soft" aria-hidden="true">→</span>
    ${after ? html`<ins>${valueView(t.history.now, after, before)}</ins>` : none()}</span>`;

export const changedFields = (/** @type {Api.JobRow} */ row) =>
  html`<ul class="differences">${changesOf(row).map(
    ({ label, values }) =>
      html`<li>${values ? t.common.labelled(label, '') : label}${values ? valuesView(values) : nothing}</li>`,
  )}</ul>`;
