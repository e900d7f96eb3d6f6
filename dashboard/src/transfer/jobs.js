// The lists of recent jobs. Undoing an import is also a job, which can itself be undone.

import { html, nothing } from '../lib/lit-html.js';
import { iconTile } from '../ui/labels.js';
import { go, link } from '../route.js';
import { callJson, get, path } from '../api/client.js';
import { Remote } from '../api/remote.js';
import { outcomeOf } from '../replace/results.js';
import { confirm } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { moment, size } from '../ui/format.js';
import { redraw } from '../ui/redraw.js';
import { card, facts, item, items } from '../settings/cards.js';
import { locale, many, t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { failureOf, JOB_ICONS, jobName, stateBadge } from './job-labels.js';

/** @typedef {Api.Job} Job */

/** The number of jobs shown before the list is expanded. */
const SHOWN = 5;

const POLL_MILLIS = 1_000;

/** All jobs except large reports, which the statistics show themselves. @type {Remote<Job[]>} */
export const jobs = new Remote(async () =>
  (await get('jobs')).jobs.filter((/** @type {Job} */ { kind }) => kind !== 'report'),
);

/** Runs when all jobs have ended. It is null while no page shows jobs. @type {(() => void) | null} */
let listener = null;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let nextPoll;
let isWhole = false;

/** The largest import, in rows, whose changes are listed afterward. The list's filter `job` has the same limit. */
const MAX_LISTED_ROWS = 100_000;

export const isListable = (/** @type {Job} */ { rows }) =>
  rows.new + rows.same + rows.replaced + rows.renamed + rows.taken + rows.refused <= MAX_LISTED_ROWS;

/** Returns the number of links and aliases that an import created. */
export const added = (/** @type {Job} */ { rows }) => rows.new + rows.renamed;

/** Returns the number of links and aliases that an import created or changed. A dry run reports the expected number. */
export const changed = (/** @type {Job} */ { rows }) => rows.new + rows.replaced + rows.renamed;

/** Describes what an import created or changed, as in "352 links and 42 aliases". */
export function changedText(/** @type {Job} */ job) {
  const aliases = job.aliases?.new ?? 0;
  const links = changed(job) - aliases;
  const parts = [
    links > 0 || aliases === 0 ? many(links, t.common.links) : [],
    aliases > 0 ? many(aliases, t.transfer.aliases) : [],
  ];
  return new Intl.ListFormat(locale).format(parts.flat());
}

/** Whether an import found any links or clicks in its file. */
export const hasLinks = (/** @type {Job} */ { rows, clicks }) =>
  rows.new + rows.replaced + rows.renamed + rows.same + rows.taken > 0 || !!clicks;

/** Reloads the jobs, and keeps polling while a page shows them and one is running. */
export async function refreshJobs() {
  await jobs.load({ keepsValue: true });
  clearTimeout(nextPoll);
  if (listener && jobs.value?.some(({ state }) => state === 'running')) {
    nextPoll = setTimeout(refreshJobs, POLL_MILLIS);
  } else {
    listener?.();
  }
}

export function followJobs(onEnd = () => {}) {
  listener = onEnd;
  void refreshJobs();
}

export function leaveJobs() {
  listener = null;
  isWhole = false;
  clearTimeout(nextPoll);
}

async function cancel(/** @type {Job} */ job) {
  const texts = t.settings.jobs;
  if (await confirm(texts.cancelTitle(texts.kinds[job.kind]), texts.cancelText, texts.cancel)) {
    await callJson('DELETE', path('jobs/{id}', job.id)).catch(toastError);
    await refreshJobs();
    focusOn('#recent, #backup');
  }
}

export async function undo(/** @type {Job} */ job) {
  try {
    const begun = await callJson('POST', path('jobs/{id}/undo', job.id));
    go(link('moving', { job: begun.id }));
  } catch (error) {
    toastError(error);
  }
}

export const isUndoable = (/** @type {Job} */ job) =>
  job.state !== 'running' &&
  !job.dryRun &&
  (job.kind === 'import' || job.kind === 'replace'
    ? changed(job) > 0
    : !!job.undone && job.undone.binned + job.undone.restored > 0);

/** Describes what a job has done. Its field `done` counts only the work, such as the links that it has searched. */
function result(/** @type {Job} */ job) {
  const { kind, state, done, dryRun, undone } = job;
  if (kind === 'backup') {
    return state === 'running' && t.settings.backup.copied(size(done));
  }
  if (kind === 'replace') {
    return dryRun ? t.replace.willChange(job.rows.replaced) : outcomeOf(job);
  }
  if (kind === 'import') {
    return isUndoable(job) ? changedText(job) : !job.clicks && many(done, t.settings.jobs.rows);
  }
  return many(undone ? undone.binned + undone.restored : done, t.common.links);
}

function row(/** @type {Job} */ job) {
  const texts = t.settings.jobs;
  const name = jobName(job);
  const hasReport = job.kind !== 'backup' && !job.dryRun;
  const stopButton = html`<button type="button" class="quiet" aria-label=${texts.cancelOne(texts.kinds[job.kind])} @click=${() => cancel(job)}>${texts.cancel}</button>`;
  const undoButton = html`<button type="button" class="quiet" aria-label=${t.transfer.undoJob(name)} @click=${() => undo(job)}>${t.common.undo}</button>`;
  return item({
    picture: iconTile(JOB_ICONS[job.kind]),
    title: html`${hasReport ? html`<a href=${link('moving', { job: job.id })}>${name}</a>` : html`<strong>${name}</strong>`} ${stateBadge(job)}`,
    details: html`${facts(moment(job.begunAt), result(job), job.clicks && many(job.clicks.new, t.transfer.clicks))}${failureOf(job)}`,
    actions: job.state === 'running' ? stopButton : isUndoable(job) && undoButton,
  });
}

/** Renders the first jobs, with a button that shows all of them. */
export const jobList = (/** @type {Job[]} */ all, /** @type {Job[]} */ first) =>
  isWhole || first.length === all.length
    ? items(all.map(row))
    : html`${items(first.map(row))}
        <div class="card-foot"><button type="button" class="quiet" @click=${showAll}>${t.common.showAll}</button></div>`;

/** Renders all jobs except backups. Finished previews appear only in the full list. */
export const pastJobs = () =>
  jobs.show((loaded) => {
    const all = loaded.filter(({ kind }) => kind !== 'backup');
    const first = all.filter(({ dryRun, state }) => !dryRun || state === 'running').slice(0, SHOWN);
    return all.length > 0
      ? card({ id: 'recent', level: 2, title: t.settings.jobs.title }, jobList(all, first))
      : nothing;
  });

function showAll() {
  isWhole = true;
  redraw();
}
