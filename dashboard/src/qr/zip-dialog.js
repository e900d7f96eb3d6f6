// The dialog that downloads the QR codes of many links as a ZIP file.

import { html, nothing } from '../lib/lit-html.js';
import { call, Problem } from '../api/client.js';
import { Remote } from '../api/remote.js';
import { openDialog } from '../ui/dialogs.js';
import { save } from '../ui/files.js';
import { number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { empty } from '../ui/states.js';
import { t } from '../texts.js';
import { fetchFirstPage, fetchNextPage } from '../link-list/page-requests.js';
import { unique } from '../link-list/pages.js';
import { imageQuery } from './design.js';
import { Downloads } from './downloads.js';
import { logoFile, toBase64 } from './logo.js';
import { qrDesigner } from './panel.js';

/** The server's limit for a ZIP file. */
const MAX_LINKS = 1_000;

/** Fetches links until the list ends or has too many. A cluster's totals can be too low, and its pages can be short. */
async function fetchMatches(/** @type {URLSearchParams} */ query, /** @type {AbortSignal} */ signal) {
  let page = await fetchFirstPage(query, MAX_LINKS, signal);
  let { links } = page;
  let isExact = page.accuracy.searchExact !== false;
  while (page.next && links.length <= MAX_LINKS) {
    page = await fetchNextPage(page.next, MAX_LINKS, signal);
    links = unique([...links, ...page.links]);
    isExact &&= page.accuracy.searchExact !== false;
  }
  return { links, isExact };
}

/**
 * @param {Api.Link[]} links
 * @param {import('./downloads.js').Format} format
 * @param {AbortSignal} signal
 */
async function download(links, format, signal) {
  const query = { format, ...imageQuery(), titles: true };
  const logo = await logoFile();
  const body = {
    links: links.map(({ shortCode, domain }) => ({ shortCode, domain })),
    ...(logo && { logo: await toBase64(logo) }),
  };
  const response = await call('POST', 'qr.zip', { query, body, signal });
  // The server draws while it sends, so the connection can break long after the response has begun.
  const zip = await response.blob().catch(() => Promise.reject(new Problem(0, {})));
  save('qr-codes.zip', zip.type, zip);
}

/**
 * Shows the dialog. Closing it cancels its requests.
 *
 * @param {URLSearchParams} query the API query of the list, which applies if no link is selected
 * @param {Api.Link[]} selected
 */
export async function showZipDialog(query, selected) {
  const requests = new AbortController();
  const { signal } = requests;
  const downloads = new Downloads();
  const isSelection = selected.length > 0;
  const matches = new Remote(async () =>
    isSelection ? { links: selected, isExact: true } : fetchMatches(query, signal),
  );
  const content = (/** @type {{links: Api.Link[], isExact: boolean}} */ { links, isExact }) => {
    const [first] = links;
    if (!first) {
      return html`<div role="alert">${empty(t.links.nothingFound, nothing, 'search')}</div>`;
    }
    if (links.length > MAX_LINKS) {
      return html`<p class="notice warning" role="alert">${icon('warning')}${t.qr.tooMany(number(MAX_LINKS))}</p>`;
    }
    return html`<p role="status">${t.qr.zipOf((isSelection ? t.links.selected : t.links.found)(links.length))}</p>
      ${isExact ? nothing : html`<p class="notice">${icon('info')}${t.links.searchedByWords}</p>`}
      ${qrDesigner(first, () => downloads.render({ download: (format) => download(links, format, signal), busyText: t.qr.creatingZip }))}`;
  };
  void matches.load();
  await openDialog(t.links.downloadQrCodes, () => html`${matches.show(content)}`, { isWide: true });
  requests.abort();
}
