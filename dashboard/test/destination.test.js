// Tests how a destination is split into its page, its UTM fields and the labels of an A/B test.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { variantUrls } from '../src/fields/variants.js';
import { offerFor, withUtmInList } from '../src/urls/kept-utm.js';
import { hasUtm, keepUtm, pageOf, utmOf, withUtm } from '../src/urls/utm-fields.js';
import { partsOf, UTM_NAMES } from '../src/urls/utm.js';
import { hasLabels, withLabels, withoutLabels } from '../src/urls/variant-labels.js';

const STARTS = ['https://a.example/', 'https://a.example/%7e/{1}', 'mailto:a@example.org', 'app://open'];
const KEYS = ['q', 'utm_id', 'UTM_Source', 'xutm_term', '', ...UTM_NAMES.map((name) => `utm_${name}`)];
const VALUES = ['', '=', '=a+b', '=a%20b', '=%e4', '=%', '={keyword}', '=a=b', '=ü', '=a?b'];
const ENDS = ['', '#', '#top', '#/page?utm_source=fragment'];

test('an edit changes only the bytes that it is about', () => {
  let seed = 1;
  const below = (/** @type {number} */ limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const pick = (/** @type {readonly string[]} */ all) => all[below(all.length)] ?? '';
  for (let round = 0; round < 5000; round++) {
    const pairs = Array.from({ length: below(7) }, () => pick(KEYS) + pick(VALUES));
    const url = pick(STARTS) + (pairs.length > 0 ? `?${pairs.join('&')}` : '') + pick(ENDS);
    assert.ok(!hasUtm(pageOf(url)), url);
    assert.equal(withUtm(url, utmOf(url)), url);

    const moved = keepUtm('https://b.example/?x=%7e#new', url);
    assert.deepEqual([pageOf(moved), utmOf(moved)], ['https://b.example/?x=%7e#new', utmOf(url)], url);
    assert.ok(
      partsOf(moved)
        .pairs.slice(1)
        .every((pair) => pairs.includes(pair)),
      url,
    );
    assert.equal(keepUtm(pageOf(url), url), url);

    const name = pick(UTM_NAMES);
    const rest = (/** @type {string} */ each) => ({
      ...partsOf(each),
      pairs: partsOf(each).pairs.filter((pair) => !pair.toLowerCase().startsWith(`utm_${name}`)),
    });
    const edited = withUtm(url, { [name]: 'new & #' });
    assert.deepEqual([utmOf(edited), rest(edited)], [{ ...utmOf(url), [name]: 'new & #' }, rest(url)], url);
  }
});

test("a URL's own parameters take precedence, and a phone number gets none", () => {
  const previous = 'https://a.example/?utm_source=ads&utm_campaign=old';
  assert.equal(keepUtm('b.example?utm_campaign=new', previous), 'b.example?utm_campaign=new&utm_source=ads');
  assert.equal(keepUtm('tel:+123', previous), 'tel:+123');
  assert.equal(keepUtm('tel:+123', keepUtm('', previous)), 'tel:+123');
});

test('keeping parameters is preselected, unless a URL has its own campaign or only lacks some', () => {
  const suggests = (/** @type {string} */ url) =>
    offerFor([url], 'https://a.example/p?utm_term=t&utm_content=c', {}).isPreselected;
  for (const url of ['https://b.example/', 'https://a.example/p?utm_content=hero', 'https://www.a.example/p']) {
    assert.ok(suggests(url), url);
  }
  for (const url of ['https://a.example/p', 'https://a.example/p?utm_term=t', 'https://b.example/?utm_medium=m']) {
    assert.ok(!suggests(url), url);
  }
});

test('a URL with its own campaign gets only what the user has entered, even in a list', () => {
  const urls = ['a.example/?utm_source=own', 'b.example/'];
  const offer = offerFor(urls, '?utm_medium=old&utm_term=typed', { term: 'typed' });
  assert.deepEqual(urls.map(offer.apply), [
    'a.example/?utm_source=own&utm_term=typed',
    'b.example/?utm_medium=old&utm_term=typed',
  ]);
  assert.ok(offer.isPreselected && offer.skipsCampaigns);
  assert.deepEqual(offerFor(urls.slice(0, 1), '?utm_medium=old&utm_term=typed', { term: 'typed' }).names, ['term']);
});

test('a UTM field changes the URLs of a list, and clearing it removes only the value that it showed', () => {
  const list = 'Top <a.example/?utm_content=top>,\nb.example/?utm_content=side\nc.example/';
  assert.equal(
    withUtmInList(list, '', { content: 'v (2)' }),
    'Top a.example/?utm_content=v%20(2)\nb.example/?utm_content=v%20(2)\nc.example/',
  );
  assert.equal(withUtmInList(list, '', { content: null }), list);
  assert.equal(
    withUtmInList(list, '?utm_content=top', { content: null }),
    'Top a.example/\nb.example/?utm_content=side\nc.example/',
  );
});

/** @returns {import('../src/urls/campaign.js').Destinations} */
const abTest = (longUrl = '', /** @type {string[]} */ ...others) => ({
  longUrl,
  rules: others.map((url) => ({ longUrl: url, conditions: [{ type: 'share', value: '50' }] })),
  template: null,
});

test('each variant gets its own label, and keeps it when others come and go', () => {
  const [a, b, c] = ['a?utm_content=top+ad-variant-a', 'b?utm_content=variant-b&x', 'c?utm_content=variant-c'];
  const saved = abTest(a, b, c);
  const plain = withoutLabels(saved);
  const labelled = (/** @type {string[]} */ ...urls) => {
    const link = abTest(plain.longUrl, ...urls);
    return variantUrls(withLabels(link, saved, link));
  };
  assert.deepEqual(variantUrls(plain), ['a?utm_content=top%20ad', 'b?x', 'c']);
  assert.deepEqual(labelled('b?x', 'c'), [a, b, c]);
  assert.deepEqual(labelled('c'), [a, c]);
  assert.deepEqual(labelled('c', 'c'), [a, c, 'c?utm_content=variant-d']);
  assert.deepEqual(labelled('new', 'c', 'tel:1'), [a, 'new?utm_content=variant-b', c, 'tel:1']);
  assert.deepEqual(labelled(), [plain.longUrl]);
  assert.deepEqual([abTest(a), abTest(a, 'b'), abTest(a, a)].map(hasLabels), [false, false, false]);
});
