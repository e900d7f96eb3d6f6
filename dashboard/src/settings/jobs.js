// The backup section and the list of background jobs.

import { html, nothing } from '../lib/lit-html.js';
import { link } from '../route.js';
import { callJson, get, path, Problem } from '../api/client.js';
import { confirm } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { moment, relative, size } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { iconTile } from '../ui/labels.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { isInCluster } from '../api/session.js';
import { many, t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { failureOf, JOB_ICONS, jobName, stateBadge } from '../transfer/job-labels.js';
import { card, facts, item, items } from './cards.js';
import { checkList } from './server.js';
import { serverInfo } from './server-info.js';
import { outcomeOf } from '../replace/results.js';

/** @typedef {Api.Job} Job */

const FOLLOWED_MILLIS = 1_000;

/** @type {Remote<Job[]>} */
const jobs = new Remote(async () => (await get('jobs', { replacements: true })).jobs);

/** @type {ReturnType<typeof setTimeout> | undefined} */
let next;
let isShown = false;

/** Whether the server reported that it has no backup directory. */
let isWithoutBackup = false;

const isBackingUp = () => !!jobs.value?.some(({ kind, state }) => kind === 'backup' && state === 'running');

/** Loads the jobs, and keeps polling while one is running or the server is unreachable. */
async function follow({ hasStartedBackup = false } = {}) {
  clearTimeout(next);
  const wasBackingUp = isBackingUp();
  await jobs.load();
  if ((hasStartedBackup || wasBackingUp) && !isBackingUp()) {
    serverInfo.refresh();
  }
  const isOffline = jobs.error instanceof Problem && jobs.error.isOffline;
  if (isShown && (isOffline || jobs.value?.some(({ state }) => state === 'running'))) {
    clearTimeout(next);
    next = setTimeout(follow, FOLLOWED_MILLIS);
  }
}

async function backUp() {
  try {
    await callJson('POST', 'backup');
  } catch (error) {
    if (error instanceof Problem && error.type === 'no-backup-directory') {
      isWithoutBackup = true;
      redraw();
    } else {
      toastError(error);
    }
  }
  await follow({ hasStartedBackup: true });
}

async function cancel(/** @type {Job} */ job) {
  const texts = t.settings.jobs;
  if (!(await confirm(texts.cancelTitle(texts.kinds[job.kind]), texts.cancelText, texts.cancel))) {
    return;
  }
  try {
    await callJson('DELETE', path('jobs/{id}', job.id));
  } catch (error) {
    toastError(error);
  }
  await follow();
  focusOn('#jobs');
}

const replicaCheck = () => serverInfo.value?.health.find(({ what }) => what === 'replica');

function replica() {
  const texts = t.settings.backup;
  const check = replicaCheck();
  return check
    ? card({ id: 'replica', title: texts.continuous, about: texts.aboutContinuous }, checkList([check]))
    : nothing;
}

function backup() {
  const texts = t.settings.backup;
  const head = { id: 'backup', title: texts.title };
  const directory = serverInfo.value?.backupDirectory;
  const offerExport = (/** @type {string} */ about, /** @type {unknown} */ advice) =>
    card(
      { ...head, about },
      html`<div class="card-body">
        <p>${advice}</p>
        <a class="button quiet" href=${link('moving')}>${icon('download')}${texts.export}</a>
      </div>`,
    );
  if (isInCluster()) {
    return offerExport(texts.ofCluster, texts.exportToo);
  }
  const last = serverInfo.value?.lastBackup;
  const location = last?.location ?? directory;
  const summary = facts(
    last && texts.last(relative(last.time)),
    last?.bytes !== undefined && size(last.bytes),
    location && html`${texts.location} <code>${location}</code>`,
  );
  if (isWithoutBackup || directory === null) {
    if (last) {
      return card(
        { ...head, about: texts.about },
        html`<div class="card-body">${summary}<p>${texts.howToStartHere} <code>-backup-dir ${texts.directory}</code></p></div>`,
      );
    }
    if (replicaCheck()) {
      return nothing;
    }
    return offerExport(
      texts.none,
      html`${texts.howToEnable} <code>-backup-dir ${texts.directory}</code>. ${texts.exportInstead}`,
    );
  }
  const isRunning = isBackingUp();
  const action = html`<button type="button" ?disabled=${isRunning} @click=${backUp}>${icon('backup')}${isRunning ? texts.isRunning : texts.start}</button>`;
  return card(
    { ...head, about: texts.about, action },
    html`<div class="card-body">
      ${summary}
      ${directory && directory !== location ? facts(html`${texts.nextLocation} <code>${directory}</code>`) : nothing}
    </div>`,
  );
}

/** Describes what a job has done. Its field `done` counts only the work, such as the links that it has searched. */
function progress(/** @type {Job} */ job) {
  const { kind, state, done, begunAt, endedAt, rows, dryRun } = job;
  if (kind === 'backup') {
    // A backup copies only new data, and links the files that it can.
    const { time = '', bytes } = serverInfo.value?.lastBackup ?? {};
    const isLast = state === 'done' && begunAt <= time && time <= (endedAt ?? '');
    return state === 'running' ? t.settings.backup.copied(size(done)) : isLast && bytes !== undefined && size(bytes);
  }
  if (kind === 'replace') {
    return dryRun ? t.replace.willChange(rows.replaced) : outcomeOf(job);
  }
  if (job.undone) {
    return t.replace.changed(job.undone.binned + job.undone.restored);
  }
  return many(done, kind === 'import' ? t.settings.jobs.rows : t.common.links);
}

function actions(/** @type {Job} */ job) {
  const texts = t.settings.jobs;
  if (job.state === 'running') {
    return html`<button type="button" class="quiet" aria-label=${texts.cancelOne(texts.kinds[job.kind])} @click=${() => cancel(job)}
      >${texts.cancel}</button>`;
  }
  return job.kind === 'backup' || job.dryRun
    ? null
    : html`<a class="button quiet" href=${link('moving', { job: job.id })}>${texts.report}</a>`;
}

const row = (/** @type {Job} */ job) =>
  item({
    picture: iconTile(JOB_ICONS[job.kind]),
    title: html`<strong>${jobName(job)}</strong> ${stateBadge(job)}`,
    details: html`${facts(moment(job.begunAt), progress(job))}${failureOf(job)}`,
    actions: actions(job),
  });

const list = (/** @type {Job[]} */ all) =>
  all.length > 0
    ? card({ id: 'jobs', title: t.settings.jobs.title }, items(all.map(row)))
    : card({ id: 'jobs', title: t.settings.jobs.title, about: t.settings.jobs.none });

/** @type {import('./view.js').Part} */
export const jobsPart = {
  icon: 'backup',
  scope: 'admin',
  show() {
    isShown = true;
    isWithoutBackup = false;
    void follow();
  },
  refresh() {
    serverInfo.refresh();
    void follow();
  },
  leave() {
    isShown = false;
    clearTimeout(next);
  },
  render: () => html`${replica()}${backup()}${jobs.show(list)}`,
};
