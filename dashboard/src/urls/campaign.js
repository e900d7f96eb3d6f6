// Applies the UTM parameters of a link's destination to its other web destinations: its rules and its URL template.

import { unwrap } from './parse.js';
import { readUtm, UTM_NAMES, writeUtm } from './utm.js';

/** Matches an HTTP URL, or one without a scheme. The parameters mean nothing to mailto: or to an app. */
const WEB_URL = /^(https?:|[^:/?#]+([/?#]|$)|\/\/|(localhost|[^:/]+\.[^:/]+):\d)/i;

/**
 * Returns a URL with the UTM parameters of the link's destination. The URL keeps each value of its own, which is one that
 * no previous destination had.
 *
 * @param {string} url
 * @param {string} destination
 * @param {string[]} previous
 */
export function inheritUtm(url, destination, previous) {
  const plain = unwrap(url.trim());
  const outdated = UTM_NAMES.filter((name) => {
    const value = readUtm(plain, name);
    return value !== readUtm(destination, name) && (!value || previous.some((each) => readUtm(each, name) === value));
  });
  return outdated.length > 0 && WEB_URL.test(plain)
    ? outdated.reduce((result, name) => writeUtm(result, name, readUtm(destination, name)), plain)
    : url;
}

/**
 * Returns the rules and the template with the link's UTM parameters, but only if that changes them.
 *
 * @param {Pick<Api.Link, 'longUrl' | 'rules' | 'template'>} link
 * @param {string[]} previous the link's previous destinations
 * @returns {Partial<Pick<Api.Link, 'rules' | 'template'>>}
 */
export function campaignChanges({ longUrl, rules, template }, previous) {
  const newRules = rules.map((rule) => ({ ...rule, longUrl: inheritUtm(rule.longUrl, longUrl, previous) }));
  const newTemplate = template && inheritUtm(template, longUrl, previous);
  return {
    ...(newRules.some((rule, index) => rule.longUrl !== rules[index]?.longUrl) && { rules: newRules }),
    ...(newTemplate !== template && { template: newTemplate }),
  };
}
