// The import preview: the result of the dry run, the conflict policy and the button that starts the import.

import { html, nothing } from '../lib/lit-html.js';
import { defaultHost, domainName } from '../api/domains.js';
import { listOf, size } from '../ui/format.js';
import { iconTile } from '../ui/labels.js';
import { selectField } from '../ui/select-field.js';
import { failed } from '../ui/states.js';
import { many, t } from '../texts.js';
import { startImport, check, chooseMember, leaveFile, setOption, state } from './importer.js';
import { failureOf } from './job-labels.js';
import { changed, changedText, hasLinks } from './jobs.js';
import { hostsWith, notice, oldLinks } from './old-links.js';
import { domainChoice, requestedOptions, options, requiredOptions } from './options.js';
import { outcomes, warnings } from './outcomes.js';
import { progressOf } from './progress.js';

/** @typedef {Api.Job} Job */

/** The ways to handle an imported short code that already exists with a different target. */
const POLICIES = /** @type {const} */ (['keep', 'update', 'rename', 'replace']);

export function preview() {
  const { dryRun, error, step, upload } = state;
  if (step === 'importing' || (step === 'checking' && !dryRun)) {
    return progress();
  }
  return html`<section class="card import-step preview" aria-labelledby="step" aria-busy=${step === 'checking'}>
    ${chosenFile()}
    ${error ? failed(error, check) : dryRun ? verdict(dryRun) : nothing}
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

const head = (
  /** @type {string} */ title,
  /** @type {string} */ text,
  /** @type {unknown} */ action = nothing,
) => html`<div class="step-head">
  <div><h2 id="step" tabindex="-1">${title}</h2>${text ? html`<p>${text}</p>` : nothing}</div>
  ${action}
</div>`;

function verdict(/** @type {Job} */ dryRun) {
  if (dryRun.code === 'ambiguous-date') {
    return html`${head(t.transfer.ambiguous, '')}${requiredOptions()}`;
  }
  if (dryRun.code === 'ambiguous-columns') {
    const readings = state.report.rows.filter(({ code }) => code === 'possible-reading');
    return html`${head(t.transfer.chooseReading, '')}${readings.map(readingButton)}`;
  }
  return hasLinks(dryRun) ? found(dryRun) : nothingFound(dryRun);
}

const readingButton = (/** @type {Api.JobRow} */ row) => html`<button type="button" class="quiet reading"
  @click=${() => setOption(row.values?.[0] ?? '', row.values?.[1] ?? '')}>${t.transfer.rowMessage({ ...row, row: '' })}</button>`;

function nothingFound(/** @type {Job} */ dryRun) {
  const isEmpty = dryRun.state === 'done' && dryRun.done === 0;
  return html`${head(t.transfer.noLinks, isEmpty ? t.transfer.emptyFile : t.transfer.requiredColumns)}
    ${dryRun.state === 'done' ? nothing : notice(failureOf(dryRun), requestedOptions().length === 0)}
    ${warnings(state.report.rows)}
    ${requiredOptions()}
    ${outcomes(dryRun, state.report.rows)}`;
}

/** Names the domains that the import adds, so that none is created unexpectedly. */
function startLabel() {
  const [first, ...others] = hostsWith(state.report.rows, 'domain-added');
  const texts = t.transfer.oldLinks;
  return first ? (others.length > 0 ? texts.addAllAndImport : texts.addAndImport(first)) : t.transfer.start;
}

function defaultLinksBox() {
  const hosts = hostsWith(state.report.rows, 'hides-default-links').map(domainName);
  const isOn = state.options['defaultLinks'] === 'on';
  const isChosen = 'defaultLinks' in state.options && (isOn || state.step === 'checking');
  return hosts.length > 0 || (isChosen && hostsWith(state.report.rows, 'domain-added').length > 0)
    ? html`<label class="choice"><input type="checkbox" .checked=${isOn} @change=${() => setOption('defaultLinks', isOn ? '' : 'on')}>
        <span>${t.settings.domainForm.useDefaultLinks(defaultHost())}
          <small class="hint">${hosts.length > 0 ? t.settings.domainWarning.text(defaultHost(), listOf(hosts)) : nothing}</small></span></label>`
    : nothing;
}

function found(/** @type {Job} */ dryRun) {
  const links = changed(dryRun);
  const clicks = dryRun.clicks?.new ?? 0;
  const start = html`<button type="button" ?disabled=${state.step === 'checking'} @click=${startImport}>${startLabel()}</button>`;
  const controls = html`<div class="import-start">${domainChoice()}${links + clicks > 0 ? start : nothing}</div>`;
  // An undo moves links to the trash, but keeps clicks.
  const heading =
    links > 0
      ? head(t.transfer.ready(changedText(dryRun)), t.transfer.undoable, controls)
      : clicks > 0
        ? head(many(clicks, t.transfer.clicksReady), '', controls)
        : head(t.transfer.nothingNew, dryRun.rows.same > 0 ? t.transfer.trashHint : '', controls);
  return html`${heading}
    ${dryRun.state === 'done' ? nothing : notice(html`${t.transfer.truncated}${failureOf(dryRun)}`, true)}
    ${links > 0 ? [oldLinks(state.report, 'hides-default-links'), defaultLinksBox()] : nothing}
    ${warnings(state.report.rows)}
    ${requiredOptions()}
    ${conflicts(dryRun)}
    ${outcomes(dryRun, state.report.rows)}`;
}

function conflicts(/** @type {Job} */ { rows }) {
  const policy = state.options['onConflict'] || 'keep';
  const count = rows.taken + rows.replaced + rows.renamed;
  if (count + rows.same === 0) {
    return nothing;
  }
  return html`<fieldset class="conflicts">
    <legend>${count > 0 ? many(count, t.transfer.conflicts) : t.transfer.noConflicts}</legend>
    ${POLICIES.map(
      (each) => html`<label class="choice"><input type="radio" name="conflict" value=${each} .checked=${each === policy}
          @change=${() => setOption('onConflict', each)}>
        <span>${t.transfer.policies[each]}</span></label>`,
    )}
  </fieldset>`;
}
