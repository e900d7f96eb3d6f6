// A button that opens a menu. It follows the ARIA menu button pattern.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from './icons.js';
import './popover.js';
import { focusOn } from './focus.js';
import { explain } from './limits.js';

/**
 * @typedef {object} MenuItem
 * @property {string} label
 * @property {string} [lang] the language of the label
 * @property {import('./icons.js').IconName} [icon]
 * @property {string} [href] makes the item a link
 * @property {string} [download] the file name, if the link is a download
 * @property {() => unknown} [run]
 * @property {boolean} [isChecked] makes the item one of several choices
 * @property {boolean} [isDestructive]
 * @property {import('./limits.js').Limit} [limit]
 */

export const SEPARATOR = 'separator';

/** The ID of the open menu. Only its items are rendered, because a list has a menu in every row. */
let openId = '';

const menuOf = (/** @type {Event} */ event) => /** @type {HTMLElement} */ (event.currentTarget);

function toggle(/** @type {ToggleEvent} */ event) {
  const { id } = menuOf(event);
  if (event.newState === 'open') {
    openId = id;
    focusOn(`#${CSS.escape(id)} > [role^="menuitem"]`);
  }
}

function press(/** @type {KeyboardEvent} */ event) {
  const items = /** @type {HTMLElement[]} */ ([...menuOf(event).querySelectorAll('[role^="menuitem"]')]);
  const at = items.indexOf(/** @type {HTMLElement} */ (event.target));
  const to = { ArrowDown: (at + 1) % items.length, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
  if (to !== undefined) {
    event.preventDefault();
    items.at(to)?.focus();
  } else if (event.key === 'Tab') {
    menuOf(event).hidePopover();
  }
  event.stopPropagation(); // Keyboard shortcuts do not apply inside a menu.
}

function item(/** @type {MenuItem | typeof SEPARATOR} */ entry) {
  if (entry === SEPARATOR) {
    return html`<hr>`;
  }
  const { label, limit } = entry;
  /** @type {Partial<MenuItem>} */
  const { href, download, run, isChecked, isDestructive } = limit ? { run: () => explain(limit) } : entry;
  const picture = limit ? 'lock' : isChecked === undefined ? entry.icon : 'check';
  const content = html`${picture ? icon(picture) : nothing}${label}`;
  const choose = (/** @type {Event} */ event) => {
    menuOf(event).parentElement?.hidePopover();
    run?.();
  };
  return href
    ? html`<a role="menuitem" tabindex="-1" href=${href} download=${download ?? nothing} @click=${choose}>${content}</a>`
    : html`<button type="button" role=${isChecked === undefined ? 'menuitem' : 'menuitemradio'} tabindex="-1"
        lang=${entry.lang ?? nothing} aria-checked=${isChecked ?? nothing} class=${limit ? 'locked' : isDestructive ? 'destructive' : nothing} @click=${choose}>${content}</button>`;
}

/**
 * @param {object} button
 * @param {string} button.id the ID of the menu, which must be unique on the page
 * @param {string} button.label the accessible name
 * @param {unknown} [button.content] by default, an ellipsis
 * @param {string} [button.classes]
 * @param {() => (MenuItem | typeof SEPARATOR | false)[]} items false entries are skipped
 */
export const menu = ({ id, label, content = icon('more'), classes = 'quiet icon-only' }, items) =>
  html`<button type="button" class=${classes} popovertarget=${id} aria-haspopup="menu" aria-label=${label}>${content}</button>
    <div id=${id} class="popover" popover role="menu" aria-label=${label} @beforetoggle=${toggle} @keydown=${press}
      >${openId === id ? items().map((entry) => (entry ? item(entry) : nothing)) : nothing}</div>`;
