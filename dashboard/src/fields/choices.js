// The domains and authors offered in the filters and in the form for new links.

import { allDomains, domainLabel, domainNames, DEFAULT_DOMAIN } from '../api/domains.js';
import { allApiKeys } from '../api/api-keys.js';
import { html } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { checkForUsers } from '../api/ownership.js';
import { get } from '../api/client.js';
import { selectedDomain } from '../route.js';
import { currentUser } from '../api/session.js';
import { may } from '../api/permissions.js';

/** Returns the domain of the dashboard's host, which even an API key that may not list the domains knows. */
const hostDomain = () => currentUser()?.hostDomain ?? '';

/** A limit keeps the name of a deleted domain. */
const exists = (/** @type {string} */ name) => allDomains.value?.some((domain) => domain.name === name) ?? true;

/** Returns the domains in which the user can create links. The default domain is ''. */
export const ownDomains = () =>
  currentUser()
    ?.domains?.filter(exists)
    .map((name) => (name === DEFAULT_DOMAIN ? '' : name)) ?? [
    ...new Set(['', ...[...domainNames(), hostDomain()].filter(exists), selectedDomain().replace(DEFAULT_DOMAIN, '')]),
  ];

/** Returns whether new links can have another domain than the default one. */
export const hasDomainChoice = () => ownDomains().some((name) => name !== '');

/** Returns the domain for new links: the selected one, or else the one on which the dashboard is open. */
export function chosenDomain() {
  const names = ownDomains();
  const selected = names.find((name) => (name || DEFAULT_DOMAIN) === selectedDomain());
  return selected ?? names.find((name) => name === hostDomain()) ?? names[0] ?? '';
}

/** Waits for the domains, and throws if they cannot be loaded. A new link could otherwise get the wrong one. */
export async function whenDomainsLoaded() {
  const listed = selectedDomain();
  if (may('read') && (!allDomains.value || (listed && !exists(listed)))) {
    allDomains.value = (await get('domains')).domains;
  }
}

/**
 * Renders the menu of domains for a new link.
 *
 * @param {string} id
 * @param {string} label
 * @param {string} chosen
 * @param {(name: string) => void} choose
 */
export const domainSelect = (id, label, chosen, choose) => html`<select id=${id} aria-label=${label} title=${label}
  @change=${(/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value)}>
  ${ownDomains().map((name) => html`<option value=${name} .selected=${live(name === chosen)}>${domainLabel(name)}</option>`)}
</select>`;

/** Loads the choices for the filter menu. */
export function loadChoices() {
  checkForUsers();
  if (may('admin')) {
    allApiKeys.refresh();
  }
}
