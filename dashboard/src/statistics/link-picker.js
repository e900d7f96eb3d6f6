// A search field that picks a link. It follows the ARIA combobox pattern.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { get } from '../api.js';
import { icon } from '../icons.js';
import { redraw } from '../redraw.js';
import { t } from '../texts.js';
import { MAX_COMPARED, referenceText } from './compared.js';
import { linkLabel } from './rows.js';

/**
 * @typedef {import('../types.js').Link} Link
 * @typedef {import('./compared.js').Reference} Reference
 */

const OFFERED = 8;

/** The pause in typing after which the search starts. */
const PAUSE_MILLIS = 150;

let typed = '';

/** The search results, or null while the list is closed. @type {Link[] | null} */
let found = null;

let error = '';
let active = 0;
let timer = 0;
let request = new AbortController();

const referenceTo = (/** @type {Link} */ { shortCode, domain }) => ({ code: shortCode, domain });

function cancel() {
  clearTimeout(timer);
  request.abort();
}

async function search() {
  cancel();
  request = new AbortController();
  const { signal } = request;
  try {
    found = (await get('links', { search: typed.trim(), limit: OFFERED + MAX_COMPARED }, signal)).links;
    error = '';
  } catch (problem) {
    if (signal.aborted) {
      return;
    }
    found = [];
    error = /** @type {Error} */ (problem).message;
  }
  active = 0;
  redraw();
}

function type(/** @type {Event} */ event) {
  typed = /** @type {HTMLInputElement} */ (event.target).value;
  cancel();
  active = -1; // The listed links match the earlier text, so Enter must not pick one.
  timer = window.setTimeout(search, PAUSE_MILLIS);
  redraw();
}

function close() {
  cancel();
  found = null;
  redraw();
}

/**
 * @param {Reference[]} chosen the links that are not offered again
 * @param {(reference: Reference) => void} pick
 */
export function linkPicker(chosen, pick) {
  const taken = chosen.map(referenceText);
  const offered = (found ?? []).filter((each) => !taken.includes(referenceText(referenceTo(each)))).slice(0, OFFERED);
  const choose = (/** @type {Link} */ link) => {
    typed = '';
    close();
    pick(referenceTo(link));
  };
  const press = (/** @type {KeyboardEvent} */ event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const highlighted = offered[active];
    if (step && offered.length === 0) {
      void search();
    } else if (step) {
      active = (active + step + offered.length) % offered.length;
      redraw();
    } else if (event.key === 'Enter' && !event.isComposing && highlighted) {
      choose(highlighted);
    } else if (event.key === 'Escape' && found) {
      close();
    } else {
      return;
    }
    event.preventDefault();
  };
  const option = (/** @type {Link} */ link, /** @type {number} */ index) => html`<li role="option" id="link-offer-${index}"
    aria-selected=${index === active} @click=${() => choose(link)}>${linkLabel(link.domain, link.shortCode, link.title)}</li>`;
  return html`<div class="link-picker">${icon('search')}
    <input id="link-picker" role="combobox" autocomplete="off" aria-label=${t.statistics.compare.add} placeholder=${t.statistics.compare.add}
      aria-autocomplete="list" aria-expanded=${offered.length > 0} aria-controls="link-offers"
      aria-activedescendant=${offered[active] ? `link-offer-${active}` : nothing}
      .value=${live(typed)} @input=${type} @click=${search} @keydown=${press} @blur=${close}>
    <ul id="link-offers" class="listbox" role="listbox" aria-label=${t.statistics.compare.results} ?hidden=${offered.length === 0}
      @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>${offered.map(option)}</ul>
    <div role="status">${found && offered.length === 0 ? html`<p class="listbox">${error || t.statistics.compare.noResults}</p>` : nothing}</div>
  </div>`;
}
