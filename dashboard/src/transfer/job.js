// Shows the progress or result of one job, with its report and an Undo button.

import { html, nothing } from '../lib/lit-html.js';
import { link } from '../route.js';
import { callJson, get, path, Problem } from '../api/client.js';
import { moment } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { outcomeOf, skippedLinks } from '../replace/results.js';
import { failed, loading, technicalDetails } from '../ui/states.js';
import { isTranslated, many, t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { columns } from './columns.js';
import { lastImport, showStep } from './importer.js';
import { failureOf, jobName } from './job-labels.js';
import { added, changed, changedText, isListable, isUndoable, undo } from './jobs.js';
import { keptValues, unappliedEdits } from './kept-cells.js';
import { outcomes } from './outcomes.js';
import { progressOf } from './progress.js';
import { EMPTY_REPORT, readReport, saveReport, MAX_SHOWN } from './report.js';
import { pause } from './upload.js';
import { notice, redirectWarning, remarks, seriousWarnings } from './warnings.js';

/** @typedef {Api.Job} Job */

let id = '';

/** @type {Job | null} */
let job = null;

let report = EMPTY_REPORT;

/** @type {unknown} */
let error = null;
let isOffline = false;
let isCancelled = false;

/**
 * Shows a job and polls it until it ends.
 *
 * @param {string} wanted the job ID, or '' to stop polling
 */
export async function showJob(wanted) {
  if (wanted === id) {
    return;
  }
  id = wanted;
  job = null;
  report = EMPTY_REPORT;
  error = null;
  isOffline = isCancelled = false;
  while (wanted && wanted === id) {
    try {
      const now = await get(path('jobs/{id}', wanted));
      const read = now.state === 'running' ? EMPTY_REPORT : await readReport(now.id);
      if (wanted !== id) {
        return;
      }
      job = now;
      report = read;
      isOffline = false;
    } catch (problem) {
      if (wanted !== id) {
        return;
      }
      isOffline = !!job && problem instanceof Problem && problem.isOffline;
      error = isOffline ? null : problem;
    }
    showStep();
    if (error || (!isOffline && job?.state !== 'running')) {
      return;
    }
    await pause();
  }
}

function retry() {
  const again = id;
  id = '';
  void showJob(again);
}

async function cancel() {
  isCancelled = true;
  redraw();
  await callJson('DELETE', path('jobs/{id}', id)).catch(toastError);
}

export function jobView() {
  if (error) {
    return failed(error, retry);
  }
  if (!job) {
    return loading();
  }
  if (job.state === 'running') {
    const title = {
      import: t.transfer.importing,
      undo: t.transfer.undoing,
      export: t.transfer.exporting,
      backup: t.transfer.exporting,
      replace: jobName(job),
      report: jobName(job),
    }[job.kind];
    return progressOf({ title, done: job.done, isOffline, isCancelled, cancel });
  }
  if (job.kind === 'replace') {
    return result(job, jobName(job), html`<p>${outcomeOf(job)}</p>${skippedLinks(report)}`);
  }
  return job.undone ? undoResult(job, job.undone) : job.kind === 'import' ? importResult(job) : exportResult(job);
}

/**
 * @param {Job} now
 * @param {string} title
 * @param {unknown} content
 */
const result = (now, title, content) => html`<section class="card import-step" aria-labelledby="step">
  <div class="step-head">
    <div><h2 id="step" tabindex="-1">${title}</h2><p>${moment(now.endedAt ?? now.begunAt)}</p></div>
    ${actions(now)}
  </div>
  ${now.state === 'done' ? nothing : notice(failure(now), true)}
  ${content}
</section>`;

const failure = (/** @type {Job} */ now) => html`<strong>${t.settings.jobs.states[now.state]}.</strong>
  ${now.kind === 'import' ? t.transfer.retryHint : nothing} ${failureOf(now)}`;

const importedLinks = (/** @type {Job} */ now) => (now.kind === 'import' && !now.dryRun ? changed(now) : 0);

function importResult(/** @type {Job} */ now) {
  const links = importedLinks(now);
  const clicks = now.dryRun ? 0 : (now.clicks?.new ?? 0);
  const title =
    links > 0
      ? t.transfer.imported(changedText(now))
      : clicks > 0
        ? many(clicks, t.transfer.clicksImported)
        : t.transfer.nothingImported;
  const reading = lastImport?.id === now.id ? lastImport.reading : undefined;
  return result(now, title, [
    unappliedEdits(now, report.rows),
    seriousWarnings(report.rows),
    redirectWarning(now, report.rows),
    remarks(report.rows, reading, links > 0 && added(now) > 0),
    columns(reading, { withMenus: false }),
    outcomes(now, report.rows),
    keptValues(report.rows),
  ]);
}

const isWarning = (/** @type {Api.JobRow} */ { code, outcome, remark }) => !!code && !outcome && !remark;

function undoResult(/** @type {Job} */ now, /** @type {NonNullable<Job['undone']>} */ undone) {
  const counts = /** @type {const} */ (['binned', 'restored', 'unchanged', 'left']).filter((each) => undone[each] > 0);
  const list = html`<ul class="remarks">${counts.map((each) => html`<li>${many(undone[each], t.transfer.undoCounts[each])}</li>`)}</ul>`;
  return result(
    now,
    t.transfer.undone,
    html`${list}${seriousWarnings(report.rows.filter(isWarning))}${otherMessages()}`,
  );
}

/** Renders the result of an export, including any data that the file format could not represent. */
function exportResult(/** @type {Job} */ now) {
  const summary = report.rows.length > 0 ? t.transfer.differences : t.transfer.noDifferences;
  return result(
    now,
    jobName(now),
    html`${now.state === 'done' && now.kind === 'export' ? html`<p>${summary}</p>` : nothing}${otherMessages()}`,
  );
}

/** Renders the messages of an export or an undo that have no codes, and are therefore not translated. */
function otherMessages() {
  const messages = report.rows.filter((row) => !isWarning(row)).map(({ words }) => words);
  const list = html`<ul class="remarks soft">${messages.map((words) => html`<li>${words}</li>`)}</ul>`;
  return messages.length === 0
    ? nothing
    : html`${isTranslated ? technicalDetails(...messages) : list}
        ${messages.length < MAX_SHOWN ? nothing : html`<p class="hint">${t.transfer.notAll}</p>`}`;
}

const linksButton = (/** @type {Job} */ now) =>
  now.state === 'done' && isListable(now)
    ? html`<a class="button" href=${link('links', { job: now.id }, '')}>${t.transfer.viewLinks}</a>`
    : html`<a class="button" href=${link('links', { order: 'newest' })}>${t.transfer.viewAllLinks}</a>`;

const actions = (/** @type {Job} */ now) => html`<div class="actions">
  ${importedLinks(now) > 0 ? linksButton(now) : nothing}
  ${
    report.rows.length > 0
      ? html`<button type="button" class="quiet" @click=${() => saveReport(now.id).catch(toastError)}>${icon('download')}${t.transfer.saveReport}</button>`
      : nothing
  }
  ${
    isUndoable(now)
      ? html`<button type="button" class="quiet" @click=${() => undo(now)}>${icon('undo')}${now.replacement ? t.common.undo : now.undone ? t.transfer.redo : t.transfer.undoImport}</button>`
      : nothing
  }
  <a class="button quiet" href=${link('moving')}>${now.kind === 'import' ? t.transfer.more : t.transfer.back}</a>
</div>`;
