// Converts between the shares of an A/B test and its stored rules. Variant A is the link's destination. Each other
// variant is a rule that draws from the visitors that earlier rules leave, so two rules of 50% get 50% and 25%.

/** @typedef {import('../types.js').Rule} Rule */

/** Shares are whole hundredths of a percent. A list of shares starts with variant A, and adds up to this. */
export const ALL = 10_000;

/** Whether a rule sends a random share of all visitors to its destination. */
export const isAbTest = (/** @type {Rule} */ { conditions }) =>
  conditions.length === 1 && conditions[0]?.type === 'share';

/** Returns the index of variant B. Only the last rules are variants, because any later rule takes visitors from A. */
export const firstVariant = (/** @type {Rule[]} */ rules) => rules.findLastIndex((rule) => !isAbTest(rule)) + 1;

export const variantUrls = (/** @type {Pick<Api.Link, 'longUrl' | 'rules'>} */ { longUrl, rules }) => [
  longUrl,
  ...rules.slice(firstVariant(rules)).map((rule) => rule.longUrl),
];

/** Returns A to Z, and then AA, BB and so on. */
export const letterOf = (/** @type {number} */ index) => String.fromCharCode(65 + (index % 26)).repeat(1 + index / 26);

const leftAfter = (/** @type {number} */ left, /** @type {Rule} */ rule) =>
  left * (1 - Number(rule.conditions[0]?.value) / 100);

export function sharesOf(/** @type {Rule[]} */ variants) {
  let left = ALL;
  const shares = variants.map((rule) => {
    const before = left;
    left = leftAfter(left, rule);
    return Math.round(before) - Math.round(left);
  });
  return [Math.round(left), ...shares];
}

/** Returns the rules with these shares. A rule that has its share stays as it is, and so keeps its ID. */
export function withShares(/** @type {Rule[]} */ variants, /** @type {number[]} */ shares) {
  let left = ALL;
  return variants.map((rule, index) => {
    const share = shares[index + 1] ?? 0;
    const rest = Math.round(left) - share;
    const value = String(share && Math.round(ALL * (1 - rest / left)) / 100);
    /** @type {Rule} */
    const result =
      Math.round(leftAfter(left, rule)) === rest ? rule : { ...rule, conditions: [{ type: 'share', value }] };
    left = leftAfter(left, result);
    return result;
  });
}

export const evenShares = (/** @type {number} */ count) =>
  Array.from({ length: count }, (_, index) => Math.floor(ALL / count) + Number(index < ALL % count));

/**
 * Makes shares add up to 100% again. Those that were typed last are changed last.
 *
 * @param {number[]} shares
 * @param {number[]} typed the indexes of the typed shares, oldest first
 */
export function balanced(shares, typed) {
  const order = [...shares.keys()].sort((one, other) => typed.indexOf(one) - typed.indexOf(other));
  return order.reduce((result, index) => {
    const others = result.toSpliced(index, 1).reduce((sum, share) => sum + share, 0);
    return result.with(index, Math.max(0, ALL - others));
  }, shares);
}
