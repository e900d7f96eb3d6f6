// A search field that picks a link, a tag or a campaign. It follows the ARIA combobox pattern.

import { html, nothing } from '../lib/lit-html.js';
import { unaccented } from '../ui/accents.js';
import { live } from '../lib/directives/live.js';
import { get } from '../api/client.js';
import { icon } from '../ui/icons.js';
import { tagLabel } from '../ui/labels.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { allCampaigns, allTags } from './choices.js';
import { MAX_COMPARED, referenceText } from './compared.js';
import { linkLabel } from './rows.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {import('./compared.js').Reference} Reference
 */

/** The maximum number of offers, and how many of them can be campaigns, and how many tags. */
const OFFERED = 10;
const OFFERED_GROUPS = 3;

/** The pause in typing after which the search starts. */
const PAUSE_MILLIS = 150;

let typed = '';

/** The search results, or null while the list is closed. @type {Link[] | null} */
let found = null;

let error = '';
let active = 0;
let timer = 0;
let request = new AbortController();

/**
 * Renders a reference, and says if it is a tag or a campaign.
 *
 * @param {Reference & {title?: string | null}} reference
 */
export function referenceLabel({ code, domain = null, tag, utmCampaign, title = null }) {
  return code
    ? linkLabel(domain, code, title)
    : html`<span class="link-label"><bdi class="link-title">${tag ? tagLabel(tag) : utmCampaign}</bdi> <span
        >${tag ? t.statistics.of.tag : t.statistics.of.utmCampaign}</span></span>`;
}

/** @returns {Reference[]} the matching campaigns, tags and links, without those that are chosen */
function offers(/** @type {Link[]} */ links, /** @type {Reference[]} */ chosen) {
  const taken = chosen.map(referenceText);
  const isFree = (/** @type {Reference} */ reference) => !taken.includes(referenceText(reference));
  // "black friday" also finds black_friday.
  const words = unaccented(typed).split(/\s+/);
  const groups = (/** @type {'tag' | 'utmCampaign'} */ kind, /** @type {string[]} */ names) =>
    names
      .filter((name) => words.every((word) => unaccented(name).includes(word)))
      .sort((one, other) => Number(unaccented(other) === words.join(' ')) - Number(unaccented(one) === words.join(' ')))
      .map((name) => ({ [kind]: name }))
      .filter(isFree)
      .slice(0, OFFERED_GROUPS);
  return [
    ...groups('utmCampaign', allCampaigns.value ?? []),
    ...groups(
      'tag',
      (allTags.value ?? []).map(({ name }) => name),
    ),
    ...links.map(({ shortCode: code, domain, title }) => ({ code, domain, title })).filter(isFree),
  ].slice(0, OFFERED);
}

function cancel() {
  clearTimeout(timer);
  request.abort();
}

async function search() {
  cancel();
  request = new AbortController();
  const { signal } = request;
  try {
    found = (await get('links', { search: typed.trim(), limit: OFFERED + MAX_COMPARED, groupCodes: true }, signal))
      .links;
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
 * @param {Reference[]} chosen what is not offered again
 * @param {(reference: Reference) => void} pick
 */
export function linkPicker(chosen, pick) {
  const offered = found ? offers(found, chosen) : [];
  const choose = (/** @type {Reference} */ reference) => {
    typed = '';
    close();
    pick(reference);
  };
  const press = (/** @type {KeyboardEvent} */ event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const highlighted = offered[active];
    if (step && offered.length === 0) {
      void search();
    } else if (step) {
      active = (active + step + offered.length) % offered.length;
      redraw();
    } else if (event.key === 'Enter' && highlighted) {
      choose(highlighted);
    } else if (event.key === 'Escape' && found) {
      close();
    } else {
      return;
    }
    event.preventDefault();
  };
  const option = (
    /** @type {Reference} */ reference,
    /** @type {number} */ index,
  ) => html`<li role="option" id="link-offer-${index}"
    aria-selected=${index === active} @click=${() => choose(reference)}>${referenceLabel(reference)}</li>`;
  const label = t.statistics.compare.add;
  return html`<div class="link-picker">${icon('search')}
    <input id="link-picker" role="combobox" autocomplete="off" aria-label=${label} placeholder=${label}
      aria-autocomplete="list" aria-expanded=${offered.length > 0} aria-controls="link-offers"
      aria-activedescendant=${offered[active] ? `link-offer-${active}` : nothing}
      .value=${live(typed)} @input=${type} @click=${search} @keydown=${press} @blur=${close}>
    <ul id="link-offers" class="listbox" role="listbox" aria-label=${t.statistics.compare.results} ?hidden=${offered.length === 0}
      @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>${offered.map(option)}</ul>
    <div role="status">${found && offered.length === 0 ? html`<p class="listbox">${error || t.statistics.compare.noResults}</p>` : nothing}</div>
  </div>`;
}
