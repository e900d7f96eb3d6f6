// The account page: the signed-in user, their permissions, their credentials and their sessions.

import { html, nothing } from '../lib/lit-html.js';
import { initial } from '../ui/labels.js';
import { currentUser } from '../api/session.js';
import { t } from '../texts.js';
import { facts, item, listCard } from './cards.js';
import { credentials, forgetCreatedKey, ownAccount } from './credentials.js';
import { firstUserOffer, updateFirstUserOffer } from './first-user.js';
import { limitsOf, scopeBadges } from './permissions.js';
import { loadSessions, refreshSessions, sessions } from './sessions.js';

/** Leaves out an admin's role, which the badge shows, and a proxy user's, which only approximates their scopes. */
function membership(/** @type {Api.User} */ { role, groups, signIn }) {
  return [
    signIn !== 'proxy' && role !== 'admin' && t.settings.roles[role],
    groups.length > 0 && t.settings.account.groups(groups.join(', ')),
  ];
}

const profile = (/** @type {import('../api/session.js').User} */ me) =>
  item({
    picture: initial(me.name),
    title: html`<span>${t.settings.account.signedInAs} <strong><bdi>${me.name}</bdi></strong></span> ${scopeBadges(me)}`,
    details: facts(...limitsOf(me), ...(me.user && ownAccount.value ? membership(ownAccount.value) : [])),
  });

/** @type {import('./view.js').Part} */
export const accountPart = {
  icon: 'user',
  show() {
    void loadSessions();
    updateFirstUserOffer();
    if (currentUser()?.user) {
      void ownAccount.load();
    }
  },
  refresh() {
    refreshSessions();
    if (currentUser()?.user) {
      ownAccount.refresh();
    }
  },
  leave: forgetCreatedKey,
  render() {
    const me = currentUser();
    return html`${me ? listCard([profile(me)]) : nothing}${me?.user ? credentials() : firstUserOffer()}${sessions()}`;
  },
};
