// Detects the user's time zone. Some browsers do not report its name, and the server may not recognize the name.

import { get, Problem } from './client.js';

/** Returns the browser's current offset as a zone, such as UTC+05:30. */
function offsetZone() {
  const minutes = -Math.round(new Date().getTimezoneOffset());
  const digits = [Math.trunc(Math.abs(minutes) / 60), Math.abs(minutes) % 60].map((part) =>
    String(part).padStart(2, '0'),
  );
  return minutes ? `UTC${minutes > 0 ? '+' : '-'}${digits.join(':')}` : 'UTC';
}

const { timeZone } = Intl.DateTimeFormat().resolvedOptions();

/** The time zone: an IANA name such as Europe/Berlin, or else a UTC offset. */
export let zone = timeZone && timeZone !== 'Etc/Unknown' ? timeZone : offsetZone();

/**
 * Makes a request with the user's time zone. If the server rejects the zone name, the request is retried with the UTC
 * offset, and all later requests use the offset too.
 *
 * @template T
 * @param {(zone: string) => Promise<T>} send
 */
export async function inZone(send) {
  try {
    return await send(zone);
  } catch (error) {
    if (!(error instanceof Problem && 'zone' in error.errors)) {
      throw error;
    }
    zone = offsetZone();
    return send(zone);
  }
}

/**
 * Calls the API with the user's time zone.
 *
 * @template {'links' | 'stats' | 'stats/destinations' | 'clicks'} T
 * @param {T} where
 * @param {Api.Query<'GET', T>} query
 * @param {AbortSignal} [signal]
 */
export const getInZone = (where, query, signal) =>
  inZone((name) =>
    get(
      where,
      query instanceof URLSearchParams ? new URLSearchParams([...query, ['zone', name]]) : { ...query, zone: name },
      signal,
    ),
  );
