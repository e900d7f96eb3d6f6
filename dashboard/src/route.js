// Hash-based routing: #/NAME?PARAMETERS. The fragment never reaches the server, and every view can be bookmarked and
// shared.

/**
 * @typedef {object} Route
 * @property {string} name the view, such as links, link or statistics
 * @property {URLSearchParams} query the view's parameters
 */

/** @type {Set<(route: Route) => void>} */
const listeners = new Set();

/** @returns {Route} */
export function route() {
  const [path, query = ''] = location.hash.replace(/^#\/?/, '').split(/\?(.*)/s);
  return { name: path || 'links', query: new URLSearchParams(query) };
}

/** Returns the parameter for the selected domain. "domain" is taken where it names one link's domain or a form's. */
export const selector = (/** @type {Route} */ { name, query }) =>
  name === 'settings' || (name !== 'links' && query.has('code')) ? 'in' : 'domain';

/** Returns the domain that is selected in the header, or an empty string for all domains. */
export function selectedDomain() {
  const now = route();
  return now.query.get(selector(now)) ?? '';
}

/**
 * Returns the URL of a view. Parameters without a value are omitted.
 *
 * @param {string} name
 * @param {URLSearchParams | Record<string, string | number | boolean | null | undefined>} [parameters]
 * @param {string} [domain] the selected domain, unless the parameters select one
 */
export function link(name, parameters = {}, domain = selectedDomain()) {
  const query = new URLSearchParams();
  const entries = parameters instanceof URLSearchParams ? [...parameters] : Object.entries(parameters);
  for (const [key, value] of entries) {
    if (value !== null && value !== undefined && value !== '' && value !== false) {
      query.append(key, String(value));
    }
  }
  query.delete('in');
  const key = selector({ name, query });
  if (domain && !query.has(key)) {
    query.set(key, domain);
  }
  const text = query.toString();
  return `#/${name === 'links' && !text ? '' : name}${text && '?'}${text}`;
}

/**
 * Navigates to a view.
 * @param {string} to a URL from {@link link}
 * @param {{replace?: boolean}} [how] replace: does not add a history entry, for example while the user is typing
 */
export function go(to, { replace = false } = {}) {
  if (to === (location.hash || '#/')) {
    return;
  }
  history[replace ? 'replaceState' : 'pushState'](null, '', to);
  announce();
}

/**
 * Changes URL parameters of the current view. A value of null removes the parameter.
 * @param {Record<string, string | null>} changes
 * @param {{replace?: boolean}} [how]
 */
export function change(changes, how) {
  const { name, query } = route();
  for (const [key, value] of Object.entries(changes)) {
    if (value) {
      query.set(key, value);
    } else {
      query.delete(key);
    }
  }
  go(link(name, query), how);
}

/**
 * Calls a listener now and whenever the route changes.
 *
 * @param {(route: Route) => void} listener
 */
export function onRouteChange(listener) {
  listeners.add(listener);
  listener(route());
}

function announce() {
  const now = route();
  listeners.forEach((listener) => listener(now));
}

addEventListener('popstate', announce);
