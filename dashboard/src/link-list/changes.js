// Updates many links in batches, so that progress can be shown and a failed request affects only one batch.

import { callJson, path, Problem, sendChanges } from '../api/client.js';
import { t } from '../texts.js';

/**
 * @typedef {Api.Link} Link
 *
 * @typedef {{reason: string, mayBeSaved: boolean}} Failure
 *
 * @typedef {object} Outcome
 * @property {Link[]} done the updated links, with their previous values
 * @property {({link: Link} & Failure)[]} failed
 *
 * @typedef {(done: number) => void} Progress
 */

export const BATCH_SIZE = 250;

/** The number of concurrent requests for an action that the bulk endpoint lacks. */
const SENT_AT_ONCE = 5;

/**
 * @param {Link[]} links
 * @param {number} size
 * @param {(piece: Link[]) => Promise<(Failure | null)[]>} send returns an error for each link, or null on success
 * @param {Progress} progress
 * @returns {Promise<Outcome>}
 */
export async function inBatches(links, size, send, progress) {
  /** @type {Outcome} */
  const outcome = { done: [], failed: [] };
  for (let at = 0; at < links.length; at += size) {
    const batch = links.slice(at, at + size);
    const failures = await send(batch).catch((error) => batch.map(() => explain(error)));
    batch.forEach((link, index) => {
      const failure = failures[index];
      if (failure === null) {
        outcome.done.push(link);
      } else {
        outcome.failed.push({ link, ...(failure ?? { reason: t.common.failed, mayBeSaved: true }) });
      }
    });
    progress(at + batch.length);
  }
  return outcome;
}

const explain = (/** @type {unknown} */ error) =>
  error instanceof Problem
    ? { reason: error.message, mayBeSaved: error.mayBeSaved }
    : { reason: t.common.offline, mayBeSaved: true };

/**
 * Updates or deletes links through the bulk endpoint.
 *
 * @param {Link[]} links
 * @param {(link: Link) => object} rowOf returns the fields to change, or how to delete the link
 * @param {Progress} progress
 */
export const changeLinks = (links, rowOf, progress) =>
  inBatches(
    links,
    BATCH_SIZE,
    async (batch) => {
      const rows = batch.map((link) => ({ shortCode: link.shortCode, domain: link.domain, ...rowOf(link) }));
      const results = await sendChanges(rows);
      return results.map(({ status, problem }) => (status < 300 ? null : explain(new Problem(status, problem ?? {}))));
    },
    progress,
  );

/** Restores links from the trash. */
export const restoreLinks = (/** @type {Link[]} */ links, /** @type {Progress} */ progress) =>
  sendEach(links, 'POST', '/restore', progress);

/**
 * @param {Link[]} links
 * @param {(link: Link) => Promise<unknown>} request
 * @param {Progress} progress
 */
export const requestEach = (links, request, progress) =>
  inBatches(
    links,
    SENT_AT_ONCE,
    (batch) => Promise.all(batch.map((link) => request(link).then(() => null, explain))),
    progress,
  );

/**
 * @param {Link[]} links
 * @param {'POST' | 'DELETE'} method
 * @param {'/restore' | '/broken/dismissal'} action the path below the link
 * @param {Progress} progress
 */
export const sendEach = (links, method, action, progress) =>
  requestEach(
    links,
    (link) => callJson(method, path(`links/{shortCode}${action}`, link.shortCode), { query: { domain: link.domain } }),
    progress,
  );
