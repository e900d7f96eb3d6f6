// Explains what happens to the short links that are already published. An import alone does not make them reach Goto.

import { html, nothing } from '../lib/lit-html.js';
import { DEFAULT_DOMAIN, domainNames } from '../domains.js';
import { icon } from '../icons.js';
import { t } from '../texts.js';

/** The domains of link services, which their customers cannot point to another server. @type {Record<string, string[]>} */
const PROVIDERS = {
  Bitly: ['bit.ly', 'bitly.com', 'bitly.is', 'j.mp'],
  Dub: ['dub.sh', 'dub.link'],
  Rebrandly: ['rebrand.ly', 'rb.gy'],
  'Short.io': ['short.gy'],
  TinyURL: ['tinyurl.com', 'tiny.one'],
  Cuttly: ['cutt.ly'],
  Kutt: ['kutt.it'],
  'T.LY': ['t.ly'],
  'tiny.cc': ['tiny.cc'],
  'is.gd': ['is.gd', 'v.gd'],
  Hootsuite: ['ow.ly'],
  Buffer: ['buff.ly'],
  Google: ['goo.gl'],
};

const providerOf = (/** @type {string} */ host) =>
  Object.keys(PROVIDERS).find((name) => PROVIDERS[name]?.some((domain) => host === domain || host.endsWith(`.${domain}`)));

/** Returns the domain that would serve a host. The default domain serves every host that is not configured. */
const servedBy = (/** @type {string} */ host) => (domainNames().includes(host) ? host : DEFAULT_DOMAIN);

export const notice = (/** @type {unknown} */ content, isWarning = false) =>
  html`<div class=${isWarning ? 'notice warning' : 'notice'}>${icon(isWarning ? 'warning' : 'info')}<div>${content}</div></div>`;

/**
 * @param {string} host the host of the short links in the file
 * @param {string} domain the domain that they are imported into
 */
function hostNotice(host, domain) {
  const texts = t.transfer.oldLinks;
  const provider = providerOf(host);
  if (provider) {
    return notice(texts.provider(host, provider), true);
  }
  if (domain !== host && domain !== servedBy(host)) {
    return notice(texts.otherDomain(host), true);
  }
  return host === location.hostname ? nothing : notice(texts.point(host));
}

export const oldLinks = (/** @type {import('./report.js').Report} */ { hosts }) =>
  hosts.size > 0 ? [...hosts].map(([host, domain]) => hostNotice(host, domain)) : notice(t.transfer.oldLinks.general);
