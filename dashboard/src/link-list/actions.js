// The actions on listed links, which the row menu and the selection bar share.

import { confirm } from '../ui/dialogs.js';
import { html, nothing } from '../lib/lit-html.js';
import { mayChange } from '../api/ownership.js';
import { afterDrawing, redraw } from '../ui/redraw.js';
import { markStale } from '../api/stale.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { changeLinks, restoreLinks, sendEach } from './changes.js';
import { pages, removeLinks, replaceLinks } from './pages.js';
import { removeFromResult } from './result.js';
import { deselect } from './selection.js';

/** @typedef {Api.Link} Link */

/** The maximum number of codes listed for each error. */
const NAMED = 20;

/** @type {{done: number, total: number} | null} the progress of the running action */
export let progress = null;

/** @type {import('./changes.js').Outcome['failed']} */
let failed = [];

/**
 * Runs an action, shows its progress, and reports the links that failed.
 *
 * @param {Link[]} links
 * @param {(progress: import('./changes.js').Progress) => Promise<import('./changes.js').Outcome>} work
 * @returns {Promise<Link[]>} the links that succeeded
 */
export async function run(links, work) {
  progress = { done: 0, total: links.length };
  failed = [];
  redraw();
  const outcome = await work((done) => {
    progress = { done, total: links.length };
    redraw();
  });
  progress = null;
  if (links.length === 1 && outcome.failed[0]) {
    // The report is above the list, which is out of sight for a row further down.
    toast(outcome.failed[0].reason, { isError: true });
  } else {
    failed = outcome.failed;
  }
  afterDrawing(keepFocus);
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

/**
 * Updates links and offers to undo the update, unless the user has given them away.
 *
 * @param {Link[]} links
 * @param {(link: Link) => Partial<Link>} change
 * @param {(count: number) => string} message
 */
export async function edit(links, change, message) {
  const done = await run(links, (notify) => changeLinks(links, change, notify));
  const updated = done.map((link) => withState({ ...link, ...change(link) }));
  replaceLinks(updated);
  if (done.length > 0) {
    toast(message(done.length), updated.every(mayChange) ? { undo: () => undo(done, change) } : {});
  }
}

export const setEnabled = (/** @type {Link[]} */ links, /** @type {boolean} */ enabled) =>
  edit(links, () => ({ enabled }), enabled ? t.links.enabled : t.links.disabled);

/** Archives or unarchives links. They leave the list if they no longer match its filter. */
export async function setArchived(/** @type {Link[]} */ links, /** @type {boolean} */ archived) {
  const message = archived ? t.links.archivedCount : t.links.unarchivedCount;
  if (pages.query.get('archived') !== String(!archived)) {
    return edit(links, () => ({ archived }), message);
  }
  const send = (/** @type {Link[]} */ chosen, /** @type {boolean} */ value) =>
    run(chosen, (notify) => changeLinks(chosen, () => ({ archived: value }), notify));
  const done = await send(links, archived);
  const { query } = pages;
  const putBack = removeLinks(done);
  deselect(done);
  if (done.length > 0) {
    toast(message(done.length), {
      async undo() {
        const back = await send(done, !archived);
        // The user may have opened another list in the meantime.
        if (pages.query === query) {
          putBack(back);
        } else {
          markStale();
        }
      },
    });
  }
}

export const setOwner = (/** @type {Link[]} */ links, /** @type {import('../api/ownership.js').Owned} */ owner) =>
  edit(links, () => owner, t.links.ownerChanged);

/** @param {Link[]} before @param {(link: Link) => Partial<Link>} change */
async function undo(before, change) {
  const old = (/** @type {Link} */ link) =>
    Object.fromEntries(Object.keys(change(link)).map((name) => [name, link[/** @type {keyof Link} */ (name)]]));
  replaceLinks(await run(before, (notify) => changeLinks(before, old, notify)));
}

/** Predicts the state after a bulk edit, whose response has none. It checks in the same order as the server. */
function withState(/** @type {Link} */ link) {
  const now = new Date().toISOString();
  /** @type {[Link['state'], boolean][]} */
  const obstacles = [
    ['disabled', !link.enabled],
    ['expired', !!link.validUntil && link.validUntil <= now],
    ['used-up', link.maxVisits !== null && (link.visitsCounted ?? Infinity) >= link.maxVisits],
    ['scheduled', !!link.validSince && link.validSince > now],
  ];
  return { ...link, state: obstacles.find(([, holds]) => holds)?.[0] ?? /** @type {const} */ ('active') };
}

export async function trash(/** @type {Link[]} */ links) {
  const done = await run(links, (notify) => changeLinks(links, () => ({ remove: 'bin' }), notify));
  const putBack = removeLinks(done);
  removeFromResult(done);
  deselect(done);
  if (done.length > 0) {
    toast(t.links.trashed(done.length), {
      undo: async () => putBack(await run(done, (notify) => restoreLinks(done, notify))),
    });
  }
}

export async function restore(/** @type {Link[]} */ links) {
  const done = await run(links, (notify) => restoreLinks(links, notify));
  removeLinks(done);
  deselect(done);
  if (done.length > 0) {
    toast(done.every((link) => link.movedTo) ? t.links.restoredCodes(done.length) : t.links.restored(done.length));
  }
}

/** Dismisses the marks of broken links, and offers to undo that. */
export async function dismissMarks(/** @type {Link[]} */ links) {
  const send = (/** @type {Link[]} */ chosen, /** @type {'POST' | 'DELETE'} */ method) =>
    run(chosen, (notify) => sendEach(chosen, method, '/broken/dismissal', notify));
  const done = await send(links, 'POST');
  replaceLinks(done.map(({ broken, ...link }) => ({ ...link, ...(broken && { dismissedFailure: broken }) })));
  if (done.length > 0) {
    toast(t.links.dismissed(done.length), { undo: async () => replaceLinks(await send(done, 'DELETE')) });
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
    deselect(done);
    if (done.length > 0) {
      toast(areAllCodes ? t.links.deletedCodes(done.length) : t.links.deleted(done.length));
    }
  }
}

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
