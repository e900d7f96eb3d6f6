// A multi-select inside a sentence: a button that shows the selected names and opens a list of checkboxes.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { repeat } from '../lib/directives/repeat.js';
import { focusOn } from '../ui/focus.js';
import { anyOf } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { afterDrawing, redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { textOf } from './link-fields.js';

/**
 * @typedef {import('../ui/names.js').Option} Option
 *
 * @typedef {object} Choice
 * @property {string} id
 * @property {string} label the text that precedes the button
 * @property {string[]} chosen
 * @property {() => Option[]} options
 * @property {(value: string) => string} nameOf
 * @property {(value: string) => void} toggle
 * @property {((typed: string) => Option | undefined) | undefined} find resolves typed values that are not in the list
 * @property {string} hint shown below the list
 * @property {string} describedBy the ID of the description
 */

/** The longest list that is shown without a search field. */
const SEEN_AT_ONCE = 10;

/**
 * The ID of the list that is currently open. Options that were already selected when the list opened stay at its top.
 */
let opened = '';
/** @type {string[]} */
let onTop = [];
let searched = '';

/** @param {Choice} choice */
export const choiceField = (choice) => {
  const { id, label, chosen, nameOf, describedBy } = choice;
  const names = chosen.length > 0 ? anyOf(chosen.map(nameOf)) : t.rules.choose;
  const isOpen = opened === id;
  return html`<span class="pick" @focusout=${closeOnBlur} @keydown=${closeByKey}>
    <button type="button" class="quiet" id=${id} aria-expanded=${isOpen} aria-describedby=${describedBy}
      aria-label=${t.rules.chooser(label, names)} @click=${() => (isOpen ? close() : open(choice))}><span>${names}</span>${icon('expand')}</button>
    ${isOpen ? list(choice) : nothing}
  </span>`;
};

/** @param {Choice} choice */
function list(choice) {
  const { id, label, chosen, toggle, options, hint } = choice;
  const isLong = options().length > SEEN_AT_ONCE;
  const matches = search(choice);
  // Selects the first match on Enter. It searches again, because the matches may not be rendered yet.
  const takeFirst = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter') {
      event.preventDefault();
      const [first] = search(choice);
      if (searched && first) {
        searched = '';
        toggle(first[0]);
      }
    }
  };
  return html`<div class="pick-list" role="group" aria-label=${label} tabindex="-1">
    ${
      isLong
        ? html`<input type="search" id="${id}-search" aria-label=${t.rules.search} placeholder=${t.rules.search}
          autocomplete="off" .value=${live(searched)} @keydown=${takeFirst}
          @input=${(/** @type {Event} */ event) => {
            searched = textOf(event);
            redraw();
          }}>`
        : nothing
    }
    <div class="pick-options">
      ${repeat(
        matches,
        ([value]) => value,
        ([value, name]) => html`<label><input type="checkbox" .checked=${live(chosen.includes(value))}
          @change=${() => toggle(value)}> ${name}</label>`,
      )}
    </div>
    ${matches.length > 0 ? nothing : html`<p role="status">${t.rules.nothingFound}</p>`}
    ${hint ? html`<p class="soft">${hint}</p>` : nothing}
  </div>`;
}

/**
 * Returns the options that match the search, best match first. Without a search, the previously selected ones come
 * first.
 * @param {Choice} choice
 * @returns {Option[]}
 */
function search({ options, nameOf, chosen, find }) {
  const all = options();
  const isListed = (/** @type {string} */ value) => onTop.includes(value) || all.some(([each]) => each === value);
  const added = chosen.filter((value) => !isListed(value));
  const top = [...onTop, ...added].map((value) => /** @type {Option} */ ([value, nameOf(value)]));
  const wanted = plain(searched);
  const matches = [...top, ...all.filter(([value]) => !onTop.includes(value))]
    .map((option) => ({ option, rank: rankOf(option, wanted) }))
    .filter(({ rank }) => rank >= 0)
    .sort((one, other) => one.rank - other.rank)
    .map(({ option }) => option);
  const typed = wanted ? find?.(searched) : undefined;
  return typed && !matches.some(([value]) => value === typed[0]) ? [...matches, typed] : matches;
}

/** Returns how well an option matches, where 0 is best and -1 is no match. "ger" finds Germany before Algeria. */
function rankOf(/** @type {Option} */ [value, label], /** @type {string} */ wanted) {
  const name = plain(label);
  const startsWord = name.split(/[\s(-]+/).some((word) => word.startsWith(wanted));
  return [name.startsWith(wanted), plain(value) === wanted, startsWord, name.includes(wanted)].indexOf(true);
}

/** Converts text to lowercase and removes accents, so that searches ignore case and accents. */
const plain = (/** @type {string} */ text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().trim();

function open(/** @type {Choice} */ { id, chosen }) {
  opened = id;
  onTop = chosen;
  searched = '';
  focusOn(`#${id}-search`);
  afterDrawing(() => document.querySelector(`#${id} + .pick-list`)?.scrollIntoView({ block: 'nearest' }));
}

function close() {
  opened = '';
  redraw();
}

function closeOnBlur(/** @type {FocusEvent} */ event) {
  if (isLeft(event)) {
    close();
  }
}

function closeByKey(/** @type {KeyboardEvent} */ event) {
  if (event.key === 'Escape' && opened) {
    event.preventDefault();
    const id = opened;
    close();
    focusOn(`#${id}`);
  }
}

/** Returns whether a focusout event moves the focus out of the listener's element. Window switches are ignored. */
const isLeft = (/** @type {FocusEvent} */ { currentTarget, relatedTarget }) =>
  !!relatedTarget && !(/** @type {Node} */ (currentTarget).contains(/** @type {Node} */ (relatedTarget)));
