// The signed-in user. A session that ends is interrupted: the dashboard keeps its state and holds its requests until the
// same user has signed in again. For any other user, the page is reloaded.

import { callJson, get, Problem, useSessionGuard } from './client.js';
import { BASE_PATH } from '../base-path.js';
import { redraw } from '../ui/redraw.js';

/**
 * @typedef {Api.Session} User
 * @typedef {keyof NonNullable<User['features']>} Feature an optional feature of the server
 *
 * @typedef {{password: string, remember: boolean, code?: string} & ({email: string} | {invitation: string})}
 *   PasswordCredentials
 * @typedef {{secret: string} | {token: string} | {passkey: object, remember: boolean} | PasswordCredentials}
 *   Credentials
 */

export const PASSWORD_LENGTH = { min: 12, max: 256 };

/** @type {User | null} */
let signedIn = null;

/** @type {Problem | null} */
let failure = null;

/** Whether an authenticating proxy has signed in a user who has no permissions. */
let lacksAccess = false;

/**
 * @type {{ended: Promise<void>, end: () => void, hasChanges: boolean, isSigningIn: boolean} | null} isSigningIn: whether
 *   someone has begun to sign in from this tab
 */
let interruption = null;

/** @type {(ended: Promise<void>) => void} */
let whenInterrupted = () => {};

let whenPermissionsChange = () => {};

/** Whether the user has got a lower role since the page was loaded. */
let isDemoted = false;

let isDiscarding = false;

/** Tells the other tabs that the browser's session may have changed. */
const tabs = new BroadcastChannel(`goto-session${BASE_PATH}`);

/** Whether the server refuses passwords and passkeys. */
export const isSsoOnly = document.body.dataset['ssoOnly'] === 'true';

/** The sign-in methods in use. Until the server has named them, all are offered. */
let methods = { password: !isSsoOnly, passkey: !isSsoOnly };

export const signInMethods = () => methods;

async function loadMethods() {
  // If the request fails, so does signing in, which then shows the error.
  methods = await get('session/methods').catch(() => methods);
  redraw();
}

export function currentUser() {
  return signedIn;
}

export function sessionFailure() {
  return failure;
}

export function hasNoAccess() {
  return lacksAccess;
}

/** Returns the oldest user, if there is one. Only administrators may ask. @returns {Promise<Api.User | undefined>} */
export const firstUser = async () => (await get('users', { limit: 1 })).users[0];

/** Whether the server is part of a cluster. A cluster has no backups of its own, and cannot scan all clicks. */
export const isInCluster = () => !!signedIn?.cluster;

export const hasFeature = (/** @type {Feature} */ name) => !!signedIn?.features?.[name];

/** Reloads the features, which change with a restart and after a download. */
export async function refreshFeatures() {
  const user = signedIn && (await get('session'));
  if (signedIn && user?.features) {
    signedIn.features = user.features;
    redraw();
  }
}

export const currentInterruption = () => interruption;

export function onInterruption(/** @type {typeof whenInterrupted} */ listener) {
  whenInterrupted = listener;
}

export function onPermissionsChange(/** @type {() => void} */ listener) {
  whenPermissionsChange = listener;
}

const permissionsOf = (/** @type {User} */ { scopes, domains, tags, owners, changesOnlyOwnLinks, seesOnlyOwnLinks }) =>
  JSON.stringify([scopes, domains, tags, owners, changesOnlyOwnLinks, seesOnlyOwnLinks]);

/** A form outside a dialog marks its unsaved changes with the attribute data-unsaved. */
const hasUnsavedInput = () => !!document.querySelector('dialog form, [data-unsaved]');

function interrupt(/** @type {boolean} */ isChange) {
  if (!signedIn) {
    return false;
  }
  if (!interruption) {
    let end = () => {};
    /** @type {Promise<void>} */
    const ended = new Promise((resolve) => (end = resolve));
    interruption = { ended, end, hasChanges: hasUnsavedInput(), isSigningIn: false };
    whenInterrupted(ended);
    void loadMethods();
  }
  interruption.hasChanges ||= isChange;
  redraw();
  return true;
}

/** Finds out whose session the browser has now, and continues, interrupts or reloads the dashboard accordingly. */
export async function checkSession() {
  try {
    const user = await get('session');
    if (user.number === signedIn?.number && user.owner === signedIn.owner) {
      const before = signedIn;
      signedIn = user;
      lacksAccess = false;
      interruption?.end();
      interruption = null;
      if (permissionsOf(user) !== permissionsOf(before)) {
        isDemoted = !user.scopes.includes('admin') && before.scopes.some((scope) => !user.scopes.includes(scope));
        whenPermissionsChange();
      }
    } else if (interrupt(false) && (interruption?.isSigningIn || !interruption?.hasChanges)) {
      isDiscarding = true;
      location.reload();
    }
  } catch (error) {
    if (error instanceof Problem && (error.status === 401 || error.status === 403)) {
      lacksAccess = error.status === 403;
      interrupt(false);
    }
  }
  redraw();
}

/** Opens the dashboard after a sign-in, or continues it after an interruption. */
export async function completeSignIn() {
  if (interruption) {
    interruption.isSigningIn = true;
    tabs.postMessage(null);
    await checkSession();
  } else {
    location.reload();
  }
}

export async function resume() {
  if (signedIn) {
    return checkSession();
  }
  failure = null;
  lacksAccess = false;
  try {
    signedIn = await get('session');
    tabs.postMessage(null);
  } catch (error) {
    signedIn = null;
    if (error instanceof Problem && error.status === 403) {
      lacksAccess = true;
    } else if (error instanceof Problem && error.status !== 401) {
      failure = error;
    }
    if (!failure) {
      await loadMethods();
    }
  }
  redraw();
}

/**
 * Starts a session.
 * @param {Credentials} by an API key, the token of a sign-in link, or a password
 * @throws {Problem}
 */
export async function signIn(by) {
  const user = await callJson('POST', 'session', { body: by });
  if (!interruption) {
    signedIn = user;
  }
  redraw();
}

/**
 * Ends the session. A user who is also signed in through a proxy stays signed in that way.
 *
 * @throws {Problem}
 */
export async function signOut() {
  if (document.body.dataset['providerLogout'] === 'true') {
    // The response leads to the identity provider if the session came from there.
    const form = Object.assign(document.createElement('form'), {
      method: 'post',
      action: `${BASE_PATH}/-/sign-out?dashboard`,
    });
    document.body.appendChild(form).submit();
    return;
  }
  try {
    await callJson('DELETE', 'session');
  } catch (error) {
    // A 401 means that the session has already ended.
    if (!(error instanceof Problem) || error.status !== 401) {
      throw error;
    }
  }
  tabs.postMessage(null);
  // The lock screen needs to know the user, or no sign-in could end it.
  if (!interruption && !hasUnsavedInput()) {
    signedIn = null;
  }
  await resume();
}

useSessionGuard({
  waitForSignIn: () => interruption?.ended,
  interrupt,
  isDemoted: () => checkSession().then(() => isDemoted),
});

tabs.addEventListener('message', () => signedIn && void checkSession());

// The previous user's input is discarded without asking the new user.
addEventListener('beforeunload', (event) => isDiscarding && event.stopImmediatePropagation(), { capture: true });
