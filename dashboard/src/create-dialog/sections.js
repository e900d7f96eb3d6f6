// The optional sections of the create dialog, and the row of buttons that shows and hides them. A section with a value
// or an error is always shown, so the dialog never submits anything that the user cannot see.

import { BASE_PATH } from '../base-path.js';
import { defaultHost, hostName } from '../api/domains.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { menu } from '../ui/menu.js';
import { html, nothing } from '../lib/lit-html.js';
import { keyed } from '../lib/directives/keyed.js';
import { live } from '../lib/directives/live.js';
import { STATUSES } from '../fields/link-fields.js';
import { isUnfinished } from '../fields/rules-draft.js';
import { finalUrlHint, rulesEditor } from '../fields/rules.js';
import { socialPreview } from '../fields/social-preview.js';
import { usesOwners } from '../api/ownership.js';
import { forwardingText, pathForwarding } from '../fields/path-forwarding.js';
import { currentUser } from '../api/session.js';
import { t, withMarkup } from '../texts.js';
import { utmBuilder } from '../fields/utm-builder.js';
import { checkbox, field, forwardingOf, hint, input, typeInto } from './fields.js';
import { qrPreviewUrl } from '../qr/open.js';

/**
 * @typedef {import('./dialog.js').CreateForm} Form
 * @typedef {keyof typeof t.link.create.sections} Name
 *
 * @typedef {object} Section
 * @property {import('../ui/icons.js').IconName} icon
 * @property {(keyof import('./dialog.js').Values)[]} fields each has an element with the ID new-NAME
 * @property {(draft: Form['draft']) => boolean} [hasValues] by default, whether one of the fields is not empty
 * @property {(form: Form) => unknown} render
 */

const STORED = 'goto-create-sections';

const texts = t.createDialog;

/** @type {Record<Name, Section>} */
const SECTIONS = {
  utm: {
    icon: 'campaign',
    fields: [],
    hasValues: ({ utm }) => Object.values(utm).some(Boolean),
    render: (form) => [
      utmBuilder('new-utm', form.draft.utm, (changes) => form.set('utm', { ...form.draft.utm, ...changes })),
      finalUrl(form),
    ],
  },
  schedule: { icon: 'clock', fields: ['validUntil', 'validSince', 'maxVisits', 'expiredUrl'], render: schedule },
  access: {
    icon: 'lock',
    fields: ['password', 'private'],
    render: (form) => [input(form, 'password', { type: 'password', help: '' }), checkbox(form, 'private')],
  },
  rules: { icon: 'rules', fields: ['rules'], hasValues: ({ rules }) => rules.rows.length > 0, render: redirectRules },
  owner: { icon: 'user', fields: ['owner'], render: owner },
  paths: {
    icon: 'path',
    fields: ['extraPath', 'template'],
    hasValues: ({ template, extraPath, defaultExtraPath }) => template !== null || extraPath !== defaultExtraPath,
    render: (form) => [pathForwarding(forwardingOf(form)), finalTemplate(form)],
  },
  social: { icon: 'image', fields: ['ogTitle', 'ogDescription', 'ogImage'], render: social },
  qr: { icon: 'qr', fields: [], render: (form) => html`<div class="qr-draft" tabindex="-1">${preview(form)}</div>` },
  advanced: {
    icon: 'settings',
    fields: ['note', 'redirectStatus', 'cacheSeconds', 'forwardQuery', 'crawlable'],
    render: advanced,
  },
};

/** The sections that always have a button. The others are in a menu until they are open. */
const COMMON = ['utm', 'schedule', 'access', 'rules'];

/** The fields that can show an error, in the order of the form. */
export const FIELD_NAMES = [
  'longUrl',
  'shortCode',
  'title',
  'tags',
  ...Object.values(SECTIONS).flatMap(({ fields }) => fields),
];

/** Returns the names of the sections that the user has opened in this browser. */
export const rememberedSections = () => new Set(localStorage.getItem(STORED)?.split(',').filter(Boolean));

function isNeeded(/** @type {Form} */ { draft, errors }, /** @type {Name} */ name) {
  const { fields, hasValues = () => fields.some((each) => draft[each]) } = SECTIONS[name];
  return hasValues(draft) || fields.some((each) => each in errors);
}

function toggle(/** @type {Form} */ form, /** @type {Name} */ name) {
  const change = form.openSections.has(name) ? 'delete' : 'add';
  const remembered = rememberedSections();
  remembered[change](name);
  localStorage.setItem(STORED, [...remembered].join(','));
  form.openSections[change](name);
  if (!COMMON.includes(name)) {
    focusOn('[popovertarget=more-sections]');
  }
  // The next render reopens a section that has values. It then gets the focus like one that was just opened.
  focusOn(`#new-section-${name} :is(input, select, textarea, .add-rules > button, .qr-draft)`);
}

const button = (/** @type {Form} */ form, /** @type {Name} */ name) => html`<button type="button" class="quiet"
  aria-expanded=${form.openSections.has(name)} title=${isNeeded(form, name) ? t.link.create.staysOpen : nothing}
  @click=${() => toggle(form, name)}>${icon(SECTIONS[name].icon)}${t.link.create.sections[name]}</button>`;

const section = (
  /** @type {Form} */ form,
  /** @type {Name} */ name,
) => html`<fieldset class="create-section" id="new-section-${name}">
  <legend>${icon(SECTIONS[name].icon)} ${name === 'utm' ? texts.utm : t.link.create.sections[name]}</legend>
  <div>${SECTIONS[name].render(form)}</div>
</fieldset>`;

export function sections(/** @type {Form} */ form) {
  const { draft, openSections } = form;
  const names = /** @type {Name[]} */ (Object.keys(SECTIONS)).filter((name) => name !== 'owner' || usesOwners());
  // A section that opens for its values stays open, so that it does not disappear while the user clears a field.
  names.filter((name) => isNeeded(form, name)).forEach((name) => openSections.add(name));
  const hasHiddenDefault = draft.extraPath !== 'none' && !openSections.has('paths');
  const others = names.filter((name) => !COMMON.includes(name) && !openSections.has(name));
  const more = menu(
    { id: 'more-sections', label: t.links.more, content: [t.links.more, icon('expand')], classes: 'quiet' },
    () =>
      others.map((name) => ({
        label: t.link.create.sections[name],
        icon: SECTIONS[name].icon,
        run: () => toggle(form, name),
      })),
  );
  return html`<div>
      <div class="create-sections" role="group" aria-label=${t.link.create.more}>
        ${names.map((name) => (others.includes(name) ? nothing : button(form, name)))}
        ${others.length > 0 ? more : nothing}
      </div>
      ${hasHiddenDefault ? hint(t.common.labelled(t.fields.extraPath.label, forwardingText(draft))) : nothing}
    </div>
    ${names.map((name) => (openSections.has(name) ? section(form, name) : nothing))}`;
}

/** Shows the destination with the UTM parameters, if they change it. */
function finalUrl(/** @type {Form} */ { draft }) {
  const [url] = draft.destinations.urls;
  if (!url || draft.targetOf(url) === url) {
    return nothing;
  }
  return draft.isBatch
    ? hint(texts.utmForAll)
    : html`<p class="hint">${withMarkup(texts.finalUrl, html`<bdi class="final-url">${draft.targetOf(url)}</bdi>`)}</p>`;
}

const finalTemplate = (/** @type {Form} */ { draft }) =>
  draft.template ? finalUrlHint(draft.template, draft.finalUrl(draft.template)) : nothing;

function redirectRules(/** @type {Form} */ form) {
  const { draft, errors } = form;
  const fallback = draft.isBatch ? '…' : (draft.destinations.urls[0] ?? '…');
  return html`<div id="new-rules" tabindex="-1">
    ${rulesEditor(draft.rules, fallback, () => form.set('rules', draft.rules), {
      finalUrl: (url) => draft.finalUrl(url),
      warningOf: () => errors['rules'] ?? '',
    })}
    <p class="error">${draft.rules.rows.some(isUnfinished) ? nothing : (errors['rules'] ?? nothing)}</p>
    </div>`;
}

function schedule(/** @type {Form} */ form) {
  return html`<div class="field-grid">
      ${input(form, 'validUntil', { type: 'datetime-local' })}
      ${input(form, 'validSince', { type: 'datetime-local' })}
    </div>
    ${input(form, 'maxVisits', { type: 'number' })}
    ${form.draft.maxVisits ? checkbox(form, 'confirmVisit') : nothing}
    ${input(form, 'expiredUrl', { keyboard: 'url' })}`;
}

function owner(/** @type {Form} */ form) {
  const { owner: selected } = form.draft;
  const user = currentUser();
  const name = selected?.name ?? (user?.owner ? user.name : t.links.noOwner);
  const aria = { describedBy: 'new-owner-help', isInvalid: 'owner' in form.errors };
  return field(
    'owner',
    form.ownerInput(name, (option) => form.set('owner', option), aria),
    form.errors['owner'],
  );
}

function social(/** @type {Form} */ form) {
  const { draft } = form;
  const shortUrl = `${location.protocol}//${draft.domain || defaultHost()}${BASE_PATH}/${draft.code}`;
  return html`${input(form, 'ogTitle')} ${input(form, 'ogDescription')} ${input(form, 'ogImage', { keyboard: 'url' })}
    ${socialPreview(shortUrl, (name) => draft[name] || null)}`;
}

/** Shows the QR code only for a code that the link can get. A code that the server generates is not known yet. */
function preview(/** @type {Form} */ form) {
  const { code, domain, isBatch, hasRandomCode } = form.draft;
  const { verdict } = form.codeCheck;
  if ((verdict ? !verdict.error : hasRandomCode) && !form.errors['shortCode']) {
    const shortUrl = `${hostName(domain)}${BASE_PATH}/${code}`;
    const source = qrPreviewUrl(code, domain);
    return html`${keyed(source, html`<img src=${source} alt=${texts.qrOf(shortUrl)} width="144" height="144">`)}<p>${shortUrl}</p>`;
  }
  return html`<span class="placeholder">${icon('qr')}</span>
    <p>${isBatch ? texts.qrForEach : texts.qrNeedsCode}</p>`;
}

function advanced(/** @type {Form} */ form) {
  const { draft, errors } = form;
  const note = html`<textarea id="new-note" rows="2" .value=${live(draft.note)} aria-describedby="new-note-help"
    aria-invalid=${'note' in errors} @input=${typeInto(form, 'note')}></textarea>`;
  const option = (/** @type {string} */ value, /** @type {string} */ label) =>
    html`<option value=${value} .selected=${live(value === draft.redirectStatus)}>${label}</option>`;
  const status = html`<select id="new-redirectStatus" aria-describedby="new-redirectStatus-help" @change=${typeInto(form, 'redirectStatus')}>
    ${option('', t.link.statuses.default)} ${STATUSES.map((each) => option(String(each), t.common.labelled(String(each), t.link.statuses[each])))}
  </select>`;
  return html`${field('note', note, errors['note'])}
    <div class="field-grid">${field('redirectStatus', status, errors['redirectStatus'])} ${input(form, 'cacheSeconds', { type: 'number' })}</div>
    ${checkbox(form, 'forwardQuery')} ${checkbox(form, 'crawlable')}`;
}
