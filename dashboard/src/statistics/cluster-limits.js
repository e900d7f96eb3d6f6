// A cluster sums up the clicks of several links, and can filter those sums only by campaign. These views explain that,
// and lead to a selection that it can filter.

import { html, nothing } from '../lib/lit-html.js';
import { allDomains, hostName } from '../api/domains.js';
import { icon } from '../ui/icons.js';
import { link } from '../route.js';
import { empty } from '../ui/states.js';
import { t } from '../texts.js';
import { clearFiltersButton } from './filters.js';
import { keepFilters } from './following.js';
import { clickLimit } from './limits.js';
import { campaignOf, filtersOf } from './query.js';

/** @typedef {import('./query.js').Choice} Choice */

/**
 * Renders links to the selections that can be filtered: one link, or the unmatched visits of one domain.
 *
 * @param {Choice} choice
 * @param {URLSearchParams} query the URL's parameters
 */
function nextSteps({ orphans, domain, tag }, query) {
  return orphans
    ? (allDomains.value ?? []).map(
        ({ name }) =>
          html`<a class="button quiet" href=${link('statistics', { ...Object.fromEntries(query), domain: name })}>${hostName(name)}</a>`,
      )
    : html`<a class="button quiet" href=${link('links', { domain, tag, order: 'clicks' })}
        @click=${() => keepFilters(query)}>${t.statistics.cluster.chooseLink}</a>`;
}

/** Replaces the statistics if the server cannot answer the query. */
export function unsupported(/** @type {Choice} */ choice, /** @type {URLSearchParams} */ query) {
  const hint =
    filtersOf(query).length > 0 ? clickLimit(choice) || t.statistics.cluster.oneLink : t.statistics.cluster.oneGroup;
  return empty(
    t.statistics.cluster.unsupported,
    html`<p>${hint}</p>
    <div class="next-steps">${nextSteps(choice, query)}${clearFiltersButton(query)}</div>`,
  );
}

/** Replaces the click log. */
export const howToFilter = (/** @type {Choice} */ choice, /** @type {URLSearchParams} */ query) =>
  html`<div class="notice how-to-filter">${icon('info')}<p>${clickLimit(choice)}
    ${campaignOf(query) ? t.statistics.cluster.campaignDetails : nothing}</p><div class="next-steps">${nextSteps(choice, query)}</div></div>`;
