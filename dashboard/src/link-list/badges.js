// The badges of a row, which show a link's state and the settings that affect its visitors.

import { day, moment, number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { t } from '../texts.js';

/** @typedef {Api.Link} Link */

/** @type {Partial<Record<Link['state'], string>>} */
const TONES = { expired: 'warning', 'used-up': 'warning', binned: 'bad' };

/**
 * Renders a badge whose text is hidden on narrow screens.
 *
 * @param {import('../ui/icons.js').IconName} picture
 * @param {string} text
 * @param {string} [tooltip]
 */
const setting = (picture, text, tooltip = text) =>
  html`<span class="badge setting" title=${tooltip}>${icon(picture)}<span>${text}</span></span>`;

function brokenBadge(/** @type {import('../types.js').Broken} */ { reason, status, since }) {
  const text = t.links.broken(reason === 'status' ? `HTTP ${status}` : t.links.brokenReasons[reason]);
  return html`<span class="badge bad" title="${text}\n${t.links.brokenSince(moment(since))}">${icon('broken')}<span>${text}</span></span>`;
}

/** Whether a link also redirects when a path follows its short code. */
export const takesPath = (/** @type {Partial<Link>} */ { extraPath = 'none', template }) =>
  !!template || extraPath !== 'none';

export function badges(/** @type {Link} */ link) {
  const { state, broken, hasPassword, rules, template, validUntil, maxVisits, visitsCounted } = link;
  // The last rules are the variants of an A/B test if their only condition is a share.
  const ruleCount =
    rules.findLastIndex(({ conditions }) => conditions.length > 1 || conditions[0]?.type !== 'share') + 1;
  return [
    state === 'active' ? nothing : html`<span class="badge ${TONES[state] ?? ''}">${t.links.states[state]}</span>`,
    link.archived ? html`<span class="badge">${t.links.archived}</span>` : nothing,
    link.blockedTargets
      ? html`<span class="badge bad" title=${link.blockedTargets.join('\n')}>${t.links.blocked}</span>`
      : nothing,
    broken ? brokenBadge(broken) : nothing,
    link.private ? setting('private', t.links.private, t.links.privateHint) : nothing,
    hasPassword ? setting('lock', t.links.password) : nothing,
    ruleCount > 0 ? setting('rules', t.links.rules(ruleCount)) : nothing,
    ruleCount < rules.length ? setting('shuffle', t.links.abTest) : nothing,
    takesPath(link) ? setting('path', t.links.takesPath, template ?? t.links.takesPath) : nothing,
    validUntil && state !== 'expired'
      ? setting('clock', t.links.expires(day(validUntil)), t.links.expires(moment(validUntil)))
      : nothing,
    maxVisits === null ? nothing : setting('clicks', t.links.visits(number(visitsCounted ?? maxVisits), maxVisits)),
  ];
}
