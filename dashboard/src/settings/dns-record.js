// The DNS record that points a domain to this server.

import { html, nothing } from '../lib/lit-html.js';
import { t } from '../texts.js';
import { isLoopback } from '../urls/parse.js';

const IPV4 = /^[\d.]+$/;

const texts = t.settings.dns;

export const isIpAddress = (/** @type {string} */ host) => IPV4.test(host) || host.startsWith('[');

/** Returns the host of a typed name or a pasted URL in ASCII. An invalid one is left for the server to reject. */
export function hostIn(/** @type {string} */ text) {
  const host = text.replace(/^https?:\/\//i, '').replace(/\.?(\/.*)?$/, '');
  return /[:@?#]/.test(host) || !URL.canParse(`http://${host}`) ? host : new URL(`http://${host}`).host;
}

/**
 * Returns the record for a domain. A subdomain can use a CNAME, but an apex domain needs the server's IP address. An apex
 * such as brand.co.uk looks like a subdomain, so `dnsStep` names the alternative.
 *
 * @param {string} domain
 * @param {string} server the server's public host
 * @returns {{type: string, value?: string, description?: string}} the value, or a description of it
 */
function entry(domain, server) {
  if (isLoopback(server) || server === domain || !/[.:]/.test(server)) {
    return { type: 'A', description: texts.serverAddress };
  }
  if (server.startsWith('[')) {
    return { type: 'AAAA', value: server.slice(1, -1) };
  }
  if (IPV4.test(server)) {
    return { type: 'A', value: server };
  }
  // A single label is a subdomain too, because its record belongs to the search domain.
  return domain.split('.').length !== 2
    ? { type: 'CNAME', value: server }
    : { type: 'A', description: texts.addressOf(server) };
}

/** @param {string} domain @param {string} server the server's public host */
export function dnsStep(domain, server) {
  const { type, value, description } = entry(domain, server);
  return html`<p>${domain.includes('.') ? texts.about : texts.aboutSingleLabel(domain)}</p>
    <dl class="dns-record">
      <div><dt>${texts.type}</dt><dd><code>${type}</code></dd></div>
      <div><dt>${texts.name}</dt><dd><code>${domain}</code></dd></div>
      <div><dt>${texts.value}</dt><dd>${value ? html`<code>${value}</code>` : description}</dd></div>
    </dl>
    ${type === 'CNAME' && domain.includes('.') ? html`<p class="hint">${texts.apexAlternative(server)}</p>` : nothing}`;
}
