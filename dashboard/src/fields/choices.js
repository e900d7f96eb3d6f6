// The domains and authors offered in the filters and in the form for new links.

import { allDomains, defaultHost, domainNames, DEFAULT_DOMAIN } from '../api/domains.js';
import { allApiKeys } from '../api/api-keys.js';
import { html } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { checkForUsers } from '../api/ownership.js';
import { redraw } from '../ui/redraw.js';
import { may, currentUser } from '../api/session.js';
import { readableHost } from '../urls/international.js';

const CHOSEN_DOMAIN = 'goto-domain';

/** A limit keeps the name of a deleted domain. */
const exists = (/** @type {string} */ name) => allDomains.value?.some((domain) => domain.name === name) ?? true;

/** Returns the domains in which the user can create links. The default domain is ''. */
export const ownDomains = () =>
  currentUser()
    ?.domains?.filter(exists)
    .map((name) => (name === DEFAULT_DOMAIN ? '' : name)) ?? ['', ...domainNames()];

/** Returns whether new links can have another domain than the default one. */
export const hasDomainChoice = () => ownDomains().some((name) => name !== '');

/** Returns the domain for new links: the one that the user chose last, if it is still available. */
export function chosenDomain() {
  const names = ownDomains();
  const stored = localStorage.getItem(CHOSEN_DOMAIN);
  return names.find((name) => name === stored) ?? names[0] ?? '';
}

export function chooseDomain(/** @type {string} */ name) {
  localStorage.setItem(CHOSEN_DOMAIN, name);
  redraw();
}

/** Waits for the domains to load. Until then, {@link chosenDomain} cannot return the user's last choice. */
export async function whenDomainsLoaded() {
  if (may('read') && !allDomains.value) {
    await allDomains.load();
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
  ${ownDomains().map((name) => html`<option value=${name} .selected=${live(name === chosen)}>${readableHost(name || defaultHost())}</option>`)}
</select>`;

/** Returns the other users' API keys, for the author filter. Only administrators can see them. */
export function otherPeople() {
  const { secrets = [], revoked = [] } = allApiKeys.value ?? {};
  return [...secrets, ...revoked].filter(({ number }) => number !== currentUser()?.number);
}

/** Loads the choices for the filter menu. */
export function loadChoices() {
  checkForUsers();
  if (may('read')) {
    allDomains.refresh();
  }
  if (may('admin')) {
    allApiKeys.refresh();
  }
}
