// Says which of the optional features are on.

import { hasFeature, isInCluster } from '../api/session.js';
import { t } from '../texts.js';
import { isLoopback } from '../urls/parse.js';
import { valueOf } from './setup-choices.js';

/**
 * @typedef {import('./setup-choices.js').Feature} Feature
 * @typedef {keyof typeof t.settings.features.states} State
 */

/** The browser remembers that the operator backs up in a way that the server cannot see. */
const DISMISSED = 'goto-backup-advice';

const texts = t.settings.features;

export function dismissBackupAdvice(/** @type {boolean} */ isDismissed) {
  localStorage.setItem(DISMISSED, isDismissed ? 'dismissed' : 'shown');
}

/** @type {Record<Feature, (server: Api.Server) => State>} */
const STATES = {
  domain({ baseUrl, health }) {
    const { protocol, hostname } = new URL(baseUrl);
    return protocol !== 'https:' || isLoopback(hostname) ? 'off' : checked(health, ['certificates']);
  },
  backups({ automaticBackups = [], health }) {
    if (automaticBackups.length > 0) {
      const state = checked(health, automaticBackups);
      const isExposed = automaticBackups.length === 1 && health.some(({ what }) => what === 'replica-disk');
      return state === 'on' && isExposed ? 'sameDisk' : state;
    }
    return isInCluster() || localStorage.getItem(DISMISSED) === 'dismissed' ? 'external' : 'off';
  },
  countries: (server) =>
    hasFeature('geoipDatabase') || valueOf(server, 'country-header')
      ? 'on'
      : hasFeature('countries')
        ? 'waiting'
        : 'off',
  cities(server) {
    const url = valueOf(server, 'geoip-url');
    const isExpected = url === 'dbip-city' || (url && url !== 'dbip-country' && !hasFeature('geoipDatabase'));
    return !valueOf(server, 'geoip-cities') ? 'off' : hasFeature('cities') ? 'on' : isExpected ? 'waiting' : 'off';
  },
  titles: () =>
    hasFeature('siteIcons') !== hasFeature('linkChecks') ? 'partly' : hasFeature('siteIcons') ? 'on' : 'off',
};

/** @param {Api.Server['health']} health @param {string[]} checks @returns {State} */
const checked = (health, checks) =>
  health.some(({ what, state }) => checks.includes(what) && state !== 'ok') ? 'attention' : 'on';

/** Returns the server's message if the database of a feature cannot be downloaded. */
export const downloadFailure = (/** @type {Api.Server} */ server, /** @type {Feature} */ feature) =>
  (feature === 'countries' || feature === 'cities') && STATES[feature](server) !== 'off'
    ? server.health.find(({ what }) => what === 'geoip')?.words
    : undefined;

export const stateOf = (/** @type {Api.Server} */ server, /** @type {Feature} */ feature) =>
  downloadFailure(server, feature) ? 'attention' : STATES[feature](server);

/** A server whose backups or standby are failing is still offered a replica. */
export function canTurnOn(/** @type {Api.Server} */ server, /** @type {Feature} */ feature) {
  const state = stateOf(server, feature);
  const lacksReplica = feature === 'backups' && !isInCluster() && !valueOf(server, 'replica');
  return ['off', 'partly', 'sameDisk'].includes(state) || (state === 'attention' && lacksReplica);
}

/** Says what a feature that is off would do, and which requests Goto would make for it. */
export function offerOf(/** @type {Api.Server} */ server, /** @type {Feature} */ feature) {
  if (stateOf(server, feature) === 'sameDisk') {
    return texts.sameDisk;
  }
  if (feature === 'cities' && hasFeature('cities')) {
    return texts.citiesInDatabase;
  }
  if (feature === 'titles' && stateOf(server, feature) === 'partly') {
    return hasFeature('siteIcons') ? texts.onlyTitles : texts.onlyChecks;
  }
  return feature === 'cities' && hasFeature('geoipDatabase') ? texts.otherDatabase : texts.offers[feature];
}
