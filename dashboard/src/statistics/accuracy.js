// The line that says that a report is an estimate, or when a job has counted it.

import { html, nothing } from '../lib/lit-html.js';
import { t } from '../texts.js';
import { moment } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { jobControl } from './job-control.js';

/** @typedef {{job: import('./job.js').Job, task: import('./job.js').Task}} Action */

const words = t.statistics.estimate;

/** Explains the API's `estimate`, which can have new values in later versions. */
export const reasonOf = (/** @type {string} */ estimate) =>
  ({ aggregates: words.aggregates, 'added-links': words.addedLinks, 'deleted-links': words.deletedLinks })[estimate] ??
  words.other;

/** @param {unknown} mark @param {string} label @param {Action} [action] */
const line = (mark, label, action) =>
  html`<div class="accuracy">${mark}${action ? jobControl(action.job, action.task, label, 'bare link-like') : nothing}</div>`;

/**
 * Returns null if there is no estimate.
 *
 * @param {(string | undefined)[]} estimates of all statistics that are shown
 * @param {Action} [action] counts them exactly
 */
export function estimateLine(estimates, action) {
  const reasons = [...new Set(estimates.flatMap((each) => (each ? [reasonOf(each)] : [])))].join(' ');
  const mark = html`<button type="button" class="bare" title=${reasons} popovertarget="estimate">${icon('info')}${words.title}</button>
    <span id="estimate" class="popover" popover>${reasons}</span><span class="printed">${reasons}</span>`;
  return reasons ? line(mark, words.count, action) : null;
}

/** @param {({time: number} | null)[]} results @param {Action} action runs their job again */
export function countedLine(results, action) {
  const times = results.flatMap((each) => (each ? [each.time] : []));
  return times.length > 0
    ? line(html`<span>${t.statistics.job.asOf(moment(Math.min(...times)))}</span>`, t.statistics.job.again, action)
    : nothing;
}
