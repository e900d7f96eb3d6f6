// Gives each variant of an A/B test its own utm_content: "variant-b", or "banner-variant-b" if it was "banner". The form
// edits the URLs without these labels, so that no other URL inherits one, and none outlasts its test.

import { firstVariant, letterOf, variantUrls } from '../fields/variants.js';
import { isWebUrl } from './utm-fields.js';
import { readUtm, VARIANT, writeUtm } from './utm.js';
import { unwrap } from './parse.js';

/** @typedef {import('./campaign.js').Destinations} Destinations */

const letterIn = (url = '') => VARIANT.exec(readUtm(url, 'content'))?.[1];

const unlabelled = (/** @type {string} */ url) =>
  letterIn(url) ? writeUtm(url, 'content', readUtm(url, 'content').replace(VARIANT, '')) : url;

/** @type {(link: Destinations, urls: string[]) => Destinations} */
const withVariants = ({ rules, template }, [longUrl = '', ...others]) => ({
  longUrl,
  rules: rules.map((rule, index) => ({ ...rule, longUrl: others[index - firstVariant(rules)] ?? rule.longUrl })),
  template,
});

export function hasLabels(/** @type {Destinations} */ link) {
  const urls = variantUrls(link);
  const letters = urls.filter(isWebUrl).map(letterIn);
  return urls.length > 1 && letters.length > 0 && new Set(letters.filter(Boolean)).size === letters.length;
}

export const withoutLabels = (/** @type {Destinations} */ link) =>
  hasLabels(link) ? withVariants(link, variantUrls(link).map(unlabelled)) : link;

/**
 * Labels the variants. One that moves up keeps its letter, because the destination's analytics know it by that.
 *
 * @param {Destinations} link
 * @param {Destinations} saved
 * @param {Destinations} entered the link before its rules inherited new UTM values
 */
export function withLabels(link, saved, entered) {
  const urls = variantUrls(link);
  const stored = hasLabels(saved) ? variantUrls(saved) : [];
  const rest = stored.slice(1);
  const origins = variantUrls(entered).map((url, index) => {
    const at = rest.findIndex((each) => unlabelled(each) === url);
    return index === 0 ? stored[0] : at < 0 ? undefined : rest.splice(at, 1)[0];
  });
  const used = new Set(origins.map(letterIn));
  const label = (/** @type {string} */ url, /** @type {number} */ index) => {
    const origin = origins[index] ?? rest.find((each) => each === stored[index] && !used.has(letterIn(each)));
    let letter = letterIn(origin);
    for (let next = index; !letter; next++) {
      letter = [letterOf(next).toLowerCase()].find((each) => !used.has(each));
    }
    used.add(letter);
    if (origin && unlabelled(origin) === url) {
      return origin;
    }
    const plain = unlabelled(unwrap(url.trim()));
    const content = readUtm(plain, 'content');
    return isWebUrl(plain) ? writeUtm(plain, 'content', `${content && `${content}-`}variant-${letter}`) : url;
  };
  return urls.length > 1 ? withVariants(link, urls.map(label)) : link;
}
