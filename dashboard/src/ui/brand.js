// The brand of the domain or the server, which the server writes into the page.

import { html, nothing } from '../lib/lit-html.js';

export const STYLE = 'link[href*="/-/brand.css"]';

export let siteName = '';

/** The URL of the logo, or an empty string if there is none. */
export let operatorLogo = '';

/** Whether the page shows a domain's brand. */
export let isBranded = false;

export let iconUrl = '';
let text = '';

export function readBrand(/** @type {Document} */ page) {
  siteName = page.body.dataset['site'] ?? '';
  operatorLogo = page.body.dataset['logo'] ?? '';
  isBranded = !!page.querySelector(STYLE);
  iconUrl = page.querySelector('link[rel=icon]')?.getAttribute('href') ?? '';
  text = page.getElementById('app')?.dataset['brandText'] ?? '';
}

readBrand(document);

export const brand = () => html`<img src=${iconUrl} alt=""><span>${siteName}</span>`;

export const brandText = () => (text ? html`<p class="brand-text" dir="auto">${text}</p>` : nothing);
