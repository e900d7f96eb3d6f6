// Loads the checklist of a new server.

import { hasLinks } from './page-requests.js';
import { lazy } from '../lazy.js';
import { nothing } from '../lib/lit-html.js';
import { Remote } from '../api/remote.js';
import { firstUser, isSsoOnly } from '../api/session.js';
import { couldUseAccount, may } from '../api/permissions.js';
import { hasUsedSignInLink } from '../sign-in/page.js';

/**
 * The browser stores "open" once it has seen that the server is new, and "closed" when the checklist has ended. "old"
 * saves the request for the first user, but does not rule out a later, empty server at the same URL.
 */
const STORED = 'goto-checklist';

/** A server counts as new for this long after it got its first user, also at another URL or in another browser. */
const NEW_MILLIS = 14 * 24 * 3_600_000;

const steps = new Remote(load);

let wasListEmpty = false;

let hasLoaded = false;

const stored = () => localStorage.getItem(STORED) ?? 'unknown';

const isOpen = () => may('admin') && stored() === 'open';

async function load() {
  const user = await firstUser();
  const hasAccount = isSsoOnly || !couldUseAccount() || !!user;
  hasLoaded = true;
  if (stored() !== 'open' && stored() !== 'closed') {
    // An empty list can also mean that all links are archived or in the trash.
    const isNew =
      (user && Date.now() - Date.parse(user.createdAt) < NEW_MILLIS) ||
      (hasUsedSignInLink() && !hasAccount) ||
      (wasListEmpty && !(await hasLinks({ state: 'binned' })) && !(await hasLinks({ archived: 'true' })));
    if (isNew || user) {
      localStorage.setItem(STORED, isNew ? 'open' : 'old');
    }
    if (!isNew) {
      return null;
    }
  }
  const { loadSteps } = await lazy(() => import('./checklist-steps.js'));
  return loadSteps(hasAccount, () => localStorage.setItem(STORED, 'closed'));
}

/** Starts the checklist on a new server, and reloads the state of its steps. */
export function updateChecklist(/** @type {boolean} */ isListEmpty) {
  wasListEmpty = isListEmpty;
  const mayBeNew = isListEmpty || (!hasLoaded && (stored() === 'unknown' || hasUsedSignInLink()));
  if (isOpen() || (may('admin') && mayBeNew && stored() !== 'closed')) {
    steps.refresh();
  }
}

export const checklist = () => (steps.value && isOpen() ? steps.value() : nothing);
