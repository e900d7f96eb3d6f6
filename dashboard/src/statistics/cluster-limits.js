// A cluster reads the individual clicks of up to 1,000 links. These views explain that, and lead to a smaller selection.

import { html, nothing } from '../lib/lit-html.js';
import { allDomains, hostName } from '../api/domains.js';
import { icon } from '../ui/icons.js';
import { link } from '../route.js';
import { empty } from '../ui/states.js';
import { t } from '../texts.js';
import { clearFiltersButton } from './filters.js';
import { keepFilters } from './following.js';
import { campaignOf } from './query.js';

/** @typedef {import('./query.js').Choice} Choice */

/**
 * Renders links to the selections that can be filtered: one link, or the unmatched visits of one domain.
 *
 * @param {Choice} choice
 * @param {URLSearchParams} query the URL's parameters
 */
function nextSteps({ orphans, tag }, query) {
  return orphans
    ? (allDomains.value ?? []).map(
        ({ name }) =>
          html`<a class="button quiet" href=${link('statistics', { ...Object.fromEntries(query), domain: name })}>${hostName(name)}</a>`,
      )
    : html`<a class="button quiet" href=${link('links', { tag, order: 'clicks' })}
        @click=${() => keepFilters(query)}>${t.statistics.cluster.chooseLink}</a>`;
}

/** Replaces the statistics if the server cannot answer the query. */
export function unsupported(/** @type {Choice} */ choice, /** @type {URLSearchParams} */ query) {
  return empty(
    t.statistics.cluster.unsupported,
    html`<p>${t.statistics.cluster.tooManyLinks}</p>
    <div class="next-steps">${nextSteps(choice, query)}${clearFiltersButton(query)}</div>`,
  );
}

/** Replaces the click log. */
export const howToFilter = (/** @type {Choice} */ choice, /** @type {URLSearchParams} */ query) =>
  html`<div class="notice how-to-filter">${icon('info')}<p>${t.statistics.cluster.tooManyLinks}
    ${campaignOf(query) ? t.statistics.cluster.campaignDetails : nothing}</p><div class="next-steps">${nextSteps(choice, query)}</div></div>`;
