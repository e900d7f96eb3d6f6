// The brand of the domain or the server, which the server writes into the page.

import { html, nothing } from '../lib/lit-html.js';
import { redraw } from './redraw.js';

const STYLE = 'link[href*="/-/brand.css"]';

export let siteName = '';

/** The URL of the logo, or an empty string if there is none. */
export let operatorLogo = '';

/** Whether the page shows a domain's brand. */
export let isBranded = false;

let iconUrl = '';
let text = '';

function readBrand(/** @type {Document} */ page) {
  siteName = page.body.dataset['site'] ?? '';
  operatorLogo = page.body.dataset['logo'] ?? '';
  isBranded = !!page.querySelector(STYLE);
  iconUrl = page.querySelector('link[rel=icon]')?.getAttribute('href') ?? '';
  text = page.getElementById('app')?.dataset['brandText'] ?? '';
}

readBrand(document);

/** Shows the brand that a reload would show. Trusted Types rule out DOMParser, so XMLHttpRequest parses the page. */
export function refreshBrand() {
  const request = new XMLHttpRequest();
  request.open('GET', location.href);
  request.responseType = 'document';
  request.addEventListener('load', () => {
    const page = request.responseXML;
    if (page?.getElementById('app')) {
      readBrand(page);
      document.querySelector('link[rel=icon]')?.setAttribute('href', iconUrl);
      const [old, style] = [document.querySelector(STYLE), page.querySelector(STYLE)];
      if (old?.getAttribute('href') !== style?.getAttribute('href')) {
        old?.remove();
        document.querySelector('link[href$="/-/goto.css"]')?.after(style ?? '');
      }
      redraw();
    }
  });
  request.send();
}

export const brand = () => html`<img src=${iconUrl} alt=""><span>${siteName}</span>`;

export const brandText = () => (text ? html`<p class="brand-text" dir="auto">${text}</p>` : nothing);
