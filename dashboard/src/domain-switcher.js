// The header's menu of domains. Lists, reports, shares, imports and new links obey its choice, which route.js keeps.

import { html, nothing } from './lib/lit-html.js';
import { DEFAULT_DOMAIN, domainLabel, isPrivateDomain } from './api/domains.js';
import { ownDomains } from './fields/choices.js';
import { filterSelect } from './link-list/filter-select.js';
import { go, link, route, selectedDomain } from './route.js';
import { t } from './texts.js';
import { icon } from './ui/icons.js';

/** Shows the current view for another domain. From one link's page or report, it goes to all links. */
export function selectDomain(/** @type {string} */ domain) {
  const { name, query } = route();
  query.delete('domain');
  go(link(name === 'link' ? 'links' : name, query.has('code') ? {} : query, domain));
}

export function domainSwitcher() {
  const selected = selectedDomain();
  const choices = ownDomains().map((name) => [name || DEFAULT_DOMAIN, domainLabel(name)]);
  return choices.length > 1
    ? html`<div class="switcher">${icon(selected && isPrivateDomain(selected) ? 'lock' : 'globe')}
        ${filterSelect('selectedDomain', [['', t.links.allDomains], ...choices], selected, selectDomain)}</div>`
    : nothing;
}
