// Tests the conversion between an A/B test and its stored rules, and how its clicks are counted.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ALL, balanced, evenShares, firstVariant, sharesOf, withShares } from '../src/fields/variants.js';
import { countDestinations, countVariants } from '../src/statistics/destinations.js';
import { urlAfterEdit } from '../src/urls/campaign.js';

/** @returns {import('../src/types.js').Rule} */
const variant = (value = '50', longUrl = 'b') => ({ longUrl, conditions: [{ type: 'share', value }] });

const draws = (/** @type {import('../src/types.js').Rule[]} */ rules) => rules.map((rule) => rule.conditions[0]?.value);

test('a typed share is the real share', () => {
  assert.deepEqual(sharesOf([variant('33'), variant('33')]), [4489, 3300, 2211]);
  assert.deepEqual(draws(withShares([variant(), variant()], [3400, 3300, 3300])), ['33', '49.25']);
  assert.deepEqual(evenShares(3), [3334, 3333, 3333]);
});

test('shares survive a round trip, and untouched rules are never rewritten', () => {
  let seed = 1;
  const below = (/** @type {number} */ limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  for (let round = 0; round < 5000; round++) {
    const point = () => (round % 3 ? below(ALL + 1) : below(5) * 2500);
    const stored = Array.from({ length: 1 + below(round % 2 ? 4 : 32) }, () => variant(String(point() / 100)));
    assert.deepEqual(withShares(stored, sharesOf(stored)), stored);

    const cuts = [...stored.map(point), ALL].sort((one, other) => one - other);
    const shares = cuts.map((cut, index) => cut - (cuts[index - 1] ?? 0));
    const rules = withShares(stored, shares);
    assert.deepEqual(sharesOf(rules), shares);
    draws(rules).forEach((value) => assert.match(String(value), /^(100|\d\d?(\.\d\d?)?)$/));
  }
});

test('the shares that were not typed make up the difference', () => {
  assert.deepEqual(balanced([5000, 2000], [1]), [8000, 2000]);
  assert.deepEqual(balanced([5000, 3000, 3333], [0, 1]), [5000, 3000, 2000]);
  assert.deepEqual(balanced([2000, 50_000, 3000], [2, 1]), [0, ALL, 0]);
});

test('a share that comes before another rule stays a rule', () => {
  assert.equal(
    firstVariant([variant(), { longUrl: 'app', conditions: [{ type: 'device', value: 'ios' }] }, variant()]),
    2,
  );
});

test('a new variant inherits the campaign, even with the stored percentage of another one', () => {
  const [b, c] = ['b.example?utm_source=mail', 'c.example?utm_content=c'];
  const saved = { longUrl: 'a.example?utm_source=mail', template: null, rules: [variant('50', b)] };
  const edited = { ...saved, rules: [variant('33.33', b), variant('50', c)] };
  assert.equal(urlAfterEdit(c, saved, edited), `${c}&utm_source=mail`);
});

test('a variant keeps its clicks when the campaign changes, and earlier clicks are outside the test', () => {
  const link = {
    longUrl: 'a?utm_campaign=new',
    rules: ['b', 'c'].map((name) => variant('50', `b?utm_campaign=new&utm_content=${name}`)),
    ruleIds: ['b2', 'c2'],
    destinations: {
      rules: ['b', 'c'].map((name) => ({ id: `${name}1`, longUrl: `b?utm_content=${name}`, variant: true })),
      defaults: [
        { longUrl: 'a', variant: false, current: false, clicks: 200 },
        { longUrl: 'a', variant: true, current: false, clicks: 30 },
        { longUrl: 'a?utm_campaign=new', variant: true, current: true, clicks: 20 },
      ],
    },
  };
  const values = Object.entries({ default: 250, b1: 1, b2: 2, c1: 4, c2: 8 }).map(([value, clicks]) => ({
    value,
    clicks,
  }));
  assert.deepEqual(countVariants(link, values), [50, 3, 12]);
  assert.deepEqual(
    countDestinations(link, values).map(({ page, clicks, ids }) => `${page} ${clicks} ${ids}`),
    ['a 250 default', 'b?utm_content=b 3 b1,b2', 'b?utm_content=c 12 c1,c2'],
  );
});

/**
 * Returns a link, and one click on each of its earlier variants.
 *
 * @param {string[]} earlier the URLs of the earlier rules
 * @param {string[]} [current] the URLs of the variants that are still running
 * @returns {Parameters<typeof countVariants>}
 */
const afterEdit = (earlier, current = []) => [
  {
    longUrl: 'a',
    rules: current.map((url) => variant('50', url)),
    destinations: { rules: earlier.map((longUrl) => ({ id: longUrl, longUrl, variant: true })), defaults: [] },
  },
  earlier.map((value) => ({ value, clicks: 1 })),
];

test('after a test, variants that differed only in their content or term keep one row each', () => {
  for (const name of ['content', 'term']) {
    const pages = [`a?utm_${name}=b`, `a?utm_${name}=c`];
    const urls = pages.flatMap((page) => [`${page}&utm_campaign=old`, `${page}&utm_campaign=new`]);
    assert.deepEqual(
      countDestinations(...afterEdit(urls)).map(({ page, clicks }) => [page, clicks]),
      pages.map((page) => [page, 2]),
    );
  }
});

test('the clicks of a removed variant do not go to another one with the same page', () => {
  const [b, c] = ['a?utm_content=b', 'a?utm_content=c'];
  assert.deepEqual(countVariants(...afterEdit([b, c], [b])), [0, 1]);
});

test('variants that differ only in their source keep their clicks when the shares or the campaign change', () => {
  const urls = ['a?utm_source=b', 'a?utm_source=c'];
  const earlier = urls.flatMap((url) => [url, `${url}&utm_campaign=old`]);
  assert.deepEqual(countVariants(...afterEdit(earlier, urls)), [0, 2, 2]);
});

test('rules whose URLs are no longer known keep one row each', () => {
  const [link] = afterEdit([]);
  const [, values] = afterEdit(['x', 'y']);
  assert.deepEqual(
    countDestinations(link, values).map(({ key, page }) => key + page),
    ['x', 'y'],
  );
});
