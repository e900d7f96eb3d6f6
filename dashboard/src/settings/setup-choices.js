// Turns the features that an operator has chosen into the settings that this server needs for them.

/**
 * @typedef {'domain' | 'backups' | 'countries' | 'cities' | 'titles'} Feature
 * @typedef {'compose' | 'service' | 'command'} Installation
 *
 * @typedef {object} Choices
 * @property {Feature[]} features
 * @property {Installation} installation
 * @property {string} domain in ASCII, without a port
 * @property {string} [port] the one that was typed after the domain, if any
 * @property {string} email
 * @property {boolean} hasProxy
 * @property {string} proxyAddress
 * @property {'bucket' | 'disk'} storage
 * @property {string} bucket a name, optionally with s3:// and a prefix
 * @property {string} endpoint
 * @property {string} region
 * @property {string} directory on the host
 *
 * @typedef {Pick<Api.Server, 'baseUrl' | 'settings' | 'health'> & {hasCityDatabase: boolean, page: URL}} Server
 *   page: where the browser has found the dashboard
 * @typedef {Record<string, string | null>} Wanted the values of settings by their names. Null removes a setting.
 */

/** The only directory outside its data that the service can write to. */
export const SERVICE_BACKUPS = '/var/lib/goto-copies';

export const CONTAINER_REPLICA = '/replica';

/** Returns the replica's own subdirectory, because the server refuses a directory that has other files. */
export const replicaIn = (/** @type {string} */ directory) =>
  `${directory.replace(/(\/goto-replica)?\/*$/, '')}/goto-replica`;

/** Ends a path with one slash, and resolves its dots and repeated slashes. */
const normalized = (/** @type {string} */ path) =>
  new URL(`file:///${path.split(/[/\\]/).filter(Boolean).map(encodeURIComponent).join('/')}/`).pathname;

/**
 * Returns why the server would refuse a directory for its replica, if it would. A container has paths of its own.
 *
 * @param {Pick<Api.Server, 'dataDirectory'>} server
 * @param {Pick<Choices, 'directory' | 'installation'>} choices
 */
export function directoryFault({ dataDirectory }, { directory, installation }) {
  if (!/^(\/|[a-z]:[/\\])/i.test(directory)) {
    return 'directory';
  }
  const isInside = dataDirectory && normalized(replicaIn(directory)).startsWith(normalized(dataDirectory));
  return isInside && installation === 'command' ? 'insideData' : null;
}

/** A container sees a proxy on its own machine under an address of its network, which therefore gets a fixed range. */
export const COMPOSE_SUBNET = '10.213.0.0/24';

/** Returns a setting if it is set, even to its default. */
export const given = (/** @type {Pick<Server, 'settings'>} */ { settings }, /** @type {string} */ name) =>
  settings.find((setting) => setting.name === name && setting.origins);

/** Returns the value of a setting, or an empty string if it has its default. */
export function valueOf(/** @type {Pick<Server, 'settings'>} */ server, /** @type {string} */ name) {
  const setting = given(server, name);
  return setting && !setting.isDefault ? setting.value : '';
}

/** @returns {Installation} a guess from the data directory */
export function guessInstallation(/** @type {Pick<Server, 'settings'>} */ server) {
  const directory = valueOf(server, 'file');
  return directory === '/data' ? 'compose' : directory.startsWith('/var/lib/goto') ? 'service' : 'command';
}

const hasPort = (/** @type {string} */ addresses, /** @type {string} */ port) =>
  addresses.split(',').some((address) => address.endsWith(`:${port}`));

export function seemsProxied(/** @type {Server} */ server) {
  const { page } = server;
  const http = valueOf(server, 'http');
  if (
    valueOf(server, 'trust-proxy') ||
    http.startsWith('unix:') ||
    server.health.some(({ what }) => what === 'proxy')
  ) {
    return true;
  }
  // Docker can publish port 3000 as port 80 without a proxy.
  const isForwarded = !page.port && !hasPort(http, '80') && guessInstallation(server) !== 'compose';
  return (
    !valueOf(server, 'https') && (isForwarded || page.protocol === 'https:' || server.baseUrl.startsWith('https:'))
  );
}

/** No certificate authority issues a certificate for an IP address, a single label such as go, or a private name. */
const canHaveCertificate = (/** @type {string} */ domain) =>
  /^[^[]*\.(?!(\d+|arpa|corp|home|internal|intranet|lan|local|localdomain|localhost)$)[^.]+$/.test(domain);

/**
 * Returns how the server gets the requests for its new domain.
 *
 * @param {Server} server
 * @param {Choices} choices
 * @returns {'ownCertificate' | 'proxy' | 'acme' | 'plain'}
 */
export const accessOf = (server, { domain, hasProxy }) =>
  valueOf(server, 'https') ? 'ownCertificate' : hasProxy ? 'proxy' : canHaveCertificate(domain) ? 'acme' : 'plain';

/** Without -trust-proxy, every visitor would have the proxy's IP address and location. */
export const needsProxyAddress = (/** @type {Server} */ server, /** @type {Choices} */ { features, hasProxy }) =>
  hasProxy &&
  !valueOf(server, 'trust-proxy') &&
  features.some((feature) => ['domain', 'countries', 'cities'].includes(feature));

export const usesComposeSubnet = (/** @type {Server} */ server, /** @type {Choices} */ choices) =>
  needsProxyAddress(server, choices) &&
  choices.installation === 'compose' &&
  /^(127\..*|::1|localhost)?$/.test(choices.proxyAddress);

/** Returns the port on which visitors find the server. @param {Server} server @param {Choices} choices */
export function publicPort(server, choices) {
  const { port = '', installation } = choices;
  switch (accessOf(server, choices)) {
    case 'acme':
      // A pasted URL can have the port that stays in use for plain HTTP.
      return port && !hasPort(`${given(server, 'http')?.value ?? ':3000'},:80`, port) ? port : '443';
    case 'plain':
      return port || '80';
    case 'proxy':
      return port;
    default: {
      // Docker can publish the port as another one.
      const listening = installation === 'compose' ? '' : /:(\d+)(,|$)/.exec(valueOf(server, 'https'))?.[1];
      return port || (server.page.protocol === 'https:' ? server.page.port : listening) || '443';
    }
  }
}

/** @param {Server} server @param {Choices} choices */
export function newBaseUrl(server, choices) {
  const access = accessOf(server, choices);
  const isSecure =
    access === 'ownCertificate' ||
    canHaveCertificate(choices.domain) ||
    (access === 'proxy' && server.page.protocol === 'https:');
  const { origin } = new URL(`${isSecure ? 'https' : 'http'}://${choices.domain}:${publicPort(server, choices)}`);
  return origin + new URL(server.baseUrl).pathname.replace(/\/$/, '');
}

/** @param {Server} server @param {Choices} choices @returns {Wanted} */
function domainSettings(server, choices) {
  const host = newBaseUrl(server, choices);
  const access = accessOf(server, choices);
  const port = publicPort(server, choices);
  const httpPort = access === 'plain' ? port : '80';
  // A container's health check and commands use port 3000.
  const current = given(server, 'http')?.value ?? (choices.installation === 'compose' ? ':3000' : '');
  const onLoopback = new RegExp(String.raw`(?<=^|,)(127[.\d]+|localhost|\[::1\]):${httpPort}(?=,|$)`);
  const http = current.replace(onLoopback, `:${httpPort}`);
  const isOpen = hasPort(http, httpPort) || (httpPort === '80' && !!valueOf(server, 'https-redirect'));
  switch (access) {
    case 'acme':
      return {
        host,
        https: `:${port}`,
        acme: choices.email || 'EMAIL',
        ...(http && { http }),
        ...(http && !isOpen && !valueOf(server, 'acme-http') && { 'https-redirect': ':80' }),
      };
    case 'plain':
      return isOpen ? { host, ...(http && { http }) } : { host, http: `${http && `${http},`}:${port}` };
    default:
      return { host };
  }
}

/** @param {Server} _ @param {Choices} choices @returns {Wanted} */
function replicaSettings(_, { installation, storage, bucket, endpoint, directory }) {
  const places = { compose: CONTAINER_REPLICA, service: `${SERVICE_BACKUPS}/replica`, command: replicaIn(directory) };
  const path = bucket.replace(/^s3:\/\/|\/+$/g, '') || 'BUCKET';
  const url = `s3://${path}${path.includes('/') ? '' : '/goto'}`;
  const service = /^[\w.:-]+\/?$/.test(endpoint) ? `https://${endpoint}` : endpoint;
  return {
    ...(storage === 'disk' ? { replica: places[installation] } : { replica: url, 'replica-endpoint': service || null }),
    'accept-loss': null,
  };
}

/** A later feature overrides an earlier one. @type {Record<Feature, (server: Server, choices: Choices) => Wanted>} */
const SETTINGS = {
  domain: domainSettings,
  backups: replicaSettings,
  countries: () => ({ 'geoip-url': 'dbip-country' }),
  cities: ({ hasCityDatabase }) => ({
    ...(!hasCityDatabase && { geoip: null, 'geoip-url': 'dbip-city' }),
    'geoip-cities': 'on',
  }),
  titles: () => ({ outbound: 'on', 'fetch-titles': null, 'check-links': null }),
};

export const FEATURES = /** @type {Feature[]} */ (Object.keys(SETTINGS));

/** @param {Server} server @param {Choices} choices @returns {Wanted} */
export const wantedSettings = (server, choices) =>
  Object.assign(
    {},
    ...FEATURES.filter((each) => choices.features.includes(each)).map((each) => SETTINGS[each](server, choices)),
    needsProxyAddress(server, choices) && {
      'trust-proxy': usesComposeSubnet(server, choices) ? COMPOSE_SUBNET : choices.proxyAddress || 'PROXY_ADDRESS',
    },
  );
