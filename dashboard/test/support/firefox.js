// Tests in Debian's Firefox ESR, driven over WebDriver BiDi. Like the Chromium tests, each one fails on a script error,
// a violation of the Content Security Policy, or a request to another origin.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { createServer } from 'node:net';
import { delimiter, join } from 'node:path';
import { after, before, test } from 'node:test';
import puppeteer from 'puppeteer-core';
import { Goto } from './server.js';

/**
 * @typedef {import('puppeteer-core').Page} Page
 *
 * @typedef {object} Fixture
 * @property {Page} page signed in, and showing the link list
 * @property {Goto} server shared by all tests of a file
 * @property {string} directory a temporary directory, in which downloads are saved
 */

const TIMEOUT_MILLIS = 30_000;

const SCREENSHOTS = `${import.meta.dirname}/../../../target/browser/`;

const FIREFOX = (process.env['PATH'] ?? '')
  .split(delimiter)
  .map((place) => join(place, 'firefox-esr'))
  .find((file) => existsSync(file));

/** Preferences that turn off Firefox's background requests, such as update checks. */
const OFFLINE = {
  'app.normandy.enabled': false,
  'app.update.enabled': false,
  'browser.newtabpage.enabled': false,
  'browser.region.network.url': '',
  'browser.safebrowsing.blockedURIs.enabled': false,
  'browser.safebrowsing.downloads.enabled': false,
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'browser.safebrowsing.update.enabled': false,
  'browser.search.update': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.blocklist.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disabled': true,
  'network.trr.mode': 5,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.telemetry.enabled': false,
};

/**
 * Returns preferences that send all other outbound requests to a proxy on a local port. Firefox never uses a proxy for
 * loopback addresses, so the test server stays reachable.
 */
const proxyAt = (/** @type {number} */ port) => ({
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': port,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': port,
  'network.proxy.allow_bypass': false,
  'network.proxy.failover_direct': false,
});

/**
 * Starts a server and Firefox for the tests of a file. The tests share one browser profile.
 *
 * @param {{flags?: string[], prepare?: (server: Goto) => Promise<void>}} [how]
 * @returns a function that declares a test
 */
export function firefoxTests({ flags = [], prepare } = {}) {
  /** @type {Goto} */
  let server;
  /** @type {import('puppeteer-core').Browser} */
  let browser;
  // This is Firefox's proxy. It keeps its port open so that no other program can take it, but closes every connection
  // immediately.
  const deadEnd = createServer((socket) => socket.destroy());
  const downloads = () => join(server.directory, 'downloads');

  before(async () => {
    if (!FIREFOX) {
      return;
    }
    server = await Goto.start(...flags);
    await prepare?.(server);
    await mkdir(downloads());
    // Firefox refuses to run as root if HOME belongs to another user, as it does in a job's container on GitHub.
    const home = join(server.directory, 'home');
    await mkdir(home);
    await once(deadEnd.listen(0, '127.0.0.1'), 'listening');
    browser = await puppeteer.launch({
      browser: 'firefox',
      executablePath: FIREFOX,
      timeout: 2 * TIMEOUT_MILLIS,
      defaultViewport: { width: 1280, height: 900 },
      // Release builds of Firefox ignore the preference services.settings.server unless this variable is set. OFFLINE
      // sets that preference to stop Firefox from downloading remote settings.
      env: { ...process.env, HOME: home, MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' },
      extraPrefsFirefox: {
        ...OFFLINE,
        ...proxyAt(/** @type {import('node:net').AddressInfo} */ (deadEnd.address()).port),
        'intl.accept_languages': 'en-GB',
        'browser.download.folderList': 2,
        'browser.download.dir': downloads(),
        'browser.download.alwaysOpenPanel': false,
      },
    });
  });
  after(async () => {
    await browser?.close();
    deadEnd.close();
    await server?.stop();
  });

  /**
   * @param {string} name
   * @param {(fixture: Fixture) => Promise<void>} run
   */
  return (name, run) =>
    test(name, { skip: !FIREFOX && 'firefox-esr is not on the PATH; on Debian: apt install firefox-esr' }, async () => {
      const page = await browser.newPage();
      page.setDefaultTimeout(TIMEOUT_MILLIS);
      const errors = watch(page, server.url);
      try {
        await signIn(page, server);
        await run({ page, server, directory: downloads() });
        assert.deepEqual(errors, []);
      } catch (error) {
        await mkdir(SCREENSHOTS, { recursive: true });
        await page.screenshot({ path: `${SCREENSHOTS}firefox-${name.replace(/[^\w-]+/g, '-').slice(0, 80)}.png` });
        throw error;
      } finally {
        await page.close();
      }
    });
}

/** Opens the dashboard, and signs in with its form unless an earlier test has done so. */
async function signIn(/** @type {Page} */ page, /** @type {Goto} */ server) {
  await page.goto(`${server.url}/-/`);
  await page.waitForSelector('header nav, .sign-in');
  if (await page.$('.sign-in')) {
    await page.locator('#secret').fill(server.secret);
    await page.keyboard.press('Enter');
    await page.waitForSelector('header nav');
  }
}

/** Returns a list that collects the page's script errors, console errors and requests to other origins. */
function watch(/** @type {Page} */ page, /** @type {string} */ origin) {
  /** @type {string[]} */
  const errors = [];
  // Firefox reports a violation of the Content Security Policy as a page error.
  page.on('pageerror', (error) => errors.push(`a script failed: ${error}`));
  page.on('console', (message) => message.type() === 'error' && errors.push(`a console error: ${message.text()}`));
  page.on('request', (request) => {
    if (!/^(data|blob):/.test(request.url()) && new URL(request.url()).origin !== origin) {
      errors.push(`a request to another origin: ${request.url()}`);
    }
  });
  return errors;
}
