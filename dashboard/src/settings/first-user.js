// Offers an account to an administrator who has signed in with an API key, as long as the server has no users.

import { html, nothing } from '../lib/lit-html.js';
import { focusOn } from '../ui/focus.js';
import { Remote } from '../api/remote.js';
import { couldUseAccount, hasUsers } from '../api/session.js';
import { t } from '../texts.js';
import { card } from './cards.js';
import { createFirstAdmin } from './user-form.js';

const DISMISSED = 'goto-first-user-dismissed';

const hasNoUsers = new Remote(async () => !(await hasUsers()));

const isWanted = () => couldUseAccount() && !localStorage.getItem(DISMISSED);

export function updateFirstUserOffer() {
  if (isWanted()) {
    hasNoUsers.refresh();
  }
}

export async function createOwnAccount() {
  const invited = await createFirstAdmin();
  if (invited?.invitationUrl) {
    // The link's host is the server's public one, which may not be the one in this browser.
    // The offer promises that the account stays signed in after a restart.
    location.hash = `${new URL(invited.invitationUrl).hash}&remember`;
  }
}

function dismiss() {
  localStorage.setItem(DISMISSED, 'true');
  focusOn('#part');
}

export function firstUserOffer() {
  if (!hasNoUsers.value || !isWanted()) {
    return nothing;
  }
  const texts = t.settings.firstUser;
  const action = html`<button type="button" @click=${createOwnAccount}>${texts.accept}</button>
    <button type="button" class="quiet" @click=${dismiss}>${texts.dismiss}</button>`;
  return card({ id: 'first-user', title: texts.title, about: texts.about, action });
}
