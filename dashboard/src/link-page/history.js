// The version history of a link, with a Restore button for each earlier version.

import { html, nothing } from '../lib/lit-html.js';
import { repeat } from '../lib/directives/repeat.js';
import { callJson, get, path } from '../api/client.js';
import { moment, relative } from '../ui/format.js';
import { limitOf, may } from '../api/permissions.js';
import { redraw } from '../ui/redraw.js';
import { lazyRemote } from '../api/lazy-remote.js';
import { t } from '../texts.js';
import { toastError, toast } from '../ui/toasts.js';
import { allApiKeys, authorName } from '../api/api-keys.js';
import { changesOf } from './changes.js';
import { getLink } from './draft.js';
import { unlessLimited } from '../ui/limits.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {(link: Link) => void} Restored called with the link after a version was restored
 */

/** The number of versions shown before the list is expanded. */
const FIRST = 20;

/** The short URL of the link whose list is expanded. */
let expanded = '';

/** Each version has its user's name. Only an administrator can load the names of API keys. */
const historyOf = lazyRemote(async (/** @type {Link} */ { shortCode, domain }) => {
  const request = get(path('links/{shortCode}/history', shortCode), { domain });
  const [history] = await Promise.all([request, may('admin') && allApiKeys.load()]);
  return history;
});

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
  // The undo is a restore too, which never removes a password, makes a link public or moves it to the trash.
  const isReversible = now.hasPassword === link.hasPassword && now.private === link.private && link.state !== 'binned';
  const text = t.history.restored(version) + (link.hasPassword ? ` ${t.history.keepsPassword}` : '');
  toast(text, now.version !== link.version && isReversible && may('change', now) ? { undo } : {});
}

/**
 * Renders the history, and loads it when it is out of date.
 *
 * @param {Link} link
 * @param {Restored} restored
 */
export function linkHistory(link, restored) {
  const history = historyOf(link, { key: link.version, subject: link.shortUrl });
  return html`<div class="history">${history.show((loaded) => content(loaded, link, restored))}</div>`;
}

/** @param {Api.LinkHistory} history @param {Link} link @param {Restored} restored */
function content({ versions: all, truncated }, link, restored) {
  const shown = expanded === link.shortUrl ? all : all.slice(0, FIRST);
  const showAll = () => {
    expanded = link.shortUrl;
    redraw();
  };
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
    ${truncated ? html`<p class="hint">${t.history.truncated}</p>` : nothing}`;
}

/**
 * @param {Link} version
 * @param {Link | undefined} before
 * @param {Link} link
 * @param {Restored} restored
 */
function versionRow(version, before, link, restored) {
  const { version: number, changedAt, author } = version;
  const canRestore = number < link.version && !link.movedTo;
  return html`<p>
      <strong>${t.history.version(number)}</strong>
      ${number === link.version ? html`<span class="badge good">${t.history.current}</span>` : nothing}
      <span class="soft"><time datetime=${changedAt} title=${moment(changedAt)}>${relative(changedAt)}</time>
        ${author === null ? t.history.anonymous : t.history.by(version.authorName ?? authorName(author) ?? t.history.unknownAuthor(author))}</span>
      ${
        canRestore
          ? unlessLimited(
              limitOf('change', link),
              t.common.restore,
              html`<button type="button" class="quiet" aria-label=${t.history.restoreVersion(number)}
            @click=${() => restore(link, number, restored).catch(toastError)}>${t.common.restore}</button>`,
            )
          : nothing
      }
    </p>
    <ul>${before ? changesOf(version, before).map((change) => html`<li>${change}</li>`) : html`<li>${version.version === 1 ? html`${t.common.labelled(t.history.created, '')}<ins>${version.longUrl}</ins>` : t.history.older}</li>`}</ul>`;
}
