// The steps outside the dashboard that make a domain's short URLs work.

import { html, nothing } from '../lib/lit-html.js';
import { currentUser } from '../api/session.js';
import { BASE_PATH } from '../base-path.js';
import { link } from '../route.js';
import { openDialog } from '../ui/dialogs.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { readableHost } from '../urls/international.js';
import { isLoopback } from '../urls/parse.js';
import { serverInfo } from './server-info.js';

const IPV4 = /^[\d.]+$/;
const EXAMPLE = 'go.example.com';

const texts = t.settings.dns;

export const baseUrl = () => new URL(serverInfo.value?.baseUrl ?? currentUser()?.baseUrl ?? location.origin);

/** Returns the host of a typed name or a pasted URL in ASCII. An invalid one is left for the server to reject. */
export function hostIn(/** @type {string} */ text) {
  const host = text.replace(/^https?:\/\//i, '').replace(/\.?(\/.*)?$/, '');
  return /[:@?#]/.test(host) || !URL.canParse(`http://${host}`) ? host : new URL(`http://${host}`).host;
}

/**
 * Returns the record for a domain. A subdomain can use a CNAME, but an apex domain needs the server's IP address.
 *
 * @param {string} domain
 * @param {string} server the server's public host
 * @returns {{type: string, value?: string, description?: string}} the value, or a description of it
 */
function entry(domain, server) {
  if (isLoopback(server) || !/[.:]/.test(server)) {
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

function dnsStep(/** @type {string} */ domain) {
  const { type, value, description } = entry(domain, baseUrl().hostname);
  return html`<p>${domain.includes('.') ? texts.about : texts.aboutSingleLabel(domain)}</p>
    <dl class="dns-record">
      <div><dt>${texts.type}</dt><dd><code>${type}</code></dd></div>
      <div><dt>${texts.name}</dt><dd><code>${domain}</code></dd></div>
      <div><dt>${texts.value}</dt><dd>${value ? html`<code>${value}</code>` : description}</dd></div>
    </dl>`;
}

/** No certificate authority issues a certificate for a single label, such as go. */
function restartStep(/** @type {string} */ domain) {
  const flags = domain.includes('.')
    ? ['-https :443', `-host https://${domain}${BASE_PATH}`, '-acme EMAIL']
    : ['-http :80', `-host http://${domain}${BASE_PATH}`];
  return html`<p>${texts.restart}</p><p class="flags">${flags.map((flag) => html`<code>${flag}</code> `)}</p>`;
}

const lacksCertificate = (/** @type {string} */ domain) =>
  !serverInfo.value?.settings.some(({ name, value }) => name === 'acme' && value) &&
  !serverInfo.value?.certificates.some(({ host, expiresAt }) => host === domain && expiresAt);

/** Shows the steps that an added domain still needs. The server has one -host, so that step has its own dialog. */
export function showSetup(/** @type {string} */ domain) {
  const { protocol, hostname, port } = baseUrl();
  const isReached = isLoopback(domain) || domain === location.hostname;
  const needsHost = isLoopback(hostname) && !isLoopback(domain);
  const name = readableHost(domain);
  const origin =
    protocol === 'https:' && !domain.includes('.') ? `http://${name}` : `${protocol}//${name}${port && `:${port}`}`;
  const url = `${origin}${BASE_PATH}/`;
  return openDialog(
    isReached && !needsHost ? texts.ready(name) : texts.setUp(name),
    (close) => html`${isReached ? nothing : dnsStep(domain)}
      ${!isReached && !needsHost && url.startsWith('https:') && lacksCertificate(domain) ? html`<p>${texts.certificate}</p>` : nothing}
      ${needsHost ? nothing : html`<p class="domain-url">${texts.test} <a href=${url} target="_blank" rel="noopener">${url}</a></p>`}
      <div class="actions">
        ${needsHost ? html`<button type="button" @click=${showHostSetup}>${texts.setUpDefault}</button>` : html`<a class="button quiet" href=${link('links', { domain, new: true })}>${t.links.create}</a>`}
        <button type="button" class=${needsHost ? 'quiet' : ''} autofocus @click=${() => close(null)}>${texts.done}</button>
      </div>`,
  );
}

/** Shows how to replace a local -host. Adding a domain instead would leave the existing links on localhost. */
export function showHostSetup() {
  let domain = EXAMPLE;
  function rename(/** @type {Event} */ event) {
    domain = hostIn(/** @type {HTMLInputElement} */ (event.target).value.trim()) || EXAMPLE;
    redraw();
  }
  return openDialog(
    texts.setUpDefault,
    (close) => html`<div class="field">
        <label for="host">${t.settings.domainForm.name}</label>
        <input id="host" placeholder=${EXAMPLE} inputmode="url" autocapitalize="none" spellcheck="false" @input=${rename}>
      </div>
      ${dnsStep(domain)}${restartStep(domain)}
      <div class="actions"><button type="button" @click=${() => close(null)}>${texts.done}</button></div>`,
  );
}
