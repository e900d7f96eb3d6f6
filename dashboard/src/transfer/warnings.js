// The messages of an import. Remarks come last and may be folded. All others come first, and look like a warning only
// if something is wrong.

import { html, nothing } from '../lib/lit-html.js';
import { readable } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { many, t } from '../texts.js';
import { keptCellOf } from './changed-fields.js';
import { withFieldNames } from './field-names.js';
import { positionOf } from './report.js';

/** @typedef {Api.JobRow} ReportRow */

/** The number of remarks that are shown before their list is expanded. */
const FIRST_SHOWN = 3;

/** The number of links that a count names, and of warnings of one kind above which their list scrolls. */
const MAX_LISTED = 10;

/** The codes of the messages that say what happens to the published short links of a host. */
const HOST_CODES = ['domain-added', 'unknown-host', 'provider-host', 'other-domain', 'lacks-default-links'];

/** The codes of the messages that correct files get too, but that the user must not overlook. */
const NOTICE_CODES = ['generated-codes', 'provider-host', 'target-column', 'hides-default-links'];

/** The codes of the messages for which the server counts a link as changed, other than for an ignored column. */
const CHANGE_CODES = `narrowed-rule hidden-rule overridden-rule combined-settings literal-pattern path-before-query
  slashes-kept changed-status ignored-value`.split(/\s+/);

const isRemark = (/** @type {ReportRow} */ { remark, heading }) => remark || heading;

export const notice = (/** @type {unknown} */ content, isWarning = false, classes = '') =>
  html`<div class="notice ${isWarning ? 'warning' : ''} ${classes}">${icon(isWarning ? 'warning' : 'info')}<div>${content}</div></div>`;

/** Returns the first value of each message with this code, such as a host or a column. */
export const valuesWith = (/** @type {ReportRow[]} */ rows, /** @type {string} */ code) =>
  rows.filter((row) => row.code === code).map(({ values = [] }) => values[0] ?? '');

export const columnsWithWarnings = (/** @type {ReportRow[]} */ rows) => [
  ...valuesWith(rows, 'ignored-setting'),
  ...rows.flatMap(({ code, values = [] }) => (code === 'ignored-flags' ? values : [])),
];

export const secondLinks = (/** @type {ReportRow} */ { values = [] }) => values.map(readable).join(', ');

/** A message without a code has no translation. */
export const messageOf = (/** @type {ReportRow} */ row) =>
  row.code ? t.transfer.rowMessage(withFieldNames(row.wholeFile ? { ...row, row: '' } : row)) : row.words;

export const list = (/** @type {unknown[]} */ entries, classes = 'remarks') =>
  html`<ul class=${classes} tabindex=${entries.length > MAX_LISTED ? 0 : nothing}>${entries.map((entry) => html`<li>${entry}</li>`)}</ul>`;

export function seriousWarnings(/** @type {ReportRow[]} */ rows) {
  const serious = rows.filter((row) => !row.outcome && !isRemark(row) && !keptCellOf(row));
  const isNotice = (/** @type {ReportRow} */ { code = '' }) => NOTICE_CODES.includes(code);
  const notices = serious.filter(isNotice).map(messageOf);
  const warnings = [...new Set(serious.filter((row) => !isNotice(row)).map(({ code }) => code))].map((code) => {
    const alike = serious.filter((row) => row.code === code);
    if (code !== 'second-code') {
      return notice(list([...new Set(alike.map(messageOf))]), true);
    }
    const links = alike.map((row) => `${secondLinks(row)} (${positionOf(row)})`);
    return notice(html`${t.transfer.secondCodes}${list(links, 'remarks verbatim')}`, true);
  });
  return [warnings, notices.length > 0 ? notice(list(notices)) : nothing];
}

/**
 * Counts the imported links that do not redirect, and names those that redirect differently than in the source, unless
 * the warnings about ignored columns have counted them all.
 */
export function redirectWarning(/** @type {Api.Job} */ { redirects, rows: counts }, /** @type {ReportRow[]} */ rows) {
  const codes = rows
    .filter(({ link, outcome = '' }) => link?.changed && ['new', 'same', 'replaced'].includes(outcome))
    .slice(0, MAX_LISTED)
    .map(({ shortCode }) => shortCode);
  const named =
    codes.length > 0 ? ` (${codes.join(', ')}${codes.length < (redirects?.changed ?? 0) ? ', …' : ''})` : '';
  const kinds = /** @type {const} */ (['disabled', 'expired', 'scheduled', 'usedUp', 'binned', 'changed']);
  const isExplained =
    rows.some(({ code }) => code === 'ignored-setting') && !rows.some(({ code = '' }) => CHANGE_CODES.includes(code));
  const hasChanges = !!redirects?.changed && !isExplained;
  const entries = kinds.flatMap((each) =>
    redirects?.[each] && (each !== 'changed' || hasChanges)
      ? [many(redirects[each], t.transfer.redirectCounts[each]) + (each === 'changed' ? named : '')]
      : [],
  );
  const others = counts.refused + counts.taken + counts.renamed > 0 ? t.transfer.uncountedRows : nothing;
  return entries.length > 0 ? notice(html`${list(entries)}${others}`, hasChanges) : nothing;
}

/**
 * Renders the remarks, without the columns that the reading or a serious warning already names.
 *
 * @param {ReportRow[]} rows
 * @param {Api.ColumnReading | undefined} reading
 * @param {boolean} hasLinks whether links are created, whose published short links do not reach Goto by themselves
 */
export function remarks(rows, reading, hasLinks) {
  const named = [
    ...columnsWithWarnings(rows),
    ...(reading?.columns ?? []).flatMap(({ name, position, field }) =>
      field === 'unused' ? [name, `${position}`] : [],
    ),
  ];
  const isAboutHost = (/** @type {ReportRow} */ { code = '' }) => HOST_CODES.includes(code);
  const hosts = rows.some(isAboutHost)
    ? rows.filter((row) => row.remark && isAboutHost(row)).map(messageOf)
    : rows.some(({ code }) => code === 'generated-codes')
      ? []
      : [t.transfer.oldLinks.general];
  const others = rows
    .filter((row) => isRemark(row) && !isAboutHost(row))
    .map((row) =>
      row.code === 'ignored-columns'
        ? { ...row, values: (row.values ?? []).filter((name) => !named.includes(name)) }
        : row,
    )
    .filter(({ values }) => values?.length !== 0);
  const texts = [...(hasLinks ? hosts : []), ...others.map(messageOf)];
  const more = html`<details><summary>${t.transfer.showMore}</summary>${list(texts.slice(FIRST_SHOWN))}</details>`;
  return texts.length > 0
    ? notice([list(texts.slice(0, FIRST_SHOWN)), texts.length > FIRST_SHOWN ? more : nothing])
    : nothing;
}
