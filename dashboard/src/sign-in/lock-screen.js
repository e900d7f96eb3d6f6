// Shows the sign-in page in place of the dashboard after its session has ended. The view and its dialogs leave the
// document but keep their elements, so every form has its input again when the same user signs in.
// This module must not load on demand: a restart or an upgrade can end the session and also make that fail.

import { render } from '../ui/render.js';
import { hideDialogs } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { onRedraw } from '../ui/redraw.js';

/**
 * @param {HTMLElement} root
 * @param {() => unknown} content
 * @returns {() => void} a function that brings the dashboard back
 */
export function showLockScreen(root, content) {
  const [url, top, focused] = [location.href, scrollY, /** @type {HTMLElement | null} */ (document.activeElement)];
  const showDialogs = hideDialogs();
  const screen = document.createElement('div');
  root.replaceWith(screen);
  const stopDrawing = onRedraw(() => render(content(), screen));
  focusOn('#email, #secret, a.button');
  return () => {
    stopDrawing();
    // A sign-in link replaces the fragment.
    history.replaceState(null, '', url);
    screen.replaceWith(root);
    scrollTo(0, top);
    showDialogs();
    focused?.focus();
  };
}
