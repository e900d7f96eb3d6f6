// Describes a background job: its name, its state and the reason why it failed.

import { html, nothing } from '../lib/lit-html.js';
import { technicalDetails } from '../ui/states.js';
import { t } from '../texts.js';

/** @typedef {Api.Job} Job */

export const JOB_ICONS = /** @type {const} */ ({
  import: 'upload',
  export: 'download',
  backup: 'backup',
  undo: 'undo',
  replace: 'search',
  report: 'chart',
});

const BADGES = { running: '', done: 'good', failed: 'bad', cancelled: 'warning', 'broken-off': 'bad' };

/** Returns the display name of a job. For an export, the `what` field holds the file format. */
export function jobName(/** @type {Job} */ { id, kind, what, dryRun, undoes }) {
  if (kind === 'import') {
    return dryRun ? t.transfer.previewOf(id) : t.transfer.importOf(id);
  }
  if (kind === 'export') {
    return t.transfer.exportOf(Object.entries(t.transfer.forms).find(([form]) => form === what)?.[1].name ?? what);
  }
  if (kind === 'replace') {
    return what;
  }
  return undoes ? t.transfer.undoOf(undoes) : t.settings.jobs.kinds[kind];
}

export const stateBadge = (/** @type {Job} */ { state }) =>
  html`<span class="badge ${BADGES[state]}">${t.settings.jobs.states[state]}</span>`;

/** Renders why a job has ended early, or nothing if it has not. */
export function failureOf(/** @type {Job} */ job) {
  if (job.state === 'done' || job.state === 'running') {
    return nothing;
  }
  const text = t.transfer.translation.failure(job);
  return html`<p class="server-message">${text || job.message}</p>${text ? technicalDetails(job.message) : nothing}`;
}
