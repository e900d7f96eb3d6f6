// The live click total, which the server sends as server-sent events. The stream is closed while the tab is hidden.

import { url } from '../api/client.js';
import { currentUser, isInCluster } from '../api/session.js';

/** @typedef {{total: number, bots: number, estimate?: string}} Total */

/**
 * Returns the number of clicks by people, bots or both.
 *
 * @param {Total} total
 * @param {string | null} audience the value of the API's bots parameter
 */
export const countOf = ({ total, bots }, audience) =>
  audience === 'include' ? total : audience === 'only' ? bots : total - bots;

/** The delay before reconnecting after an error response such as 503, which EventSource does not retry by itself. */
const RETRY_MILLIS = 30_000;
const MAX_RETRY_MILLIS = 600_000;

/** How long a stream may be interrupted before it counts as unavailable. The server ends each one after ten minutes. */
const GRACE_MILLIS = 3_000;

let graceTimer = 0;

/** @type {EventSource | null} */
let source = null;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let retry;

/** @type {(() => void) | null} */
let open = null;

/**
 * Subscribes to the click total of a selection, replacing any previous subscription.
 *
 * @param {import('./query.js').Choice} choice must not be unmatched visits, for which the server has no total
 * @param {(total: Total | null) => void} listener receives null while the stream is unavailable
 */
export function follow({ code, domain, tag }, listener) {
  unfollow();
  let delay = RETRY_MILLIS;
  open = () => {
    source = new EventSource(url('stats/live', { code, domain, tag }));
    source.onopen = () => (delay = RETRY_MILLIS);
    source.onmessage = ({ data }) => {
      endGrace();
      listener(JSON.parse(data));
    };
    source.onerror = () => {
      if (source?.readyState === EventSource.CLOSED) {
        listener(null);
        retry = setTimeout(resume, delay);
        // A cluster always refuses some selections, and EventSource does not reveal the status.
        delay = isInCluster() ? Math.min(2 * delay, MAX_RETRY_MILLIS) : delay;
      } else {
        graceTimer ||= window.setTimeout(() => listener(null), GRACE_MILLIS);
      }
    };
  };
  resume();
}

export function unfollow() {
  pause();
  open = null;
}

function endGrace() {
  clearTimeout(graceTimer);
  graceTimer = 0;
}

function pause() {
  endGrace();
  clearTimeout(retry);
  source?.close();
  source = null;
}

function resume() {
  pause();
  if (document.visibilityState === 'visible' && currentUser()) {
    open?.();
  }
}

document.addEventListener('visibilitychange', resume);
