// The forms that create and edit a user, and that reset their password.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, path } from '../api/client.js';
import { allDomains } from '../api/domains.js';
import { t } from '../texts.js';
import { domainsField, domainsOf } from './domains-field.js';
import { checkbox, Form, textOf } from './form.js';
import { GroupField } from './group-field.js';
import { changedFields } from '../api/changes.js';

/** @typedef {Api.User} Account */

const ROLES = /** @type {const} */ (['viewer', 'member', 'editor', 'admin']);

/** @param {Form} form @param {Account} [user] */
export const identityFields = (form, user) => html`
  ${form.input('name', t.settings.users.name, { value: user?.name, isRequired: true })}
  ${form.input('email', t.session.email, { value: user?.email, keyboard: 'email', isRequired: user?.email !== '' })}`;

const roleField = (/** @type {Account['role']} */ chosen) => html`<fieldset class="settings-form">
  <legend>${t.settings.users.role}</legend>
  ${ROLES.map(
    (role) => html`<label class="choice">
      <input type="radio" name="role" value=${role} ?checked=${role === chosen}>
      <span>${t.settings.roles[role]}<small class="hint">${t.settings.roleHints[role]}</small></span>
    </label>`,
  )}
</fieldset>`;

export const profileOf = (/** @type {FormData} */ data) => ({
  name: textOf(data, 'name'),
  email: textOf(data, 'email'),
  role: textOf(data, 'role'),
});

/** @returns {Promise<Account | null>} null if the form was dismissed */
export function inviteUser() {
  const groups = new GroupField([]);
  allDomains.refresh();
  return Form.open({
    title: t.settings.users.invite,
    action: t.settings.users.createInvitation,
    fields: (form) =>
      html`${identityFields(form)}${roleField('member')}${groups.render(form)}${domainsField(form, t.settings.users.domainsHint)}`,
    send: async (data) =>
      callJson('POST', 'users', {
        body: { ...profileOf(data), domains: domainsOf(data), groups: await groups.resolve() },
      }),
  });
}

/** @returns {Promise<Account | null>} null if the form was dismissed */
export function addProxyUser() {
  const texts = t.settings.users;
  allDomains.refresh();
  return Form.open({
    title: texts.addProxyUser,
    action: t.common.save,
    fields: (form) => html`<p class="notice">${texts.managedBy.proxy}</p>
      ${form.input('subject', texts.proxyName, { hint: texts.proxyNameHint, isRequired: true })}
      ${domainsField(form, texts.domainsHint)}`,
    send: (data) =>
      callJson('POST', 'proxy-users', { body: { subject: textOf(data, 'subject'), domains: domainsOf(data) } }),
  });
}

/**
 * Sends only the changed fields, so that another administrator's changes are not overwritten.
 *
 * @param {Account} user
 * @returns {Promise<Account | null>} null if the form was dismissed
 */
export function editUser(user) {
  const texts = t.settings.users;
  const groups = user.signIn === 'proxy' ? null : new GroupField(user.groups);
  const notice = user.signIn === 'password' ? nothing : html`<p class="notice">${texts.managedBy[user.signIn]}</p>`;
  allDomains.refresh();
  return Form.open({
    title: t.settings.editTitle(user.name),
    action: t.common.save,
    fields: (form) =>
      html`${notice}${identityFields(form, user)}${groups ? html`${roleField(user.role)}${groups.render(form)}` : nothing}
        ${domainsField(form, texts.domainsHint, user.domains ?? [])}`,
    async send(data) {
      const edited = {
        ...profileOf(data),
        domains: domainsOf(data),
        ...(groups ? { groups: await groups.resolve() } : { role: user.role }),
      };
      return callJson('PATCH', path('users/{number}', user.number), { body: changedFields(user, edited) });
    },
  });
}

/**
 * @param {Account} user
 * @param {boolean} isOwn whether this is the current user, who would be signed out before seeing the link
 * @returns {Promise<Account | null>} null if the form was dismissed
 */
export function resetPassword(user, isOwn) {
  const texts = t.settings.users;
  return Form.open({
    title: texts.resetTitle(user.name),
    action: texts.createLink,
    fields: () =>
      html`<p>${texts.resetText}</p>${isOwn ? nothing : checkbox('revoke', texts.revokeNow, { hint: texts.revokeNowHint })}`,
    send: (data) =>
      callJson('POST', path('users/{number}/invitation', user.number), {
        query: { mode: data.has('revoke') ? 'revoke' : 'keep' },
      }),
  });
}
