// A tag input with chips and autocompletion. It follows the ARIA combobox pattern.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { get } from '../api/client.js';
import { number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { tagLabel, tint } from '../ui/labels.js';
import { afterDrawing, redraw } from '../ui/redraw.js';
import { isInCluster } from '../api/session.js';
import { t } from '../texts.js';

/** @typedef {{name: string, links?: number}} Tag the offer to create a tag has no link count */

const OFFERED = 8;

/** The API lists tags by name, so the most used ones are picked from its largest page. */
const LARGEST_PAGE = 1_000;

const fold = (/** @type {string} */ name) => name.normalize().toLowerCase();

/** A cluster is too slow at counting each link once to do that for every keystroke. */
const showsCounts = () => !isInCluster();

/**
 * Finds the tags that contain a text: the exact match, then those that start with it, then the others. Within each
 * group, the most used come first.
 *
 * @param {string} search
 * @param {AbortSignal} [signal]
 * @returns {Promise<Tag[]>}
 */
async function findTags(search, signal) {
  const { tags } = await get('tags', { search, limit: LARGEST_PAGE, groupCodes: showsCounts() }, signal);
  const rank = (/** @type {Tag} */ { name }) =>
    fold(name) === fold(search) ? 0 : fold(name).startsWith(fold(search)) ? 1 : 2;
  return tags.toSorted((one, other) => rank(one) - rank(other) || other.links - one.links);
}

/**
 * Creates a tag input that keeps its typed text and suggestions between renders.
 *
 * @param {string} id the ID of the input element
 * @param {{hasAutofocus?: boolean, isFilter?: boolean, hidesCounts?: () => boolean}} [how] isFilter: whether the field
 *   only selects existing tags, and so highlights the best match. Other fields add what is typed.
 */
export function tagField(id, { hasAutofocus = false, isFilter = false, hidesCounts } = {}) {
  let typed = '';
  /** @type {Tag[]} */
  let offered = [];
  /** @type {Tag[]} the last matches, which have the stored spelling of a typed tag */
  let found = [];
  /** The index of the highlighted suggestion, or -1 if Enter adds the typed text. */
  let active = -1;
  /** @type {string | null} the text that the suggestions belong to */
  let offeredFor = null;
  let request = new AbortController();
  /** @type {string[]} */
  let tags = [];
  /** @type {(tags: string[]) => void} */
  let changed = () => {};

  const isChosen = (/** @type {string} */ name) => tags.some((each) => fold(each) === fold(name));

  async function offer() {
    request.abort();
    request = new AbortController();
    const { signal } = request;
    const search = typed.trim();
    // Suggestions are optional. The user can still type a tag.
    const all = await findTags(search, signal).catch(() => []);
    if (!signal.aborted) {
      const highlighted = offered[active]?.name;
      found = all;
      const matches = found.filter(({ name }) => !isChosen(name)).slice(0, OFFERED);
      const isUnused = !!search && !isChosen(search);
      const isNew = isUnused && !isFilter && !found.some(({ name }) => fold(name) === fold(search));
      offered = matches.length > 0 && isNew ? [...matches, { name: search }] : matches;
      offeredFor = search;
      active = isFilter && isUnused && matches.length > 0 ? 0 : offered.findIndex(({ name }) => name === highlighted);
      redraw();
    }
  }

  /** Adds the highlighted suggestion, or else the typed text. */
  function accept() {
    const search = typed.trim();
    const needsMatch = isFilter && active < 0 && offeredFor !== search && !isChosen(search);
    add(offered[active]?.name ?? search);
    if (needsMatch) {
      void replaceWithMatch(search);
    }
  }

  /** Completes the text in a filter whose user was faster than the suggestions. */
  async function replaceWithMatch(/** @type {string} */ search) {
    const match = (await findTags(search).catch(() => [])).find(
      ({ name }) => fold(name) === fold(search) || !isChosen(name),
    );
    if (match && match.name !== search && tags.includes(search) && document.getElementById(id)) {
      change(tags.map((each) => (each === search ? match.name : each)));
    }
  }

  function close() {
    request.abort();
    offered = [];
    offeredFor = typed.trim();
    active = -1;
    redraw();
  }

  function change(/** @type {string[]} */ now) {
    tags = now;
    changed(now);
  }

  function add(/** @type {string} */ text) {
    const known = new Set(tags.map(fold));
    const spelled = (/** @type {string} */ name) => found.find((tag) => fold(tag.name) === fold(name))?.name ?? name;
    const names = text.split(',').map((name) => spelled(name.trim()));
    const fresh = names.filter((name) => name && !known.has(fold(name)) && known.add(fold(name)));
    typed = '';
    close();
    if (fresh.length > 0) {
      change([...tags, ...fresh]);
    }
  }

  function remove(/** @type {string} */ tag) {
    change(tags.filter((each) => each !== tag));
    document.getElementById(id)?.focus();
  }

  /** Returns the text that a comma or a blur adds. In a filter, the user may not have chosen the highlighted tag. */
  const entered = () => (isFilter ? undefined : offered[active]?.name) ?? typed;

  function type(/** @type {Event} */ event) {
    const { value } = /** @type {HTMLInputElement} */ (event.target);
    if (value.includes(',') && !(/** @type {InputEvent} */ (event).isComposing)) {
      add(value === `${typed},` ? entered() : value);
    } else {
      typed = value;
      active = -1;
      void offer();
      redraw();
    }
  }

  function press(/** @type {KeyboardEvent} */ event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && offered.length === 0) {
      void offer();
    } else if (step) {
      const places = offered.length + 1;
      active = ((active + 1 + step + places) % places) - 1;
      afterDrawing(() => document.getElementById(`${id}-offer-${active}`)?.scrollIntoView({ block: 'nearest' }));
    } else if (event.key === 'Enter' && (typed.trim() || active >= 0)) {
      accept();
    } else if (event.key === 'Tab' && active >= 0) {
      accept();
      return;
    } else if (event.key === 'Escape' && offered.length > 0) {
      close();
    } else if (event.key === 'Backspace' && !typed && !event.repeat && tags.length > 0) {
      change(tags.slice(0, -1));
    } else {
      return;
    }
    event.preventDefault();
  }

  const option = (/** @type {Tag} */ { name, links }, /** @type {number} */ index) => html`<li role="option"
    id="${id}-offer-${index}" aria-selected=${index === active} @click=${() => add(name)}
    >${links === undefined ? t.tags.create(name) : html`${tagLabel(name)} <small>${showsCounts() && !hidesCounts?.() ? number(links) : nothing}</small>`}</li>`;

  /**
   * @param {string[]} shown
   * @param {(tags: string[]) => void} whenChanged called with all tags
   * @param {{describedBy?: string, isInvalid?: boolean}} [how]
   */
  return (shown, whenChanged, { describedBy, isInvalid = false } = {}) => {
    tags = shown;
    changed = whenChanged;
    const isOpen = offered.length > 0;
    return html`<div class="tag-field">
      <ul class="chosen-tags" aria-label=${t.tags.selected} ?hidden=${tags.length === 0}>
        ${tags.map(
          (tag) => html`<li class="tag" .style=${tint(tag)}><bdi>${tag}</bdi><button type="button" class="bare"
            aria-label=${t.tags.remove(tag)} @click=${() => remove(tag)}>${icon('close')}</button></li>`,
        )}
      </ul>
      <input id=${id} role="combobox" autocomplete="off" ?autofocus=${hasAutofocus} placeholder=${t.tags.add}
        aria-autocomplete="list" aria-expanded=${isOpen} aria-controls="${id}-offers"
        aria-activedescendant=${active < 0 ? nothing : `${id}-offer-${active}`}
        aria-describedby=${describedBy ?? nothing} aria-invalid=${isInvalid}
        .value=${live(typed)} @input=${type} @click=${offer} @keydown=${press} @blur=${() => add(entered())}>
      <ul id="${id}-offers" class="listbox" role="listbox" tabindex="-1" aria-label=${t.tags.suggestions} ?hidden=${!isOpen}
        @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>${offered.map(option)}</ul>
    </div>`;
  };
}
