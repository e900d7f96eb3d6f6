// Holds the redirect rules while they are being edited. Incomplete input stays here, and the form only
// receives the last complete version of each rule. Saving therefore never redirects visitors to a half-typed URL.

import { EMPTY, isWhole } from './conditions.js';
import { balanced, evenShares, firstVariant, sharesOf, withShares } from './variants.js';

/**
 * @typedef {import('../types.js').Rule} Rule
 *
 * @typedef {object} Row
 * @property {number} id
 * @property {Rule} rule the current input
 * @property {Rule | null} complete the last complete version, or null if there is none yet
 * @property {boolean} [isVariant] whether it is in the A/B test's table. The form also receives a variant without a URL,
 *   and refuses to save it, because leaving it out would change the shares of the others.
 */

let lastId = 0;

/** Wraps the form's rules in editor rows. Such rules always count as complete. @returns {Row[]} */
const rowsOf = (/** @type {Rule[]} */ rules) =>
  rules.map((rule, index) => ({ id: ++lastId, rule, complete: rule, isVariant: index >= firstVariant(rules) }));

export const isUnfinished = (/** @type {Row} */ { rule, complete }) => rule !== complete || !rule.longUrl.trim();

export class RulesDraft {
  /** @type {Row[]} */
  rows = [];

  /** Receives all complete rules after each edit. @type {((rules: Rule[]) => void) | undefined} */
  onChange;

  /** The rules last received from the form (as JSON). */
  #given = '';

  /** The indexes of the variants whose shares were typed, oldest first. @type {number[]} */
  #typed = [];

  /**
   * @param {string} id the prefix of the element IDs
   * @param {Rule[]} [rules]
   */
  constructor(id, rules = []) {
    this.id = id;
    this.rows = rowsOf(rules);
  }

  #update(/** @type {Row[]} */ rows) {
    this.rows = rows;
    this.onChange?.(this.completeRules);
  }

  get variants() {
    return this.rows.filter(({ isVariant }) => isVariant);
  }

  set variants(rows) {
    this.#update([...this.plainRows, ...rows]);
  }

  get plainRows() {
    return this.rows.filter(({ isVariant }) => !isVariant);
  }

  get #shares() {
    return sharesOf(this.variants.map(({ rule }) => rule));
  }

  set #shares(shares) {
    const rules = this.variants.map(({ rule }) => rule);
    const changed = withShares(rules, shares);
    this.variants.forEach((row, index) => this.edit(row, (rule) => changed[index] ?? rule));
  }

  get completeRules() {
    return this.rows.flatMap(({ complete }) => complete ?? []);
  }

  /**
   * Follows the rules of a form that changes them on its own, for example when it saves or discards them.
   *
   * @param {Rule[]} rules the form's rules, either as last reported or as normalized by the server
   * @param {boolean} isSaved a rule that has become a variant only moves into the table once it is saved
   */
  follow(rules, isSaved) {
    const text = JSON.stringify(rules);
    if (isSaved && !this.#hasShapeOf(rules) && !this.rows.some(isUnfinished)) {
      this.rows = rowsOf(rules);
    } else if (this.#given !== text && JSON.stringify(this.completeRules) !== text) {
      this.#takeOver(rules);
    }
    this.#given = text;
  }

  #hasShapeOf(/** @type {Rule[]} */ rules) {
    return this.completeRules.length === rules.length && this.variants.length === rules.length - firstVariant(rules);
  }

  /** Adopts new rules from the form. If their numbers are unchanged, incomplete input in the editor is kept. */
  #takeOver(/** @type {Rule[]} */ rules) {
    if (!this.#hasShapeOf(rules)) {
      this.rows = rowsOf(rules);
      return;
    }
    const next = rules.values();
    this.rows = this.rows.map((each) => {
      const rule = each.complete && next.next().value;
      return rule ? { ...each, rule: each.rule === each.complete ? rule : each.rule, complete: rule } : each;
    });
  }

  /** Adds a rule with one empty condition, before the A/B test. @returns {Row} */
  add() {
    const added = { id: ++lastId, rule: { longUrl: '', conditions: [EMPTY.device] }, complete: null };
    this.insert(added, this.rows.length);
    return added;
  }

  insert(/** @type {Row} */ row, /** @type {number} */ place) {
    this.#update([...this.plainRows.toSpliced(place, 0, row), ...this.variants]);
  }

  /** Adds a variant, and splits the visitors evenly. @returns {Row} */
  addVariant() {
    const rule = { longUrl: '', conditions: [EMPTY.share] };
    const added = { id: ++lastId, rule, complete: rule, isVariant: true };
    this.rows = [...this.rows, added];
    this.#shares = evenShares(this.variants.length + 1);
    this.#typed = [];
    return added;
  }

  /** Removes a variant. An even split stays even. Otherwise, variant A gets its visitors. */
  removeVariant(/** @type {number} */ index) {
    const shares = this.#shares;
    const isEven = Math.max(...shares) - Math.min(...shares) <= 1;
    this.variants = this.variants.toSpliced(index - 1, 1);
    this.#shares = isEven ? evenShares(shares.length - 1) : balanced(shares.toSpliced(index, 1), []);
    this.#typed = [];
  }

  setShare(/** @type {number} */ index, /** @type {number} */ share) {
    this.#typed = [...this.#typed.filter((each) => each !== index), index];
    this.#shares = balanced(this.#shares.with(index, share), this.#typed);
  }

  remove(/** @type {Row} */ { id }) {
    this.#update(this.rows.filter((each) => each.id !== id));
  }

  /**
   * Updates a rule if it still exists. Several updates can occur between renders, so each starts from the latest state.
   *
   * @param {Row} row
   * @param {(rule: Rule) => Partial<Rule>} change
   */
  edit({ id }, change) {
    const edited = (/** @type {Row} */ row) => {
      const rule = { ...row.rule, ...change(row.rule) };
      return { ...row, rule, complete: row.isVariant || isWhole(rule) ? rule : row.complete };
    };
    this.#update(this.rows.map((row) => (row.id === id ? edited(row) : row)));
  }

  move(/** @type {Row} */ { id }, /** @type {number} */ by) {
    const { rows } = this;
    const place = rows.findIndex((each) => each.id === id);
    this.#update(rows.toSpliced(place, 1).toSpliced(place + by, 0, ...rows.slice(place, place + 1)));
  }
}
