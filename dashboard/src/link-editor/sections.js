// The optional sections of the link form, and the row of buttons that shows and hides them. A section with a value or
// an error is always shown, so the form never submits anything that the user cannot see.

import { html, nothing } from '../lib/lit-html.js';
import { zone } from '../api/zone.js';
import { t } from '../texts.js';
import { focusOn } from '../ui/focus.js';
import { number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { hasUtm } from '../urls/utm-fields.js';
import { campaign } from './campaign.js';
import { checkbox, dateAndTime, field, hint, input, select, textarea } from './field.js';
import { forwardingOf, forwardingText, pathForwarding } from './path-forwarding.js';
import { rulesEditor } from './rules.js';

/**
 * @typedef {import('./draft.js').Draft} Draft
 * @typedef {import('./form.js').LinkForm} LinkForm
 * @typedef {keyof typeof t.editor.sections} Name
 *
 * @typedef {object} Section
 * @property {import('../ui/icons.js').IconName} icon
 * @property {import('./field.js').Name[]} fields
 * @property {(draft: Draft, form: LinkForm) => boolean} [hasValues] by default, whether one of the fields is not empty
 * @property {(draft: Draft, form: LinkForm) => unknown} render
 */

const STORED = 'goto-create-sections';

const STATUSES = /** @type {const} */ ([null, 301, 302, 303, 307, 308]);

const REDIRECT_FIELDS = /** @type {const} */ (['redirectStatus', 'cacheSeconds', 'forwardQuery', 'crawlable']);

/** @type {Record<Name, Section>} */
const SECTIONS = {
  utm: { icon: 'campaign', fields: [], hasValues: ({ values }) => hasUtm(values.longUrl), render: campaign },
  schedule: { icon: 'clock', fields: ['validSince', 'validUntil', 'maxVisits', 'expiredUrl'], render: schedule },
  access: { icon: 'lock', fields: ['password', 'hasPassword', 'private'], render: access },
  rules: {
    icon: 'rules',
    fields: ['rules'],
    hasValues: ({ rules }) => rules.rows.length > 0,
    render: (draft) => rulesEditor(draft),
  },
  paths: {
    icon: 'path',
    fields: ['extraPath', 'template'],
    hasValues: (draft) => draft.values.template !== null || forwardingOf(draft).extraPath !== draft.defaultExtraPath,
    render: pathForwarding,
  },
  social: {
    icon: 'image',
    fields: ['ogTitle', 'ogDescription', 'ogImage'],
    render: (draft) => [
      input(draft, 'ogTitle'),
      textarea(draft, 'ogDescription', (text) => text.replaceAll('\n', ' ')),
      input(draft, 'ogImage', { type: 'url' }),
      hint(t.link.social.unset),
    ],
  },
  advanced: {
    icon: 'settings',
    fields: [...REDIRECT_FIELDS, 'note', 'owner', 'externalId'],
    // The head of a link's page shows its saved owner and external ID.
    hasValues: ({ values, changes }, { startsWithNote }) =>
      REDIRECT_FIELDS.some((name) => values[name]) ||
      'owner' in changes ||
      'externalId' in changes ||
      (!!values.note && !startsWithNote),
    render: advanced,
  },
};

/** For new links, the browser remembers whether the user has opened the UTM section. */
export const initialSections = (/** @type {Draft} */ { isNew }) =>
  new Set(!isNew || localStorage.getItem(STORED)?.includes('utm') ? ['utm'] : []);

export function sections(/** @type {LinkForm} */ form, isLocked = false) {
  const { draft, openSections: open } = form;
  // The rules of a saved link have a tab of their own.
  const names = /** @type {Name[]} */ (Object.keys(SECTIONS)).filter((name) => name !== 'rules' || draft.isNew);
  const needed = names.filter((name) => {
    const { fields, hasValues = () => fields.some((each) => draft.values[each]) } = SECTIONS[name];
    return hasValues(draft, form) || fields.some((each) => each in draft.errors);
  });
  // A section that opens for its values stays open, so that it does not disappear while the user clears a field.
  needed.forEach((name) => open.add(name));
  const toggle = (/** @type {Name} */ name) => {
    open[open.has(name) ? 'delete' : 'add'](name);
    if (name === 'utm' && draft.isNew) {
      localStorage.setItem(STORED, open.has(name) ? name : '');
    }
    // The next render reopens a section that has values. It then gets the focus like one that was just opened.
    focusOn(`#${draft.idOf(`section-${name}`)} :is(input, select, textarea, .add-rules > button)`);
  };
  const button = (/** @type {Name} */ name) => html`<button type="button" class="quiet" aria-expanded=${open.has(name)}
    title=${needed.includes(name) ? t.editor.staysOpen : nothing} @click=${() => toggle(name)}
    >${icon(SECTIONS[name].icon)}${t.editor.sections[name]}</button>`;
  const section = (
    /** @type {Name} */ name,
  ) => html`<fieldset class="editor-section" id=${draft.idOf(`section-${name}`)}>
    <legend>${icon(SECTIONS[name].icon)} ${name === 'utm' ? t.editor.utm : t.editor.sections[name]}</legend>
    <div class="editor-fields">${SECTIONS[name].render(draft, form)}</div>
  </fieldset>`;
  const hasHiddenDefault = draft.defaultExtraPath !== 'none' && !open.has('paths');
  return html`<div ?hidden=${isLocked}>
      <div class="section-buttons" role="group" aria-label=${t.qr.more}>${names.map(button)}</div>
      ${hint(hasHiddenDefault && t.common.labelled(t.fields.extraPath.label, forwardingText(forwardingOf(draft))))}
    </div>
    ${names.map((name) => (isLocked || open.has(name) ? section(name) : nothing))}`;
}

function schedule(/** @type {Draft} */ draft) {
  const { maxVisits, visitsCounted } = draft.link;
  const used =
    !draft.isNew &&
    maxVisits &&
    (visitsCounted === null ? t.link.visitsUnknown : t.link.visits(number(visitsCounted), number(maxVisits)));
  return html`<div>
      <div class="field-grid">${dateAndTime(draft, 'validSince')} ${dateAndTime(draft, 'validUntil')}</div>
      ${hint(t.link.zone(zone))}
    </div>
    <div class="field-grid">
      ${input(draft, 'maxVisits', { type: 'number', min: 1, read: (text) => (text ? Number(text) : null), more: hint(used) })}
      ${input(draft, 'expiredUrl', { type: 'url' })}
    </div>
    ${draft.values.maxVisits ? checkbox(draft, 'confirmVisit') : nothing}`;
}

function access(/** @type {Draft} */ draft) {
  const texts = t.link.password;
  const isRemoved = draft.values.password === null;
  const more = draft.link.hasPassword
    ? html`<p class="note">${isRemoved ? texts.removed : texts.set} <button type="button" class="quiet"
        @click=${() => draft.set('password', isRemoved ? undefined : null)}>${isRemoved ? texts.keep : texts.remove}</button></p>`
    : nothing;
  return [
    input(draft, 'password', { type: 'password', read: (text) => text || draft.saved.password, more }),
    checkbox(draft, 'private'),
  ];
}

function advanced(/** @type {Draft} */ draft, /** @type {LinkForm} */ form) {
  const texts = t.link.statuses;
  const status = select(
    draft,
    'redirectStatus',
    STATUSES.map((each) => [each, each ? t.common.labelled(String(each), texts[each]) : texts.default]),
    draft.values.redirectStatus,
    (value) => draft.set('redirectStatus', value),
  );
  return html`<div class="field-grid">
      ${form.startsWithNote ? nothing : textarea(draft, 'note')} ${form.owner()}
      ${field(draft, 'redirectStatus', status)} ${input(draft, 'cacheSeconds', { type: 'number', min: 0, read: Number })}
      ${draft.isBatch ? nothing : input(draft, 'externalId', { read: (text) => text.trim() || null })}
    </div>
    ${checkbox(draft, 'forwardQuery')} ${checkbox(draft, 'crawlable')}`;
}
