// The active filters, as chips that remove them.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from '../ui/icons.js';
import { tagLabel } from '../ui/labels.js';
import { change } from '../route.js';
import { t } from '../texts.js';
import { namesOf } from './names.js';
import { baseOf, filtersOf } from './query.js';
import { keepFocus } from './toolbar.js';

/** @returns {Record<string, null>} the URL changes that remove all filters */
export const withoutFilters = (/** @type {URLSearchParams} */ query) =>
  Object.fromEntries(filtersOf(query).map(([dimension]) => [dimension, null]));

/** Changes the URL from a button that disappears as a result. */
export function apply(/** @type {Record<string, string | null>} */ changes) {
  keepFocus();
  change(changes);
}

export const clearFiltersButton = (/** @type {URLSearchParams} */ query, classes = 'quiet') =>
  filtersOf(query).length > 0
    ? html`<button type="button" class=${classes} @click=${() => apply(withoutFilters(query))}>${t.statistics.removeFilters}</button>`
    : nothing;

/** @param {string} parameter @param {string} name @param {string} value @param {unknown} [label] */
const chip = (
  parameter,
  name,
  value,
  label = html`<bdi>${value}</bdi>`,
) => html`<li class="chip"><span><span class="soft">${t.common.labelled(name, '')}</span>${label}</span>
  <button type="button" class="bare" aria-label=${t.statistics.removeFilter(t.common.labelled(name, value))}
    @click=${() => apply({ [parameter]: null })}>${icon('close')}</button></li>`;

/**
 * @param {URLSearchParams} query
 * @param {import('./query.js').Choice} [choice]
 * @param {import('./names.js').Rules} [rules] the rules of the selected link
 */
export function filterChips(query, { code, tag, orphans } = {}, rules = null) {
  const filters = filtersOf(query);
  const bots = query.get('bots');
  const chips = [
    // A tag on its own is shown by the field that selects the links.
    tag && (code || orphans) && chip('tag', t.statistics.of.tag, tag, tagLabel(tag)),
    ...filters.map(([dimension, value]) =>
      chip(dimension, t.statistics.of[baseOf(dimension)], namesOf(dimension, value, rules)),
    ),
    (bots === 'include' || bots === 'only') && chip('bots', t.statistics.bots, t.statistics.botFilters[bots]),
    filters.length > 1 && html`<li>${clearFiltersButton(query, 'bare link-like')}</li>`,
  ].filter(Boolean);
  return chips.length > 0 ? html`<ul class="chips" aria-label=${t.statistics.filters}>${chips}</ul>` : nothing;
}
