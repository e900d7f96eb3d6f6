// The link that the license of DB-IP Lite requires beside its results.

import { html, nothing } from '../lib/lit-html.js';
import { lazyRemote } from '../api/lazy-remote.js';
import { hasFeature, refreshFeatures } from '../api/session.js';

const refreshOnce = lazyRemote(refreshFeatures);

function isNeeded() {
  if (!hasFeature('geoipDatabase')) {
    // The results can come from a database that the server has loaded after this page.
    refreshOnce(undefined);
  }
  return hasFeature('geoipAttribution');
}

/** @param {Api.Statistics} [statistics] shared statistics have no session, so they say whether the link is needed */
export const geoipAttribution = (statistics) =>
  (statistics?.subject?.geoipAttribution ?? isNeeded())
    ? html`<p class="hint attribution"><a href="https://db-ip.com" target="_blank" rel="noreferrer" lang="en">IP Geolocation by DB-IP</a></p>`
    : nothing;
