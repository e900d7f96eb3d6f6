// A search field that picks a link, a tag, a campaign or a domain. It follows the ARIA combobox pattern.

import { html, nothing } from '../lib/lit-html.js';
import { unaccented } from '../ui/accents.js';
import { live } from '../lib/directives/live.js';
import { repeat } from '../lib/directives/repeat.js';
import { get } from '../api/client.js';
import { allDomains } from '../api/domains.js';
import { selectedDomain } from '../route.js';
import { icon } from '../ui/icons.js';
import { afterDrawing, redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { allCampaigns, allTags, countCampaigns, loadCampaigns } from './choices.js';
import { offerInDialog } from './job-control.js';
import { subjectLabel, subjectName, subjectText } from './subject.js';

/** @typedef {import('./subject.js').Subject} Subject */

/** The maximum number of offered links, and of the offers of each other kind. */
const MAX_LINKS = 15;
const MAX_PER_KIND = 5;

/** The pause in typing after which the search starts. */
const PAUSE_MILLIS = 150;

/** The offer that stands for the campaigns that only a job can list. @type {Subject} */
const MORE_CAMPAIGNS = { utmCampaign: t.statistics.job.campaigns };

/** Returns the subjects that have all words of a text, with an exact match first. "black friday" finds black_friday. */
function matching(/** @type {Subject[]} */ subjects, /** @type {string} */ text) {
  const wanted = unaccented(text.trim());
  const nameOf = (/** @type {Subject} */ subject) => unaccented(subjectName(subject));
  return subjects
    .filter((subject) => wanted.split(/\s+/).every((word) => nameOf(subject).includes(word)))
    .sort((one, other) => Number(nameOf(other) === wanted) - Number(nameOf(one) === wanted));
}

/**
 * Returns a function that renders the picker. Its argument is the text that the closed picker shows.
 *
 * @param {object} options
 * @param {string} options.id
 * @param {string} options.label
 * @param {(subject: Subject) => unknown} options.pick
 * @param {(subject: Subject) => boolean} options.isOffered
 * @param {Subject[]} [options.first] further offers, at the top of the list
 * @param {string | undefined} [options.owner] restricts the search for links
 * @param {boolean} [options.staysOpen] whether the list is always shown
 */
export function createPicker({ id, label, pick, isOffered, first = [], owner, staysOpen = false }) {
  /** The search text, or null while the picker is closed. @type {string | null} */
  let typed = null;
  /** The links that the search has found. @type {Subject[] | null} */
  let found = null;
  let error = '';
  let active = 0;
  let timer = 0;
  let request = new AbortController();

  function offers() {
    const kinds = [
      first,
      (allDomains.value ?? []).map(({ name }) => ({ domain: name })),
      (allCampaigns.value?.names ?? []).map((utmCampaign) => ({ utmCampaign })),
      (allTags.value ?? []).map(({ name }) => ({ tag: name })),
    ];
    const best = (/** @type {Subject[]} */ all) => matching(all.filter(isOffered), typed ?? '').slice(0, MAX_PER_KIND);
    const more = allCampaigns.value?.needJob ? [MORE_CAMPAIGNS] : [];
    return found ? [...kinds.flatMap(best), ...[...found, ...more].filter(isOffered)] : [];
  }

  function setText(/** @type {string | null} */ text) {
    clearTimeout(timer);
    request.abort();
    typed = text;
    redraw();
  }

  async function search() {
    setText(typed ?? '');
    request = new AbortController();
    const { signal } = request;
    try {
      const query = { search: typed?.trim(), domain: selectedDomain(), owner, limit: MAX_LINKS, partialUrl: true };
      const { links } = await get('links', query, signal);
      found = links.map((link) => ({ code: link.shortCode, domain: link.domain, link }));
      error = '';
    } catch (problem) {
      if (signal.aborted) {
        return;
      }
      found = [];
      error = /** @type {Error} */ (problem).message;
    }
    highlight(0);
  }

  function highlight(/** @type {number} */ index) {
    active = index;
    afterDrawing(() => document.getElementById(`${id}-${index}`)?.scrollIntoView({ block: 'nearest' }));
  }

  function type(/** @type {Event} */ event) {
    setText(/** @type {HTMLInputElement} */ (event.target).value);
    active = -1; // The listed links match the earlier text, so Enter must not pick one.
    timer = window.setTimeout(search, PAUSE_MILLIS);
  }

  function close() {
    if (!staysOpen) {
      setText(null);
      found = null;
    }
  }

  async function findCampaigns() {
    const text = typed;
    await offerInDialog(t.statistics.by.utmCampaign, countCampaigns);
    if (document.activeElement?.id === id) {
      setText(text);
      await search();
    }
  }

  function choose(/** @type {Subject} */ subject) {
    if (subject === MORE_CAMPAIGNS) {
      void findCampaigns();
    } else {
      close();
      pick(subject);
    }
  }

  function press(/** @type {KeyboardEvent} */ event) {
    const offered = offers();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const highlighted = offered[active];
    if (step && offered.length === 0) {
      void search();
    } else if (step) {
      highlight((active + step + offered.length) % offered.length);
    } else if (event.key === 'Enter' && highlighted) {
      choose(highlighted);
    } else if (event.key === 'Escape' && found && !staysOpen) {
      close();
      afterDrawing(() => /** @type {HTMLInputElement} */ (event.target).select());
    } else {
      return;
    }
    event.preventDefault();
  }

  const option = (/** @type {Subject} */ subject, /** @type {number} */ index) => html`<li role="option"
    id="${id}-${index}" aria-selected=${index === active} @click=${() => choose(subject)}>${subjectLabel(subject)}</li>`;

  if (staysOpen) {
    void search();
  }
  return (current = '', classes = '') => {
    const offered = offers();
    return html`<div class="subject-picker ${classes}">${icon('search')}
      <input id=${id} role="combobox" autocomplete="off" spellcheck="false" aria-label=${label}
        placeholder=${current ? t.statistics.search : label} aria-autocomplete="list" aria-expanded=${offered.length > 0}
        aria-controls="${id}-offers" aria-activedescendant=${offered[active] ? `${id}-${active}` : nothing}
        .value=${live(typed ?? current)} @focus=${loadCampaigns} @input=${type} @click=${search} @keydown=${press} @blur=${close}>
      <ul id="${id}-offers" class="listbox" role="listbox" tabindex="-1" aria-label=${t.statistics.compare.results} ?hidden=${offered.length === 0}
        @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>${repeat(offered, subjectText, option)}</ul>
      <div role="status">${found && offered.length === 0 ? html`<p class="listbox">${error || t.statistics.compare.noResults}</p>` : nothing}</div>
    </div>`;
  };
}
