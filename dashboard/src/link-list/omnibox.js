// The input above the link list. Entering a URL creates a short link, and entering any other text searches the list.

import { BASE_PATH } from '../base-path.js';
import { change, go, route } from '../route.js';
import { Problem } from '../api/client.js';
import { defaultHost, domainLabel, domainNames } from '../api/domains.js';
import { focusOn } from '../ui/focus.js';
import { number, readable } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { placeholderIn } from '../urls/placeholders.js';
import { redraw } from '../ui/redraw.js';
import { may } from '../api/permissions.js';
import { t, withMarkup } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { insertedText, isList } from '../fields/url-fields.js';
import { findUrls, hasSeveralUrls, isUrl, lacksScheme, linesOf } from '../urls/parse.js';
import { chosenDomain, whenDomainsLoaded } from '../fields/choices.js';
import { openCreateDialog } from '../create-dialog/open.js';
import { createLinks, failureList, lineList, MAX_BATCH, reasonOf } from '../create-dialog/creation.js';
import { fetchFirstPage } from './page-requests.js';
import { pages, whenOpened } from './pages.js';
import { listQuery, pageOf } from './query.js';
import { showResult } from './result.js';
import { moveBy } from './rows.js';

/** The debounce delay of the search. */
const PAUSE_MILLIS = 20;

let text = '';

/** The text that the list is searched for. It is empty while the input holds URLs that no link matches. */
let searched = '';

/** @type {string[]} the parts of the last pasted list that are not URLs */
let skipped = [];

/** @type {import('../create-dialog/creation.js').Failure[]} the URLs that were just rejected */
let failed = [];

/** Whether the rejected URLs were part of a list. */
let wasBatch = false;

/** @type {number | null} the number of URLs that have been sent, or null if no link is being created */
let sent = null;

let timer = 0;
let lookup = new AbortController();

/** Returns whether the input holds several URLs, in which case pressing Enter creates a link for each of them. */
const isBatch = () => may('create') && hasSeveralUrls(text);

/** Returns whether the input holds one URL that the user can shorten. */
const ownPrefixes = () => [location.host, defaultHost(), ...domainNames()].map((host) => host + BASE_PATH);
const canCreate = () => may('create') && !isBatch() && isUrl(text, ownPrefixes());

const urlsToShorten = () => (isBatch() ? findUrls(text).urls : canCreate() ? [text] : []);

export const holdsUrls = () => isBatch() || canCreate();

/** Whether the input is a URL such as "example.com/docs" that existing links may match. Enter then searches. */
const isSearchForUrl = () => searched !== '' && !isBatch() && lacksScheme(text);

/** Joins multiline text into one line. If the text is a list that contains URLs, only the URLs are kept. */
function flatten(/** @type {string} */ inserted) {
  const found = findUrls(inserted);
  const hasUrls = isList(inserted) && found.urls.length > 0;
  skipped = hasUrls ? found.skipped : [];
  return hasUrls ? found.urls.join(' ') : linesOf(inserted).join(' ').trim();
}

/** Fills the input with the search text from the page's URL, unless that search came from the input. */
export function openOmnibox(/** @type {URLSearchParams} */ query) {
  const wanted = query.get('search') ?? '';
  if (searched !== wanted) {
    lookup.abort();
    text = searched = wanted;
    skipped = [];
    failed = [];
  }
}

const field = () => /** @type {HTMLInputElement | null} */ (document.getElementById('omnibox'));

export function focusOmnibox() {
  field()?.focus();
  field()?.select();
}

function type(/** @type {string} */ now) {
  text = now;
  skipped = text ? skipped : [];
  failed = [];
  lookup.abort();
  clearTimeout(timer);
  timer = window.setTimeout(search, PAUSE_MILLIS);
  redraw();
}

/**
 * Searches the list. A URL to shorten is only searched for if it has matches, so that a new URL does not empty the
 * list.
 */
async function search() {
  clearTimeout(timer);
  lookup.abort();
  const { signal } = (lookup = new AbortController());
  const isSearch = canCreate() ? may('read') && (await hasMatches(text.trim(), signal)) : !isBatch();
  if (!signal.aborted && route().name === 'links') {
    searched = isSearch ? text.trim() : '';
    change({ search: searched }, { replace: true });
  }
}

async function hasMatches(/** @type {string} */ url, /** @type {AbortSignal} */ signal) {
  const { query } = route();
  query.set('search', url);
  try {
    const { links, next } = await fetchFirstPage(listQuery(query), 1, signal);
    return links.length > 0 || next !== null;
  } catch (error) {
    if (!signal.aborted && !(error instanceof Problem)) {
      throw error;
    }
    // The list repeats the search and shows the error.
    return true;
  }
}

async function submit(/** @type {SubmitEvent} */ event) {
  event.preventDefault();
  const entered = text;
  if (urlsToShorten().length === 0 || (canCreate() && lacksScheme(text))) {
    await search();
    await whenOpened();
  }
  if (text !== entered) {
    return;
  }
  if (urlsToShorten().length === 0 || isSearchForUrl()) {
    goToMatch();
  } else {
    await shorten();
  }
}

/**
 * Opens the only link whose destination is the text, or else moves the focus into the list. A host name with several
 * matches is a search for all of them.
 */
function goToMatch() {
  const [link, another] = pages.links.filter(({ longUrl }) => readable(longUrl) === text.trim());
  if (link && !another && (text.includes('/') || pages.links.length === 1)) {
    go(pageOf(link));
  } else {
    moveBy(0);
  }
}

async function shorten() {
  const urls = urlsToShorten();
  const entered = text;
  if (sent !== null || urls.length > MAX_BATCH) {
    return;
  }
  // The dialog offers a template.
  if (placeholderIn(entered)) {
    await createWithOptions();
    return;
  }
  showProgress(0);
  try {
    await whenDomainsLoaded();
    const domain = chosenDomain() || null;
    const outcome = await createLinks(urls, (longUrl) => ({ longUrl, domain }), showProgress);
    if (text === entered) {
      replaceText(outcome.failed.map(({ url }) => url).join(' '));
    }
    failed = outcome.failed;
    wasBatch = urls.length > 1;
    if (outcome.created.length > 0) {
      await showResult(outcome.created);
    }
  } catch (error) {
    toastError(error);
  } finally {
    sent = null;
    focusOn('#omnibox');
  }
}

function showProgress(/** @type {number} */ done) {
  sent = done;
  redraw();
}

function replaceText(/** @type {string} */ now) {
  text = now;
  skipped = [];
  failed = [];
  void search();
}

/** Opens the create dialog with the URLs that are in the input. */
export async function createWithOptions() {
  const urls = urlsToShorten();
  const link = await openCreateDialog(urls.length > 0 ? { longUrl: urls.join('\n') } : undefined);
  if (link && urls.length > 0) {
    replaceText('');
  }
}

export function omnibox() {
  const urls = urlsToShorten();
  const label = may('create') ? t.links.field : t.links.searchField;
  return html`<form class="omnibox" @submit=${submit} novalidate>
    <div class="controls">
      <span class="entry">${icon(urls.length > 0 ? 'links' : 'search')}<input id="omnibox" type="search" .value=${live(text)}
        aria-label=${label} placeholder=${label} enterkeyhint=${urls.length > 0 ? 'go' : 'search'}
        autocomplete="off" autocapitalize="off" spellcheck="false" aria-describedby="omnibox-help"
        aria-invalid=${failed.length > 0 ? 'true' : nothing}
        @paste=${insertList} @drop=${insertList}
        @input=${(/** @type {Event} */ event) => type(/** @type {HTMLInputElement} */ (event.target).value)}></span>
      ${urls.length > 0 ? buttons(urls.length) : nothing}
    </div>
    <div id="omnibox-help" aria-live="polite">${help(urls)}${skippedText()}</div>
  </form>`;
}

function buttons(/** @type {number} */ count) {
  const batchLabel = sent === null ? t.links.createAll(count) : t.links.progress(number(sent), number(count));
  // Shorten is not a submit button, because it also creates a link when Enter would search.
  return html`<button type="button" class="quiet" @click=${createWithOptions}>${t.links.options}</button>
    <button type="button" ?disabled=${sent !== null || count > MAX_BATCH} @click=${shorten}
      >${count > 1 ? batchLabel : t.links.shorten}</button>`;
}

function help(/** @type {string[]} */ urls) {
  if (failed[0]) {
    return wasBatch ? failureList(failed) : html`<p class="error">${reasonOf(failed[0])}</p>`;
  }
  if (urls.length > MAX_BATCH) {
    return html`<p class="error">${t.links.tooManyUrls(MAX_BATCH)}</p>`;
  }
  const host = html`<strong>${domainLabel(chosenDomain())}</strong>`;
  if (urls.length > 1) {
    return html`<div class="hint">${withMarkup(t.links.enterCreatesAllOn, host)}${lineList(urls)}</div>`;
  }
  if (urls.length === 0) {
    return nothing;
  }
  const hasListedMatches = pages.query.get('search') === text.trim() && pages.links.length > 0;
  return html`<p class="hint">${withMarkup(isSearchForUrl() ? t.links.enterSearchesOn : t.links.enterShortensOn, host)}
    ${hasListedMatches && !isSearchForUrl() ? t.links.matchesBelow : nothing}</p>`;
}

function skippedText() {
  const all = [...skipped, ...(isBatch() ? findUrls(text).skipped : [])];
  return all.length > 0 ? html`<p class="hint skipped">${t.links.skipped(all.join(' · '))}</p>` : nothing;
}

/** Handles pasted or dropped text with several lines or URLs. The browser would otherwise join the lines. */
function insertList(/** @type {ClipboardEvent | DragEvent} */ event) {
  const inserted = insertedText(event);
  const { value, selectionStart, selectionEnd } = /** @type {HTMLInputElement} */ (event.target);
  const [start, end] = event.type === 'drop' ? [value.length, value.length] : [selectionStart ?? 0, selectionEnd ?? 0];
  const parts = [value.slice(0, start), inserted, value.slice(end)];
  if (isList(inserted) || linesOf(parts.join('')).length > 1) {
    event.preventDefault();
    type(flatten(parts.join('\n')));
    focusOn('#omnibox');
  }
}

/** A URL that is pasted anywhere on the page goes into the field. */
addEventListener('paste', (event) => {
  const at = /** @type {Element} */ (event.target);
  const inserted = insertedText(event).trim();
  if (inserted && field() && !at.closest('input, textarea, select, dialog, [contenteditable]')) {
    event.preventDefault();
    type(flatten(inserted));
    focusOn('#omnibox');
  }
});
