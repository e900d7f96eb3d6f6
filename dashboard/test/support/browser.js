// Runs tests in Chromium. Each test starts without cookies or web storage. A test fails if the page has a script error,
// violates the Content Security Policy, or sends a request to another site. A failed test leaves a screenshot in
// target/browser/.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { after, before, test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { chromium } from 'playwright-core';
import { IS_CLUSTER } from './cluster.js';
import { PagePool } from './page-pool.js';
import { Goto } from './server.js';

/**
 * @typedef {import('playwright-core').Page} Page
 *
 * @typedef {object} Fixture
 * @property {Page} page signed in, and showing the link list
 * @property {Goto} server shared by all tests of a file
 */

export const TIMEOUT_MILLIS = IS_CLUSTER ? 30_000 : 15_000;

/**
 * Optional delays for each animation frame and each request. They simulate a busy machine, and expose tests that check
 * a result too early.
 */
const FRAME_DELAY_MILLIS = Number(process.env['FRAME_DELAY_MILLIS'] ?? 0);
const REQUEST_DELAY_MILLIS = Number(process.env['REQUEST_DELAY_MILLIS'] ?? 0);

const SCREENSHOTS = `${import.meta.dirname}/../../../target/browser/`;

/** Turns off Chromium's own network requests, such as update checks. */
const QUIET = [
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

function findChromium(/** @type {boolean} */ fullBrowser) {
  const directories = (process.env['PATH'] ?? '').split(delimiter);
  const names = [...(fullBrowser ? [] : ['chromium-headless-shell']), 'chromium', 'chromium-browser', 'google-chrome'];
  const found = names
    .flatMap((name) => directories.map((directory) => join(directory, name)))
    .find((file) => existsSync(file));
  if (!found) {
    throw new Error('Chromium is not on the PATH. On Debian, run "apt install chromium chromium-headless-shell".');
  }
  return found;
}

/** The time limit for one test. Without it, a browser that hangs would block all later tests. */
const TEST_TIMEOUT_MILLIS = 10 * 60_000;

/** A host name that resolves to this machine. Unlike localhost, browsers do not treat it as a secure context. */
const INSECURE_HOST = 'goto.test';

/**
 * Starts Chromium. The headless shell is preferred because it needs less CPU time, but it lacks some features, such as
 * prefetching and installing apps. Set `fullBrowser` if a test needs one of those features.
 */
export const launch = ({ fullBrowser = false } = {}) =>
  chromium.launch({
    executablePath: findChromium(fullBrowser),
    args: [...QUIET, '--no-proxy-server', `--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`],
  });

/**
 * Starts a server and a browser for the tests of a file.
 *
 * @param {{flags?: string[], servers?: number, basePath?: string, provider?: string,
 *   prepare?: (server: Goto) => Promise<void>}} [setup]
 *   provider: the URL of an identity provider, which is the only other site that pages may contact
 * @returns a function that declares a test
 */
export function browserTests({ flags = [], servers = 1, basePath = '', provider, prepare } = {}) {
  /** @type {Goto} */
  let server;
  /** The browsers that have been started, by the value of `fullBrowser`. @type {Map<boolean, PagePool>} */
  const pools = new Map();
  before(async () => {
    server = await Goto.startSeveral(servers, flags, basePath);
    await prepare?.(server);
    await server.clicksCounted();
  });
  after(async () => {
    await Promise.all([...pools.values()].map((pool) => pool.close()));
    await server?.stop();
  });
  /**
   * @param {string} name
   * @param {(fixture: Fixture) => Promise<void>} run
   * @param {import('playwright-core').BrowserContextOptions & {signedIn?: boolean, insecure?: boolean,
   *   hosts?: string[], fullBrowser?: boolean, skip?: string | false}} [options]
   *   insecure: the page is on plain HTTP outside localhost, as on a home network
   *   hosts: other host names that the page may request
   *   fullBrowser: see {@link launch}
   *   skip: why the test is skipped
   */
  return (
    name,
    run,
    { signedIn = true, insecure = false, hosts = [], fullBrowser = false, skip = false, ...options } = {},
  ) =>
    test(name, { skip, timeout: TEST_TIMEOUT_MILLIS }, async () => {
      const home = insecure ? server.url.replace('localhost', INSECURE_HOST) : server.url;
      const pages = pools.get(fullBrowser) ?? new PagePool(await launch({ fullBrowser }), preparePage);
      pools.set(fullBrowser, pages);
      const lease = await pages.take({ locale: 'en-GB', timezoneId: 'Europe/Berlin', baseURL: home, ...options });
      const { page } = lease;
      const errors = watch(page, provider ? [home, provider] : [home], hosts);
      try {
        if (signedIn) {
          await signIn(page, server, home);
        }
        await run({ page, server });
        if (errors.length > 0) {
          throw new Error(errors.join('\n'));
        }
      } catch (error) {
        lease.isReusable = false;
        await mkdir(SCREENSHOTS, { recursive: true });
        const screenshot = join(SCREENSHOTS, `${name.replace(/[^\w-]+/g, '-').slice(0, 80)}.png`);
        await page.screenshot({ path: screenshot, fullPage: true }).catch(() => {});
        throw error;
      } finally {
        await pages.release(lease);
      }
    });
}

async function preparePage(/** @type {Page} */ page) {
  const context = page.context();
  context.setDefaultTimeout(TIMEOUT_MILLIS);
  if (FRAME_DELAY_MILLIS > 0) {
    await context.addInitScript(delayFrames, FRAME_DELAY_MILLIS);
  }
  if (REQUEST_DELAY_MILLIS > 0) {
    await context.addInitScript(delayRequests, REQUEST_DELAY_MILLIS);
  }
}

/**
 * Waits until `read` returns the expected value. Tests have to wait because the page shows a change only in its next
 * frame, and often only after a request has completed.
 *
 * @template T
 * @param {() => Promise<T> | T} read
 * @param {T} expected
 * @param {string} [message]
 */
export async function eventually(read, expected, message) {
  const actual = await poll(read, (value) => isDeepStrictEqual(value, expected));
  // Node rejects an undefined message.
  if (message === undefined) {
    assert.deepEqual(actual, expected);
  } else {
    assert.deepEqual(actual, expected, message);
  }
}

/** Waits until a text matches. */
export async function eventuallyMatches(
  /** @type {() => Promise<string> | string} */ read,
  /** @type {RegExp} */ pattern,
) {
  assert.match(await poll(read, (text) => pattern.test(text)), pattern);
}

/**
 * @template T
 * @param {() => Promise<T> | T} read
 * @param {(value: T) => boolean} isExpected
 * @returns the first expected value, or the last one read before the deadline
 */
async function poll(read, isExpected) {
  const deadline = Date.now() + TIMEOUT_MILLIS;
  let value = await read();
  while (!isExpected(value) && Date.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, 20));
    value = await read();
  }
  return value;
}

/** Delays the page's frames. Callbacks that were requested for one frame still run together and in order. */
function delayFrames(/** @type {number} */ millis) {
  const request = window.requestAnimationFrame.bind(window);
  /** @type {FrameRequestCallback[]} */
  const waiting = [];
  window.requestAnimationFrame = (callback) => {
    if (waiting.push(callback) === 1) {
      setTimeout(() => waiting.splice(0).forEach((each) => request(each)), millis);
    }
    return 0;
  };
}

/** Delays the page's requests. Each one gets its own delay, so responses can also arrive out of order. */
function delayRequests(/** @type {number} */ maxMillis) {
  const send = window.fetch.bind(window);
  let count = 0;
  window.fetch = async (resource, options) => {
    const millis = (maxMillis * (3 - (count++ % 3))) / 3;
    await new Promise((resolve) => setTimeout(resolve, millis));
    return send(resource, options);
  };
}

/** Signs in through the API, as the page does, and opens the dashboard. */
async function signIn(/** @type {Page} */ page, /** @type {Goto} */ server, /** @type {string} */ home) {
  await page.request.post(`${server.url}/-/api/v1/session`, {
    headers: { Origin: new URL(server.url).origin },
    data: { secret: server.secret },
  });
  if (home !== server.url) {
    const cookies = await page.context().cookies();
    await page.context().addCookies(cookies.map((cookie) => ({ ...cookie, domain: INSECURE_HOST })));
  }
  await page.goto(`${home}/-/`);
  await page.getByRole('navigation').waitFor();
}

/** Returns a list that collects the page's script errors, console errors and requests to other sites. */
function watch(/** @type {Page} */ page, /** @type {string[]} */ sites, /** @type {string[]} */ hosts) {
  /** @type {string[]} */
  const errors = [];
  page.on('pageerror', (error) => errors.push(`a script failed: ${error.stack}`));
  page.on('console', (message) => {
    // Chromium also logs a console error for every HTTP error response, for example after a wrong API key. The
    // dashboard handles such responses, so they do not fail the test.
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource')) {
      errors.push(`a console error: ${message.text()}`);
    }
  });
  page.on('request', (request) => {
    const isKnown =
      sites.some((site) => `${request.url()}/`.startsWith(`${site}/`)) ||
      hosts.includes(new URL(request.url()).hostname);
    if (!/^(data|blob):/.test(request.url()) && !isKnown) {
      errors.push(`a request outside of the server's URL: ${request.url()}`);
    }
  });
  return errors;
}
