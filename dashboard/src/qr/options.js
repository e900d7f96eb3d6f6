// The controls for the design of a QR code.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { operatorLogo, siteName } from '../ui/brand.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { locale, t } from '../texts.js';
import { textOf } from '../fields/link-fields.js';
import { changeDesign, contrast, design, DPI, resetDesign } from './design.js';
import { LEVELS, MARGINS, SIZES } from './stored-design.js';
import { customLogo, logoChoice, useCustomLogo } from './logo.js';

/** @typedef {keyof import('./design.js').Design} Name */

const CM_PER_INCH = 2.54;
const centimetres = new Intl.NumberFormat(locale, { style: 'unit', unit: 'centimeter', maximumFractionDigits: 1 });

let logoError = '';

const setter = (/** @type {Name} */ name) => (/** @type {Event} */ event) => {
  logoError = '';
  changeDesign({ [name]: textOf(event) });
};

/**
 * Renders a radio button that looks like a tile.
 *
 * @param {Name} name
 * @param {string} value
 * @param {string} chosen
 * @param {unknown} label
 */
const tile = (name, value, chosen, label) => html`<label class="tile">
  <input type="radio" name="qr-${name}" value=${value} .checked=${live(value === chosen)} @change=${setter(name)}>${label}</label>`;

const sizes = () => html`<fieldset aria-describedby="qr-size-hint">
  <legend>${t.qr.size}</legend>
  <div class="tiles sizes">
    ${SIZES.map((size) =>
      tile(
        'size',
        size,
        design.size,
        html`<span>${size} px</span> <small>${centimetres.format((Number(size) / DPI) * CM_PER_INCH)}</small>`,
      ),
    )}
  </div>
  <p id="qr-size-hint" class="hint">${t.qr.sizeHint(DPI)}</p>
</fieldset>`;

async function upload(/** @type {Event} */ event) {
  const input = /** @type {HTMLInputElement} */ (event.target);
  const [file] = input.files ?? [];
  if (file) {
    logoError = '';
    await useCustomLogo(file).catch((error) => (logoError = error.message));
    input.value = ''; // Otherwise, choosing the same file again would not be a change.
    redraw();
  }
}

const logos = () => html`<fieldset aria-describedby="qr-logo-hint">
  <legend>${t.qr.logo}</legend>
  <div class="tiles">
    ${tile('logo', 'none', logoChoice(), t.qr.noLogo)}
    ${operatorLogo ? tile('logo', 'operator', logoChoice(), html`<img src=${operatorLogo} alt=""><bdi>${siteName}</bdi>`) : nothing}
    ${customLogo ? tile('logo', 'custom', logoChoice(), t.qr.customLogo) : nothing}
    <label class="tile upload"><input type="file" accept="image/*" @change=${upload}>${icon('upload')}${t.qr.chooseLogo}</label>
  </div>
  <p class="error" role="alert">${logoError || nothing}</p>
  <p id="qr-logo-hint" class="hint">${t.qr.logoHint}</p>
</fieldset>`;

const colour = (/** @type {'color' | 'background'} */ name) => html`<div class="field">
  <label for="qr-${name}">${t.qr[name]}</label>
  <div class="colour">
    <input type="color" id="qr-${name}" .value=${live(design[name])} aria-describedby="qr-contrast" @input=${setter(name)}>
    <input aria-label=${t.qr.hex(t.qr[name])} .value=${design[name]} pattern="#?[0-9a-fA-F]{6}" required autocomplete="off"
      spellcheck="false" @input=${(/** @type {Event} */ event) => typeColour(name, event)}
      @blur=${(/** @type {Event} */ event) => (/** @type {HTMLInputElement} */ (event.target).value = design[name])}>
  </div>
</div>`;

function typeColour(/** @type {Name} */ name, /** @type {Event} */ event) {
  if (/** @type {HTMLInputElement} */ (event.target).validity.valid) {
    changeDesign({ [name]: `#${textOf(event).slice(-6).toLowerCase()}` });
  }
}

function colours() {
  const rating = contrast();
  return html`<div>
    <div class="field-grid">${colour('color')} ${colour('background')}</div>
    <div id="qr-contrast" role="alert">
      ${rating === 'good' ? nothing : html`<p class="notice warning">${icon('warning')}${t.qr.contrast[rating]}</p>`}
    </div>
  </div>`;
}

/**
 * @template {string} V
 * @param {'margin' | 'errorCorrection'} name
 * @param {readonly V[]} values
 * @param {Record<V, string>} labels
 * @param {V | false} [fixed] the only value that is possible at the moment
 */
const select = (name, values, labels, fixed = false) => html`<div class="field">
  <label for="qr-${name}">${t.qr[name]}</label>
  <select id="qr-${name}" ?disabled=${!!fixed} @change=${setter(name)}>
    ${values.map((value) => html`<option value=${value} .selected=${live(value === (fixed || design[name]))}>${labels[value]}</option>`)}
  </select>
</div>`;

const scanMarker = () => html`<div>
  <label class="choice"><input type="checkbox" .checked=${live(design.track === 'true')} aria-describedby="qr-track-hint"
    @change=${() => changeDesign({ track: String(design.track !== 'true') })}>${t.qr.track}</label>
  <p id="qr-track-hint" class="hint">${t.qr.trackHint}</p>
</div>`;

export const qrOptions = () => html`<div class="qr-options">
  ${sizes()} ${logos()} ${colours()}
  ${scanMarker()}
  <details>
    <summary>${t.qr.more}</summary>
    <div class="field-grid">
      ${select('margin', MARGINS, t.qr.margins)} ${select('errorCorrection', LEVELS, t.qr.levels, logoChoice() !== 'none' && 'H')}
    </div>
  </details>
  <p class="remembered"><span class="hint">${t.qr.remembered}</span>
    <button type="button" class="bare link-like" @click=${resetDesign}>${t.qr.reset}</button></p>
</div>`;
