// Bulk edits that depend on a link's values, such as its tags or rules. The API replaces such a field as a whole, and the
// list's rows may be outdated. The edit and its Undo therefore read the links again, to keep other users' changes.

import { get, path } from '../api/client.js';
import { getInZone } from '../api/zone.js';
import { toast } from '../ui/toasts.js';
import { run } from './actions.js';
import { changeLinks, requestEach } from './changes.js';
import { keyOf, pages, replaceLinks } from './pages.js';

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
async function changeCurrent(links, change) {
  /** @type {Map<Link, Partial<Link>>} */
  const changes = new Map();
  const done = await run(links, async (notify) => {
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
  // The rows keep their other values, because only they have the daily click counts.
  const saved = new Map(done.map((link) => [keyOf(link), changes.get(link)]));
  replaceLinks(
    pages.links.filter((link) => saved.has(keyOf(link))).map((link) => ({ ...link, ...saved.get(keyOf(link)) })),
  );
  return done;
}

/**
 * Edits links according to their current values, and offers to undo the edit.
 *
 * @param {Link[]} links
 * @param {(current: Link) => Partial<Link>} change
 * @param {(current: Link, before: Link) => Partial<Link>} revert returns the changes that undo the edit of a link
 * @param {(count: number) => string} message
 * @returns {Promise<boolean>} whether any link was saved
 */
export async function editCurrent(links, change, revert, message) {
  const done = await changeCurrent(links, change);
  if (done.length > 0) {
    toast(message(done.length), { undo: () => changeCurrent(done, revert) });
  }
  return done.length > 0;
}
