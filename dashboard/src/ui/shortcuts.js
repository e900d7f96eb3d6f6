// Keyboard shortcuts. They are disabled while an input has the focus. Pressing the "?" key shows a list of them.

import { html } from '../lib/lit-html.js';
import { openDialog } from './dialogs.js';
import { t } from '../texts.js';

/**
 * @typedef {object} Key
 * @property {string} key the value of KeyboardEvent.key
 * @property {string} label
 * @property {() => void} press
 */

/** @type {Key[]} */
let ofPage = [];

/** @type {() => Key[]} */
let ofView = () => [];

/**
 * @param {Key[]} page the global shortcuts
 * @param {() => Key[]} view returns the shortcuts of the current view
 */
export function useShortcuts(page, view) {
  ofPage = [...page, { key: '?', label: t.shortcuts.help, press: showShortcuts }];
  ofView = view;
}

function showShortcuts() {
  void openDialog(
    t.shortcuts.title,
    (close) => html`<dl class="keys">
        ${[...ofView(), ...ofPage].map(({ key, label }) => html`<div><dt><kbd>${key}</kbd></dt><dd>${label}</dd></div>`)}
      </dl>
      <div class="actions"><button type="button" autofocus @click=${() => close(null)}>${t.common.close}</button></div>`,
  );
}

// While an input method (IME) composes text, it uses Enter, Escape and the arrow keys itself, so no handler gets them.
// Safari sends the last key after the composition has ended, with the key code 229.
addEventListener('keydown', (event) => (event.isComposing || event.keyCode === 229) && event.stopPropagation(), true);

addEventListener('keydown', (event) => {
  const at = /** @type {Element} */ (event.target);
  if (
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    at.closest('input:not([type="checkbox"]), textarea, select, dialog, [contenteditable]')
  ) {
    return;
  }
  const pressed = [...ofView(), ...ofPage].find(({ key }) => key === event.key);
  if (pressed) {
    event.preventDefault();
    pressed.press();
  }
});
