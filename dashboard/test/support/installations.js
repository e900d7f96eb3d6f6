// Starts Goto with the settings of Compose, the systemd service or a command, and follows the dashboard's steps for
// each. It uses their real paths and ports, so it runs only under ../isolated.

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from './cluster.js';
import { PROGRAM } from './server.js';

/**
 * @typedef {Record<string, string>} Variables
 * @typedef {{action: string, place: string, lines: string[]}} Step
 */

const BACKUP_DISK = '/mnt/backup';

const source = (/** @type {string} */ path) => readFileSync(join(ROOT, path), 'utf8');

const assignments = (/** @type {string} */ text, /** @type {RegExp} */ pattern) =>
  Object.fromEntries([...text.matchAll(pattern)].map((match) => match.slice(1)));

/** Edits a list of lines as an operator would. It fails if a step does not fit them. */
function edited(/** @type {string[]} */ lines, /** @type {string} */ action, /** @type {string[]} */ changes) {
  const nameOf = (/** @type {string} */ line) => /^\s*(?:export )?(-?[\w-]+)/.exec(line)?.[1];
  const names = lines.map(nameOf);
  for (const line of changes) {
    assert.equal(names.includes(nameOf(line)), action !== 'Add', `${action} ${line} in ${lines.join(' ')}`);
  }
  const others = lines.filter((line) => !changes.map(nameOf).includes(nameOf(line)));
  return action === 'Remove' ? others : [...others, ...changes];
}

class Installation {
  /** The lines that an operator can edit, by the name of their place in the dashboard. @type {Record<string, string[]>} */
  places = {};

  name = '';
  directory = '';
  data = '';
  restartCommand = '';

  /** @type {import('node:child_process').ChildProcess | undefined} */
  #child;

  /** Follows one step. A restart is left to the caller. */
  follow(/** @type {Step} */ { action, place, lines }) {
    if (action === 'Create') {
      mkdirSync(dirname(place), { recursive: true });
      writeFileSync(place, lines.join('\n'));
    } else if (action === 'Mount') {
      mkdirSync(lines[0], { recursive: true });
    } else if (action === 'Run' && place) {
      this.places[place].push(...lines);
    } else if (action === 'Run') {
      execFileSync('bash', ['-ec', lines.filter((line) => line !== this.restartCommand).join('\n')]);
    } else {
      assert.ok(place in this.places, `${place} belongs to this installation`);
      this.places[place] = action === 'Replace' ? lines : edited(this.places[place], action, lines);
    }
  }

  /** Runs a script that ends by starting Goto, and waits until it listens. */
  async run(/** @type {string} */ script, /** @type {Variables} */ variables) {
    [this.directory, BACKUP_DISK].forEach((path) => mkdirSync(path, { recursive: true }));
    const env = { ...process.env, GOTO_JAVA_OPTS: '-XX:TieredStopAtLevel=1', PROGRAM, ...variables };
    const child = (this.#child = spawn('bash', ['-ec', script], { cwd: this.directory, env }));
    let printed = '';
    child.stderr.on('data', (text) => (printed += text));
    await new Promise((resolve, reject) => {
      child.stdout.on('data', (text) => String(text).includes('Server listening') && resolve(undefined));
      child.on('exit', (code) => reject(new Error(`goto exited with ${code}: ${printed}`)));
    });
  }

  get secret() {
    return readFileSync(join(this.data || this.directory, 'admin-secret'), 'utf8').trim();
  }

  async stop() {
    if (this.#child?.exitCode === null && this.#child.kill()) {
      await once(this.#child, 'exit');
    }
  }

  async remove() {
    await this.stop();
    for (const path of [this.directory, '/etc/goto', '/var/lib/goto-copies', '/replica', BACKUP_DISK]) {
      rmSync(path, { recursive: true, force: true });
    }
  }
}

export class Command extends Installation {
  constructor(/** @type {string[]} */ ...flags) {
    super();
    this.name = 'Command line';
    this.directory = '/home-of-operator';
    this.data = join(this.directory, 'goto-data');
    this.places = { 'the command': flags, 'the server’s environment': [] };
  }

  start(/** @type {Variables} */ variables) {
    const [flags, exports] = Object.values(this.places);
    return this.run([...exports, `exec "$PROGRAM" ${flags.join(' ')}`].join('\n'), variables);
  }
}

export class Service extends Installation {
  constructor(/** @type {string[]} */ ...lines) {
    super();
    this.name = 'systemd service';
    this.directory = '/var/lib/goto';
    this.restartCommand = 'systemctl restart goto';
    this.places = { '/etc/goto/environment': lines, 'systemctl edit goto': [] };
  }

  start(/** @type {Variables} */ variables) {
    const [file, dropIn] = Object.values(this.places);
    const unit = [source('packaging/goto.service'), ...dropIn].join('\n');
    const credentials = assignments(unit, /^LoadCredential=([\w-]+):(.*)$/gm);
    const resolved = unit.replace(/\/run\/credentials\/goto\.service\/([\w-]+)/g, (_, name) => credentials[name]);
    const environment = assignments(resolved, /^Environment=(\w+)=(.*)$/gm);
    return this.run(['set -a', ...file, 'exec "$PROGRAM" serve'].join('\n'), { ...variables, ...environment });
  }
}

export class Compose extends Installation {
  constructor(/** @type {string[]} */ ...lines) {
    super();
    this.name = 'Docker Compose';
    this.directory = '/data';
    this.restartCommand = 'docker compose up -d';
    for (const key of ['environment', 'ports', 'volumes']) {
      const [, block] = new RegExp(`^ {4}${key}:\n((?: {6}.*\n)+)`, 'm').exec(source('compose.yaml')) ?? [];
      const entries = block.split('\n').filter((line) => /^ +[^ #]/.test(line));
      this.places[`compose.yaml › services › goto › ${key}`] = key === 'environment' ? [...entries, ...lines] : entries;
    }
  }

  /** Entries of a list have no names, so adding one cannot conflict. @override @param {Step} step */
  follow(step) {
    if (step.place?.endsWith('volumes')) {
      const [directory, mountPoint] = JSON.parse(step.lines[0].replace(/^ {6}- /, '')).split(':');
      symlinkSync(directory, mountPoint);
    } else {
      super.follow(step);
    }
  }

  get publishedPorts() {
    return Object.values(this.places)[1].map((line) => JSON.parse(line.replace(/^ {6}- /, '')));
  }

  start(/** @type {Variables} */ variables) {
    const image = assignments(source('packaging/Dockerfile').replace(/^(?!ENV ).*/gm, ''), /(GOTO_\w+)=(\S+)/g);
    const environment = assignments(Object.values(this.places)[0].join('\n'), /^ {6}(\w+): "?(.*?)"?$/gm);
    return this.run('exec "$PROGRAM" serve', { ...variables, ...image, ...environment });
  }
}
