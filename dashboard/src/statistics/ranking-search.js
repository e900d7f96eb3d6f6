// The search in a complete ranking. Names are matched in the browser. Only the server knows what else leads to a link,
// such as its aliases, its previous codes and the paths that it forwards.

import { get } from '../api/client.js';
import { currentKey } from '../api/code-reference.js';
import { Remote } from '../api/remote.js';
import { unaccented } from '../ui/accents.js';
import { redraw } from '../ui/redraw.js';
import { readableUrl } from '../urls/international.js';

/** @typedef {import('./rows.js').Row} Row */

/** The pause in typing after which the server is asked. */
const PAUSE_MILLIS = 150;

const LARGEST_PAGE = 1_000;

/** Returns a URL without its scheme, query, final slash, case and accents. */
const plainUrl = (/** @type {string} */ url) => unaccented(url).replace(/^https?:\/\/|\/?([?#].*)?$/g, '');

/** Returns the keys of the rows of the links that a text finds. */
async function findLinks(/** @type {string} */ search, /** @type {string | undefined} */ domain) {
  const [{ links }, lookup] = await Promise.all([
    get('links', { search, domain, limit: LARGEST_PAGE, partialUrl: true }),
    // This adds the link that redirects if it is beyond that page. It rejects a text that is too long for a code.
    get('lookup', { text: search, domain }).catch(() => null),
  ]);
  const found = [...links, ...(lookup?.matches ?? []).map(({ link }) => link)];
  return new Set(found.map(currentKey).map((link) => `${link.domain}/${link.shortCode}`));
}

/**
 * @param {import('./breakdowns.js').Context} context
 * @param {import('./query.js').Dimension} dimension
 */
export function rankingSearch({ choice, isPublic }, dimension) {
  // The reader of a shared report cannot search the server's links.
  const asksServer = dimension === 'link' && !choice.orphans && !isPublic;
  let text = '';
  let timer = 0;
  const answer = new Remote(async () => ({ text, keys: await findLinks(text, choice.domain) }));

  const hasName = (/** @type {Row} */ { name }) =>
    unaccented(text)
      .split(/\s+/)
      .every((word) => unaccented(name).includes(word));

  /** Whether the text is a row's short URL or its path. */
  const hasUrl = (/** @type {Row} */ { shortUrl }) =>
    !!shortUrl &&
    text.includes('/') &&
    [shortUrl, readableUrl(shortUrl)].some((url) =>
      `/${plainUrl(url)}`.endsWith(`/${plainUrl(text).replace(/^\//, '')}`),
    );

  return {
    type(/** @type {Event} */ event) {
      text = /** @type {HTMLInputElement} */ (event.target).value.trim();
      clearTimeout(timer);
      if (asksServer && text) {
        timer = window.setTimeout(() => answer.load(), PAUSE_MILLIS);
      }
      redraw();
    },
    matches: (/** @type {Row} */ row) =>
      hasName(row) || hasUrl(row) || (answer.value?.text === text && answer.value.keys.has(row.key)),
    /** Returns why the server's results are missing, if they are. */
    error: () => (text && answer.error instanceof Error ? answer.error.message : ''),
  };
}
