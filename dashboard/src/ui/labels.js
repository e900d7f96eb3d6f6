// Coloured tags and site icons. A colour is derived from the name, so it is the same for every user and in every view.

import { html, nothing } from '../lib/lit-html.js';
import { keyed } from '../lib/directives/keyed.js';
import { path, url } from '../api/client.js';
import { icon } from './icons.js';
import { hasFeature } from '../api/session.js';

/** Hues in the OKLCH colour space that are easy to tell apart. */
const HUES = [20, 60, 100, 135, 165, 200, 235, 265, 295, 330];

/** FNV-1a, followed by the final mix of MurmurHash3, without which short names cluster. */
function hashOf(/** @type {string} */ text) {
  let hash = [...text].reduce((sum, each) => Math.imul(sum ^ (each.codePointAt(0) ?? 0), 16777619), 2166136261);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/** Returns the inline style that gives a .tag or a .site-icon the colour of this name. */
export const tint = (/** @type {string} */ name) => `--hue:${HUES[hashOf(name.toLowerCase()) % HUES.length]}`;

/**
 * @param {string} name
 * @param {string} [href]
 */
export const tagLabel = (name, href) =>
  href
    ? html`<a class="tag" href=${href} .style=${tint(name)}><bdi>${name}</bdi></a>`
    : html`<span class="tag" .style=${tint(name)}><bdi>${name}</bdi></span>`;

/**
 * Renders the first letter of a name on a coloured tile.
 *
 * @param {string} name
 * @param {unknown} [cover] an image that covers the letter once it has loaded
 */
export const initial = (name, cover = nothing) =>
  html`<span class="site-icon" aria-hidden="true" data-initial=${[...name][0]?.toUpperCase() ?? ''} .style=${tint(name)}>${cover}</span>`;

export const iconTile = (/** @type {import('./icons.js').IconName} */ name) =>
  html`<span class="icon-tile">${icon(name)}</span>`;

const reveal = (/** @type {Event} */ event) => /** @type {Element} */ (event.target).classList.add('loaded');

/** Renders the icon of a URL's site, or its initial if the server has no icon for it. Set --size to resize it. */
export function siteIcon(/** @type {string} */ target) {
  const { hostname = '', protocol = '' } = URL.canParse(target) ? new URL(target) : {};
  const image =
    hostname && hasFeature('siteIcons')
      ? keyed(hostname, html`<img src=${url(path('icons/{host}', hostname))} alt="" loading="lazy" @load=${reveal}>`)
      : nothing;
  return initial(hostname.replace(/^www\./, '') || protocol, image);
}
