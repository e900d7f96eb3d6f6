// Renders a short link on one line. If space is tight, the domain is truncated so that the code stays readable.

import { html } from '../lib/lit-html.js';
import { BASE_PATH } from '../base-path.js';
import { readableHost } from '../urls/international.js';

/** Returns a short link as text, without the default domain. */
export const shortLinkText = (/** @type {string | null | undefined} */ domain, /** @type {string} */ code) =>
  domain ? `${readableHost(domain)}${BASE_PATH}/${code}` : code;

/**
 * @param {string | null | undefined} domain
 * @param {string | import('../lib/lit-html.js').TemplateResult} code
 */
export const shortLink = (domain, code) =>
  domain
    ? html`<span translate="no" class="short-link ${readableHost(domain).length > 8 ? 'long-domain' : ''}"><span class="domain">${readableHost(domain)}${BASE_PATH}</span><span class="code"><span>/</span><bdi>${code}</bdi></span></span>`
    : html`<bdi translate="no">${code}</bdi>`;
