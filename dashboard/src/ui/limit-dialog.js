// The dialog that says why a control is not available.

import { html } from '../lib/lit-html.js';
import { t } from '../texts.js';
import { openDialog } from './dialogs.js';

export function showLimit(/** @type {import('./limits.js').Limit} */ limit) {
  void openDialog(
    t.limits.title,
    (close) => html`<p>${limit && limit()}</p>
      <div class="actions"><button type="button" @click=${() => close(null)}>${t.limits.ok}</button></div>`,
  );
}
