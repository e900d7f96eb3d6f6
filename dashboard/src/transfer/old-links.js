// Explains what happens to the short links that are already published. An import alone does not make them reach Goto.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';

/** @typedef {Api.JobRow} ReportRow */

/**
 * The codes of the report's messages about hosts, and whether each means that published links may break.
 *
 * @type {Record<string, boolean>}
 */
const HOST_CODES = {
  'domain-added': false,
  'unknown-host': false,
  'provider-host': true,
  'other-domain': true,
  'hides-default-links': false,
  'hides-parent-links': true,
  'lacks-default-links': true,
};

/** The maximum number of hosts that get a notice of one kind. */
const MAX_HOSTS = 5;

export const isAboutHost = (/** @type {ReportRow} */ { code = '' }) => code in HOST_CODES;

/** Returns the hosts that the messages with this code name. */
export const hostsWith = (/** @type {ReportRow[]} */ rows, /** @type {string} */ code) =>
  rows.filter((row) => row.code === code).map(({ values = [] }) => values[0] ?? '');

export const notice = (/** @type {unknown} */ content, isWarning = false) =>
  html`<div class=${isWarning ? 'notice warning' : 'notice'}>${icon(isWarning ? 'warning' : 'info')}<div>${content}</div></div>`;

/**
 * @param {import('./report.js').Report} report
 * @param {string} [omitted] a code for which the caller shows a control
 */
export function oldLinks({ rows }, omitted) {
  if (!rows.some(isAboutHost)) {
    return notice(t.transfer.oldLinks.general);
  }
  return Object.entries(HOST_CODES).map(([code, isWarning]) => {
    const texts = rows.filter((row) => row.code === code).map((row) => t.transfer.rowMessage({ ...row, row: '' }));
    const lines = (/** @type {string[]} */ some) => some.map((text) => html`<div>${text}</div>`);
    const more =
      texts.length > MAX_HOSTS
        ? html`<details><summary>${t.transfer.showMore}</summary>${lines(texts.slice(MAX_HOSTS))}</details>`
        : nothing;
    return texts.length > 0 && code !== omitted
      ? notice(html`${lines(texts.slice(0, MAX_HOSTS))}${more}`, isWarning)
      : nothing;
  });
}
