// The forms that add and edit a domain.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, path } from '../api/client.js';
import { allDomains, DEFAULT_DOMAIN, defaultHost, findDomain, hostName, isPrivateDomain } from '../api/domains.js';
import { t } from '../texts.js';
import { redraw } from '../ui/redraw.js';
import { toast } from '../ui/toasts.js';
import { checkbox, Form, textOf } from './form.js';
import { changedFields, inverseOf } from '../api/changes.js';
import { hostIn } from './dns-record.js';
import { confirmAdding, confirmChanging } from './domain-warnings.js';
import { refreshBrand } from './refresh-brand.js';

/** @typedef {Api.Domain} Domain */

const FALLBACKS = /** @type {const} */ (['baseUrlRedirect', 'unknownRedirect', 'expiredRedirect']);
const FILES = /** @type {const} */ (['appleAppSiteAssociation', 'assetLinks']);
const SWITCHES = /** @type {const} */ ([
  'noReferrer',
  'noIndex',
  'ignoreSeparators',
  'useDefaultLinks',
  'fetchWithExternalId',
]);

const EXAMPLES = {
  baseUrlRedirect: 'https://example.com',
  unknownRedirect: 'https://example.com/{path}',
  expiredRedirect: 'https://example.com/expired',
  appleAppSiteAssociation: '/.well-known/apple-app-site-association',
  assetLinks: '/.well-known/assetlinks.json',
};

const texts = t.settings.domainForm;

export const textsOf = (/** @type {FormData} */ data, /** @type {string[]} */ fields) =>
  Object.fromEntries(fields.map((field) => [field, textOf(data, field) || null]));

/** A "www." host starts with the setting of the domain that has served it so far. */
function defaultLinksBox(/** @type {string} */ name) {
  const parent = name.startsWith('www.') ? findDomain(name.slice(4)) : undefined;
  return checkbox('useDefaultLinks', texts.useDefaultLinks(defaultHost()), {
    isChecked: !!parent?.useDefaultLinks,
    hint: parent || isPrivateDomain('') ? '' : texts.useDefaultLinksHint,
  });
}

/**
 * Asks for what cannot be changed later, and for what the first visitors meet: the root redirect and privacy.
 *
 * @returns {Promise<Domain | null>} the new domain, or null if the user cancels
 */
export function addDomain() {
  const isCaseSensitive = allDomains.value?.[0]?.caseSensitive ?? true;
  let name = '';
  const enterName = (/** @type {Event} */ event) => {
    name = hostIn(/** @type {HTMLInputElement} */ (event.target).value.trim());
    redraw();
  };
  // A browser ignores the checked attribute once the user has changed the checkbox.
  return Form.open({
    title: t.settings.domains.add,
    action: t.settings.domains.add,
    fields: (form) => html`
      <div @input=${enterName}>${form.input('name', texts.name, { placeholder: 'go.example.com', isRequired: true, keyboard: 'url' })}</div>
      ${form.input('baseUrlRedirect', texts.baseUrlRedirect, { placeholder: EXAMPLES.baseUrlRedirect, hint: texts.rootHint, keyboard: 'url' })}
      ${checkbox('private', texts.private, { hint: texts.privateHint })}
      ${checkbox('caseSensitive', texts.caseSensitive, { hint: texts.caseSensitiveHint, isChecked: isCaseSensitive && !form.data.has('private') })}
      ${defaultLinksBox(name)}`,
    async send(data) {
      await confirmAdding(name);
      const privacy = data.has('private') && { private: true, noReferrer: true, noIndex: true };
      const body = {
        name,
        ...textsOf(data, ['baseUrlRedirect']),
        caseSensitive: data.has('caseSensitive'),
        useDefaultLinks: data.has('useDefaultLinks'),
        ...privacy,
      };
      return callJson('POST', 'domains', { body, hidesWarnings: true });
    },
  });
}

/**
 * Shows a form for some settings of a domain, and saves those that have changed.
 *
 * @param {Domain} domain
 * @param {{title: string, fields: (form: Form) => unknown, read: (data: FormData) => object}} form
 */
export async function changeDomain(domain, { title, fields, read }) {
  async function update(/** @type {object} */ body) {
    await callJson('PATCH', path('domains/{name}', domain.name), { body, hidesWarnings: true });
    refreshBrand();
    await allDomains.load();
  }
  async function send(/** @type {FormData} */ data) {
    const changes = changedFields(domain, await read(data));
    await confirmChanging(domain, changes);
    await update(changes);
    return changes;
  }
  const saved = await Form.open({ title, action: t.common.save, fields, send });
  if (saved) {
    toast(t.settings.saved(hostName(domain.name)), { undo: () => update(inverseOf(domain, saved)) });
  }
}

/** Renders the choice of when expired links are trashed, and the number of days if it needs one. */
function expiredLinksField(/** @type {Form} */ form, /** @type {Domain} */ { expiredDays }) {
  const saved = expiredDays ? 'days' : expiredDays === 0 ? 'never' : 'server';
  const hasDays = (form.data.get('cleanup') ?? saved) === 'days';
  return html`<div class="field">
      <label for="cleanup">${texts.cleanup}</label>
      <select id="cleanup" name="cleanup">
        ${Object.entries(texts.cleanups).map(([mode, label]) => html`<option value=${mode} ?selected=${mode === saved}>${label}</option>`)}
      </select>
    </div>
    ${hasDays ? form.input('expiredDays', texts.expiredDays, { type: 'number', hint: texts.expiredDaysHint, value: String(expiredDays || ''), isRequired: true }) : nothing}`;
}

function expiredDaysOf(/** @type {FormData} */ data) {
  const mode = data.get('cleanup');
  return mode === 'days' ? Number(textOf(data, 'expiredDays')) : mode === 'never' ? 0 : null;
}

export function editDomain(/** @type {Domain} */ domain) {
  const switches = SWITCHES.filter((field) => field !== 'useDefaultLinks' || domain.name !== DEFAULT_DOMAIN);
  return changeDomain(domain, {
    title: t.settings.editTitle(hostName(domain.name)),
    fields: (form) => html`
      ${FALLBACKS.map((field) => form.input(field, texts[field], { placeholder: EXAMPLES[field], value: domain[field], keyboard: 'url' }))}
      ${checkbox('expiredStatus', texts.expiredStatus, { isChecked: domain.expiredStatus === 410 })}
      ${expiredLinksField(form, domain)}
      ${checkbox('private', texts.private, { hint: texts.privateHint, isChecked: !!domain.private })}
      ${switches.map((field) => checkbox(field, field === 'useDefaultLinks' ? texts[field](defaultHost()) : texts[field], { isChecked: !!domain[field] }))}
      ${checkbox('showsPreview', texts.showsPreview, { isChecked: !!domain.previewOutside })}
      <div class="preview-hosts">
        ${form.input('previewOutside', texts.previewOutside, { placeholder: 'example.com, example.org', value: domain.previewOutside?.join(', ') })}
      </div>
      <div class="field">
        <label for="defaultExtraPath">${texts.defaultExtraPath}</label>
        <select id="defaultExtraPath" name="defaultExtraPath">
          ${Object.entries(texts.extraPaths).map(([mode, label]) => html`<option value=${mode} ?selected=${mode === domain.defaultExtraPath}>${label}</option>`)}
        </select>
      </div>
      <details ?open=${FILES.some((field) => domain[field])}>
        <summary>${texts.appLinks}</summary>
        ${FILES.map((field) => form.code(field, texts[field], { hint: EXAMPLES[field], value: domain[field] }))}
      </details>`,
    read: (data) => ({
      ...textsOf(data, [...FALLBACKS, ...FILES, 'defaultExtraPath']),
      ...Object.fromEntries(['private', ...switches].map((field) => [field, data.has(field)])),
      expiredStatus: data.has('expiredStatus') ? 410 : 404,
      expiredDays: expiredDaysOf(data),
      previewOutside: data.has('showsPreview')
        ? (textOf(data, 'previewOutside').match(/[^\s,]+/g) ?? []).map(hostIn)
        : null,
    }),
  });
}
