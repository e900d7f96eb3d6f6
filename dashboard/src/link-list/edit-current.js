// Edits listed links. The rows may be outdated, so an edit reads the links again. That keeps other users'
// changes to a field such as the tags, and tells which links the edit changes.

import { get, path } from '../api/client.js';
import { getInZone } from '../api/zone.js';
import { inverseOf } from '../api/changes.js';
import { may } from '../api/permissions.js';
import { toast } from '../ui/toasts.js';
import { run } from './actions.js';
import { changeLinks, requestEach } from './changes.js';
import { keyOf, pages } from './pages.js';

/** @typedef {Api.Link} Link */

/** Above this number of links, reading the list's pages is faster than a request for each link. */
const FEW = 25;

const PAGE_SIZE = 1_000;

/** Reads the pages that the list has loaded, until it has seen all these links. */
async function readListed(/** @type {Link[]} */ links) {
  const missing = new Set(links.map(keyOf));
  const { query, links: listed } = pages;
  /** @type {Link[]} */
  const found = [];
  /** @type {string | null} */
  let cursor = '';
  for (let read = 0; cursor !== null && missing.size > 0 && read < listed.length; read += PAGE_SIZE) {
    const limit = String(Math.min(listed.length - read, PAGE_SIZE));
    /** @type {Api.LinkPage} */
    const page = await getInZone('links', new URLSearchParams([...query, ['limit', limit], ['cursor', cursor]]));
    found.push(...page.links.filter((link) => missing.delete(keyOf(link))));
    cursor = page.next;
  }
  return found;
}

/** Returns the current versions of links by key, and the links that could not be read. */
async function readCurrent(/** @type {Link[]} */ links) {
  // If the list fails, the requests for single links report the error.
  const listed = links.length > FEW ? await readListed(links).catch(() => []) : [];
  const current = new Map(listed.map((link) => [keyOf(link), link]));
  const { failed } = await requestEach(
    links.filter((link) => !current.has(keyOf(link))),
    async (link) =>
      current.set(keyOf(link), await get(path('links/{shortCode}', link.shortCode), { domain: link.domain })),
    () => {},
  );
  return { current, unread: failed.map((failure) => ({ ...failure, mayBeSaved: false })) };
}

/**
 * @param {Link[]} links
 * @param {(current: Link, given: Link) => Partial<Link>} change
 * @returns {Promise<Link[]>} the changed links, as they were just before the change
 */
function changeCurrent(links, change) {
  /** @type {Map<Link, Partial<Link>>} */
  const changes = new Map();
  return run(links, async (notify) => {
    const { current, unread } = await readCurrent(links);
    for (const given of links) {
      const link = current.get(keyOf(given));
      if (link) {
        changes.set(link, change(link, given));
      }
    }
    const outcome = await changeLinks([...changes.keys()], (link) => changes.get(link) ?? {}, notify);
    return { done: outcome.done, failed: [...unread, ...outcome.failed] };
  });
}

/**
 * Edits links and offers to undo the edit, unless the user has given them away.
 *
 * @param {Link[]} links
 * @param {(current: Link) => Partial<Link>} change
 * @param {(count: number) => string} message
 * @param {(current: Link, before: Link) => Partial<Link>} [revert] undoes the edit of a link. By default, the
 *   edited fields get their previous values.
 * @returns {Promise<boolean>} whether any link was saved
 */
export async function edit(links, change, message, revert) {
  const done = await changeCurrent(links, change);
  const edited = (/** @type {Link} */ link) => ({ ...link, ...change(link) });
  const changed = done.filter((link) => JSON.stringify(edited(link)) !== JSON.stringify(link));
  const canUndo = changed.length > 0 && changed.map(edited).every((link) => may('change', link));
  const restore = (/** @type {Link} */ link) => inverseOf(link, change(link));
  const undo = () =>
    revert ? changeCurrent(changed, revert) : run(changed, (notify) => changeLinks(changed, restore, notify));
  if (done.length > 0) {
    toast(message(changed.length), canUndo ? { undo } : {});
  }
  return done.length > 0;
}
