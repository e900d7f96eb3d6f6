// Reads and changes a link's other codes. The API stores each alias and previous code as a link of its own.

import { BASE_PATH } from '../base-path.js';
import { callJson, path } from '../api/client.js';
import { currentKey, otherCodes, resolveCode } from '../api/code-reference.js';
import { DEFAULT_DOMAIN, hostName } from '../api/domains.js';
import { findLink } from '../link-editor/code-check.js';
import { confirm } from '../ui/dialogs.js';
import { listOf } from '../ui/format.js';
import { t } from '../texts.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {'active' | 'disabled' | 'binned' | 'released'} CodeState a released code is permanently deleted
 */

/** Returns a code as DOMAIN:CODE, which stays the same when its link moves. */
export const keyOf = (/** @type {Pick<Link, 'shortCode' | 'domain'>} */ { shortCode, domain }) =>
  `${domain ?? DEFAULT_DOMAIN}:${shortCode}`;

export const otherKeys = (/** @type {Link} */ link) => otherCodes(link).map((each) => keyOf(resolveCode(link, each)));

export function labelOf(/** @type {string} */ key) {
  const { shortCode, domain } = resolveCode({ domain: null }, key);
  return `${hostName(domain)}${BASE_PATH}/${shortCode}`;
}

export const findCode = (/** @type {string} */ key) => findLink(resolveCode({ domain: null }, key));

export const belongsTo = (/** @type {Link} */ link, /** @type {Link} */ code) =>
  keyOf(currentKey(code)) === keyOf(link);

/** Asks before codes are deleted, and returns true at once if none is. */
export async function confirmDeletions(/** @type {Record<string, CodeState>} */ states) {
  const labels = (/** @type {CodeState} */ state) =>
    Object.keys(states)
      .filter((key) => states[key] === state)
      .map(labelOf);
  const texts = t.link.codes;
  const all = [...labels('binned'), ...labels('released')];
  const effects = [
    ...labels('binned').map((url) => texts.trashText(url)),
    ...labels('released').map((url) => texts.releaseText(url)),
  ];
  return all.length === 0 || confirm(texts.deleteTitle(listOf(all)), effects.join(' '), t.common.delete);
}

/** Gives a code a state, unless it is no longer one of the link's other codes. It is safe to repeat this. */
export async function saveCodeState(
  /** @type {Link} */ link,
  /** @type {string} */ key,
  /** @type {CodeState} */ state,
) {
  const code = await findCode(key);
  if (!code?.movedTo || !belongsTo(link, code)) {
    return;
  }
  const [where, query] = [path('links/{shortCode}', code.shortCode), { domain: code.domain }];
  if (state === 'binned' || state === 'released') {
    await callJson('DELETE', where, { query: { ...query, release: state === 'released' } });
    return;
  }
  if (code.state === 'binned') {
    await callJson('POST', path('links/{shortCode}/restore', code.shortCode), { query });
  }
  await callJson('PATCH', where, { query, body: { enabled: state === 'active' } });
}
