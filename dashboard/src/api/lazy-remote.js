// Data that is loaded when a view first renders it.

import { Remote } from './remote.js';

/**
 * Returns a function that provides the data for an input, and loads it again whenever the key changes. The previous
 * value stays visible meanwhile, unless the subject has changed too.
 *
 * @template I, T
 * @param {(input: I) => Promise<T>} fetcher
 * @returns {(input: I, how?: {key?: unknown, subject?: unknown}) => Remote<T>}
 */
export function lazyRemote(fetcher) {
  /** @type {{key: unknown, subject: unknown, remote: Remote<T>} | undefined} */
  let last;
  return (input, { key = input, subject = key } = {}) => {
    if (!last || last.key !== key || last.subject !== subject) {
      const remote = new Remote(() => fetcher(input));
      remote.value = last && last.subject === subject ? last.remote.value : null;
      last = { key, subject, remote };
      void remote.load();
    }
    return last.remote;
  };
}
