// The actions on listed links, which the row menu and the selection bar share.

import { confirm } from '../ui/dialogs.js';
import { html, nothing } from '../lib/lit-html.js';
import { afterDrawing, redraw } from '../ui/redraw.js';
import { hasFeature } from '../api/session.js';
import { limitOf, may } from '../api/permissions.js';
import { lazy } from '../lazy.js';
import { t } from '../texts.js';
import { toast, toastError } from '../ui/toasts.js';
import { changeLinks, restoreLinks, sendEach } from './changes.js';
import { reloadPages, removeLinks } from './pages.js';
import { removeFromResult } from './result.js';

/** @typedef {Api.Link} Link */

/** The maximum number of codes listed for each error. */
const NAMED = 20;

/** @type {{done: number, total: number} | null} the progress of the running action */
export let progress = null;

/** @type {import('./changes.js').Outcome['failed']} */
let failed = [];

export function showProgress(/** @type {typeof progress} */ now) {
  progress = now;
  redraw();
}

/**
 * Runs an action, shows its progress, and reports the links that failed. The list is then reloaded, because only the
 * server knows which links still match its filters.
 *
 * @param {Link[]} links
 * @param {(progress: import('./changes.js').Progress) => Promise<import('./changes.js').Outcome>} work
 * @returns {Promise<Link[]>} the links that succeeded
 */
export async function run(links, work) {
  failed = [];
  showProgress({ done: 0, total: links.length });
  const outcome = await work((done) => showProgress({ done, total: links.length }));
  showProgress(null);
  if (links.length === 1 && outcome.failed[0]) {
    // The report is above the list, which is out of sight for a row further down.
    toast(outcome.failed[0].reason, { isError: true });
  } else {
    failed = outcome.failed;
  }
  afterDrawing(() => {
    keepFocus();
    if (outcome.done.length > 0 && may('read')) {
      reloadPages().then(() => afterDrawing(keepFocus), toastError);
    }
  });
  return outcome.done;
}

/** Moves the focus to the select-all checkbox if the focused button has disappeared. */
export function keepFocus() {
  if (document.activeElement === document.body) {
    /** @type {HTMLElement | null} */ (
      document.querySelector('#select-all:enabled') ?? document.getElementById('omnibox')
    )?.focus({ preventScroll: true });
  }
}

export async function trash(/** @type {Link[]} */ links) {
  const done = await run(links, (notify) => changeLinks(links, () => ({ remove: 'bin' }), notify));
  removeLinks(done);
  removeFromResult(done);
  if (done.length > 0) {
    toast(t.links.trashed(done.length), { undo: () => run(done, (notify) => restoreLinks(done, notify)) });
  }
}

export async function restore(/** @type {Link[]} */ links) {
  const done = await run(links, (notify) => restoreLinks(links, notify));
  removeLinks(done);
  if (done.length > 0) {
    toast(done.every((link) => link.movedTo) ? t.links.restoredCodes(done.length) : t.links.restored(done.length));
  }
}

/** Dismisses the marks of broken links, and offers to undo that. */
export async function dismissMarks(/** @type {Link[]} */ links) {
  const send = (/** @type {Link[]} */ chosen, /** @type {'POST' | 'DELETE'} */ method) =>
    run(chosen, (notify) => sendEach(chosen, method, '/broken/dismissal', notify));
  const done = await send(links, 'POST');
  if (done.length > 0) {
    toast(t.links.dismissed(done.length), { undo: () => send(done, 'DELETE') });
  }
}

export async function deletePermanently(/** @type {Link[]} */ links) {
  const codes = links.filter((link) => link.movedTo).length;
  const areAllCodes = codes === links.length;
  const title = areAllCodes ? t.links.deleteCodesTitle(codes) : t.links.deleteTitle(links.length - codes);
  const text = codes === 0 ? t.links.deleteText : `${t.links.deleteText} ${t.links.deleteCodesText}`;
  if (await confirm(title, text, t.links.deletePermanently)) {
    const done = await run(links, (notify) => changeLinks(links, () => ({ remove: 'release' }), notify));
    removeLinks(done);
    if (done.length > 0) {
      toast(areAllCodes ? t.links.deletedCodes(done.length) : t.links.deleted(done.length));
    }
  }
}

/** @param {Api.Link} link @returns {import('../ui/menu.js').MenuItem | false} */
export const resetClicksItem = (link) =>
  hasFeature('clicks') &&
  !link.movedTo && {
    label: t.links.resetClicks,
    icon: 'undo',
    isDestructive: true,
    run: () =>
      lazy(() => import('../statistics/reset-clicks.js'))
        .then(({ resetClicks }) => resetClicks(link))
        .catch(toastError),
    limit: limitOf('change', link),
  };

/** Lists the links that could not be updated, grouped by error. */
export function failures() {
  if (failed.length === 0) {
    return nothing;
  }
  const byReason = Map.groupBy(failed, ({ reason }) => reason);
  const heading = failed.some(({ mayBeSaved }) => mayBeSaved) ? t.common.unconfirmed : t.links.notChanged;
  return html`<div class="card failures" role="alert">
    <p><strong>${heading(failed.length)}</strong></p>
    <ul>${[...byReason].map(
      ([reason, each]) => html`<li>${reason}
        <bdi>${each
          .slice(0, NAMED)
          .map(({ link }) => link.shortCode)
          .join(' · ')}</bdi>
        ${each.length > NAMED ? t.links.andMore(each.length - NAMED) : nothing}</li>`,
    )}</ul>
    <button type="button" class="quiet" @click=${() => {
      failed = [];
      afterDrawing(keepFocus);
    }}>${t.common.close}</button>
  </div>`;
}
