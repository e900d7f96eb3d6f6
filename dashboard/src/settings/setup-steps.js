// Writes the steps that apply settings under Docker Compose, in the systemd service or on the command line.

import {
  accessOf,
  COMPOSE_SUBNET,
  CONTAINER_REPLICA,
  given,
  publicPort,
  replicaIn,
  SERVICE_BACKUPS,
  usesComposeSubnet,
  wantedSettings,
} from './setup-choices.js';

/**
 * @typedef {import('./setup-choices.js').Choices} Choices
 * @typedef {import('./setup-choices.js').Installation} Installation
 * @typedef {import('./setup-choices.js').Server} Server
 *
 * @typedef {object} Step
 * @property {'mount' | 'create' | 'add' | 'change' | 'remove' | 'overwrite' | 'editUnit' | 'run' | 'runAsRoot'} action
 * @property {string} [place] a file or a part of it, or one of the two places that have no name
 * @property {string[]} lines
 *
 * @typedef {{place: string, line: (name: string, value: string) => string}} Syntax
 */

export const COMMAND = 'command';
export const VARIABLES = 'variables';

const CREDENTIALS = '/etc/goto/aws-credentials';

/** Quotes a word for the shell if it needs that. */
export const quoted = (/** @type {string} */ text) =>
  /^[\w~./:+@%,•…-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

const variableOf = (/** @type {string} */ name) => `GOTO_${name.toUpperCase().replaceAll('-', '_')}`;

const inCompose = (/** @type {string} */ key) => `compose.yaml › services › goto › ${key}`;

/** Compose would read a single dollar sign as a variable. */
const yaml = (/** @type {string} */ text) => JSON.stringify(text).split('$').join('$$');

/** The indentation of the entries in compose.yaml. */
const INDENT = ' '.repeat(6);

/** How each installation sets an environment variable. @type {Record<Installation, Syntax>} */
const ENVIRONMENTS = {
  compose: { place: inCompose('environment'), line: (name, value) => `${INDENT}${name}: ${yaml(value)}` },
  service: { place: '/etc/goto/environment', line: (name, value) => `${name}=${quoted(value)}` },
  command: { place: VARIABLES, line: (name, value) => `export ${name}=${quoted(value)}` },
};

/** @type {Syntax} */
const FLAGS = { place: COMMAND, line: (name, value) => (value === 'on' ? `-${name}` : `-${name} ${quoted(value)}`) };

/** @returns {Syntax} */
function variablesOf(/** @type {Installation} */ installation) {
  const { place, line } = ENVIRONMENTS[installation];
  return { place, line: (name, value) => line(variableOf(name), value) };
}

const syntaxOfNew = (/** @type {Installation} */ installation) =>
  installation === 'command' ? FLAGS : variablesOf(installation);

/** Returns a setting as it would be added to an installation. */
export const settingLine = (
  /** @type {Installation} */ installation,
  /** @type {string} */ name,
  /** @type {string} */ value,
) => syntaxOfNew(installation).line(name, value).trim();

/** Returns the syntax of the flag, variable or line of a file that has set a setting. @returns {Syntax} */
function syntaxOf(/** @type {Installation} */ installation, /** @type {string} */ origin) {
  if (origin.startsWith('-')) {
    return FLAGS;
  }
  return /^GOTO_\w+$/.test(origin)
    ? variablesOf(installation)
    : { place: origin, line: (name, value) => `${name}=${value}` };
}

/**
 * Returns the steps for one setting. A setting is changed where it is set, because that source may take precedence.
 *
 * @param {Server} server
 * @param {Installation} installation
 * @param {[string, string | null]} wanted
 * @returns {Step[]}
 */
function settingSteps(server, installation, [name, value]) {
  /** @type {(action: Step['action'], syntax: Syntax, text: string) => Step} */
  const step = (action, { place, line }, text) => ({ action, place, lines: [line(name, text)] });
  const isFromFile = (/** @type {string} */ origin) => origin === `${variableOf(name)}_FILE`;
  /** @type {(origin: string, text: string) => Step} */
  const removal = (origin, text) =>
    isFromFile(origin)
      ? { action: 'remove', place: ENVIRONMENTS[installation].place, lines: [origin] }
      : step('remove', syntaxOf(installation, origin), text);
  const { origins: [first, ...overridden] = [], value: current = '', isDefault = true } = given(server, name) ?? {};
  if (value === null) {
    return first && !isDefault ? [removal(first, current), ...overridden.map((each) => removal(each, '…'))] : [];
  }
  const addition = step('add', syntaxOfNew(installation), value);
  if (!first) {
    return [addition];
  }
  if (current === value || (value === 'on' && !isDefault)) {
    return [];
  }
  return isFromFile(first)
    ? [removal(first, current), addition]
    : [step('change', syntaxOf(installation, first), value)];
}

/** @param {Choices} choices @returns {Step[]} */
function bucketSteps({ installation, region }) {
  const { place, line } = ENVIRONMENTS[installation];
  const regionLines = region ? [line('AWS_REGION', region)] : [];
  if (installation !== 'service') {
    const lines = [line('AWS_ACCESS_KEY_ID', 'KEY'), line('AWS_SECRET_ACCESS_KEY', 'SECRET'), ...regionLines];
    return [{ action: 'add', place, lines }];
  }
  // Every user can read the service's environment file.
  return [
    { action: 'add', place, lines: regionLines },
    {
      action: 'create',
      place: CREDENTIALS,
      lines: ['[default]', 'aws_access_key_id = KEY', 'aws_secret_access_key = SECRET'],
    },
    {
      action: 'editUnit',
      place: 'systemctl edit goto',
      lines: [
        '[Service]',
        `LoadCredential=aws:${CREDENTIALS}`,
        'Environment=AWS_SHARED_CREDENTIALS_FILE=/run/credentials/goto.service/aws',
      ],
    },
    { action: 'runAsRoot', lines: [`chmod 600 ${CREDENTIALS}`] },
  ];
}

/** @param {Choices} choices @returns {Step[]} */
function diskSteps({ installation, directory }) {
  switch (installation) {
    case 'compose':
      return [
        {
          action: 'add',
          place: inCompose('volumes'),
          lines: [`${INDENT}- ${yaml(`${replicaIn(directory)}:${CONTAINER_REPLICA}`)}`],
        },
        { action: 'runAsRoot', lines: [`install -d -o 10001 -g 10001 -m 700 ${quoted(replicaIn(directory))}`] },
      ];
    case 'service':
      return [{ action: 'mount', lines: [SERVICE_BACKUPS] }];
    default:
      return [{ action: 'run', lines: [`mkdir -p ${quoted(replicaIn(directory))}`] }];
  }
}

/** @param {Server} server @param {Choices} choices @returns {Step[]} */
function portSteps(server, choices) {
  const own = publicPort(server, choices);
  const ports = { acme: ['80', own], plain: [own], proxy: [], ownCertificate: [] }[accessOf(server, choices)];
  return [
    { action: 'overwrite', place: inCompose('ports'), lines: ports.map((port) => `${INDENT}- "${port}:${port}"`) },
  ];
}

/** With a public port, visitors could bypass the proxy from a trusted address. @type {Step[]} */
const SUBNET_STEPS = [
  { action: 'overwrite', place: inCompose('ports'), lines: [`${INDENT}- "127.0.0.1:3000:3000"`] },
  {
    action: 'add',
    place: 'compose.yaml',
    lines: ['networks:', '  default:', '    ipam:', '      config:', `        - subnet: ${COMPOSE_SUBNET}`],
  },
  { action: 'run', lines: ['docker compose down'] },
];

/** @type {Record<Installation, Step[]>} */
const RESTARTS = {
  compose: [{ action: 'run', lines: ['docker compose up -d'] }],
  service: [{ action: 'runAsRoot', lines: ['systemctl restart goto'] }],
  command: [],
};

/** @type {Step['action'][]} */
const ORDER = ['mount', 'remove', 'change', 'overwrite', 'add', 'create', 'editUnit', 'runAsRoot', 'run'];

/**
 * Returns the steps that turn on the chosen features with one restart.
 *
 * @param {Server} server
 * @param {Choices} choices
 * @returns {Step[]}
 */
export function stepsFor(server, choices) {
  const { features, installation, storage } = choices;
  const steps = [
    ...Object.entries(wantedSettings(server, choices)).flatMap((each) => settingSteps(server, installation, each)),
    ...(features.includes('backups') ? (storage === 'disk' ? diskSteps : bucketSteps)(choices) : []),
    ...(features.includes('domain') && installation === 'compose' ? portSteps(server, choices) : []),
    ...(usesComposeSubnet(server, choices) ? SUBNET_STEPS : []),
    ...RESTARTS[installation],
  ];
  /** @type {Map<string, Step>} */
  const merged = new Map();
  for (const step of steps.filter(({ lines }) => lines.length > 0)) {
    const key = `${step.action} ${step.place}`;
    merged.set(key, { ...step, lines: [...(merged.get(key)?.lines ?? []), ...step.lines] });
  }
  return [...merged.values()].sort((one, other) => ORDER.indexOf(one.action) - ORDER.indexOf(other.action));
}
