// The preview of a replacement, and the outcome of its job.

import { html, nothing } from '../lib/lit-html.js';
import { callJson } from '../api/client.js';
import { redraw } from '../ui/redraw.js';
import { technicalDetails } from '../ui/states.js';
import { isTranslated, t } from '../texts.js';
import { readableUrl } from '../urls/international.js';

/** @typedef {Api.ReplacementPreview['examples'][number]} Example */

/** The number of examples of changed links, and of skipped ones. */
const MAX_EXAMPLES = 4;

/** Renders a server message, which is in English. */
const reason = (/** @type {string} */ text) =>
  isTranslated ? technicalDetails(text) : html`<span class="soft">${text}</span>`;

export class Preview {
  replaced = 0;
  #refused = 0;
  #isExact = false;
  #isLoading = true;

  /** @type {Example[]} */
  #examples = [];

  /** The preview of the same replacement with www., which the link list hides. @type {Preview | null} */
  #withWww = null;

  /** @param {URLSearchParams} query @param {{mode: string, find: string, subdomains: boolean}} body */
  constructor(query, body) {
    this.request = { query, body };
  }

  /** Counts in steps until all links have been searched, or until {@link stop} is called. */
  async load() {
    const { query, body } = this.request;
    const find = body.find.trim().replace(/^(https?:\/\/)?(?:www\.)?/i, '$1www.');
    const mayMissWww = body.mode === 'prefix' || (body.mode === 'host' && !body.subdomains);
    if (mayMissWww && find.length > body.find.trim().length) {
      this.#withWww = new Preview(query, { ...body, find });
    }
    await this.#count();
    // The server refuses this second preview if the host is invalid with www., as an IP address is.
    await this.#withWww?.load().catch(() => {});
  }

  async #count() {
    const query = new URLSearchParams(this.request.query);
    while (this.#isLoading) {
      const step = await callJson('POST', 'replacements/preview', { ...this.request, query });
      const all = [...this.#examples, ...step.examples];
      this.#examples = [false, true].flatMap((isRefused) =>
        all.filter(({ error }) => !!error === isRefused).slice(0, MAX_EXAMPLES),
      );
      this.replaced += step.replaced;
      this.#refused += step.refused;
      this.#isExact = step.exact;
      this.#isLoading &&= step.next !== null;
      query.set('cursor', step.next ?? '');
      redraw();
    }
  }

  stop() {
    this.#isLoading = false;
    this.#withWww?.stop();
  }

  /** Offers the host with www., if links have it. */
  offer(/** @type {(find: string) => void} */ accept) {
    const other = this.#withWww;
    if (!other?.replaced) {
      return nothing;
    }
    const { find } = other.request.body;
    return html`<div class="notice"><div>
      <p>${t.replace.hasWww(other.replaced, find)}</p>
      <button type="button" class="quiet" @click=${() => accept(find)}>${t.replace.findInstead(find)}</button>
    </div></div>`;
  }

  summary() {
    const count = this.#isExact ? t.replace.willChange : t.replace.willChangeAtLeast;
    return [
      (this.replaced > 0 || !this.#isLoading) && count(this.replaced),
      this.#refused > 0 && t.replace.willSkip(this.#refused),
      this.#isLoading ? t.replace.searching : !this.#isExact && t.replace.inexact,
    ]
      .filter(Boolean)
      .join(' ');
  }

  examples() {
    const row = (/** @type {Example} */ { shortUrl, before, after, error }) => html`<li>
      <strong>${readableUrl(shortUrl).replace(/^https?:\/\//, '')} ${error ? html`<span class="badge warning">${t.replace.notAllowed}</span>` : nothing}</strong>
      <del>${before}</del><ins>${after}</ins>${error ? reason(error) : nothing}</li>`;
    return this.#examples.length === 0 ? nothing : list(t.replace.examples, this.#examples.map(row));
  }
}

const list = (/** @type {string} */ label, /** @type {unknown[]} */ rows) =>
  html`<ul class="replace-list" tabindex="0" aria-label=${label}>${rows}</ul>`;

/** Describes what a replacement or its undo has done so far. */
export function outcomeOf(/** @type {Api.Job} */ { state, rows, undone, done }) {
  const skipped = undone ? undone.left : rows.refused;
  return [
    state === 'running' && !undone && t.replace.searched(done),
    undone ? t.replace.restored(undone.restored) : t.replace.changed(rows.replaced),
    skipped > 0 && t.replace.skipped(skipped),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Lists the first links of a report that were left unchanged. */
export function skippedLinks(/** @type {import('../transfer/report.js').Report} */ report) {
  const rows = report.rows.filter(({ outcome }) => outcome === 'refused' || outcome === 'taken');
  return rows.length === 0
    ? nothing
    : list(
        t.replace.skippedLinks,
        rows.map(({ shortCode, words }) => html`<li><strong>${shortCode}</strong>${reason(words)}</li>`),
      );
}
