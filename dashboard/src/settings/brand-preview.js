// Shows the brand in its form as the user types.

import { html, nothing } from '../lib/lit-html.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { textOf } from './form.js';
import { serverInfo } from './server-info.js';

const NEUTRAL_COLOR = '#475569';

/** The Content Security Policy allows no data: images. */
function toBlob(/** @type {string} */ dataUrl) {
  const [, type = '', data = ''] = /^data:(.*?);base64,(.*)$/s.exec(dataUrl) ?? [];
  return new Blob([Uint8Array.from(atob(data), (char) => char.charCodeAt(0))], { type });
}

/** Returns black or white, whichever has more contrast on a color such as #0a66c2. */
function inkOn(/** @type {string} */ color) {
  const linear = (/** @type {number} */ at) => ((parseInt(color.slice(at, at + 2), 16) / 255 + 0.055) / 1.055) ** 2.4;
  return 0.2126 * linear(1) + 0.7152 * linear(3) + 0.0722 * linear(5) > 0.179 ? '#000' : '#fff';
}

export class BrandPreview {
  #values;
  #storedLogo;

  /** @type {Blob | null} */
  #logo = null;

  #logoUrl = '';

  /** @param {Api.Domain} domain */
  constructor(domain) {
    this.#values = [domain.brandName, domain.brandColor, domain.brandText];
    this.#storedLogo = domain.brandLogo ? toBlob(domain.brandLogo) : null;
    this.#setLogo(this.#storedLogo);
  }

  #setLogo(/** @type {Blob | null} */ logo) {
    if (logo !== this.#logo) {
      URL.revokeObjectURL(this.#logoUrl);
      this.#logo = logo;
      this.#logoUrl = logo ? URL.createObjectURL(logo) : '';
    }
  }

  update(/** @type {Event} */ event) {
    const data = new FormData(/** @type {HTMLInputElement} */ (event.target).form ?? undefined);
    const file = data.get('brandLogo');
    this.#values = ['brandName', 'brandColor', 'brandText'].map((field) => textOf(data, field));
    this.#setLogo(file instanceof File && file.name ? file : data.has('removeLogo') ? null : this.#storedLogo);
    redraw();
  }

  render() {
    const [ownName, ownColor, text] = this.#values;
    if (!ownName && !ownColor && !text && !this.#logo) {
      return nothing;
    }
    const texts = t.settings.domainForm;
    const name = ownName || serverInfo.value?.name || '';
    const color = ownColor && /^#[\da-f]{6}$/i.test(ownColor) ? ownColor : NEUTRAL_COLOR;
    const style = `background: ${color}; color: ${inkOn(color)}`;
    const logo = this.#logo
      ? html`<img src=${this.#logoUrl} alt="">`
      : html`<span class="letter" aria-hidden="true" .style=${style}>${[...name][0]?.toUpperCase()}</span>`;
    return html`<figure class="brand-preview">
      <figcaption class="hint">${texts.brandPreview}</figcaption>
      <p class="brand">${logo}<bdi>${name}</bdi></p>
      <span class="sample" .style=${style}>${texts.sampleButton}</span>
      ${text ? html`<p class="hint" dir="auto">${text}</p>` : nothing}
    </figure>`;
  }
}
