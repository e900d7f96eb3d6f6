// The control that starts a job, shows its progress and cancels it.

import { html, nothing } from '../lib/lit-html.js';
import { t } from '../texts.js';
import { openDialog } from '../ui/dialogs.js';
import { number } from '../ui/format.js';
import { afterDrawing } from '../ui/redraw.js';
import { empty } from '../ui/states.js';
import { Job } from './job.js';
import { keepFocus } from './toolbar.js';

/** @typedef {import('./job.js').Task} Task */

const words = t.statistics.job;

function progressBar(/** @type {Job['progress']} */ progress) {
  if (!progress?.total) {
    return html`<progress aria-label=${words.progress}></progress>`;
  }
  const done = Math.min(progress.done, progress.total);
  return html`<progress aria-label=${words.progress} max=${progress.total} value=${done}></progress>
    <span>${words.links(number(done), number(progress.total))}</span>`;
}

function status(/** @type {Job} */ { isWaiting, progress }) {
  if (!progress?.pass) {
    return isWaiting ? words.waiting : words.finding;
  }
  return progress.pass > 1 ? words.pass(number(progress.pass)) : words.reading;
}

/** One button starts and cancels, so that it keeps the focus. @param {Job} job @param {Task} task */
export function jobControl(job, task, label = words.run, classes = 'quiet') {
  async function press(/** @type {MouseEvent} */ { detail }) {
    if (!job.isRunning) {
      await job.run(task);
      afterDrawing(() => document.activeElement === document.body && keepFocus());
    } else if (detail < 2) {
      job.cancel(); // The second half of a double click does not cancel.
    }
  }
  return html`<div class="report-job">
    <span role="status">${job.isRunning ? status(job) : nothing}</span>
    ${job.isRunning ? progressBar(job.progress) : nothing}
    ${job.error ? html`<span class="error" role="alert">${job.error}</span>` : nothing}
    <button type="button" class=${classes || (job.isRunning ? 'quiet' : '')} @click=${press}>${job.isRunning ? t.common.cancel : label}</button>
  </div>`;
}

/** Replaces what the server has refused. @param {Job} job @param {Task} task */
export const jobOffer = (job, task) =>
  empty(words.title, html`<p>${words.hint}</p>${jobControl(job, task, words.run, '')}`, 'clock');

/** Offers a job in a dialog. Closing it cancels the job. @param {string} title @param {Task} task */
export async function offerInDialog(title, task, label = words.run, note = '') {
  const job = new Job();
  await openDialog(
    title,
    (close) => html`<p>${words.hint} ${note}</p>
      ${jobControl(job, (requests) => task(requests).then(close), label, '')}`,
  );
  job.cancel();
}
