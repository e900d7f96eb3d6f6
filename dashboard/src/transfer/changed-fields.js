// Describes the fields that an import changes in an existing link, each with its old and its new value.

import { html, nothing } from '../lib/lit-html.js';
import { get } from '../api/client.js';
import { groupOf } from '../api/ownership.js';
import { fieldTexts } from '../fields/link-fields.js';
import { moment } from '../ui/format.js';
import { t } from '../texts.js';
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

const list = (/** @type {string} */ separator) => (/** @type {string} */ text) => text.replaceAll(separator, ', ');

/** Formats the values that are not shown as the CSV export spells them. @type {Record<string, (text: string) => string>} */
const FORMATS = {
  validSince: moment,
  validUntil: moment,
  tags: list(','),
  aliases: list(' '),
  formerCodes: list(' '),
  owner: (id) => groupOf(id) ?? ownerNames.get(id) ?? id,
  extraPath: (mode) => Reflect.get(t.paths.modes, mode) ?? mode,
};

/** @returns {Change} */
function changeOf(/** @type {{ field: string, from: string, to: string }} */ { field, from: before, to: after }) {
  const { turnedOn, turnedOff } = fieldTexts(field);
  if (turnedOn && turnedOff) {
    return { label: after === 'true' ? turnedOn : turnedOff };
  }
  if (field === 'binned') {
    return { label: after === 'true' ? t.history.trashed : t.history.untrashed };
  }
  const format = (/** @type {string} */ text) => text && (FORMATS[field]?.(text) ?? text);
  // Two times may differ only in their seconds, and two users may have the same name.
  const isAlike = format(before) === format(after);
  return { label: nameOf(field), values: isAlike ? [before, after] : [format(before), format(after)] };
}

export const hasChangedFields = (/** @type {Api.JobRow} */ { changes }) => changes !== undefined;

const changesOf = (/** @type {Api.JobRow} */ { changes = [] }) => changes.map(changeOf);

/** Loads the names of users if a row changes an owner. Users beyond the first hundred are shown by their IDs. */
export async function loadOwnerNames(/** @type {Api.JobRow[]} */ rows) {
  if (rows.some((row) => row.changes?.some(({ field }) => field === 'owner'))) {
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

/** @param {string} when a label for screen readers @param {string} text @param {string} other */
const valueView = (when, text, other) =>
  html`<span class="hidden">${when}: </span><bdi translate="no" title=${text}>${withDifference(text, other)}</bdi>`;

const valuesView = (/** @type {[string, string]} */ [before, after]) => html`
  ${before ? html`<del>${valueView(t.history.was, before, after)}</del>` : none()}
  <span class="new-value"><span class="soft" aria-hidden="true">→</span>
    ${after ? html`<ins>${valueView(t.history.now, after, before)}</ins>` : none()}</span>`;

export const changedFields = (/** @type {Api.JobRow} */ row) =>
  html`<ul class="differences">${changesOf(row).map(
    ({ label, values }) =>
      html`<li>${values ? t.common.labelled(label, '') : label}${values ? valuesView(values) : nothing}</li>`,
  )}</ul>`;
