// Helpers for running the tests on a cluster. With GOTO_TEST_ENGINE=cluster, test servers store their links on the
// Cassandra nodes that GOTO_TEST_CLUSTER lists.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

export const ROOT = `${import.meta.dirname}/../../../`;

export const IS_CLUSTER = process.env['GOTO_TEST_ENGINE'] === 'cluster';

/** The number of servers to start for tests whose requests must also work if each reaches a different server. */
export const SERVERS = IS_CLUSTER ? 2 : 1;

/** Returns the value of a test's `skip` option for a feature that a cluster does not have. */
export const notInCluster = (/** @type {string} */ reason) => IS_CLUSTER && reason;

const JAVA = process.env['JAVA_HOME'] ? join(process.env['JAVA_HOME'], 'bin', 'java') : 'java';

/**
 * The base name of the test keyspaces. Creating a keyspace is slow, so all test files reuse the same two keyspaces. The
 * files must therefore run one at a time.
 */
const KEYSPACE = process.env['GOTO_TEST_KEYSPACE'] ?? 'browser';
const unused = [KEYSPACE, `${KEYSPACE}b`];

/**
 * Reserves one of the test keyspaces, and empties it.
 *
 * @returns {Promise<{url: string, release: () => void}>} the URL is the value for -store
 */
export async function takeKeyspace() {
  const nodes = process.env['GOTO_TEST_CLUSTER'];
  if (!nodes) {
    throw new Error('GOTO_TEST_CLUSTER must list the Cassandra nodes; "npm run test:cluster" starts some');
  }
  const name = unused.shift();
  if (!name) {
    throw new Error('a test file can use at most two keyspaces at a time');
  }
  const { stdout } = await promisify(execFile)(
    JAVA,
    [
      '-XX:TieredStopAtLevel=1',
      '-cp',
      'target/goto.jar',
      'goto-cluster/src/test/java/gotourl/support/EmptyKeyspace.java',
    ],
    { cwd: ROOT, env: { ...process.env, GOTO_TEST_KEYSPACE: name } },
  );
  // The Cassandra nodes share the CPU with the server and the browser, so the default timeout is too short.
  return { url: `cassandra://${nodes}/${stdout.trim()}?timeout=30s`, release: () => unused.unshift(name) };
}
