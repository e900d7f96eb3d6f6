// The variants of an A/B test: the rules with only a random share, and the link's own destination.

import { html, nothing } from '../lib/lit-html.js';
import { locale, t, withMarkup } from '../texts.js';
import { isAbTest, isComplete } from './conditions.js';

/** @typedef {import('../types.js').Rule} Rule */

const percent = new Intl.NumberFormat(locale, { style: 'percent', maximumSignificantDigits: 3 });

const isVariant = (/** @type {Rule} */ rule) => isAbTest(rule) && rule.conditions.every(isComplete);

/**
 * Returns the share of visitors that a rule gets, or null if it is not a variant. Each rule draws from the visitors that
 * the earlier ones have left, so two rules of 50% get 50% and 25%.
 *
 * @param {Rule[]} rules
 * @param {number} place the rule's index, or the number of rules for the link's own destination
 */
function shareOf(rules, place) {
  const drawOf = (/** @type {Rule} */ rule) => Number(rule.conditions[0]?.value) / 100;
  const left = rules
    .slice(0, place)
    .filter(isVariant)
    .reduce((rest, rule) => rest * (1 - drawOf(rule)), 1);
  const rule = rules[place];
  if (rule) {
    return isVariant(rule) ? left * drawOf(rule) : null;
  }
  return rules.some(isVariant) ? left : null;
}

/**
 * Renders a variant's real share, and the button that ends the test with it.
 *
 * @param {Rule[]} rules
 * @param {number} place
 * @param {(() => void) | undefined} [keep]
 */
export function variantLine(rules, place, keep) {
  const share = shareOf(rules, place);
  return share === null
    ? nothing
    : html`<p class="variant">
        <span>${withMarkup(rules.every(isAbTest) ? t.rules.ofVisitors : t.rules.ofOtherVisitors, html`<strong>${percent.format(share)}</strong>`)}</span>
        ${keep ? html`<button type="button" class="quiet" @click=${keep}>${t.rules.keep}</button>` : nothing}
      </p>`;
}
