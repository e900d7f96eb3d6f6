// Shows a secret value that cannot be retrieved later.

import { html, nothing } from '../lib/lit-html.js';
import { copy } from '../ui/copy.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';
import { card } from './cards.js';

const selectAll = (/** @type {Event} */ event) => /** @type {HTMLTextAreaElement} */ (event.target).select();

/**
 * @param {object} secret
 * @param {string} secret.id the ID of the heading, which can receive the focus
 * @param {string} secret.title
 * @param {string} secret.label the name of the value
 * @param {string} secret.value
 * @param {unknown} secret.warning
 * @param {string} secret.hint
 * @param {() => void} done
 * @param {unknown} [more] follows the hint
 */
export const shownOnce = ({ id, title, label, value, warning, hint }, done, more = nothing) =>
  card(
    { id, title },
    html`<div class="card-body">
      <p class="notice warning">${icon('warning')}<span>${warning}</span></p>
      <div class="key-value">
        <textarea translate="no" readonly rows="2" aria-label=${label} .value=${value} spellcheck="false" @focus=${selectAll}></textarea>
        <button type="button" @click=${() => copy(value, t.common.copied(label))}>${icon('copy')}${t.common.copy}</button>
        <button type="button" class="quiet" @click=${done}>${t.settings.createdApiKey.done}</button>
      </div>
      <p class="hint">${hint}</p>
      ${more}
    </div>`,
  );
