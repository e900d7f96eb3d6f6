// The types of webhooks, and how their name, state and problems are shown.

import { html, nothing } from '../lib/lit-html.js';
import { copy } from '../ui/copy.js';
import { domainName } from '../api/domains.js';
import { anyOf, moment } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { link } from '../route.js';
import { technicalDetails } from '../ui/states.js';
import { isTranslated, t } from '../texts.js';

/** @typedef {Api.Webhook} Webhook */

const texts = t.webhooks;

const BADGES = { active: 'good', failing: 'bad', paused: 'warning', disabled: '', gone: 'bad' };

/** Returns the URL without its path and query, which are often secret. */
export const originOf = (/** @type {Webhook} */ { url }) => url.replace(/^([^/]*\/\/[^/?#]*).*/, '$1');

export const nameOf = (/** @type {Webhook} */ webhook) => webhook.description || originOf(webhook);

/** Returns the URL of a webhook's page, or of the list. */
export const pageOf = (/** @type {string | null} */ id) => link('settings', { part: 'webhooks', webhook: id });

export function stateBadge(/** @type {Webhook} */ webhook) {
  const state = webhook.gone ? 'gone' : webhook.state;
  return html`<span class="badge ${BADGES[state]}">${texts.states[state]}</span>`;
}

/** @returns {string[]} one text for each filter */
export const filtersOf = (/** @type {Webhook} */ { domains, tags }) => [
  ...(domains.length > 0 ? [t.settings.limits.onlyDomains(anyOf(domains.map(domainName)))] : []),
  ...(tags.length > 0 ? [t.settings.limits.onlyTags(anyOf(tags))] : []),
];

/** Renders the flag that allows a receiver with a private IP address. */
function allowAdvice(/** @type {Webhook} */ webhook) {
  const host = URL.canParse(webhook.url) ? new URL(webhook.url).hostname : '';
  const address = host === 'localhost' ? '127.0.0.1' : /^\[(.+)\]$|^([\d.]+)$/.exec(host)?.findLast((group) => group);
  const flag = `-outbound-allow ${address ?? texts.ipAddress}`;
  return html`<p>${texts.privateAddress}</p>
    <p class="webhook-flag"><code>${flag}</code>${
      address
        ? html`<button type="button" class="bare" aria-label=${texts.copyFlag} @click=${() => copy(flag)}>${icon('copy')}</button>`
        : nothing
    }</p>`;
}

/** Renders the server's reason for a failure. The reason is in English, so other languages show it only on request. */
export function failureReason(/** @type {Webhook} */ webhook, /** @type {string | null} */ reason) {
  if (reason?.includes('-outbound-allow')) {
    return allowAdvice(webhook);
  }
  return isTranslated || !reason ? technicalDetails(reason) : html`<p>${texts.reason(reason)}</p>`;
}

/**
 * @param {'good' | 'warning' | 'bad'} tone
 * @param {unknown} content
 */
export const notice = (tone, content) =>
  html`<div class="notice webhook-notice ${tone}">${icon(tone === 'good' ? 'check' : 'warning')}<div>${content}</div></div>`;

/** Explains why a webhook needs attention, if it does. */
export function problemOf(/** @type {Webhook} */ webhook) {
  if (webhook.gone) {
    return notice('bad', html`<p>${texts.goneText}</p>`);
  }
  if (webhook.state === 'paused') {
    return notice('warning', html`<p>${texts.pausedText}</p>`);
  }
  return webhook.state === 'failing' && webhook.failingSince
    ? notice(
        'bad',
        html`<p>${texts.failingSince(moment(webhook.failingSince))}</p>${failureReason(webhook, webhook.lastError)}`,
      )
    : nothing;
}
