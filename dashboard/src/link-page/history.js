// The version history of a link, with a Restore button for each earlier version.

import { html, nothing } from '../lib/lit-html.js';
import { repeat } from '../lib/directives/repeat.js';
import { callJson, get, path } from '../api/client.js';
import { moment, relative } from '../ui/format.js';
import { mayChange } from '../api/ownership.js';
import { redraw } from '../ui/redraw.js';
import { failed, loading } from '../ui/states.js';
import { t } from '../texts.js';
import { toastError, toast } from '../ui/toasts.js';
import { authorLabel, loadAuthors } from './authors.js';
import { changesOf } from './changes.js';
import { getLink } from './draft.js';
import { changeLimit, unlessLimited } from '../ui/limits.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {Api.LinkHistory} History
 * @typedef {(link: Link) => void} Restored called with the link after a version was restored
 */

/** The number of versions shown before the list is expanded. */
const FIRST = 20;

/** The link whose history is shown, and the version of that link for which the history was last requested. */
let owner = '';
let requested = '';

/** @type {History | null} */
let loaded = null;
/** @type {unknown} */
let failure = null;
let isWhole = false;

async function load(/** @type {Link} */ { shortCode, domain }) {
  const now = requested;
  const [found] = await Promise.allSettled([
    get(path('links/{shortCode}/history', shortCode), { domain }),
    loadAuthors(),
  ]);
  if (now !== requested) {
    return;
  }
  failure = found.status === 'rejected' ? found.reason : null;
  loaded = found.status === 'fulfilled' ? found.value : loaded;
  redraw();
}

/**
 * @param {Link} link
 * @param {number} version
 * @param {Restored} restored
 * @param {Record<string, string>} [headers]
 */
async function restore(link, version, restored, headers = {}) {
  const { shortCode, domain } = link;
  const where = path('links/{shortCode}/history/{version}/restore', shortCode, version);
  const now = (await callJson('POST', where, { query: { domain }, headers })) ?? (await getLink(link));
  restored(now);
  // An undo replaces the whole link, so it is refused if someone has changed the link since.
  const undo = () => restore(now, now.version - 1, restored, { 'If-Match': `"${now.version}"` });
  toast(t.history.restored(version), now.version === link.version || !mayChange(now) ? {} : { undo });
}

/**
 * Renders the history, and loads it when it is out of date.
 *
 * @param {Link} link
 * @param {Restored} restored
 */
export function linkHistory(link, restored) {
  const key = `${link.domain} ${link.shortCode}`;
  if (owner !== key) {
    owner = key;
    requested = '';
    loaded = null;
    isWhole = false;
  }
  if (requested !== `${key} ${link.version}`) {
    requested = `${key} ${link.version}`;
    failure = null;
    void load(link);
  }
  return html`<div class="history">${content(link, restored)}</div>`;
}

/** @param {Link} link @param {Restored} restored */
function content(link, restored) {
  if (failure) {
    return failed(failure, () => {
      requested = '';
      redraw();
    });
  }
  if (!loaded) {
    return loading();
  }
  const all = loaded.versions;
  const shown = isWhole ? all : all.slice(0, FIRST);
  return html`<ol aria-label=${t.history.versions}>
      ${repeat(
        shown,
        ({ version }) => version,
        (version, index) => html`<li>${versionRow(version, all[index + 1], link, restored)}</li>`,
      )}
    </ol>
    ${
      shown.length < all.length
        ? html`<button type="button" class="quiet" @click=${showAll}>${t.history.showAll(all.length)}</button>`
        : nothing
    }
    ${loaded.truncated ? html`<p class="hint">${t.history.truncated}</p>` : nothing}`;
}

function showAll() {
  isWhole = true;
  redraw();
}

/**
 * @param {Link} version
 * @param {Link | undefined} before
 * @param {Link} link
 * @param {Restored} restored
 */
function versionRow(version, before, link, restored) {
  const { version: number, changedAt, author, authorName } = version;
  const canRestore = number < link.version && !link.movedTo;
  return html`<p>
      <strong>${t.history.version(number)}</strong>
      ${number === link.version ? html`<span class="badge good">${t.history.current}</span>` : nothing}
      <span class="soft"><time datetime=${changedAt} title=${moment(changedAt)}>${relative(changedAt)}</time>
        ${author === null ? t.history.anonymous : t.history.by(authorLabel(author, authorName))}</span>
      ${
        canRestore
          ? unlessLimited(
              changeLimit(link),
              t.common.restore,
              html`<button type="button" class="quiet" aria-label=${t.history.restoreVersion(number)}
            @click=${() => restore(link, number, restored).catch(toastError)}>${t.common.restore}</button>`,
            )
          : nothing
      }
    </p>
    <ul>${before ? changesOf(version, before).map((change) => html`<li>${change}</li>`) : html`<li>${version.version === 1 ? html`${t.common.labelled(t.history.created, '')}<ins>${version.longUrl}</ins>` : t.history.older}</li>`}</ul>`;
}
