// The DNS record that points a domain to this server.

import { html, nothing } from '../lib/lit-html.js';
import { openDialog } from '../ui/dialogs.js';
import { t } from '../texts.js';
import { readableHost } from '../urls/international.js';

const IPV4 = /^[\d.]+$/;

/**
 * Returns the record for a domain. A subdomain can use a CNAME, but an apex domain needs the server's IP address.
 *
 * @param {string} domain
 * @param {string} server the server's public host
 * @returns {{type: string, value?: string, description?: string}} the value, or a description of it
 */
function entry(domain, server) {
  const texts = t.settings.dns;
  if (server.startsWith('[')) {
    return { type: 'AAAA', value: server.slice(1, -1) };
  }
  if (IPV4.test(server)) {
    return { type: 'A', value: server };
  }
  if (!server.includes('.')) {
    return { type: 'A', description: texts.publicAddress };
  }
  // A single label is a subdomain too, because its record belongs to the search domain.
  return domain.split('.').length !== 2
    ? { type: 'CNAME', value: server }
    : { type: 'A', description: texts.addressOf(server) };
}

/**
 * @param {string} domain
 * @param {string} server the server's public host
 */
export function showDnsRecord(domain, server) {
  const { type, value, description } = entry(domain, server);
  const texts = t.settings.dns;
  const isSingleLabel = !domain.includes('.');
  return openDialog(
    texts.title(readableHost(domain)),
    (close) => html`<p>${isSingleLabel ? texts.aboutSingleLabel(domain) : texts.about}</p>
      <dl class="dns-record">
        <div><dt>${texts.type}</dt><dd><code>${type}</code></dd></div>
        <div><dt>${texts.name}</dt><dd><code>${domain}</code></dd></div>
        <div><dt>${texts.value}</dt><dd>${value ? html`<code>${value}</code>` : description}</dd></div>
      </dl>
      <p class="hint">${type === 'CNAME' ? texts.noCname : nothing} ${texts.wait}</p>
      <div class="actions"><button type="button" @click=${() => close(null)}>${texts.done}</button></div>`,
  );
}
