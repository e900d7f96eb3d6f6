// The UTM builder of the link form. It edits the destination, whose parameters also apply to the rules and the template.

import { html, nothing } from '../lib/lit-html.js';
import { t } from '../texts.js';
import { utmBuilder, utmOf, withUtm } from '../fields/utm-builder.js';
import { campaignChanges } from '../urls/campaign.js';
import { fieldTexts } from '../fields/link-fields.js';
import { ruleName } from '../fields/names.js';
import { focusOn } from '../ui/focus.js';

/** @param {import('./draft.js').Draft} draft */
export function campaign(draft) {
  const target = draft.value('longUrl') ?? '';
  const values = utmOf(target);
  const change = (/** @type {Partial<import('../fields/utm-builder.js').UtmValues>} */ changes) => {
    const latest = draft.value('longUrl') ?? '';
    draft.set('longUrl', withUtm(latest, { ...utmOf(latest), ...changes }));
  };
  return html`${utmBuilder('utm', values, change)}
    ${Object.values(values).some(Boolean) ? html`<p class="full-url"><span class="soft">${t.link.fullUrl}</span> ${target}</p>` : nothing}
    ${otherDestinations(draft)}`;
}

/** Lists the other destinations as they are after saving, and offers to add the parameters that stored ones lack. */
function otherDestinations(/** @type {import('./draft.js').Draft} */ draft) {
  const result = { ...draft.destinations, ...draft.utmChanges };
  const { longUrl, rules, template } = result;
  if (!Object.values(utmOf(longUrl)).some(Boolean) && Object.keys(draft.utmChanges).length === 0) {
    return nothing;
  }
  const missing = campaignChanges(result, []);
  const apply = () => {
    draft.set('rules', missing.rules ?? rules);
    draft.set('template', missing.template ?? template);
    focusOn('#utm-source');
  };
  const line = (/** @type {string | undefined} */ label, /** @type {string} */ url) =>
    html`<p class="full-url"><span class="soft">${label}:</span> ${url}</p>`;
  return html`${rules.map((rule, index) => line(ruleName(rules, index), rule.longUrl))}
    ${template ? line(fieldTexts('template').label, template) : nothing}
    ${Object.keys(missing).length > 0 ? html`<div><button type="button" class="quiet" @click=${apply}>${t.link.applyUtm}</button></div>` : nothing}`;
}
