// The table of an A/B test's variants.

import { html, noChange, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { moment, number, readable } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';
import { textOf } from './link-fields.js';
import { withoutUtm } from '../urls/utm.js';
import { breakable, variantName } from './names.js';
import { letterOf, sharesOf } from './variants.js';

/**
 * @typedef {import('../types.js').Rule} Rule
 * @typedef {{since: string, clicks: number[]}} Results the clicks of each variant, starting with A
 *
 * @typedef {object} Editor each function gets the index of a variant, which is 0 for A
 * @property {(index: number) => unknown} destination renders the URL's input, if the variant has one
 * @property {(index: number, share: number) => void} setShare
 * @property {(index: number) => void} remove
 * @property {(index: number) => unknown} keepButton
 * @property {(index: number) => unknown} notes
 * @property {unknown} option the checkbox below the table
 */

/** @param {number} index @param {number} percent @param {Editor} editor */
function shareInput(index, percent, editor) {
  const id = `variant-share-${index}`;
  const focused = /** @type {HTMLInputElement | null} */ (document.querySelector(`#${id}:focus`));
  // Input such as "33.0" is left alone while it is being typed.
  const text = focused && Number(focused.value) === percent ? noChange : live(String(percent));
  return html`<input id=${id} type="number" min="0" max="100" step="any" placeholder="0" .value=${text}
    aria-label=${t.common.labelled(variantName(index), t.rules.percent)}
    @input=${(/** @type {Event} */ event) => editor.setShare(index, Math.max(0, Math.round(100 * Number(textOf(event)))))}>`;
}

/**
 * @param {Rule[]} variants
 * @param {string} fallback the URL of variant A
 * @param {boolean} hasRules whether other rules come first
 * @param {Results | null} [results]
 * @param {Editor} [editor] omitted for a read-only user
 */
export function abTestTable(variants, fallback, hasRules, results, editor) {
  const row = (/** @type {number} */ part, /** @type {number} */ index) => {
    const url = variants[index - 1]?.longUrl ?? fallback;
    const clicks = results?.clicks[index] ?? 0;
    return html`<tr>
      <th scope="row">${letterOf(index)}</th>
      <td class="page">${editor?.destination(index)}<bdi title=${url}>${breakable(readable(withoutUtm(url)))}</bdi>${editor?.notes(index)}</td>
      <td class="split">${editor ? shareInput(index, part / 100, editor) : number(part / 100)} %</td>
      <td class="result soft">${results ? t.rules.visitsSent(clicks) : nothing}</td>
      <td class="keep">${editor?.keepButton(index)}</td>
      <td class="remove">${
        editor && index > 0
          ? html`<button type="button" class="bare" aria-label=${t.rules.removeVariant(letterOf(index))}
            @click=${() => editor.remove(index)}>${icon('bin')}</button>`
          : nothing
      }</td>
    </tr>`;
  };
  return html`<div class="rule"><table class="variants">
    <caption><strong>${hasRules ? t.rules.abTestOfOthers : t.rules.abTest}</strong>
      ${results ? html`<span class="soft">${t.rules.since(moment(results.since))}</span>` : nothing}</caption>
    <tbody>${sharesOf(variants).map(row)}</tbody>
  </table>${editor?.option}</div>`;
}
