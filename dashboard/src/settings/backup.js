// The backup card of the server page.

import { html, nothing } from '../lib/lit-html.js';
import { callJson } from '../api/client.js';
import { relative, size } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { isInCluster } from '../api/session.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { jobList, jobs, refreshJobs } from '../transfer/jobs.js';
import { card, facts } from './cards.js';

async function backUp() {
  await callJson('POST', 'backup').catch(toastError);
  await refreshJobs();
}

export function backupCard(/** @type {Api.Server} */ { backupDirectory: directory, lastBackup: last, health }) {
  const texts = t.settings.backup;
  const head = { id: 'backup', title: texts.title };
  if (isInCluster()) {
    return card({ ...head, about: texts.ofCluster });
  }
  if (!directory && !last && health.some(({ what }) => what === 'replica')) {
    return nothing;
  }
  const backups = jobs.value?.filter(({ kind }) => kind === 'backup') ?? [];
  const location = last?.location ?? directory;
  const start = html`<button type="button" ?disabled=${backups[0]?.state === 'running'} @click=${backUp}>${icon('backup')}${texts.start}</button>`;
  const isSetUp = directory || last;
  const summary = facts(
    !isSetUp && html`${texts.continuous} <code>goto -replica s3://bucket/goto</code>`,
    last && texts.last(relative(last.time)),
    last?.bytes !== undefined && size(last.bytes),
    location && html`${texts.location} <code>${location}</code>`,
    directory && directory !== location && html`${texts.nextLocation} <code>${directory}</code>`,
    !directory && html`${texts.howToStartHere} <code>-backup-dir ${texts.directory}</code>`,
    !isSetUp && html`${texts.manual} <code>docs/run/backup.md</code>`,
  );
  return card(
    { ...head, about: isSetUp ? texts.about : texts.none, action: directory ? start : nothing },
    html`<div class="card-body">${summary}</div>${jobList(backups, backups.slice(0, 1))}`,
  );
}
