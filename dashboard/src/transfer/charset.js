// The choice of a file's character encoding, and samples of the text that it affects.

import { html, nothing } from '../lib/lit-html.js';
import { selectField } from '../ui/select-field.js';
import { t } from '../texts.js';
import { setOption, state } from './importer.js';
import { positionOf } from './report.js';

/**
 * The encodings of Excel's plain CSV, under the server's names. Those without a system are the same on both.
 *
 * @type {[charset: string, script: keyof typeof t.transfer.charsets, system?: string][]}
 */
const CHARSETS = [
  ['windows-1252', 'western', 'Windows'],
  ['x-MacRoman', 'western', 'Mac'],
  ['windows-1250', 'central', 'Windows'],
  ['x-MacCentralEurope', 'central', 'Mac'],
  ['windows-1257', 'baltic', 'Windows'],
  ['MacCentralEurope', 'baltic', 'Mac'], // The Mac has one encoding for both, and a menu needs distinct values.
  ['windows-1251', 'cyrillic', 'Windows'],
  ['x-MacCyrillic', 'cyrillic', 'Mac'],
  ['windows-1253', 'greek', 'Windows'],
  ['x-MacGreek', 'greek', 'Mac'],
  ['windows-1254', 'turkish', 'Windows'],
  ['x-MacTurkish', 'turkish', 'Mac'],
  ['windows-1255', 'hebrew', 'Windows'],
  ['windows-1256', 'arabic', 'Windows'],
  ['windows-31j', 'japanese'],
  ['x-mswin-936', 'simplifiedChinese'],
  ['x-windows-950', 'traditionalChinese'],
  ['x-windows-949', 'korean'],
];

/** Renders the menu. If the file is not valid UTF-8, no encoding is preselected. */
export function charsetChoice(/** @type {boolean} */ isRequested) {
  /** @type {import('../ui/select-field.js').Option[]} */
  const choices = CHARSETS.map(([charset, script, system]) => [
    charset,
    t.transfer.charsets[script] + (system ? ` (${system})` : ''),
  ]);
  choices.unshift([isRequested ? 'UTF-8' : '', 'UTF-8']);
  if (isRequested) {
    choices.unshift(['', t.transfer.pleaseChoose]);
  }
  return selectField(t.transfer.charset, state.options['charset'] ?? '', choices, (name) => setOption('charset', name));
}

export const isCharsetSample = (/** @type {Api.JobRow} */ { code }) => code === 'charset-sample';

export function charsetSamples() {
  const samples = state.report.rows.filter(isCharsetSample);
  const item = (/** @type {Api.JobRow} */ row) =>
    html`<li><small class="soft">${positionOf(row)}</small> <bdi translate="no">${row.values?.[0]}</bdi></li>`;
  return samples.length > 0
    ? html`<fieldset class="charset-samples"><legend>${t.transfer.checkLetters}</legend>
        <ul>${samples.map(item)}</ul></fieldset>`
    : nothing;
}
