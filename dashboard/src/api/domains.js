// The server's domains, shared by several views.

import { get } from './client.js';
import { Remote } from './remote.js';
import { currentUser } from './session.js';
import { t } from '../texts.js';
import { readableHost } from '../urls/international.js';

/** @typedef {Api.Domain} Domain */

/** The API's name for the default domain, which serves every host that is not configured as a domain. */
export const DEFAULT_DOMAIN = 'DEFAULT';

/** @type {Remote<Domain[]>} */
export const allDomains = new Remote(async () => (await get('domains')).domains);

/** Returns a domain if it has been loaded. An empty name means the default domain. */
export const findDomain = (/** @type {string | null} */ name) =>
  allDomains.value?.find((domain) => domain.name === (name || DEFAULT_DOMAIN));

export const isPrivateDomain = (/** @type {string | null} */ name) => !!findDomain(name)?.private;

/** Returns whether a link's visitors must sign in. */
export const isPrivateLink = (/** @type {Api.Link} */ link) => link.private || isPrivateDomain(link.domain);

/** Returns the names of all domains except the default one. */
export const domainNames = () =>
  (allDomains.value ?? []).map(({ name }) => name).filter((name) => name !== DEFAULT_DOMAIN);

/** Returns the host of the default domain's short URLs. The dashboard itself may be open on another host. */
export const defaultHost = () => readableHost(new URL(currentUser()?.baseUrl ?? location.origin).host);

export const hostName = (/** @type {string | null} */ name) =>
  name && name !== DEFAULT_DOMAIN ? readableHost(name) : defaultHost();

/** Returns the label under which a domain is offered for links. It marks a private domain. */
export const domainLabel = (/** @type {string} */ name, host = hostName(name)) =>
  isPrivateDomain(name) ? t.links.privateDomain(host) : host;

export const domainName = (/** @type {string} */ name) =>
  name === DEFAULT_DOMAIN ? t.common.mainDomain : readableHost(name);
