// The import preview: the result of the dry run, the conflict policy and the button that starts the import.

import { html, nothing } from '../lib/lit-html.js';
import { defaultHost } from '../api/domains.js';
import { size } from '../ui/format.js';
import { iconTile } from '../ui/labels.js';
import { selectField } from '../ui/select-field.js';
import { failed } from '../ui/states.js';
import { many, t } from '../texts.js';
import { charsetSamples, isCharsetSample } from './charset.js';
import { keptCellOf } from './changed-fields.js';
import { columnActions, columns, columnsButton, leftOutColumns } from './columns.js';
import { fileButton } from './drop-zone.js';
import { startImport, check, chooseMember, leaveFile, setOption, state } from './importer.js';
import { failureOf } from './job-labels.js';
import { added, changed, changedText, hasLinks } from './jobs.js';
import { keptValues, unappliedEdits } from './kept-cells.js';
import { domainChoice, requestedOptions, options, requiredOptions } from './options.js';
import { outcomes } from './outcomes.js';
import { progressOf } from './progress.js';
import { positionOf } from './report.js';
import { messageOf, notice, redirectWarning, remarks, seriousWarnings, valuesWith } from './warnings.js';

/** @typedef {Api.Job} Job */

/** The ways to handle an imported short code that already exists. */
const POLICIES = /** @type {const} */ (['keep', 'replace', 'update', 'rename']);

const policy = () => state.options['onConflict'] || 'keep';

const existingRows = (/** @type {Job} */ { rows }) => rows.same + rows.taken + rows.replaced + rows.renamed;

export function preview() {
  const { dryRun, error, step, upload } = state;
  if (step === 'importing' || (step === 'checking' && !dryRun)) {
    return progress();
  }
  if (state.isOutdated) {
    return html`<section class="card import-step" aria-labelledby="step">
      ${chosenFile()}
      ${head(t.transfer.fileChanged, t.transfer.fileChangedHint)}
      ${fileButton(t.transfer.chooseAgain, 'step')}
    </section>`;
  }
  return html`<section class="card import-step preview" aria-labelledby="step" aria-busy=${step === 'checking'}>
    ${chosenFile()}
    ${error ? failed(error, check) : dryRun ? checked(dryRun) : nothing}
    ${options({ withDomain: !!error || !dryRun || !hasLinks(dryRun) })}
    <p class="hidden" role="status">${step === 'checking' && !upload?.isCancelled ? t.transfer.checking : nothing}</p>
  </section>`;
}

function progress() {
  const { step, upload, dryRun, file } = state;
  const isDryRun = step === 'checking';
  return progressOf({
    title: isDryRun ? t.transfer.checking : t.transfer.importing,
    text: isDryRun ? (file?.name ?? '') : t.transfer.keepTabOpen,
    done: upload?.job?.done ?? 0,
    total: isDryRun ? 0 : (dryRun?.done ?? 0),
    isOffline: !!upload?.isOffline,
    isCancelled: !!upload?.isCancelled,
    cancel: isDryRun ? leaveFile : () => void upload?.cancel(),
  });
}

function chosenFile() {
  const { file, members, member } = state;
  const names = members.map(({ name }, index) => /** @type {const} */ ([String(index), name]));
  return html`<div class="chosen-file">
    ${iconTile('upload')}
    <p><strong>${file?.name}</strong> <span class="soft">${size(state.content?.size ?? 0)}</span></p>
    ${members.length > 1 ? selectField(t.transfer.member, String(member), names, (index) => chooseMember(Number(index))) : nothing}
    <button type="button" class="quiet" @click=${leaveFile}>${t.transfer.changeFile}</button>
  </div>`;
}

const head = (/** @type {string} */ title, text = '') => html`<div class="step-head">
  <div><h2 id="step" tabindex="-1">${title}</h2>${text ? html`<p>${text}</p>` : nothing}</div>
</div>`;

/** The codes of the warnings for which the preview has a control instead. */
const WITH_CONTROLS = ['ambiguous-date', 'possible-reading', 'unknown-charset'];

const needsChoice = (/** @type {Job} */ { code = '' }) =>
  ['ambiguous-date', 'ambiguous-columns', 'unknown-charset'].includes(code);

const lacksColumns = (/** @type {Job} */ { code, reading }) =>
  !!reading && (code === 'unknown-columns' || code === 'unsupported-file');

/** One template serves all verdicts, so that a column's menu keeps the focus when the verdict changes. */
function checked(/** @type {Job} */ dryRun) {
  const rows = state.report.rows.filter((row) => !isCharsetSample(row));
  const isReady = hasLinks(dryRun) && !needsChoice(dryRun);
  return html`${verdict(dryRun)}
    ${unappliedEdits(dryRun, rows)}
    ${seriousWarnings(rows.filter(({ code = '' }) => !WITH_CONTROLS.includes(code)))}
    ${redirectWarning(dryRun, rows)}
    ${isReady ? leftOutColumns(dryRun.reading, rows) : nothing}
    ${missingCodesBox()}
    ${isReady ? defaultLinksBox() : nothing}
    ${needsChoice(dryRun) ? nothing : conflicts(dryRun)}
    ${requiredOptions()}
    ${charsetSamples()}
    ${dryRun.code === 'unknown-charset' ? nothing : columns(dryRun.reading, { withMenus: true })}
    ${columnActions()}
    ${needsChoice(dryRun) || (lacksColumns(dryRun) && dryRun.done <= 1) ? nothing : outcomes(dryRun, rows)}
    ${keptValues(rows)}
    ${remarks(rows, dryRun.reading, isReady && added(dryRun) > 0)}
    ${isReady ? startControls(dryRun) : nothing}`;
}

function verdict(/** @type {Job} */ dryRun) {
  const { rows } = state.report;
  if (dryRun.code === 'unknown-charset') {
    const invalid = rows.find(({ code }) => code === 'unknown-charset');
    const reason = state.options['charset'] ? t.transfer.wrongCharset : t.transfer.notUtf8;
    return head(t.transfer.chooseCharset, reason(invalid ? ` (${positionOf(invalid)})` : ''));
  }
  if (dryRun.code === 'ambiguous-date') {
    const date = rows.find(({ code }) => code === 'ambiguous-date');
    return head(t.transfer.ambiguous, date && `${date.values?.[0]} (${positionOf(date)})`);
  }
  if (dryRun.code === 'ambiguous-columns') {
    return [head(t.transfer.chooseReading), rows.filter(({ code }) => code === 'possible-reading').map(readingButton)];
  }
  if (lacksColumns(dryRun)) {
    const { columns: read = [], mapping = '' } = dryRun.reading ?? {};
    const lacksOnlyCodes = !state.options['columns'] && read.some(({ field }) => field === 'longUrl');
    return html`${head(t.transfer.chooseReading, lacksOnlyCodes ? t.transfer.needsCodes : t.transfer.needsDestinations)}
      ${lacksOnlyCodes && !hasRowsWithoutCodes() ? columnsButton(t.transfer.generateCodes, mapping) : nothing}
      <details><summary>${t.problems.details}</summary><p class="server-message" lang="en">${dryRun.message}</p></details>`;
  }
  if (dryRun.code === 'incomplete-sheet' || dryRun.code === 'own-sheet') {
    return [head(t.transfer.noEdits), notice(failureOf(dryRun), true)];
  }
  return hasLinks(dryRun) || rows.some(isUnappliedEdit) ? found(dryRun) : nothingFound(dryRun);
}

const isUnappliedEdit = (/** @type {Api.JobRow} */ row) =>
  ['mismatched-row', 'missing-link', 'existing-link'].includes(row.code ?? '') ||
  (keptCellOf(row)?.reason ?? 'kept') !== 'kept';

const readingButton = (/** @type {Api.JobRow} */ row) => html`<button type="button" class="quiet reading"
  @click=${() => setOption(row.values?.[0] ?? '', row.values?.[1] ?? '')}>${messageOf(row)}</button>`;

function nothingFound(/** @type {Job} */ dryRun) {
  const isEmpty = dryRun.state === 'done' && dryRun.done === 0;
  return html`${head(t.transfer.noLinks, isEmpty ? t.transfer.emptyFile : t.transfer.needsDestinations)}
    ${dryRun.state === 'done' ? nothing : notice(failureOf(dryRun), requestedOptions().length === 0)}`;
}

/** Names the domains that the import adds, so that none is created unexpectedly. */
function startLabel() {
  const [first, ...others] = valuesWith(state.report.rows, 'domain-added');
  const texts = t.transfer.oldLinks;
  return first ? (others.length > 0 ? texts.addAllAndImport : texts.addAndImport(first)) : t.transfer.start;
}

function defaultLinksBox() {
  const hosts = valuesWith(state.report.rows, 'hides-default-links');
  const isOn = state.options['defaultLinks'] === 'on';
  const isChosen = 'defaultLinks' in state.options && (isOn || state.step === 'checking');
  return hosts.length > 0 || (isChosen && valuesWith(state.report.rows, 'domain-added').length > 0)
    ? html`<label class="choice"><input type="checkbox" .checked=${isOn} @change=${() => setOption('defaultLinks', isOn ? '' : 'on')}>
        <span>${t.settings.domainForm.useDefaultLinks(defaultHost())}</span></label>`
    : nothing;
}

/** The server names the destination of a row that lacks only its code. */
const hasRowsWithoutCodes = () => valuesWith(state.report.rows, 'missing-code').some(Boolean);

function missingCodesBox() {
  const isOn = state.options['missingCodes'] === 'generate';
  return hasRowsWithoutCodes() || 'missingCodes' in state.options
    ? html`<label class="choice"><input type="checkbox" .checked=${isOn} @change=${() => setOption('missingCodes', isOn ? '' : 'generate')}>
        <span>${t.transfer.generateMissingCodes}</span></label>`
    : nothing;
}

function found(/** @type {Job} */ dryRun) {
  const links = changed(dryRun);
  const clicks = dryRun.clicks?.new ?? 0;
  // An undo moves links to the trash, but keeps clicks.
  const heading =
    links > 0
      ? head(t.transfer.ready(changedText(dryRun)), t.transfer.undoable)
      : clicks > 0
        ? head(many(clicks, t.transfer.clicksReady))
        : policy() === 'replace' && state.report.rows.some(isUnappliedEdit)
          ? head(t.transfer.noEdits)
          : head(t.transfer.nothingNew, nothingNewHint(dryRun));
  return html`${heading}
    ${dryRun.state === 'done' ? nothing : notice(html`${t.transfer.truncated}${failureOf(dryRun)}`, true)}`;
}

/** A row that keeps its destination counts as unchanged under "Skip", even if its other cells were edited. */
function nothingNewHint(/** @type {Job} */ dryRun) {
  if (policy() !== 'replace' && existingRows(dryRun) > 0) {
    return t.transfer.updateHint;
  }
  return dryRun.redirects?.binned ? t.transfer.trashHint : '';
}

function startControls(/** @type {Job} */ dryRun) {
  const start = html`<button type="button" ?disabled=${state.step === 'checking'} @click=${startImport}>${startLabel()}</button>`;
  return html`<div class="import-start">${domainChoice()}${changed(dryRun) > 0 || dryRun.clicks?.new ? start : nothing}</div>`;
}

function conflicts(/** @type {Job} */ dryRun) {
  // Another policy may reject the rows or the whole file, and the user must be able to go back.
  if (existingRows(dryRun) === 0 && policy() === 'keep') {
    return nothing;
  }
  return html`<fieldset class="conflicts">
    <legend>${t.transfer.conflicts}</legend>
    ${POLICIES.map(
      (
        each,
      ) => html`<label class="choice"><input type="radio" name="conflict" value=${each} .checked=${each === policy()}
          @change=${() => setOption('onConflict', each)}>
        <span>${t.transfer.policies[each]}</span></label>`,
    )}
  </fieldset>`;
}
