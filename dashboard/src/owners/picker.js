// An input that selects one of many people by searching for them. It follows the ARIA combobox pattern.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { icon } from '../ui/icons.js';
import { afterDrawing, redraw } from '../ui/redraw.js';
import { t } from '../texts.js';

/**
 * @typedef {object} Option
 * @property {string | null} value
 * @property {string} name
 * @property {string | null} [detail] tells apart options with the same name
 * @property {import('../ui/icons.js').IconName} [icon]
 *
 * @typedef {(text: string, signal: AbortSignal) => Promise<Option[]>} Search returns the first few matches
 */

/**
 * Creates a picker that keeps its typed text and its matches between renders.
 *
 * @param {string} id the ID and the name of the input element
 * @param {Search} find
 */
export function picker(id, find) {
  /** @type {string | null} null while the input shows the selected name */
  let typed = null;
  /** @type {Option[]} */
  let options = [];
  /** The index of the highlighted option, or -1 if there is none. */
  let active = -1;
  /** Why there are no options. */
  let message = '';
  let request = new AbortController();
  let searching = Promise.resolve();
  /** @type {(option: Option) => void} */
  let whenSelected = () => {};

  async function search() {
    request.abort();
    const { signal } = (request = new AbortController());
    const text = typed?.trim() ?? '';
    const [result] = await Promise.allSettled([find(text, signal)]);
    if (!signal.aborted) {
      options = result.status === 'fulfilled' ? result.value : [];
      message = result.status === 'rejected' ? result.reason.message : options.length > 0 ? '' : t.owners.noMatches;
      highlight(text && options.length > 0 ? 0 : -1);
    }
  }

  function open() {
    searching = search();
  }

  function close() {
    request.abort();
    [typed, options, active, message] = [null, [], -1, ''];
    redraw();
  }

  function highlight(/** @type {number} */ index) {
    active = index;
    afterDrawing(() => document.getElementById(`${id}-option-${active}`)?.scrollIntoView({ block: 'nearest' }));
  }

  function select(/** @type {Option | undefined} */ option) {
    if (option) {
      close();
      whenSelected(option);
    }
  }

  /** Waits for a running search, so that a fast typist does not select a match of their earlier text. */
  async function selectActive() {
    const text = typed;
    await searching;
    if (typed === text) {
      select(options[active]);
    }
  }

  function type(/** @type {Event} */ event) {
    typed = /** @type {HTMLInputElement} */ (event.target).value;
    open();
  }

  /** Selects the shown name, so that typing replaces it. */
  function click(/** @type {Event} */ event) {
    if (typed === null) {
      /** @type {HTMLInputElement} */ (event.target).select();
      open();
    }
  }

  function press(/** @type {KeyboardEvent} */ event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const isInUse = typed !== null || options.length > 0;
    if (step && options.length === 0) {
      open();
    } else if (step) {
      highlight(((step < 0 ? Math.max(active, 0) : active) + step + options.length) % options.length);
    } else if (event.key === 'Enter' && isInUse) {
      void selectActive();
    } else if (event.key === 'Escape' && isInUse) {
      close();
    } else {
      return;
    }
    event.preventDefault();
  }

  const row = (
    /** @type {Option} */ option,
    /** @type {number} */ index,
  ) => html`<li role="option" id="${id}-option-${index}"
    aria-selected=${index === active} @click=${() => select(option)}>${icon(option.icon ?? 'user')}
    <span><bdi>${option.name}</bdi> ${option.detail ? html`<small><bdi>${option.detail}</bdi></small>` : nothing}</span></li>`;

  /**
   * @param {string} shown the name of the selected option
   * @param {(option: Option) => void} selected
   * @param {{describedBy?: string, isInvalid?: boolean}} [how]
   */
  return (shown, selected, { describedBy, isInvalid = false } = {}) => {
    whenSelected = selected;
    return html`<div class="picker">
      <input id=${id} name=${id} role="combobox" autocomplete="off" autocapitalize="none" spellcheck="false" placeholder=${t.owners.search}
        aria-autocomplete="list" aria-expanded=${options.length > 0} aria-controls="${id}-options"
        aria-activedescendant=${active < 0 ? nothing : `${id}-option-${active}`}
        aria-describedby=${describedBy ?? nothing} aria-invalid=${isInvalid}
        .value=${live(typed ?? shown)} @input=${type} @click=${click} @keydown=${press} @blur=${close}>${icon('expand')}
      <ul id="${id}-options" class="listbox" role="listbox" tabindex="-1" aria-label=${t.owners.matches} ?hidden=${options.length === 0}
        @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>${options.map(row)}</ul>
      <div role="status">${message ? html`<p class="listbox">${message}</p>` : nothing}</div>
    </div>`;
  };
}
