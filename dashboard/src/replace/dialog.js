// The dialog that finds and replaces in destinations: the form with its preview, then the progress and the result.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, get, path, Problem } from '../api/client.js';
import { openDialog } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { moment } from '../ui/format.js';
import { redraw } from '../ui/redraw.js';
import { selectField } from '../ui/select-field.js';
import { checkbox, Form } from '../settings/form.js';
import { markStale } from '../api/stale.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { failureOf, jobName } from '../transfer/job-labels.js';
import { isUndoable } from '../transfer/jobs.js';
import { EMPTY_REPORT, readReport, saveReport } from '../transfer/report.js';
import { pause } from '../transfer/upload.js';
import { outcomeOf, Preview, skippedLinks } from './results.js';

/** @typedef {Api.Job} Job */
/** @typedef {Api.Replacement['mode']} Mode */

const MODES = /** @type {const} */ (['host', 'prefix', 'text']);

/** The most short URLs that the server accepts. */
const MAX_SELECTED = 500;

const MAX_RECENT = 5;

class ReplaceDialog {
  #form = new Form();
  #filters;
  #shortUrls;

  /** @type {Mode} */
  #mode = 'host';

  /** @type {Preview | null} the preview of the form's current values */
  #preview = null;

  /** @type {Job | null} */
  #job = null;

  /** @type {Job[]} */
  #recent = [];

  #report = EMPTY_REPORT;
  #problem = '';
  #isStarting = false;
  #isOpen = true;

  /** @param {URLSearchParams} filters @param {string[]} shortUrls */
  constructor(filters, shortUrls) {
    this.#filters = shortUrls.length > 0 ? new URLSearchParams() : filters;
    this.#shortUrls = shortUrls;
  }

  async show() {
    void this.#attempt(async () => {
      this.#recent = (await get('jobs')).jobs.filter((/** @type {Job} */ job) => job.replacement && !job.dryRun);
    });
    await openDialog(
      t.links.replace,
      (close) => (this.#job ? this.#jobView(this.#job, close) : this.#formView(close)),
      { isWide: true },
    );
    this.#isOpen = false;
    this.#discardPreview();
    markStale();
  }

  async #attempt(/** @type {() => Promise<void>} */ action) {
    this.#problem = '';
    this.#form.errors = {};
    try {
      await action();
    } catch (error) {
      if (!(error instanceof Problem)) {
        throw error;
      }
      this.#discardPreview();
      if (error.errors['find'] || error.errors['replace']) {
        this.#form.errors = error.errors;
        focusOn('.replace [aria-invalid=true]');
      } else {
        this.#problem = error.message;
      }
    } finally {
      redraw();
    }
  }

  #discardPreview() {
    this.#preview?.stop();
    this.#preview = null;
    redraw();
  }

  #startPreview(/** @type {SubmitEvent} */ event) {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const shortUrls = this.#shortUrls.length > 0 ? this.#shortUrls : null;
    const body = {
      mode: this.#mode,
      find: String(data.get('find')),
      replace: data.get('replace'),
      subdomains: data.has('subdomains'),
      shortUrls,
    };
    this.#discardPreview();
    const preview = new Preview(this.#filters, body);
    this.#preview = preview;
    void this.#attempt(() => preview.load());
  }

  /** Starts or loads a job, and polls it until it ends or the dialog closes. */
  #follow(/** @type {() => Promise<Job>} */ start) {
    this.#isStarting = true;
    redraw();
    void this.#attempt(async () => {
      let job = await start().finally(() => (this.#isStarting = false));
      this.#discardPreview();
      this.#report = EMPTY_REPORT;
      this.#job = job;
      focusOn('#replace-status');
      while (job.state === 'running' && this.#isOpen) {
        await pause();
        job = await get(path('jobs/{id}', job.id)).catch((error) => (error.isOffline ? job : Promise.reject(error)));
        this.#job = job;
        redraw();
      }
      markStale();
      this.#report = await readReport(job.id);
    });
  }

  #formView(/** @type {(result: null) => void} */ close) {
    const texts = t.replace.modes[this.#mode];
    const selected = this.#shortUrls.length;
    if (selected > MAX_SELECTED) {
      return html`<p>${t.replace.tooMany(MAX_SELECTED)}</p>`;
    }
    const preview = this.#preview;
    const start = () => preview && this.#follow(() => callJson('POST', 'replacements', preview.request));
    const findInstead = (/** @type {string} */ text) => {
      const input = /** @type {HTMLInputElement} */ (document.getElementById('find'));
      input.value = text;
      input.focus();
      input.form?.requestSubmit();
    };
    const setMode = (/** @type {string} */ mode) => {
      this.#mode = /** @type {Mode} */ (mode);
      this.#form.errors = {};
      redraw();
    };
    return html`<form class="settings-form replace" @submit=${(/** @type {SubmitEvent} */ event) => this.#startPreview(event)}
      @input=${() => this.#discardPreview()}>
      <p>${selected > 0 ? t.replace.ofSelected(selected) : this.#filters.size > 0 ? t.replace.ofFiltered : t.replace.ofAll} ${t.replace.intro}</p>
      <div class="field">
        ${selectField(
          t.replace.mode,
          this.#mode,
          MODES.map((mode) => [mode, t.replace.modes[mode].name]),
          setMode,
        )}
        <p class="hint">${texts.hint}</p>
      </div>
      <div class="replace-fields">
        ${this.#form.input('find', t.replace.find, { placeholder: texts.find, isRequired: true })}
        ${this.#form.input('replace', t.replace.replaceWith, { placeholder: texts.replace, isRequired: this.#mode !== 'text' })}
      </div>
      ${this.#mode === 'host' ? checkbox('subdomains', t.replace.subdomains) : nothing}
      <div role="status"><p>${preview?.summary() ?? nothing}</p>${preview?.offer(findInstead) ?? nothing}</div>
      ${preview?.examples() ?? this.#recentJobs()}
      <p class="error" role="alert">${this.#problem || nothing}</p>
      <div class="actions">
        <button type="button" class="quiet" @click=${() => close(null)}>${t.common.cancel}</button>
        <button type="submit" class=${preview?.replaced ? 'quiet' : ''}>${t.replace.preview}</button>
        <button type="button" ?disabled=${!preview?.replaced || this.#isStarting} @click=${start}>${t.replace.start}</button>
      </div>
    </form>`;
  }

  #recentJobs() {
    const row = (/** @type {Job} */ job) => html`<li>
      <button type="button" class="bare link-like" @click=${() => this.#follow(() => get(path('jobs/{id}', job.id)))}>${jobName(job)}</button>
      <span class="soft">${moment(job.begunAt)}</span></li>`;
    return this.#recent.length === 0
      ? nothing
      : html`<details><summary>${t.replace.recent}</summary><ul class="replace-list">${this.#recent.slice(0, MAX_RECENT).map(row)}</ul></details>`;
  }

  #jobView(/** @type {Job} */ job, /** @type {(result: null) => void} */ close) {
    const isRunning = job.state === 'running';
    const button = (/** @type {string} */ label, /** @type {() => unknown} */ press) =>
      html`<button type="button" class="quiet" ?disabled=${this.#isStarting} @click=${press}>${label}</button>`;
    const undo = () => this.#follow(() => callJson('POST', path('jobs/{id}/undo', job.id)));
    return html`<div class="settings-form replace">
      <p><strong>${jobName(job)}</strong></p>
      <p id="replace-status" tabindex="-1" role="status">${outcomeOf(job)}</p>
      ${isRunning ? html`<progress aria-label=${jobName(job)}></progress><p class="hint">${t.replace.continues}</p>` : nothing}
      ${job.state === 'done' && job.message ? html`<p>${t.replace.inexact}</p>` : failureOf(job)}
      ${skippedLinks(this.#report)}
      <p class="error" role="alert">${this.#problem || nothing}</p>
      <div class="actions">
        ${isRunning ? button(t.transfer.stop, () => callJson('DELETE', path('jobs/{id}', job.id)).catch(toastError)) : nothing}
        ${this.#report.rows.length > 0 ? button(t.transfer.saveReport, () => saveReport(job.id, 'replacement').catch(toastError)) : nothing}
        ${isUndoable(job) ? button(t.common.undo, undo) : nothing}
        <button type="button" @click=${() => close(null)}>${t.replace.close}</button>
      </div>
    </div>`;
  }
}

/**
 * Shows the dialog.
 *
 * @param {URLSearchParams} filters the filters of the link list
 * @param {string[]} shortUrls the selected links, which take the place of the filters unless there are none
 */
export const showReplace = (filters, shortUrls) => new ReplaceDialog(filters, shortUrls).show();
