// Runs browser tests against a cluster. Any arguments are passed on to "node --test". Unless GOTO_TEST_CLUSTER lists
// running Cassandra nodes, this script starts three nodes. They stop when the script exits.

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './support/cluster.js';

function startNodes() {
  const directory = join(ROOT, 'target/browser-cluster');
  execFileSync(join(ROOT, 'goto-cluster/src/test/cassandra/cluster'), ['start', directory, String(process.pid)], {
    stdio: 'inherit',
    env: { ...process.env, COMMITLOG: 'fast' },
  });
  return readFileSync(join(directory, 'READY'), 'utf8').trim();
}

// Running ./goto builds target/goto.jar if needed. The tests use that JAR to prepare a keyspace before they start a
// server, so it must already exist.
execFileSync(join(ROOT, 'goto'), ['version'], { stdio: 'inherit' });

// Without file names, Node would run every script in a folder named "test", including this one.
const files =
  process.argv.length > 2 ? process.argv.slice(2) : readdirSync('.').filter((name) => name.endsWith('.test.js'));
const { status } = spawnSync(process.execPath, ['--test', '--test-concurrency=1', '--test-reporter=spec', ...files], {
  stdio: 'inherit',
  env: {
    ...process.env,
    GOTO_TEST_ENGINE: 'cluster',
    GOTO_TEST_CLUSTER: process.env['GOTO_TEST_CLUSTER'] || startNodes(),
  },
});
process.exitCode = status ?? 1;
