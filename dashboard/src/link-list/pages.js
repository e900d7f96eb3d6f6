// The links in the list. Further pages load as the user scrolls.

import { DEFAULT_DOMAIN } from '../api/domains.js';
import { redraw } from '../ui/redraw.js';
import { toastError } from '../ui/toasts.js';
import { fetchFirstPage, fetchNextPage, hasLinks } from './page-requests.js';
import { clearTotal, recount } from './total.js';

/** @typedef {Api.Link} Link */
/** @typedef {import('./page-requests.js').Cursor} Cursor */

/** The minimum and maximum page size. Pages grow with the list, so that long lists take fewer requests. */
const FIRST_PAGE = 100;
const LARGEST_PAGE = 1_000;

/** The maximum number of links in the list, which take about 100 MB. The user can search for the others. */
export const MAX_LINKS = 50_000;

/** The loaded links. Only this module modifies the object. */
export const pages = {
  /** @type {Link[]} */
  links: [],
  /** @type {Cursor | null} the cursor of the next page, or null after the last page */
  next: null,
  isLoading: false,
  /** Whether the first page is loading. Until it arrives, the links are those of the previous query. */
  isOpening: false,
  /** @type {unknown} why the last page could not be loaded */
  failure: null,
  /** The query that the server answered. It is simpler than the requested one if the server does not support that. */
  query: new URLSearchParams(),
  /** @type {import('./page-requests.js').Accuracy} */
  accuracy: {},
  /** Whether there are archived links. It is checked only when a list without them is empty. */
  hasArchived: false,
};

/** @type {Link[]} newly created links, which stay on top regardless of the order */
let created = [];

let requested = new URLSearchParams();

/** @type {AbortController | undefined} */
let request;

/** @type {AbortController | undefined} */
let reloading;

/** @type {Promise<void>} the page that was requested last */
let loading = Promise.resolve();

/** @type {Promise<void>} */
let opening = Promise.resolve();

/** @type {(before: Link[]) => void} */
let whenReplaced = () => {};

/** Sets the function that runs after rows were reloaded or removed. */
export function onReplaced(/** @type {typeof whenReplaced} */ listener) {
  whenReplaced = listener;
}

/** Returns a unique key for a link. The short code alone is not unique, because two domains can have the same code. */
export const keyOf = (/** @type {Pick<Link, 'domain' | 'shortCode'>} */ link) =>
  `${link.domain ?? ''}/${link.shortCode}`;

const isSame = (/** @type {Link} */ one, /** @type {Link} */ other) => keyOf(one) === keyOf(other);

/** Keeps the first of equal links. If the order is not exact, new clicks can put a link on two pages. */
export function unique(/** @type {Link[]} */ links) {
  const seen = new Set();
  return links.filter((link) => !seen.has(keyOf(link)) && seen.add(keyOf(link)));
}

export const isNew = (/** @type {Link} */ link) => created.some((each) => isSame(each, link));

/**
 * Loads the first page of a new list. The old links stay visible until it arrives.
 *
 * @param {URLSearchParams} query the API query
 */
export function openPages(query) {
  reloading?.abort();
  requested = query;
  created = [];
  clearTotal();
  return (opening = load(null, FIRST_PAGE));
}

export const whenOpened = () => opening;

export const retry = () => (pages.links.length > 0 ? loadMore() : load(null, FIRST_PAGE));

export const canLoadMore = () =>
  pages.next !== null && !pages.isLoading && !pages.failure && pages.links.length < MAX_LINKS;

export const loadMore = () => load(pages.next, Math.min(Math.max(pages.links.length, FIRST_PAGE), LARGEST_PAGE));

/** Loads all links of the list, up to {@link MAX_LINKS}. */
export async function loadAll() {
  await loading;
  while (canLoadMore()) {
    await load(pages.next, LARGEST_PAGE);
  }
}

/**
 * @param {Cursor | null} cursor null for the first page
 * @param {number} limit
 */
function load(cursor, limit) {
  return (loading = append(cursor, limit));
}

async function append(/** @type {Cursor | null} */ cursor, /** @type {number} */ limit) {
  request?.abort();
  const { signal } = (request = new AbortController());
  pages.isLoading = true;
  pages.isOpening = cursor === null;
  pages.failure = null;
  redraw();
  try {
    const page = await fetchPage(cursor, limit, signal);
    pages.links = unique([...(cursor === null ? created : pages.links), ...page.links]);
    pages.next = page.next;
    pages.query = page.query;
    pages.accuracy = page.accuracy;
    if (cursor === null) {
      updateTotal();
    }
  } catch (error) {
    if (signal.aborted) {
      return;
    }
    pages.failure = error;
    if (cursor === null) {
      pages.links = [...created];
      pages.next = null;
      pages.accuracy = {};
    }
  }
  pages.isLoading = pages.isOpening = false;
  redraw();
}

/**
 * Reloads all listed links and replaces them in one step. If that fails, the list is unchanged.
 *
 * @throws {import('../api/client.js').Problem}
 */
export async function reloadPages() {
  reloading?.abort();
  const { signal } = (reloading = new AbortController());
  const outdated = new Set(created.map(keyOf));
  try {
    // If the user scrolls or edits during the request, the response may be outdated, so the request is repeated.
    while (!signal.aborted) {
      await loading;
      const before = pages.links;
      const { links, ...page } = await fetchAgain(before, signal);
      if (pages.links === before && !pages.isLoading && !signal.aborted) {
        created = before.filter((link) => isNew(link) && !outdated.has(keyOf(link)));
        Object.assign(pages, page, { links: unique([...created, ...links]), failure: null });
        updateTotal();
        whenReplaced(before);
        redraw();
        return;
      }
    }
  } catch (error) {
    if (!signal.aborted) {
      throw error;
    }
  }
}

/**
 * Fetches the listed links again. If new links have pushed some of them onto later pages, those pages are fetched too,
 * because the displaced links may be selected.
 */
async function fetchAgain(/** @type {Link[]} */ before, /** @type {AbortSignal} */ signal) {
  /** @type {Link[]} */
  const links = [];
  /** @type {Cursor | null} */
  let next = null;
  let query = requested;
  let { accuracy } = pages;
  const fetchUpTo = async (/** @type {number} */ count) => {
    do {
      const page = await fetchPage(next, Math.min(count - links.length, LARGEST_PAGE), signal);
      links.push(...page.links);
      ({ next, query, accuracy } = page);
    } while (next !== null && links.length < count);
  };
  // A full page can have a cursor although no link follows, so a complete list is read beyond its end.
  await fetchUpTo(Math.max(before.length + (pages.next ? 0 : FIRST_PAGE), FIRST_PAGE));
  const known = new Set(before.map(keyOf));
  const added = Math.min(links.filter((link) => !known.has(keyOf(link))).length, LARGEST_PAGE);
  const last = before.at(-1);
  if (next !== null && added > 0 && last && !links.some((link) => isSame(link, last))) {
    await fetchUpTo(links.length + added);
  }
  return { links, next, query, accuracy };
}

const fetchPage = (
  /** @type {Cursor | null} */ cursor,
  /** @type {number} */ limit,
  /** @type {AbortSignal} */ signal,
) => (cursor ? fetchNextPage(cursor, limit, signal) : fetchFirstPage(requested, limit, signal));

/** Asks the server for the number of links, unless all of them are loaded. */
function updateTotal() {
  if (pages.next) {
    recount(pages.query);
  } else {
    clearTotal();
  }
  if (pages.links.length === 0 && pages.query.get('archived') === 'false') {
    void checkArchive();
  }
}

async function checkArchive() {
  pages.hasArchived = await hasLinks({ ...Object.fromEntries(pages.query), archived: 'true' }).catch(() => false);
  redraw();
}

/** Puts the new links of the list's domain on top, the last one first. Only the server can apply other filters. */
export function addLinks(/** @type {Link[]} */ added) {
  if ([...requested].some((pair) => !/^(order|domain)=|^archived=false/.test(pair.join('=')))) {
    reloadPages().catch(toastError);
    return;
  }
  const links = added.filter(({ domain }) => [null, domain ?? DEFAULT_DOMAIN].includes(requested.get('domain')));
  const keys = new Set(links.map(keyOf));
  created = [...links.toReversed(), ...created];
  pages.links = [...links.toReversed(), ...pages.links.filter((link) => !keys.has(keyOf(link)))];
  updateTotal();
  redraw();
}

/** Replaces a row, unless the list has been reloaded or has lost it in the meantime. */
export function replaceLink(/** @type {Link} */ link, /** @type {Link} */ updated) {
  pages.links = pages.links.map((each) => (each === link ? updated : each));
  redraw();
}

export function removeLinks(/** @type {Link[]} */ gone) {
  const keys = new Set(gone.map(keyOf));
  const before = pages.links;
  pages.links = before.filter((link) => !keys.has(keyOf(link)));
  created = created.filter((link) => !keys.has(keyOf(link)));
  whenReplaced(before);
  updateTotal();
  redraw();
}
