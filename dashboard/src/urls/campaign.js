// Applies the UTM parameters of a link's destination to its other web destinations: its rules and its URL template.

import { unwrap } from './parse.js';
import { hasUtm, isWebUrl } from './utm-fields.js';
import { readUtm, UTM_NAMES, withoutUtm, writeUtm } from './utm.js';

/** @typedef {Pick<Api.Link, 'longUrl' | 'rules' | 'template'>} Destinations */

/**
 * Returns a URL with the UTM parameters of the link's destination. The URL keeps each value of its own, which is one that
 * no previous destination had.
 *
 * @param {string} url
 * @param {string} destination
 * @param {string[]} previous
 * @param {readonly string[]} [names] the parameters to inherit
 */
export function inheritUtm(url, destination, previous, names = UTM_NAMES) {
  const plain = unwrap(url.trim());
  const outdated = names.filter((name) => {
    const value = readUtm(plain, name);
    return value !== readUtm(destination, name) && (!value || previous.some((each) => readUtm(each, name) === value));
  });
  return outdated.length > 0 && isWebUrl(plain)
    ? outdated.reduce((result, name) => writeUtm(result, name, readUtm(destination, name)), plain)
    : url;
}

/** Lists the URLs of the rules and the template, each with a key that survives an edit of the URL. */
const otherUrls = (/** @type {Destinations} */ { rules, template }) => [
  ...rules.map(({ longUrl, conditions }) => ({ url: longUrl, key: JSON.stringify(conditions) })),
  ...(template ? [{ url: template, key: 'template' }] : []),
];

/**
 * Returns the URL of a rule or the template as an edit of the link saves it. A stored URL only changes if the link's UTM
 * values do, because a rule's ID depends on its URL. A parameter that the user has removed is not added again.
 *
 * @param {string} url
 * @param {Destinations} saved
 * @param {Destinations} edited
 */
export function urlAfterEdit(url, saved, edited) {
  const [before, after] = [otherUrls(saved), otherUrls(edited)];
  const isNewCampaign = UTM_NAMES.some((name) => readUtm(saved.longUrl, name) !== readUtm(edited.longUrl, name));
  if (before.some((each) => each.url === url)) {
    return isNewCampaign ? inheritUtm(url, edited.longUrl, [saved.longUrl]) : url;
  }
  const key = after.find((each) => each.url === url)?.key;
  const replaced = before.filter(
    (old) => after.filter((each) => each.url === old.url).length < before.filter((each) => each.url === old.url).length,
  );
  // A different page without any UTM parameter counts as a new URL.
  const original = replaced.find((old) => withoutUtm(old.url) === withoutUtm(url) || (old.key === key && hasUtm(url)));
  const isRemoved = (/** @type {string} */ name) => !!original && !!readUtm(original.url, name) && !readUtm(url, name);
  return inheritUtm(
    url,
    edited.longUrl,
    [saved.longUrl],
    UTM_NAMES.filter((name) => !isRemoved(name)),
  );
}

/**
 * Returns the rules and the template with new URLs, but only if that changes them.
 *
 * @param {Destinations} link
 * @param {(url: string) => string} rewrite
 * @returns {Partial<Pick<Api.Link, 'rules' | 'template'>>}
 */
export function rewriteUrls({ rules, template }, rewrite) {
  const newRules = rules.map((rule) => ({ ...rule, longUrl: rewrite(rule.longUrl) }));
  const newTemplate = template && rewrite(template);
  return {
    ...(newRules.some((rule, index) => rule.longUrl !== rules[index]?.longUrl) && { rules: newRules }),
    ...(newTemplate !== template && { template: newTemplate }),
  };
}
