// The forms that create and edit a user.

import { html } from '../lib/lit-html.js';
import { callJson, path } from '../api.js';
import { t } from '../texts.js';
import { Form, textOf } from './form.js';

/**
 * @typedef {import('../types.js').Account} Account
 * @typedef {import('../types.js').InvitedAccount} InvitedAccount
 */

const ROLES = /** @type {const} */ (['viewer', 'editor', 'admin']);

/** @param {Form} form @param {Account} [user] */
const identityFields = (form, user) => html`
  ${form.input('name', t.settings.users.name, { value: user?.name, isRequired: true, maxLength: 100 })}
  ${form.input('email', t.session.email, { value: user?.email, keyboard: 'email', isRequired: true })}`;

const roleField = (/** @type {Account['role']} */ chosen) => html`<fieldset class="settings-form">
  <legend>${t.settings.users.role}</legend>
  ${ROLES.map(
    (role) => html`<label class="choice">
      <input type="radio" name="role" value=${role} ?checked=${role === chosen}>
      <span>${t.settings.roles[role]}<small class="hint">${t.settings.roleHints[role]}</small></span>
    </label>`,
  )}
</fieldset>`;

const profileOf = (/** @type {FormData} */ data) => ({ name: textOf(data, 'name'), email: textOf(data, 'email'), role: textOf(data, 'role') });

/** @returns {Promise<InvitedAccount | null>} null if the form was dismissed */
export const inviteUser = () =>
  Form.open({
    title: t.settings.users.invite,
    action: t.settings.users.createInvitation,
    fields: (form) => html`${identityFields(form)}${roleField('editor')}`,
    send: (data) => callJson('POST', 'users', { body: profileOf(data) }),
  });

/** @returns {Promise<InvitedAccount | null>} null if the form was dismissed */
export const createFirstAdmin = () =>
  Form.open({
    title: t.settings.firstUser.title,
    action: t.settings.firstUser.next,
    fields: (form) => identityFields(form),
    send: (data) => callJson('POST', 'users', { body: { ...profileOf(data), role: 'admin' } }),
  });

/**
 * Sends only the changed fields, so that another administrator's changes are not overwritten.
 *
 * @param {Account} user
 * @returns {Promise<Account | null>} null if the form was dismissed
 */
export const editUser = (user) =>
  Form.open({
    title: t.settings.users.editTitle(user.name),
    action: t.common.save,
    fields: (form) => html`${identityFields(form, user)}${roleField(user.role)}`,
    send(data) {
      const changes = Object.entries(profileOf(data)).filter(([field, value]) => value !== user[/** @type {keyof Account} */ (field)]);
      return callJson('PATCH', path`users/${user.number}`, { body: Object.fromEntries(changes) });
    },
  });
