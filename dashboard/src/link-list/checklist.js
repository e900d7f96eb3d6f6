// Loads the checklist of a new server.

import { hasLinks } from './page-requests.js';
import { lazy } from '../lazy.js';
import { nothing } from '../lib/lit-html.js';
import { Remote } from '../api/remote.js';
import { couldUseAccount, hasUsers, isSsoOnly, may } from '../api/session.js';
import { hasUsedSignInLink } from '../sign-in/page.js';

/**
 * The browser stores "open" once it has seen the server without links or users, and "closed" when the checklist has
 * ended.
 */
const STORED = 'goto-checklist';

const steps = new Remote(load);

let wasListEmpty = false;

const isOpen = () => may('admin') && localStorage.getItem(STORED) === 'open';

async function load() {
  const hasAccount = isSsoOnly || !couldUseAccount() || (await hasUsers());
  if (!localStorage.getItem(STORED)) {
    // An empty list can also mean that all links are archived or in the trash.
    const isNew =
      (hasUsedSignInLink() && !hasAccount) ||
      (wasListEmpty && !(await hasLinks({ state: 'binned' })) && !(await hasLinks({ archived: 'true' })));
    if (!isNew) {
      return null;
    }
    localStorage.setItem(STORED, 'open');
  }
  const { loadSteps } = await lazy(() => import('./checklist-steps.js'));
  return loadSteps(hasAccount, () => localStorage.setItem(STORED, 'closed'));
}

/**
 * Starts the checklist on a server without links or, after a sign-in link, without users. Also reloads the state of its
 * steps.
 */
export function updateChecklist(/** @type {boolean} */ isListEmpty) {
  wasListEmpty = isListEmpty;
  if (isOpen() || (may('admin') && (isListEmpty || hasUsedSignInLink()) && !localStorage.getItem(STORED))) {
    steps.refresh();
  }
}

export const checklist = () => (steps.value && isOpen() ? steps.value() : nothing);
