// The export card, with a download button for each format.

import { html, nothing } from '../lib/lit-html.js';
import { url } from '../api/client.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { card, facts, item, items } from '../settings/cards.js';
import { t } from '../texts.js';
import { refreshJobs } from './jobs.js';
import { pause } from './upload.js';

const FORMS = /** @type {const} */ (['csv', 'clicks-csv', 'goto', 'clicks']);

/** Less common formats, for SQL analysis and static hosting. */
const MORE_FORMS = /** @type {const} */ (['parquet', 'nginx-map', 'netlify', 'html-dir']);

/** Whether the export includes the hashes of API keys and passwords. */
let isSensitive = false;

function setSensitive(/** @type {Event} */ event) {
  isSensitive = /** @type {HTMLInputElement} */ (event.target).checked;
  redraw();
}

/** Reloads the job list, where the export's report lists any data that the format could not represent. */
const refreshSoon = () => pause().then(refreshJobs);

const sensitiveChoice = () => html`<label class="choice">
  <input type="checkbox" .checked=${isSensitive} @change=${setSensitive}>
  <span>${t.transfer.sensitive}<small class="hint">${isSensitive ? t.transfer.sensitiveOn : t.transfer.sensitiveOff}</small></span>
</label>`;

/** Renders a plain download link, because an export can be too large for a script to hold in memory. */
function download(/** @type {typeof FORMS[number] | typeof MORE_FORMS[number]} */ form) {
  const { name, text } = t.transfer.forms[form];
  return item({
    title: html`<strong>${name}</strong>`,
    details: html`${facts(text)}${form === 'goto' ? sensitiveChoice() : nothing}`,
    actions: html`<a class="button quiet" download aria-label="${t.transfer.download}: ${name}" @click=${refreshSoon}
      href=${url('export', { form, sensitive: form === 'goto' && isSensitive ? true : null })}
      >${icon('download')}<span>${t.transfer.download}</span></a>`,
  });
}

export const exportCard = () =>
  card(
    { id: 'export', level: 2, title: t.transfer.export },
    html`<div class="downloads">
      ${items(FORMS.map(download))}
      <details><summary>${t.transfer.moreFormats}</summary>${items(MORE_FORMS.map(download))}</details>
    </div>`,
  );
