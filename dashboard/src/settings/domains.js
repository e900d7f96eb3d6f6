// The domain list, with each domain's fallback redirects and certificate.

import { html, nothing } from '../lib/lit-html.js';
import { iconTile } from '../ui/labels.js';
import { selectDomain } from '../domain-switcher.js';
import { change, link, selectedDomain } from '../route.js';
import { callJson, path, Problem } from '../api/client.js';
import { allDomains, domainName, DEFAULT_DOMAIN, defaultHost, hostName } from '../api/domains.js';
import { focusOn } from '../ui/focus.js';
import { day, readable } from '../ui/format.js';
import { SEPARATOR } from '../ui/menu.js';
import { t } from '../texts.js';
import { toastError, toast } from '../ui/toasts.js';
import { addButton, facts, item, listCard, rowMenu } from './cards.js';
import { editBrand } from './brand-form.js';
import { addDomain, editDomain } from './domain-form.js';
import { baseUrl, showSetup } from './domain-setup.js';
import { confirmEffects, DRY_RUN } from './effects.js';
import { serverInfo } from './server-info.js';
import { refreshBrand } from './refresh-brand.js';
import { readableUrl } from '../urls/international.js';

/** @typedef {Api.Domain} Domain */

async function add() {
  const domain = await addDomain();
  if (domain) {
    allDomains.refresh();
    refreshBrand();
    await showSetup(domain.name);
  }
}

async function remove(/** @type {Domain} */ domain) {
  const texts = t.settings.domains;
  const [name, where] = [domainName(domain.name), path('domains/{name}', domain.name)];
  const onError = (/** @type {unknown} */ error) =>
    toastError(error instanceof Problem && error.type === 'domain-in-use' ? new Error(texts.inUse(name)) : error);
  const effects = await confirmEffects({
    title: t.effects.removeDomainTitle(name),
    text: t.effects.removeDomainText,
    action: texts.remove,
    dryRun: () => callJson('DELETE', where, { query: DRY_RUN }),
    hasUndo: true,
    onError,
  });
  if (!effects) {
    return;
  }
  try {
    await callJson('DELETE', where, { hidesWarnings: true });
    const undo = () => callJson('POST', 'domains', { body: domain, hidesWarnings: true });
    toast(texts.removed(name), effects.some(({ permanent }) => permanent) ? {} : { undo });
    if (selectedDomain() === domain.name) {
      selectDomain('');
    }
    focusOn('#part');
  } catch (error) {
    onError(error);
  }
  refreshBrand();
  await allDomains.load();
}

function certificate(/** @type {string} */ host) {
  const found = serverInfo.value?.certificates.find((each) => each.host === host);
  if (!found) {
    return nothing;
  }
  const texts = t.settings.domains;
  const text = found.expiresAt ? texts.certificate[found.state](day(found.expiresAt)) : texts.noCertificate;
  return html`<span class="badge ${{ ok: 'good', warning: 'warning', error: 'bad' }[found.state]}">${text}</span>`;
}

function row(/** @type {Domain} */ domain, /** @type {number} */ index) {
  const texts = t.settings.domains;
  const { name, baseUrlRedirect, unknownRedirect, expiredRedirect, expiredDays } = domain;
  const isDefault = name === DEFAULT_DOMAIN;
  const redirects = [
    baseUrlRedirect && texts.rootRedirect(readable(baseUrlRedirect)),
    unknownRedirect && texts.unknownRedirect(readable(unknownRedirect)),
    expiredRedirect && texts.expiredRedirect(readable(expiredRedirect)),
  ];
  const retention = expiredDays ? texts.trashesExpired(expiredDays) : expiredDays === 0 && texts.keepsExpired;
  const { branding } = t.settings.domainForm;
  const brandButton = html`<button type="button" class="quiet" aria-label=${t.common.labelled(branding, hostName(domain.name))}
    @click=${() => editBrand(domain)}>${branding}</button>`;
  return item({
    picture: iconTile('globe'),
    title: html`<strong>${isDefault ? readable(readableUrl(serverInfo.value?.baseUrl ?? location.origin)) : domainName(name)}</strong>
      ${isDefault ? html`<span class="badge">${t.common.mainDomain}</span>` : nothing}
      ${domain.private ? html`<span class="badge">${t.settings.domainForm.private}</span>` : nothing}
      ${certificate(isDefault ? baseUrl().hostname : name)}`,
    details: facts(
      domain.brandName,
      domain.useDefaultLinks && texts.alsoServes(defaultHost()),
      ...redirects,
      retention,
    ),
    actions: [
      brandButton,
      rowMenu(index, domainName(name), () => [
        { label: t.common.edit, icon: 'edit', run: () => editDomain(domain) },
        { label: t.settings.viewLinks, icon: 'links', href: link('links', { domain: name }) },
        !isDefault && { label: texts.dns, icon: 'server', run: () => showSetup(name) },
        !isDefault && SEPARATOR,
        !isDefault && { label: texts.remove, icon: 'bin', isDestructive: true, run: () => remove(domain) },
      ]),
    ],
  });
}

/** Opens the form that the URL asks for with new=true or domain=NAME. */
async function openForm(/** @type {URLSearchParams} */ query) {
  const name = query.get('domain') ?? '';
  change({ domain: null, new: null }, { replace: true });
  await allDomains.load();
  const domain = allDomains.value?.find((each) => each.name === name);
  if (query.has('new')) {
    await add();
  } else if (domain) {
    await editDomain(domain);
  } else if (allDomains.value) {
    toast(t.settings.domains.none(name), { isError: true });
  }
}

/** @type {import('./view.js').Part} */
export const domainsPart = {
  icon: 'globe',
  permission: 'admin',
  // main.js loads the domains when a view opens and when they may be stale.
  show(query, isFromOtherPart) {
    if (query.has('new') || query.has('domain')) {
      void openForm(query);
    } else if (isFromOtherPart) {
      void allDomains.load();
    }
  },
  action: () => addButton(t.settings.domains.add, add),
  render: () => allDomains.show((all) => listCard(all.map(row))),
};
