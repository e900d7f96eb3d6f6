// Asks before a change to the domains stops URLs that may have been published. If the user declines, the form stays open.

import { html } from '../lib/lit-html.js';
import { get } from '../api/client.js';
import { DEFAULT_DOMAIN, domainName, hostName } from '../api/domains.js';
import { t } from '../texts.js';
import { openDialog } from '../ui/dialogs.js';
import { listOf } from '../ui/format.js';
import { baseUrl } from './domain-setup.js';
import { Declined } from './form.js';

/** Returns true if in doubt. An inactive link counts, because it can still have a destination. */
const hasPublicLinks = async (/** @type {Api.Domain} */ domain) =>
  !domain.private &&
  get('links', { domain: domain.name, limit: 100, groupCodes: false }).then(
    ({ links, next }) => !!next || links.some((link) => !link.private),
    () => true,
  );

/**
 * @param {Api.Domain | undefined} source the domain whose links would stop working
 * @param {string[]} hosts the hosts on which they would stop
 */
async function ask(source, hosts) {
  if (!source || hosts.length === 0 || !(await hasPublicLinks(source))) {
    return;
  }
  const texts = t.settings.domainWarning;
  const names = listOf(hosts.map(domainName));
  const proceeds = await openDialog(
    texts.title(names),
    (/** @type {(proceeds: boolean | null) => void} */ close) => html`<p>${texts.text(hostName(source.name), names)}</p>
      <div class="actions">
        <button type="button" class="quiet" autofocus @click=${() => close(null)}>${t.common.cancel}</button>
        <button type="button" @click=${() => close(true)}>${texts.proceed}</button>
      </div>`,
  );
  if (!proceeds) {
    throw new Declined();
  }
}

/** A "www." host has so far been served by the domain without it. No setting keeps those links working. */
export async function confirmAdding(/** @type {string} */ name) {
  const { domains } = await get('domains');
  if (name !== baseUrl().hostname && !domains.some((each) => each.name === name)) {
    await ask(
      domains.find((each) => `www.${each.name}` === name),
      [name],
    );
  }
}

export async function confirmChanging(/** @type {Api.Domain} */ { name }, /** @type {Partial<Api.Domain>} */ changes) {
  const isDefault = name === DEFAULT_DOMAIN;
  if (isDefault ? changes.private : changes.useDefaultLinks === false) {
    const { domains } = await get('domains');
    await ask(domains[0], isDefault ? domains.filter((each) => each.useDefaultLinks).map((each) => each.name) : [name]);
  }
}
