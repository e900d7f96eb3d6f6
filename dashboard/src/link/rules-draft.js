// Holds the redirect rules while they are being edited. Incomplete input stays in this module, and the link form only
// receives the last complete version of each rule. Saving therefore never redirects visitors to a half-typed URL.

import { route } from '../route.js';
import { EMPTY, isWhole } from './conditions.js';

/**
 * @typedef {import('../types.js').Rule} Rule
 *
 * @typedef {object} Row
 * @property {number} id
 * @property {Rule} rule the current input
 * @property {Rule | null} complete the last complete version, or null if there is none yet
 */

/** @type {Row[]} */
let rows = [];
let lastId = 0;

/** The link being edited, and the rules last received from the form (as JSON). */
let owner = '';
let given = '';

/** Wraps a rule from the form in an editor row. Such a rule always counts as complete. @returns {Row} */
const rowOf = (/** @type {Rule} */ rule) => ({ id: ++lastId, rule, complete: rule });

export const isUnfinished = (/** @type {Row} */ { rule, complete }) => rule !== complete;

export const completeRules = () => rows.flatMap(({ complete }) => complete ?? []);

/**
 * Returns the editor's rows, including incomplete input.
 *
 * @param {Rule[]} rules the form's rules, either as last reported or as normalized by the server
 */
export function rowsOf(rules) {
  const { query } = route();
  const here = `${query.get('domain')} ${query.get('code')}`;
  const text = JSON.stringify(rules);
  if (owner !== here) {
    rows = rules.map(rowOf);
  } else if (given !== text && JSON.stringify(completeRules()) !== text) {
    takeOver(rules);
  }
  owner = here;
  given = text;
  return rows;
}

/** Adopts new rules from the form. If the rule count is unchanged, incomplete input in the editor is kept. */
function takeOver(/** @type {Rule[]} */ rules) {
  if (completeRules().length !== rules.length) {
    rows = rules.map(rowOf);
    return;
  }
  const next = rules.values();
  rows = rows.map((each) => {
    const rule = each.complete && next.next().value;
    return rule ? { ...each, rule: isUnfinished(each) ? each.rule : rule, complete: rule } : each;
  });
}

/** Appends an empty rule. @returns {Row} */
export function add() {
  const added = { id: ++lastId, rule: { longUrl: '', conditions: [EMPTY.device] }, complete: null };
  rows = [...rows, added];
  return added;
}

export const insert = (/** @type {Row} */ row, /** @type {number} */ place) => (rows = rows.toSpliced(place, 0, row));

export const remove = (/** @type {Row} */ { id }) => (rows = rows.filter((each) => each.id !== id));

/**
 * Updates a rule if it still exists. Several updates can occur between renders, so each starts from the latest state.
 *
 * @param {Row} row
 * @param {(rule: Rule) => Partial<Rule>} change
 */
export function edit({ id }, change) {
  rows = rows.map((each) => {
    if (each.id !== id) {
      return each;
    }
    const rule = { ...each.rule, ...change(each.rule) };
    return { id, rule, complete: isWhole(rule) ? rule : each.complete };
  });
}

export function move(/** @type {Row} */ { id }, /** @type {number} */ by) {
  const place = rows.findIndex((each) => each.id === id);
  rows = rows.toSpliced(place, 1).toSpliced(place + by, 0, ...rows.slice(place, place + 1));
}
