// The results of an import: warnings, a count for each outcome, and a table of rows. Each count also filters the table.

import { html, nothing } from '../lib/lit-html.js';
import { DEFAULT_DOMAIN, defaultHost } from '../api/domains.js';
import { number, readable } from '../ui/format.js';
import { tagLabel } from '../ui/labels.js';
import { redraw } from '../ui/redraw.js';
import { shortLinkText } from '../ui/short-link.js';
import { technicalDetails } from '../ui/states.js';
import { many, t } from '../texts.js';
import { isAboutHost, notice } from './old-links.js';
import { isPlainAlias, positionOf } from './report.js';

/**
 * @typedef {Api.JobRow} ReportRow
 * @typedef {import('../types.js').Outcome} Outcome
 */

/** The outcomes with their badge colours, in the order of the table. Those that may need attention come first. */
const BADGES = { refused: 'bad', taken: 'warning', renamed: 'warning', replaced: 'warning', new: 'good', same: '' };

const OUTCOMES = /** @type {Outcome[]} */ (Object.keys(BADGES));

/** The number of warnings, or of additional short links, that are shown before their list is expanded. */
const FIRST_SHOWN = 3;

/** @type {Outcome | null} the outcome to filter by, or null for all rows */
let only = null;

function filter(/** @type {Outcome} */ outcome) {
  only = only === outcome ? null : outcome;
  redraw();
}

function shortList(/** @type {string[]} */ entries, classes = 'remarks') {
  const list = (/** @type {string[]} */ some) =>
    html`<ul class=${classes}>${some.map((entry) => html`<li>${entry}</li>`)}</ul>`;
  return html`${list(entries.slice(0, FIRST_SHOWN))}
    ${entries.length > FIRST_SHOWN ? html`<details><summary>${t.transfer.showMore}</summary>${list(entries.slice(FIRST_SHOWN))}</details>` : nothing}`;
}

const isSecondCode = (/** @type {ReportRow} */ { code }) => code === 'second-code';

/** Whether a warning says that something is more public than the user may expect. */
export const isExposure = (/** @type {ReportRow} */ { code = '' }) =>
  ['more-public', 'stays-public', 'domain-stays-public', 'shared-again'].includes(code);

const secondLinks = (/** @type {ReportRow} */ { values = [] }) => values.map(readable).join(', ');

/** Renders the warnings of an import. */
export function warnings(/** @type {ReportRow[]} */ rows) {
  const seconds = rows.filter(isSecondCode).map((row) => `${secondLinks(row)} (${positionOf(row)})`);
  const exposed = rows.filter(isExposure).map(t.transfer.rowMessage);
  const others = rows
    .filter((row) => !row.outcome && !isSecondCode(row) && !isExposure(row) && !isAboutHost(row))
    .map(t.transfer.rowMessage);
  return html`${exposed.length > 0 ? notice(shortList(exposed), true) : nothing}
    ${seconds.length > 0 ? notice(html`${t.transfer.secondCodes}${shortList(seconds, 'remarks verbatim')}`, true) : nothing}
    ${others.length > 0 ? notice(shortList(others)) : nothing}`;
}

/**
 * @param {ReportRow} row
 * @param {ReportRow | undefined} second the warning about the row's second code
 * @param {ReportRow[]} aliases
 */
function tableRow(row, second, aliases) {
  const { shortCode = '', outcome = 'refused', link } = row;
  const isPlain = outcome === 'new' || outcome === 'same';
  return html`<tr>
    <th scope="row">
      <bdi>${shortLinkText(link?.domain === DEFAULT_DOMAIN ? defaultHost() : link?.domain, shortCode)}</bdi> <small>${positionOf(row)}</small>
    </th>
    <td class="row-link">
      ${link?.title ? html`<p><bdi>${link.title}</bdi></p>` : nothing}
      ${link ? html`<p class="row-target" title=${link.longUrl}>${readable(link.longUrl)}</p>` : nothing}
      ${aliases.length > 0 ? html`<p class="hint">${t.transfer.aliasList(aliases.map((each) => each.shortCode ?? ''))}</p>` : nothing}
      ${isPlain ? nothing : html`<p class="server-message ${BADGES[outcome]}" title=${row.words}>${t.transfer.rowMessage(row)}</p>`}
      ${second ? html`<p class="server-message">${t.transfer.secondCode(secondLinks(second))}</p>` : nothing}
    </td>
    <td class="row-tags">${link?.tags.map((tag) => html`${tagLabel(tag)} `)}</td>
    <td class="row-clicks">${link?.importedVisits ? many(link.importedVisits, t.transfer.clicks) : nothing}</td>
    <td class="row-result"><span class="badge ${BADGES[outcome]}">${t.transfer.outcomes[outcome]}</span></td>
  </tr>`;
}

function table(/** @type {ReportRow[]} */ shown, /** @type {ReportRow[]} */ all) {
  const seconds = new Map(all.filter(isSecondCode).map((each) => [each.row, each]));
  const aliases = all.filter(isPlainAlias);
  const aliasesOf = (/** @type {ReportRow} */ row) =>
    aliases.filter(({ link }) => link?.movedTo === row.shortCode && link?.domain === row.link?.domain);
  return html`<div class="report" tabindex="0" role="region" aria-label=${t.transfer.rows}><table>
    <thead><tr>${t.transfer.tableColumns.map((each) => html`<th scope="col">${each}</th>`)}</tr></thead>
    <tbody>${shown.map((row) => tableRow(row, seconds.get(row.row), aliasesOf(row)))}</tbody>
  </table></div>`;
}

/** Renders the counts of the imported links that do not redirect, or redirect differently than before. */
function redirectCounts(/** @type {Api.Job['redirects']} */ counts, /** @type {boolean} */ hasOtherRows) {
  const kinds = /** @type {const} */ (['disabled', 'expired', 'scheduled', 'usedUp', 'binned', 'changed']);
  const entries = kinds.flatMap((each) =>
    counts?.[each] ? [html`<li>${many(counts[each], t.transfer.redirectCounts[each])}</li>`] : [],
  );
  return entries.length === 0
    ? nothing
    : notice(html`<ul class="remarks">${entries}</ul>${hasOtherRows ? t.transfer.otherRows : nothing}`, true);
}

/**
 * @param {Api.Job} job
 * @param {ReportRow[]} rows
 */
export function outcomes({ rows: all, aliases, clicks, redirects }, rows) {
  const counts = { ...all, new: all.new - (aliases?.new ?? 0), same: all.same - (aliases?.same ?? 0) };
  const present = OUTCOMES.filter((each) => counts[each] > 0);
  const chosen = only && present.includes(only) ? only : null;
  const listed = chosen ? [chosen] : OUTCOMES;
  const shown = listed.flatMap((each) => rows.filter((row) => row.outcome === each && !isPlainAlias(row)));
  const isShort = shown.length < listed.reduce((sum, each) => sum + counts[each], 0);
  const count = (
    /** @type {Outcome} */ each,
  ) => html`<button type="button" class="quiet" aria-pressed=${chosen === each}
    @click=${() => filter(each)}><strong>${number(counts[each])}</strong> ${t.transfer.outcomes[each]}</button>`;
  const explained = rows.filter(({ outcome }) => outcome !== 'new' && outcome !== 'same');
  return html`${redirectCounts(redirects, counts.refused + counts.taken + counts.renamed > 0)}<div class="outcomes">
    ${present.length > 0 ? html`<div class="counts" role="group" aria-label=${t.transfer.filter}>${present.map(count)}</div>` : nothing}
    ${clicks ? html`<p>${t.transfer.clickCounts(number(clicks.new), number(clicks.same), number(clicks.refused))}</p>` : nothing}
    ${shown.length > 0 ? table(shown, rows) : nothing}
    ${isShort ? html`<p class="hint">${t.transfer.notAll}</p>` : nothing}
    ${technicalDetails(...explained.map(({ outcome, row, words }) => (outcome ? `${row}: ${words}` : words)))}
  </div>`;
}
