// A world map that shades countries by their clicks. The list beside it is the alternative for keyboards and screen
// readers.

import { html, nothing, svg } from '../lib/lit-html.js';
import { guard } from '../lib/directives/guard.js';
import { share } from './percent.js';
import { countryName } from '../ui/names.js';
import { lazyRemote } from '../api/lazy-remote.js';
import { change, route } from '../route.js';
import { t } from '../texts.js';
import { pictureOf } from './pictures.js';
import { hideTooltip, showTooltip } from './tooltip.js';

/** @typedef {typeof import('./world.js')} World */

/** The radius of the dot that marks a small country, in map units. */
const DOT_RADIUS = 6;

const world = lazyRemote(() => import('./world.js'));

const countryAt = (/** @type {Event} */ { target }) => /** @type {SVGElement} */ (target).dataset['country'];
const tooltipOf = (/** @type {Event} */ { currentTarget }) =>
  /** @type {HTMLElement} */ (/** @type {Element} */ (currentTarget).nextElementSibling);

/** @param {World} shapes @param {Map<string, number>} clicks by country code */
function countries({ BORDERS, DOTS }, clicks) {
  const most = Math.max(...clicks.values());
  // The square root keeps countries with few clicks apart when one country has most of them.
  const shade = (/** @type {string} */ code) => `--shade:${Math.sqrt((clicks.get(code) ?? 0) / most)}`;
  const borders = Object.entries(BORDERS).map(
    ([code, outline]) =>
      svg`<path d=${outline} data-country=${code} class=${clicks.has(code) ? 'clicked' : nothing} .style=${shade(code)}></path>`,
  );
  const dots = Object.entries(DOTS)
    .filter(([code]) => clicks.has(code))
    .map(
      ([code, [x, y]]) =>
        svg`<circle cx=${x} cy=${y} r=${DOT_RADIUS} data-country=${code} class="clicked" .style=${shade(code)}></circle>`,
    );
  return [borders, dots];
}

/**
 * @param {Api.Statistics} statistics
 * @param {boolean} canFilter whether clicking a country filters the statistics
 */
export function worldMap(statistics, canFilter) {
  const clicks = new Map(
    statistics.by.country?.values
      .filter((each) => each.value && each.clicks > 0)
      .map((each) => [each.value, each.clicks]),
  );
  const hide = (/** @type {Event} */ event) => hideTooltip(tooltipOf(event));
  const point = (/** @type {PointerEvent} */ event) => {
    const code = countryAt(event);
    if (!code) {
      hide(event);
      return;
    }
    const count = clicks.get(code) ?? 0;
    const content = html`<p>${pictureOf('country', code)}<strong class="name">${countryName(code)}</strong></p>
      <p><span class="name">${t.statistics.clicks(count)}</span> <span class="soft">${share(count, statistics.clicks)}</span></p>`;
    showTooltip(tooltipOf(event), content, event.clientX, event.clientY);
  };
  // A finger leaves the map as soon as it is lifted, so its tooltip stays until the next touch or scroll.
  const leave = (/** @type {PointerEvent} */ event) => event.pointerType === 'mouse' && hide(event);
  const filter = (/** @type {Event} */ event) => {
    const code = countryAt(event);
    if (canFilter && code && clicks.has(code)) {
      hide(event);
      change({ country: route().query.get('country') === code ? null : code });
    }
  };
  return html`<div class="world-map ${canFilter ? 'filters-by-click' : ''}">${world(null).show(
    (shapes) => html`<svg viewBox="0 0 ${shapes.WIDTH} ${shapes.HEIGHT}" role="img" aria-label=${t.statistics.map}
        @pointerdown=${point} @pointermove=${point} @pointerleave=${leave} @pointercancel=${hide} @click=${filter}
        >${guard([statistics], () => countries(shapes, clicks))}</svg>
      <div class="tooltip" aria-hidden="true"></div>`,
  )}</div>`;
}
