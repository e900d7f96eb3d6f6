// The titled cards on a link's page.

import { html, noChange } from '../lib/lit-html.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';

/**
 * @param {keyof typeof t.link.cards} name
 * @param {unknown} content
 */
export const card = (name, content) => html`<section class="card link-card" aria-labelledby="card-${name}">
  <h2 id="card-${name}" tabindex="-1">${t.link.cards[name].title}</h2>
  ${content}
</section>`;

/**
 * Renders a card that is collapsed until it has values or the user opens it. Clearing its values does not collapse it.
 *
 * @param {keyof typeof t.link.cards} name
 * @param {boolean} hasValues
 * @param {unknown} content
 */
export const collapsibleCard = (
  name,
  hasValues,
  content,
) => html`<details class="card link-card" ?open=${hasValues || noChange}>
  <summary><h2>${t.link.cards[name].title}</h2>${icon('expand')}</summary>
  <div class="fields">${content}</div>
</details>`;

/** Opens the collapsed card that contains an element, so that the element can get the focus. */
export const expandCardOf = (/** @type {Element | null} */ element) =>
  element?.closest('details')?.setAttribute('open', '');
