// The keyboard shortcuts of the link list.

import { copyShortUrl } from '../ui/copy.js';
import { may } from '../api/permissions.js';
import { t } from '../texts.js';
import { createWithOptions, focusOmnibox } from './omnibox.js';
import { currentLink, currentRow, moveBy } from './rows.js';
import { clearSelection, toggle } from './selection.js';

/** Clicks the focused control. If no control has the focus, opens the link in the current row. */
function press() {
  const focused = /** @type {HTMLElement} */ (document.activeElement);
  const last = document.querySelector(`[data-row="${currentRow()}"] a`);
  (focused.matches('a, button, summary') ? focused : /** @type {HTMLElement | null} */ (last))?.click();
}

/** Closes the open popover. If no popover is open, clears the selection. */
function escape() {
  const open = /** @type {HTMLElement | null} */ (document.querySelector(':popover-open'));
  if (open) {
    open.hidePopover();
  } else {
    clearSelection();
  }
}

function onCurrent(/** @type {(link: Api.Link) => void} */ action) {
  const current = currentLink();
  if (current) {
    action(current);
  }
}

/** @returns {import('../ui/shortcuts.js').Key[]} */
export function keys() {
  const selecting = [
    { key: 'x', label: t.links.keys.select, press: () => onCurrent(() => toggle(currentRow(), false)) },
    { key: 'X', label: t.links.keys.selectRange, press: () => onCurrent(() => toggle(currentRow(), true)) },
    { key: 'Escape', label: t.links.keys.clear, press: escape },
  ];
  return [
    { key: '/', label: t.links.keys.field, press: focusOmnibox },
    { key: 'j', label: t.links.keys.next, press: () => moveBy(1) },
    { key: 'k', label: t.links.keys.previous, press: () => moveBy(-1) },
    { key: 'Enter', label: t.links.keys.open, press },
    { key: 'c', label: t.links.keys.copy, press: () => onCurrent(copyShortUrl) },
    ...(may('create') ? [{ key: 'n', label: t.links.create, press: createWithOptions }] : []),
    ...(may('read') ? selecting : []),
  ];
}
