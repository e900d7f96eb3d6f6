// The selection in the link list.

import { redraw } from '../ui/redraw.js';
import { keyOf, MAX_LINKS, pages } from './pages.js';
import { total } from './total.js';

/** @typedef {Api.Link} Link */

/** @type {Set<string>} */
let selected = new Set();

/** The link where a Shift-click range starts. It is stored by ID, because a reload can move it to another row. */
let anchor = '';

/** Whether the user has asked for the whole list, of which only the loaded links were selected. */
let wantsAll = false;

/** Caches the selected links, so that a long list is not filtered on every render. */
let found = { links: pages.links, selected, result: pages.links };

export const isSelected = (/** @type {Link} */ link) => selected.has(keyOf(link));

export function selectedLinks() {
  if (found.links !== pages.links || found.selected !== selected) {
    found = { links: pages.links, selected, result: selected.size === 0 ? [] : pages.links.filter(isSelected) };
  }
  return found.result;
}

export const countSelected = () => selectedLinks().length;

/** Whether the user has selected every link that was loaded at the time, and further links can be selected. */
export function canSelectRest() {
  const count = countSelected();
  const hasMore = pages.next !== null && count < MAX_LINKS && !(total?.isExact && total.count === count);
  return count === pages.links.length ? hasMore : wantsAll;
}

/**
 * Toggles the selection of a link.
 *
 * @param {number} index its row
 * @param {boolean} isRange whether to include all rows up to the previously toggled one
 */
export function toggle(index, isRange) {
  const chosen = /** @type {Link} */ (pages.links[index]);
  const wanted = !isSelected(chosen);
  const from = isRange
    ? Math.max(
        0,
        pages.links.findIndex((link) => keyOf(link) === anchor),
      )
    : index;
  const [first, last] = [Math.min(from, index), Math.max(from, index)];
  selected = new Set(selected);
  for (const link of pages.links.slice(first, last + 1)) {
    selected[wanted ? 'add' : 'delete'](keyOf(link));
  }
  anchor = keyOf(chosen);
  wantsAll = false;
  redraw();
}

export function selectLoaded() {
  selected = new Set(pages.links.map(keyOf));
  wantsAll = true;
  redraw();
}

/** Deselects the links that have left the list, so that they are not selected if they return. */
export function deselectUnlisted() {
  selected = new Set(selectedLinks().map(keyOf));
}

export function clearSelection() {
  selected = new Set();
  anchor = '';
  wantsAll = false;
  redraw();
}
