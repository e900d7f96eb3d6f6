// Accepts a file that is dropped anywhere on the page or selected with the button.

import { html } from '../lib/lit-html.js';
import { iconTile } from '../ui/labels.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { take } from './importer.js';

let isOver = false;

const hasFiles = (/** @type {DragEvent} */ event) => event.dataTransfer?.types.includes('Files');

function hover(/** @type {boolean} */ value) {
  if (isOver !== value) {
    isOver = value;
    redraw();
  }
}

function over(/** @type {DragEvent} */ event) {
  if (hasFiles(event)) {
    event.preventDefault();
    hover(true);
  }
}

function leave(/** @type {DragEvent} */ event) {
  if (!event.relatedTarget) {
    hover(false);
  }
}

function drop(/** @type {DragEvent} */ event) {
  if (hasFiles(event)) {
    event.preventDefault();
    hover(false);
    void take(event.dataTransfer?.files);
  }
}

/**
 * Starts handling dropped files, until {@link endDrops} is called. By default, the browser would open a dropped file.
 */
export function beginDrops() {
  addEventListener('dragover', over);
  addEventListener('dragleave', leave);
  addEventListener('drop', drop);
}

export function endDrops() {
  removeEventListener('dragover', over);
  removeEventListener('dragleave', leave);
  removeEventListener('drop', drop);
  isOver = false;
}

function choose(/** @type {Event} */ event) {
  void take(/** @type {HTMLInputElement} */ (event.target).files);
}

export const fileButton = (/** @type {string} */ label, /** @type {string} */ describedBy) =>
  html`<input id="file" type="file" class="hidden" aria-describedby=${describedBy} @change=${choose}>
    <label for="file" class="button">${label}</label>`;

export const dropZone = () => html`<div class=${isOver ? 'drop over' : 'drop'}>
  ${iconTile('upload')}
  <p><strong>${t.transfer.drop}</strong></p>
  ${fileButton(t.transfer.choose, 'kinds')}
  <p id="kinds" class="hint">${t.transfer.kinds}</p>
</div>`;

/** Renders an overlay while a file is dragged over the page during an import step that has no drop zone of its own. */
export const dropCover = () => html`<div class="drop-cover" ?hidden=${!isOver}><p>${t.transfer.dropNow}</p></div>`;
