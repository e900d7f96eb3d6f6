// Places each popover next to the button that opens it. CSS anchor positioning cannot do this in all browsers yet.

import { afterDrawing } from './redraw.js';

const GAP = 4;
const MARGIN = 8;

/** Aligns the popover with the right edge of its button, below it if there is room and otherwise above it. */
function place(/** @type {HTMLElement} */ popover) {
  const button = document.querySelector(`[popovertarget="${CSS.escape(popover.id)}"]`);
  if (!button) {
    return;
  }
  const { top, right, bottom } = button.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  const [above, below] = [top - GAP - MARGIN, clientHeight - bottom - GAP - MARGIN];
  const isBelow = popover.scrollHeight <= below || below >= above;
  Object.assign(popover.style, {
    left: `${Math.max(MARGIN, Math.min(right, clientWidth - MARGIN) - popover.offsetWidth)}px`,
    top: isBelow ? `${bottom + GAP}px` : 'auto',
    bottom: isBelow ? 'auto' : `${clientHeight - top + GAP}px`,
    maxHeight: `${isBelow ? below : above}px`,
  });
}

export const placePopovers = () =>
  /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.popover:popover-open')).forEach(place);

// A popover has no size until it is open, and the toggle event can come after the first paint.
addEventListener('beforetoggle', () => afterDrawing(placePopovers), { capture: true });
addEventListener('scroll', placePopovers, { passive: true });
addEventListener('resize', placePopovers);
