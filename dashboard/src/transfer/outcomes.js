// The results of an import: a count for each outcome and a table of rows. Each count also filters the table.

import { html, nothing } from '../lib/lit-html.js';
import { DEFAULT_DOMAIN, defaultHost } from '../api/domains.js';
import { number, readable } from '../ui/format.js';
import { tagLabel } from '../ui/labels.js';
import { redraw } from '../ui/redraw.js';
import { shortLinkText } from '../ui/short-link.js';
import { technicalDetails } from '../ui/states.js';
import { many, t } from '../texts.js';
import { changedFields, hasChangedFields, keptCellOf } from './changed-fields.js';
import { withFieldNames } from './field-names.js';
import { isPlainAlias, positionOf } from './report.js';
import { secondLinks } from './warnings.js';

/**
 * @typedef {Api.JobRow} ReportRow
 * @typedef {import('../types.js').Outcome} Outcome
 */

/** The outcomes with their badge colours, in the order of the table. Those that may need attention come first. */
const BADGES = { refused: 'bad', taken: 'warning', renamed: 'warning', replaced: 'warning', new: 'good', same: '' };

const OUTCOMES = /** @type {Outcome[]} */ (Object.keys(BADGES));

/** @type {Outcome | null} the outcome to filter by, or null for all rows */
let only = null;

function filter(/** @type {Outcome} */ outcome) {
  only = only === outcome ? null : outcome;
  redraw();
}

const isSecondCode = (/** @type {ReportRow} */ { code }) => code === 'second-code';

const explanation = (/** @type {ReportRow} */ row, /** @type {string} */ colour) =>
  hasChangedFields(row)
    ? changedFields(row)
    : html`<p class="server-message ${colour}" title=${row.words}>${t.transfer.rowMessage(withFieldNames(row))}</p>`;

/**
 * @param {ReportRow} row
 * @param {ReportRow | undefined} second the warning about the row's second code
 * @param {ReportRow[]} aliases
 * @param {boolean} keepsTarget whether the link keeps another destination than the row has
 */
function tableRow(row, second, aliases, keepsTarget) {
  const { shortCode = '', outcome = 'refused', link } = row;
  // The report has the file's values, which an existing link does not always get.
  const details = outcome === 'same' || outcome === 'replaced' ? undefined : link;
  const shortLink = shortLinkText(link?.domain === DEFAULT_DOMAIN ? defaultHost() : link?.domain, shortCode);
  const codeStart = shortLink.indexOf('/') + 1;
  const isPlain = outcome === 'new' || outcome === 'same';
  return html`<tr>
    <th scope="row">
      <bdi>${shortLink.slice(0, codeStart)}<wbr>${shortLink.slice(codeStart)}</bdi> <small>${positionOf(row)}</small>
    </th>
    <td class="row-link">
      ${details?.title ? html`<p><bdi>${details.title}</bdi></p>` : nothing}
      ${link && !keepsTarget ? html`<p class="row-target" title=${link.longUrl}>${readable(link.longUrl)}</p>` : nothing}
      ${aliases.length > 0 ? html`<p class="hint">${t.transfer.aliasList(aliases.map((each) => each.shortCode ?? ''))}</p>` : nothing}
      ${isPlain ? nothing : explanation(row, BADGES[outcome])}
      ${second ? html`<p class="server-message">${t.transfer.secondCode(secondLinks(second))}</p>` : nothing}
    </td>
    <td class="row-tags">${details?.tags.map((tag) => html`${tagLabel(tag)} `)}</td>
    <td class="row-clicks">${details?.importedVisits ? many(details.importedVisits, t.transfer.clicks) : nothing}</td>
    <td class="row-result"><span class="badge ${BADGES[outcome]}">${t.transfer.outcomes[outcome]}</span></td>
  </tr>`;
}

function table(/** @type {ReportRow[]} */ shown, /** @type {ReportRow[]} */ all) {
  const seconds = new Map(all.filter(isSecondCode).map((each) => [each.row, each]));
  const keptTargets = new Set(all.filter((row) => keptCellOf(row)?.field === 'longUrl').map(({ row }) => row));
  const aliases = all.filter(isPlainAlias);
  const aliasesOf = (/** @type {ReportRow} */ row) =>
    aliases.filter(({ link }) => link?.movedTo === row.shortCode && link?.domain === row.link?.domain);
  return html`<div class="report" tabindex="0" role="region" aria-label=${t.transfer.rows}><table>
    <thead><tr>${t.transfer.tableColumns.map((each) => html`<th scope="col">${each}</th>`)}</tr></thead>
    <tbody>${shown.map((row) => tableRow(row, seconds.get(row.row), aliasesOf(row), keptTargets.has(row.row)))}</tbody>
  </table></div>`;
}

/**
 * @param {Api.Job} job
 * @param {ReportRow[]} rows
 */
export function outcomes({ rows: all, aliases, clicks }, rows) {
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
  return html`<div class="outcomes">
    ${present.length > 0 ? html`<div class="counts" role="group" aria-label=${t.transfer.filter}>${present.map(count)}</div>` : nothing}
    ${clicks ? html`<p>${t.transfer.clickCounts(number(clicks.new), number(clicks.same), number(clicks.refused))}</p>` : nothing}
    ${shown.length > 0 ? table(shown, rows) : nothing}
    ${isShort ? html`<p class="hint">${t.transfer.notAll}</p>` : nothing}
    ${technicalDetails(...explained.map(({ outcome, row, words }) => (outcome ? `${row}: ${words}` : words)))}
  </div>`;
}
