// Instructions for exporting links from other products.

import { html, nothing } from '../lib/lit-html.js';
import { t } from '../texts.js';

const COMMANDS = /** @type {Record<string, string>} */ ({
  yourls: 'mysqldump --skip-tz-utc yourls > yourls.sql',
  shlink: 'GOTO_IMPORT_KEY=… goto import -from shlink https://s.example',
  kutt: 'GOTO_IMPORT_KEY=… goto import -from kutt https://kutt.example',
  golink: 'curl -L http://go/.export > golink.jsonl',
});

export const sources = () => html`<details class="sources card-foot">
  <summary>${t.transfer.sourcesTitle}</summary>
  <dl>${Object.entries(t.transfer.sources).map(
    ([key, { name, text }]) => html`<div><dt>${name}</dt>
      <dd>${text} ${COMMANDS[key] ? html`<code>${COMMANDS[key]}</code>` : nothing}</dd></div>`,
  )}</dl>
</details>`;
