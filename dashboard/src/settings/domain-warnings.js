// Asks before a change to the domains stops URLs that may have been published. If the user declines, the form stays open.

import { html, nothing } from '../lib/lit-html.js';
import { get } from '../api/client.js';
import { DEFAULT_DOMAIN, domainName, hostName } from '../api/domains.js';
import { t } from '../texts.js';
import { openDialog } from '../ui/dialogs.js';
import { listOf } from '../ui/format.js';
import { isLoopback } from '../urls/parse.js';
import { baseUrl } from './domain-setup.js';
import { Declined } from './form.js';

/** Returns true if in doubt. An inactive link counts, because it can still have a destination. */
const hasPublicLinks = async (/** @type {Api.Domain} */ domain) =>
  !domain.private &&
  get('links', { domain: domain.name, limit: 100 }).then(
    ({ links, next }) => !!next || links.some((link) => !link.private),
    () => true,
  );

/**
 * @param {Api.Domain | undefined} source the domain whose links would stop working
 * @param {string[]} hosts the hosts on which they would stop
 * @returns {Promise<boolean>} whether the user wants to keep them working
 */
async function ask(source, hosts, { canKeep = false } = {}) {
  if (!source || hosts.length === 0 || !(await hasPublicLinks(source))) {
    return false;
  }
  const texts = t.settings.domainWarning;
  const names = listOf(hosts.map(domainName));
  const keeps = await openDialog(
    texts.title(names),
    (/** @type {(keeps: boolean | null) => void} */ close) => html`<p>${texts.text(hostName(source.name), names)}</p>
      <div class="actions">
        <button type="button" class="quiet" autofocus @click=${() => close(null)}>${t.common.cancel}</button>
        ${canKeep ? html`<button type="button" class="quiet" @click=${() => close(true)}>${texts.keep}</button>` : nothing}
        <button type="button" @click=${() => close(false)}>${texts.proceed}</button>
      </div>`,
  );
  if (keeps === null) {
    throw new Declined();
  }
  return keeps;
}

/** Returns the settings that the user has chosen for a new domain. */
export async function confirmAdding(/** @type {string} */ name) {
  const { domains } = await get('domains');
  const named = (/** @type {string} */ wanted) => domains.find((each) => each.name === wanted);
  if (named(name) || name === baseUrl().hostname || !/^[\w.-]+$/.test(name)) {
    return {}; // The server rejects this name.
  }
  // Until now, the domain without "www." has served this host, or else the default domain.
  const parent = named(name.replace(/^www\./, ''));
  if (parent) {
    await ask(parent, [name]);
    return { useDefaultLinks: parent.useDefaultLinks };
  }
  const isUnpublished = isLoopback(baseUrl().hostname) && isLoopback(location.hostname);
  return { useDefaultLinks: !isUnpublished && (await ask(named(DEFAULT_DOMAIN), [name], { canKeep: true })) };
}

export async function confirmChanging(/** @type {Api.Domain} */ { name }, /** @type {Partial<Api.Domain>} */ changes) {
  const isDefault = name === DEFAULT_DOMAIN;
  if (isDefault ? changes.private : changes.useDefaultLinks === false) {
    const { domains } = await get('domains');
    await ask(domains[0], isDefault ? domains.filter((each) => each.useDefaultLinks).map((each) => each.name) : [name]);
  }
}
