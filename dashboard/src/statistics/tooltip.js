// The tooltip of the chart and the map. It follows the pointer, so it is rendered without redrawing the page.

import { nothing } from '../lib/lit-html.js';
import { render } from '../ui/render.js';

/** The distance from the pointer in pixels. */
const GAP = 14;

/**
 * Shows a tooltip next to a point, on the side that has more room, and keeps it inside its parent.
 *
 * @param {HTMLElement} tooltip an element whose parent is positioned
 * @param {unknown} content
 * @param {number} x relative to the viewport
 * @param {number} y relative to the viewport
 */
export function showTooltip(tooltip, content, x, y) {
  render(content, tooltip);
  tooltip.classList.add('shown');
  const { left, top, width, height } = /** @type {HTMLElement} */ (tooltip.parentElement).getBoundingClientRect();
  const { offsetWidth, offsetHeight } = tooltip;
  const beside = x - left < width / 2 ? x - left + GAP : x - left - GAP - offsetWidth;
  const within = (/** @type {number} */ value, /** @type {number} */ max) =>
    Math.round(Math.max(0, Math.min(value, max)));
  tooltip.style.translate = `${within(beside, width - offsetWidth)}px ${within(y - top - offsetHeight / 2, height - offsetHeight)}px`;
}

export function hideTooltip(/** @type {HTMLElement} */ tooltip) {
  render(nothing, tooltip);
  tooltip.classList.remove('shown');
  tooltip.style.translate = '';
}
