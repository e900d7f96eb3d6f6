// Exports the selected links as CSV, which the server writes, or as NDJSON.

import { call, Problem } from '../api/client.js';
import { t } from '../texts.js';
import { save } from '../ui/files.js';
import { afterDrawing } from '../ui/redraw.js';
import { keepFocus, showProgress } from './actions.js';
import { reloadPages } from './pages.js';

/** @typedef {Api.Link} Link */

/** The server's limit for one request. */
const MAX_LINKS = 1_000;

async function fetchCsv(/** @type {Link[]} */ links) {
  const body = { links: links.map(({ shortCode, domain }) => ({ shortCode, domain })) };
  try {
    const response = await call('POST', 'links.csv', { body });
    return await response.text().catch(() => Promise.reject(new Problem(0, {})));
  } catch (error) {
    if (error instanceof Problem && error.status === 422) {
      // This also removes the missing links from the selection.
      await reloadPages();
      throw new Error(t.link.bulk.notExported, { cause: error });
    }
    throw error;
  }
}

export async function saveCsv(/** @type {Link[]} */ links) {
  // The server sorts only within a request.
  const oldestFirst = links.toReversed().sort((one, other) => Date.parse(one.createdAt) - Date.parse(other.createdAt));
  // Decoding a response removes its byte order mark, which Excel needs.
  const parts = ['\uFEFF', await fetchCsv(oldestFirst.slice(0, MAX_LINKS))];
  try {
    for (let done = MAX_LINKS; done < links.length; done += MAX_LINKS) {
      showProgress({ done, total: links.length });
      const csv = await fetchCsv(oldestFirst.slice(done, done + MAX_LINKS));
      parts.push(csv.slice(csv.indexOf('\n') + 1));
    }
  } finally {
    showProgress(null);
    afterDrawing(keepFocus);
  }
  save('goto-links.csv', 'text/csv', parts);
}

const toLines = (/** @type {Link[]} */ links) => links.map((link) => `${JSON.stringify(link)}\n`).join('');

export const saveLines = (/** @type {Link[]} */ links) =>
  save('goto-links.ndjson', 'application/x-ndjson', toLines(links));
