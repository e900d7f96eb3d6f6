// The cards and list rows that the settings and the import page are made of.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from '../ui/icons.js';
import { menu } from '../ui/menu.js';
import { empty } from '../ui/states.js';
import { t } from '../texts.js';

/** @typedef {import('../ui/icons.js').IconName} IconName */

/**
 * Renders a card with a heading.
 *
 * @param {object} head
 * @param {string} head.id the ID of the heading, which can receive the focus
 * @param {string} head.title
 * @param {2 | 3} [head.level]
 * @param {unknown} [head.about] a sentence below the heading
 * @param {unknown} [head.action] a button beside the heading
 * @param {unknown} content
 */
export const card = ({ id, title, level = 3, about, action = nothing }, content = nothing) => html`
  <section class="card titled-card" aria-labelledby=${id}>
    <div class="card-head">
      <div>
        ${level === 2 ? html`<h2 id=${id} tabindex="-1">${title}</h2>` : html`<h3 id=${id} tabindex="-1">${title}</h3>`}
        ${about ? html`<p>${about}</p>` : nothing}
      </div>
      ${action}
    </div>
    ${content}
  </section>`;

export const items = (/** @type {unknown[]} */ rows) => html`<ul class="items">${rows}</ul>`;

export const listCard = (/** @type {unknown[]} */ rows) => html`<div class="card titled-card">${items(rows)}</div>`;

/**
 * Renders a row of a list.
 *
 * @param {object} row
 * @param {unknown} [row.picture]
 * @param {unknown} row.title
 * @param {unknown} [row.details]
 * @param {unknown} [row.actions]
 */
export const item = ({ picture = nothing, title, details = nothing, actions }) => html`<li>
  ${picture}
  <div class="item-text"><div class="item-title">${title}</div>${details}</div>
  ${actions ? html`<div class="item-actions">${actions}</div>` : nothing}
</li>`;

/** Renders short facts about a row on one line. Empty facts are skipped. */
export const facts = (/** @type {unknown[]} */ ...all) =>
  html`<p class="item-facts">${all.filter((fact) => fact).map((fact) => html`<span>${fact}</span> `)}</p>`;

/**
 * @param {number} index the position of the row
 * @param {string} name the name of the row
 * @param {Parameters<typeof menu>[1]} entries
 */
export const rowMenu = (index, name, entries) =>
  menu({ id: `item-menu-${index}`, label: t.settings.actions(name), classes: 'bare icon-only' }, entries);

export const emptyCard = (
  /** @type {IconName} */ picture,
  /** @type {string} */ title,
  /** @type {unknown} */ more = nothing,
) => html`<div class="card">${empty(title, more, picture)}</div>`;

export const addButton = (/** @type {string} */ label, /** @type {() => unknown} */ add) =>
  html`<button type="button" id="add-item" @click=${add}>${icon('add')}${label}</button>`;
