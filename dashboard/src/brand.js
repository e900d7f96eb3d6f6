// The server's name and logo, which the server writes into the page.

import { html } from './lib/lit-html.js';
import { BASE_PATH } from './base-path.js';

export const siteName = document.body.dataset['site'] ?? '';

/** The URL of the operator's logo, or an empty string if there is none. */
export const operatorLogo = document.body.dataset['logo'] ?? '';

export const brand = () => html`<img src=${operatorLogo || `${BASE_PATH}/-/icon.svg`} alt=""><span>${siteName}</span>`;
