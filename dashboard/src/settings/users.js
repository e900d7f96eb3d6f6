// The list of users, where administrators invite and manage them.

import { html, nothing } from '../lib/lit-html.js';
import { repeat } from '../lib/directives/repeat.js';
import { callJson, get, path } from '../api/client.js';
import { domainName } from '../api/domains.js';
import { confirm } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { anyOf, moment, relative } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { initial, tint } from '../ui/labels.js';
import { SEPARATOR } from '../ui/menu.js';
import { handOverUser, offerHandover } from '../owners/dialogs.js';
import { Remote } from '../api/remote.js';
import { currentUser, isSsoOnly, resume } from '../api/session.js';
import { t } from '../texts.js';
import { toastError, toast } from '../ui/toasts.js';
import { addButton, emptyCard, facts, item, listCard, rowMenu } from './cards.js';
import { confirmEffects, DRY_RUN } from './effects.js';
import { firstUserOffer, updateFirstUserOffer } from './first-user.js';
import { passkeysOf } from './passkeys.js';
import { personalKeys } from './personal-keys.js';
import { shownOnce } from './shown-once.js';
import { addProxyUser, editUser, inviteUser, resetPassword } from './user-form.js';
import { showOutcome } from './outcome.js';

/**
 * @typedef {Api.User} Account
 * @typedef {Api.UserPage & {wanted: string, trail: string[]}} Page
 */

const PAGE_SIZE = 50;

/** Longer lists of groups are collapsed. */
const MAX_GROUPS_SHOWN = 6;

let search = '';

/** The group that the list is limited to, or '' for all users. */
let group = '';

/** The cursors that lead from the first page to the current one. @type {string[]} */
let cursors = [];

/** @type {Account | null} the user whose link was just created */
let invited = null;

/** @type {Remote<Page>} */
const page = new Remote(async () => {
  const [wanted, trail] = [search.trim(), cursors];
  return {
    ...(await get('users', { search: wanted, group: group || undefined, cursor: trail.at(-1), limit: PAGE_SIZE })),
    wanted,
    trail,
  };
});

const pathOf = (/** @type {Account} */ { number }) => path('users/{number}', number);

const isOwn = (/** @type {Account} */ { number }) => number === currentUser()?.number;

async function reload() {
  updateFirstUserOffer();
  await page.load();
}

function showLink(/** @type {Account | null} */ user) {
  if (user) {
    invited = user;
    void reload();
    focusOn('#invitation');
  }
}

function forgetLink() {
  invited = null;
  focusOn('#add-item');
}

const invite = async () => showLink(await inviteUser());

async function addBeforeFirstRequest() {
  const added = await addProxyUser();
  if (added) {
    toast(t.settings.saved(added.name));
    await reload();
  }
}

/** Renders the button only on a server that has proxy users. */
const proxyUserButton = () =>
  currentUser()?.signedInBy === 'proxy' || page.value?.users.some(({ signIn }) => signIn === 'proxy')
    ? html`<button type="button" class="quiet" @click=${addBeforeFirstRequest}>${t.settings.users.addProxyUser}</button>`
    : nothing;

const createLink = (/** @type {Account} */ user) =>
  callJson('POST', path('users/{number}/invitation', user.number)).then(showLink, toastError);

async function edit(/** @type {Account} */ user) {
  const edited = await editUser(user);
  if (edited) {
    toast(t.settings.saved(edited.name));
    // A new email address ends the link, which may have been sent to the wrong one.
    if (user.invitationExpiresAt && !edited.invitationExpiresAt) {
      invited = invited?.number === user.number ? null : invited;
      if (!edited.hasPassword && edited.signIn === 'password' && !edited.disabled) {
        return createLink(edited);
      }
    }
    await (isOwn(user) ? Promise.all([resume(), reload()]) : reload());
    focusOn('#part');
  }
}

/**
 * Reports the result of a request that enables, disables or deletes a user.
 *
 * @param {Account} user
 * @param {Promise<unknown>} request
 * @param {string} success
 */
async function changeAccess(user, request, success) {
  const forgetInvalidLink = () => {
    if (invited?.number === user.number) {
      invited = null;
    }
  };
  await showOutcome(request.then(forgetInvalidLink), success, reload);
}

const warn = (/** @type {Account} */ user, /** @type {string} */ text) =>
  isOwn(user) ? `${t.settings.users.ownWarning} ${text}` : text;

const enable = (/** @type {Account} */ user) =>
  changeAccess(
    user,
    callJson('PATCH', pathOf(user), { body: { disabled: false } }),
    t.settings.users.enabled(user.name),
  );

async function signOut(/** @type {Account} */ user) {
  const texts = t.settings.sessions;
  if (await confirm(texts.endTitle(user.name), warn(user, texts.endAllText), t.session.signOut)) {
    await showOutcome(callJson('DELETE', path('users/{number}/sessions', user.number)), texts.ended, reload);
  }
}

async function disable(/** @type {Account} */ user) {
  const texts = t.settings.users;
  const body = { disabled: true };
  const dryRun = () => callJson('PATCH', pathOf(user), { body, query: DRY_RUN });
  const text = warn(user, texts.disableText);
  if (await confirmEffects({ title: texts.disableTitle(user.name), text, action: texts.disable, dryRun })) {
    await changeAccess(
      user,
      callJson('PATCH', pathOf(user), { body }).then(() => void offerHandover(user)),
      texts.disabled(user.name),
    );
  }
}

async function remove(/** @type {Account} */ user) {
  const texts = t.settings.users;
  const text = user.signIn === 'password' ? texts.deleteText : `${texts.deleteText} ${texts.deleteExternalText}`;
  const dryRun = () => callJson('DELETE', pathOf(user), { query: DRY_RUN });
  const title = texts.deleteTitle(user.name);
  if (await confirmEffects({ title, text: warn(user, text), action: t.common.delete, dryRun })) {
    await changeAccess(
      user,
      callJson('DELETE', pathOf(user)).then(() => void offerHandover(user)),
      texts.deleted(user.name),
    );
  }
}

async function removePassword(/** @type {Account} */ user) {
  const texts = t.settings.users;
  if (await confirm(texts.removePasswordTitle(user.name), warn(user, texts.removePasswordText), texts.removePassword)) {
    await changeAccess(user, callJson('PATCH', pathOf(user), { body: { hasPassword: false } }), texts.passwordRemoved);
  }
}

async function resetTwoFactor(/** @type {Account} */ user) {
  const texts = t.settings.twoFactor;
  if (await confirm(texts.resetTitle(user.name), texts.resetText, texts.reset)) {
    await showOutcome(callJson('DELETE', path('users/{number}/two-factor', user.number)), texts.wasReset, reload);
  }
}

/**
 * Returns the menu item for a user's password. A user of single sign-on has one only after being recovered.
 *
 * @param {Account} user
 * @returns {import('../ui/menu.js').MenuItem | false}
 */
function passwordAction(user) {
  const texts = t.settings.users;
  if (user.signIn !== 'password' || user.disabled) {
    return user.hasPassword && { label: texts.removePassword, icon: 'lock', run: () => removePassword(user) };
  }
  return user.hasPassword && !isSsoOnly
    ? { label: texts.resetPassword, icon: 'lock', run: async () => showLink(await resetPassword(user, isOwn(user))) }
    : { label: texts.inviteAgain, icon: 'lock', run: () => createLink(user) };
}

function status(/** @type {Account} */ { disabled, signIn, hasPassword, invitationExpiresAt }) {
  const texts = t.settings.users;
  if (disabled) {
    return html`<span class="badge bad">${texts.states.disabled}</span>`;
  }
  const isInvited = invitationExpiresAt && Date.parse(invitationExpiresAt) > Date.now();
  return hasPassword || signIn !== 'password'
    ? nothing
    : html`<span class="badge warning">${isInvited ? texts.states.invited : texts.states.expired}</span>`;
}

const keysOf = (/** @type {Account} */ user) =>
  user.keys.length > 0
    ? html`<details><summary>${t.settings.users.keys(user.keys.length)}</summary>${personalKeys(user.keys, user.number, reload)}</details>`
    : nothing;

function showGroup(/** @type {string} */ name) {
  group = name;
  void turnTo([]);
}

const groupButton = (/** @type {string} */ name) =>
  html`<button type="button" class="tag" .style=${tint(name)} aria-label=${t.settings.users.showGroup(name)} @click=${() => showGroup(name)}><bdi>${name}</bdi></button>`;

function groupsOf(/** @type {Account} */ { groups }) {
  const buttons = html`<div class="user-groups">${groups.map(groupButton)}</div>`;
  if (groups.length > MAX_GROUPS_SHOWN) {
    return html`<details><summary>${t.settings.users.groupCount(groups.length)}</summary>${buttons}</details>`;
  }
  return groups.length > 0 ? buttons : nothing;
}

function row(/** @type {Account} */ user) {
  const texts = t.settings.users;
  return item({
    picture: initial(user.name),
    title: html`<strong><bdi>${user.name}</bdi></strong> ${isOwn(user) ? html`<span class="badge good">${texts.own}</span>` : nothing}
      <span class="badge">${t.settings.roles[user.role]}</span> ${status(user)}
      ${user.twoFactor ? html`<span class="badge good">${t.settings.twoFactor.badge}</span>` : nothing}`,
    details: html`${facts(
      user.email && html`<bdi>${user.email}</bdi>`,
      !!user.domains && t.settings.limits.onlyDomains(anyOf(user.domains.map(domainName))),
      user.signIn !== 'password' && texts.signIn[user.signIn],
      user.lastSignInAt && texts.lastSignIn(relative(user.lastSignInAt)),
    )}${groupsOf(user)}${keysOf(user)}${passkeysOf(user, reload)}`,
    actions: rowMenu(user.number, user.name, () => [
      { label: t.common.edit, icon: 'edit', run: () => edit(user) },
      passwordAction(user),
      !!user.twoFactor && { label: t.settings.twoFactor.reset, icon: 'lock', run: () => resetTwoFactor(user) },
      !user.disabled &&
        user.signIn !== 'proxy' && { label: t.session.signOut, icon: 'signOut', run: () => signOut(user) },
      user.disabled
        ? { label: texts.enable, icon: 'check', run: () => enable(user) }
        : { label: texts.disable, icon: 'off', run: () => disable(user) },
      { label: t.links.handOver, icon: 'links', run: () => handOverUser(user) },
      SEPARATOR,
      { label: t.common.delete, icon: 'bin', isDestructive: true, run: () => remove(user) },
    ]),
  });
}

function filter(/** @type {Event} */ event) {
  search = /** @type {HTMLInputElement} */ (event.target).value;
  cursors = [];
  void page.load();
}

async function turnTo(/** @type {string[]} */ trail) {
  cursors = trail;
  await page.load();
  focusOn('#part');
}

const pager = (/** @type {Page} */ { next, trail }) => html`<div class="actions">
  <button type="button" class="quiet" ?disabled=${trail.length === 0} @click=${() => turnTo(trail.slice(0, -1))}>${t.settings.users.previous}</button>
  <button type="button" class="quiet" ?disabled=${!next} @click=${() => next && turnTo([...trail, next])}>${t.settings.users.next}</button>
</div>`;

function list(/** @type {Page} */ found) {
  const texts = t.settings.users;
  const { users, next, wanted, trail } = found;
  if (users.length === 0 && !wanted && !group && trail.length === 0) {
    return emptyCard('user', texts.none);
  }
  return html`<div class="list-search">
      <input type="search" aria-label=${texts.search} placeholder=${texts.search} .value=${search} @input=${filter}
        autocomplete="off" spellcheck="false">
      ${group ? html`<button type="button" class="quiet" @click=${() => showGroup('')}>${texts.inGroup(group)}${icon('close')}</button>` : nothing}
      <span class="soft" role="status">${users.length === 0 ? texts.notFound : nothing}</span>
    </div>
    ${users.length > 0 ? listCard([repeat(users, ({ number }) => number, row)]) : nothing}
    ${next || trail.length > 0 ? pager(found) : nothing}`;
}

function linkCard(/** @type {Account} */ { name, hasPassword, lastSignInAt, invitationUrl = '', invitationExpiresAt }) {
  const texts = t.settings.userLink;
  const label = !isSsoOnly && (hasPassword || lastSignInAt) ? texts.reset : texts.invitation;
  const warning = html`<strong>${texts.once}</strong> ${texts.send}`;
  const hint = (isSsoOnly ? texts.signOnUntil : texts.validUntil)(moment(invitationExpiresAt ?? ''));
  return shownOnce(
    { id: 'invitation', title: texts.title(name), label, value: invitationUrl, warning, hint },
    forgetLink,
  );
}

/** @type {import('./view.js').Part} */
export const usersPart = {
  icon: 'user',
  permission: 'admin',
  show: () => void reload(),
  refresh: () => page.refresh(),
  leave() {
    search = '';
    group = '';
    cursors = [];
    invited = null;
  },
  action: () => [proxyUserButton(), addButton(t.settings.users.invite, invite)],
  render: () => html`${invited ? linkCard(invited) : firstUserOffer()}${page.show(list)}`,
};
