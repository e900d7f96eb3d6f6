// The client for the public API at /-/api/v1. The browser sends the session cookie with each request.

import { BASE_PATH } from '../base-path.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';

const ROOT = `${BASE_PATH}/-/api/v1/`;

/** Sends a parameter with an empty value. An empty string omits the parameter instead. */
export const EMPTY = { toString: () => '' };

/** @typedef {Record<string, Api.QueryValue>} Parameters */

/**
 * @template M, T the method and the path
 * @typedef {object} Call
 * @property {Api.Query<M, T>} [query] parameters without a value are omitted
 * @property {Api.Body<M, T> | Blob | string} [body] sent as JSON, unless it is a Blob or a string
 * @property {Record<string, string>} [headers]
 * @property {AbortSignal} [signal]
 * @property {boolean} [hidesWarnings] whether the caller shows the warnings itself, or has done so
 */

/** @typedef {NonNullable<Api.Problem['errors']>[number]} FieldError */

/** Problem types whose text also explains the field that they mention. */
const CONFLICTS = ['code-taken', 'external-id-taken', 'domain-exists', 'tag-taken'];

/**
 * Returns the translation of a field's error, if there is one.
 *
 * @param {FieldError} error
 * @param {string} type
 * @param {string} where the path of the request
 */
function translate({ field, code = '', value = '' }, type, where) {
  const { types, codes, fields } = t.problems;
  // A nested field has a path such as rules[0].conditions[1].value.
  const name = field.replace(/^.*\.|\[\d+\]/g, '');
  return (
    codes[code]?.(value) ??
    (CONFLICTS.includes(type) ? types[type] : undefined) ??
    fields[`${where.split('/')[0]}.${name}`] ??
    fields[name]
  );
}

/** Turns the API's reason for rejecting a field into a sentence. */
function sentence(/** @type {string} */ reason) {
  const text = reason.replace(/^is not allowed: /, '').replace(/^(is|has|contains|does) /, 'this $1 ');
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** An API error (RFC 9457) or a network error. */
export class Problem extends Error {
  /**
   * @param {number} status 0 if the server could not be reached
   * @param {Partial<Api.Problem>} body
   * @param {number} [retryAfter] seconds
   * @param {string} [where] the path of the request, which tells apart fields with the same name
   */
  constructor(status, body, retryAfter = 0, where = '') {
    const type = (body.type ?? '').replace(/^.*:/, '');
    const original = body.detail || body.title || '';
    const given = body.errors ?? [];
    const errors = Object.fromEntries(
      given.map((error) => [error.field, translate(error, type, where) ?? sentence(error.reason)]),
    );
    // The errors of fields are more specific than the type.
    const translated =
      given.length === 0
        ? t.problems.types[type]
        : given.some((error) => translate(error, type, where)) && [...new Set(Object.values(errors))].join(' ');
    super(status ? translated || original || `HTTP ${status}` : t.common.offline);
    this.status = status;
    /** The suffix of the problem type URI, such as code-taken. */
    this.type = type;
    /** Validation errors by field name, in the user's language. */
    this.errors = errors;
    /** The server's own message, in English. */
    this.original = original;
    this.retryAfter = retryAfter;
    /** How a failed import has read its columns. */
    this.reading = body.reading;
  }

  get isOffline() {
    return this.status === 0;
  }

  /** Whether the change may have been saved despite this error, because the server says so or its response was lost. */
  get mayBeSaved() {
    const isFromGateway = !this.type && (this.status === 502 || this.status === 504);
    return this.type === 'outcome-unknown' || this.isOffline || isFromGateway;
  }
}

/**
 * @typedef {object} SessionGuard
 * @property {() => Promise<void> | undefined} waitForSignIn returns a promise while the user has to sign in again
 * @property {(isChange: boolean) => boolean} interrupt handles a 401, and returns whether to repeat the request
 * @property {() => Promise<boolean>} isDemoted reloads the permissions after a 403, and returns whether some were lost
 */

/** @type {SessionGuard} */
let guard = { waitForSignIn: () => undefined, interrupt: () => false, isDemoted: async () => false };

export function useSessionGuard(/** @type {SessionGuard} */ given) {
  guard = given;
}

/** The routes that work without a session. */
const SESSIONLESS = /^(session|shared-stats)(\/|$)/;

/**
 * Fills the placeholders of a route with URL-encoded values, as in path('links/{shortCode}', code).
 *
 * @template {Api.Route} R
 * @param {R} route
 * @param {Api.PathValues<R>} values
 */
export function path(route, ...values) {
  let next = 0;
  return /** @type {Api.Path<R>} */ (route.replace(/{\w+}/g, () => encodeURIComponent(String(values[next++]))));
}

/**
 * Returns the URL of an API endpoint, for use in links and images.
 *
 * @type {<T extends Api.Target<'GET'>>(where: T, query?: Api.Query<'GET', T>) => string}
 */
export const url = urlOf;

function urlOf(/** @type {string} */ where, /** @type {object} */ query = {}) {
  const entries = query instanceof URLSearchParams ? [...query] : Object.entries(query);
  const given = entries.filter(([, value]) => value !== null && value !== undefined && value !== '');
  const text = new URLSearchParams(given.map(([key, value]) => [key, String(value)])).toString();
  return ROOT + where + (text && '?') + text;
}

/**
 * Sends a request to the API. If the session has ended, it waits until the same user has signed in again, and is then
 * repeated, unless it has started a job. A form therefore needs no code for that case.
 *
 * @template {Api.Method} M
 * @template {Api.Target<M>} T
 * @param {M} method
 * @param {T} where
 * @param {Call<M, T>} [options]
 * @returns {Promise<Response>} a successful response
 * @throws {Problem}
 */
export async function call(method, where, options = {}) {
  const { query, body, headers = {}, signal, hidesWarnings = false } = options;
  const needsSession = !SESSIONLESS.test(where);
  const signingIn = needsSession && guard.waitForSignIn();
  if (signingIn) {
    await signingIn;
  }
  const isRaw = body instanceof Blob || typeof body === 'string';
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  /** @type {Response} */
  let response;
  try {
    response = await fetch(urlOf(where, query), {
      method,
      signal: signal ?? null,
      headers: body === undefined || isRaw ? headers : { 'Content-Type': type, ...headers },
      body: body === undefined ? null : isRaw ? /** @type {BodyInit} */ (body) : JSON.stringify(body),
    });
  } catch (error) {
    if (signal?.aborted) {
      throw error;
    }
    throw new Problem(0, {});
  }
  if (response.ok) {
    showWarnings(hidesWarnings ? [] : warningsOf(response));
    return response;
  }
  const isSignedOut = response.status === 401 && needsSession;
  // The Location header names a job that has begun, such as an import. Repeating the request would save its rows again.
  const hasBegun = isSignedOut && response.headers.has('Location');
  const problem = new Problem(
    response.status,
    { ...(await response.json().catch(() => ({}))), ...(hasBegun && { type: 'not-finished' }) },
    Number(response.headers.get('Retry-After') ?? 0),
    where,
  );
  if (isSignedOut && guard.interrupt(method !== 'GET' && !hasBegun) && !hasBegun) {
    return call(method, where, options);
  }
  if (problem.type === 'forbidden' && needsSession && (await guard.isDemoted())) {
    problem.message = t.common.demoted;
  }
  throw problem;
}

/** @typedef {NonNullable<Api.RowResult['warnings']>[number]} Warning */

/** Returns the side effects that the server reports for a successful request. */
export const warningsOf = (/** @type {Response} */ { headers }) =>
  [...(headers.get('Goto-Warning') ?? '').matchAll(/([a-z-]+)="([^"]*)"/g)].map(([, code = '', message = '']) => ({
    code,
    message,
  }));

export const warningText = (/** @type {Warning} */ { code, message }) => t.common.warnings[code] ?? message;

function showWarnings(/** @type {Warning[]} */ warnings) {
  if (warnings.length > 0) {
    toast(warnings.map(warningText).join(' '));
  }
}

/**
 * Sends a request and returns the JSON response, or null for 204.
 *
 * @template {Api.Method} M
 * @template {Api.Target<M>} T
 * @param {M} method
 * @param {T} where
 * @param {Call<M, T>} [more]
 * @returns {Promise<Api.Result<M, T>>}
 * @throws {Problem}
 */
export async function callJson(method, where, more) {
  const response = await call(method, where, more);
  const result = response.status === 204 ? null : await response.json();
  return result;
}

/**
 * @template {Api.Target<'GET'>} T
 * @param {T} where
 * @param {Api.Query<'GET', T>} [query]
 * @param {AbortSignal} [signal]
 * @throws {Problem}
 */
export function get(where, query, signal) {
  return callJson('GET', where, { ...(query && { query }), ...(signal && { signal }) });
}

/**
 * Changes several links in one request, and returns the result of each row in the same order.
 *
 * @param {object[]} rows
 * @param {Api.Query<'POST', 'changes'>} [query]
 * @returns {Promise<Api.RowResult[]>}
 * @throws {Problem}
 */
export async function sendChanges(rows, query = {}) {
  const response = await call('POST', 'changes', {
    query,
    body: rows.map((row) => `${JSON.stringify(row)}\n`).join(''),
    headers: { 'Content-Type': 'application/x-ndjson', Prefer: 'wait=30' },
  });
  const text = await response.text();
  return text
    .split('\n')
    .filter((line) => line)
    .map((line) => JSON.parse(line));
}
