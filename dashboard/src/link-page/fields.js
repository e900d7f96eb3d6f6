// The link form. Its fields come from the table in link-fields.js.

import { html, nothing } from '../lib/lit-html.js';
import { keyed } from '../lib/directives/keyed.js';
import { live } from '../lib/directives/live.js';
import { BASE_PATH } from '../base-path.js';
import { fromLocal, number, toLocal } from '../ui/format.js';
import { fieldNames, LINK_FIELDS, STATUSES } from '../fields/link-fields.js';
import { mayChange } from '../api/ownership.js';
import { pathForwarding, templateOffer } from '../fields/path-forwarding.js';
import { route } from '../route.js';
import { tagField } from '../fields/tag-field.js';
import { t } from '../texts.js';
import { zone } from '../api/zone.js';
import { campaign } from './campaign.js';
import { card, collapsibleCard } from './card.js';
import { shortLinks } from './short-links.js';
import { currentTab } from './tabs.js';
import { testResults } from './test-results.js';
import { checkbox, describedBy, field, idOf, input, orNull, textOf } from './field.js';
import { ownerField } from './owner-field.js';
import { RulesDraft } from '../fields/rules-draft.js';
import { rulesEditor, rulesText } from '../fields/rules.js';
import { socialPreview } from '../fields/social-preview.js';
import { isAbTest } from '../fields/variants.js';
import { focusOn } from '../ui/focus.js';
import { readableHost } from '../urls/international.js';

/**
 * @typedef {import('./draft.js').Draft} Draft
 * @typedef {import('../fields/link-fields.js').EditableName} Name
 * @typedef {import('../fields/link-fields.js').LinkField['slot']} Slot
 */

const tagInput = tagField(idOf('tags'));

const rulesDraft = new RulesDraft('rules');

const textarea = (/** @type {Draft} */ draft, /** @type {Name} */ name, read = (/** @type {string} */ text) => text) =>
  field(
    draft,
    name,
    html`<textarea id=${idOf(name)} name=${name} rows="2" .value=${live(draft.value(name) ?? '')}
      aria-describedby=${describedBy(name)} aria-invalid=${name in draft.errors}
      @input=${(/** @type {Event} */ event) => draft.set(name, orNull(read(textOf(event))))}></textarea>`,
  );

function visits(/** @type {Draft} */ draft) {
  const { maxVisits, visitsCounted } = draft.link;
  const used =
    visitsCounted === null ? t.link.visitsUnknown : t.link.visits(number(visitsCounted), number(maxVisits ?? 0));
  return input(draft, 'maxVisits', {
    type: 'number',
    read: (text) => (text ? Number(text) : null),
    more: maxVisits ? html`<p class="note">${used}</p>` : nothing,
  });
}

function password(/** @type {Draft} */ draft) {
  const { hasPassword } = draft.link;
  const value = draft.value('password');
  const isRemoved = hasPassword && value === null;
  const state = isRemoved ? t.link.password.removed : t.link.password.set;
  const turn = () => draft.set('password', isRemoved ? undefined : null);
  return input(draft, 'password', {
    type: 'password',
    autocomplete: 'new-password',
    read: (text) => text || (hasPassword ? undefined : null),
    more: hasPassword
      ? html`<p class="note">${state}
        <button type="button" class="quiet" @click=${turn}>${isRemoved ? t.link.password.keep : t.link.password.remove}</button></p>`
      : nothing,
  });
}

const redirectStatus = (/** @type {Draft} */ draft) =>
  field(
    draft,
    'redirectStatus',
    html`<select id=${idOf('redirectStatus')} name="redirectStatus" aria-describedby=${describedBy('redirectStatus')}
      @change=${(/** @type {Event} */ event) =>
        draft.set('redirectStatus', STATUSES.find((status) => String(status) === textOf(event)) ?? null)}>
      <option value="" .selected=${live(draft.value('redirectStatus') === null)}>${t.link.statuses.default}</option>
      ${STATUSES.map(
        (status) => html`<option value=${status} .selected=${live(draft.value('redirectStatus') === status)}
          >${t.common.labelled(String(status), t.link.statuses[status])}</option>`,
      )}
    </select>`,
  );

function tags(/** @type {Draft} */ draft) {
  const aria = { describedBy: describedBy('tags'), isInvalid: 'tags' in draft.errors };
  return field(
    draft,
    'tags',
    tagInput(draft.value('tags'), (now) => draft.set('tags', now), aria),
  );
}

const results = (/** @type {Draft} */ draft) => (currentTab() === 'rules' ? testResults(draft) : null);

function editableRules(/** @type {Draft} */ draft) {
  const { query } = route();
  rulesDraft.follow(`${query.get('domain')} ${query.get('code')}`, draft.value('rules'), !draft.changes.rules);
  return rulesEditor(rulesDraft, draft.value('longUrl'), (now) => draft.set('rules', now), {
    finalUrl: (url) => draft.finalUrl(url),
    results: results(draft),
    keep: draft.link.rules.some(isAbTest) ? (url) => keepVariant(draft, url) : undefined,
  });
}

/** Ends the A/B test in the draft. The link gets a variant's URL, or keeps its own if that is null. */
function keepVariant(/** @type {Draft} */ draft, /** @type {string | null} */ url) {
  if (url !== null) {
    draft.keepVariant(url);
  }
  rulesDraft.rows.filter(({ rule }) => isAbTest(rule)).forEach((row) => rulesDraft.remove(row));
  focusOn('.save-bar [type=submit]');
}

const rules = (
  /** @type {Draft} */ draft,
) => html`<div id=${idOf('rules')} class=${'rules' in draft.errors ? 'invalid' : ''} tabindex="-1">
  ${mayChange(draft.link) ? editableRules(draft) : rulesText(draft.value('rules'), draft.value('longUrl'), results(draft))}
  <p class="error">${draft.errors['rules'] ?? nothing}</p>
</div>`;

/** @returns {import('../fields/path-forwarding.js').Form} */
const forwardingOf = (/** @type {Draft} */ draft) => ({
  id: 'link',
  shortLink: `${readableHost(new URL(draft.link.shortUrl).host)}${BASE_PATH}/${draft.value('shortCode')}`,
  values: { longUrl: draft.value('longUrl'), extraPath: draft.value('extraPath'), template: draft.value('template') },
  errors: draft.errors,
  set: (name, value) => draft.set(name, value),
});

/** @type {Record<import('../fields/link-fields.js').Control, (draft: Draft, name: Name) => unknown>} */
const CONTROLS = {
  text: input,
  url: (draft, name) => input(draft, name, { read: name === 'longUrl' ? String : orNull, keyboard: 'url' }),
  number: (draft, name) => input(draft, name, { type: 'number', show: (value) => String(value || ''), read: Number }),
  time: (draft, name) =>
    input(draft, name, { type: 'datetime-local', show: toLocal, read: (text) => fromLocal(text) || null }),
  code: shortLinks,
  path: (draft) => pathForwarding(forwardingOf(draft)),
  owner: ownerField,
  status: redirectStatus,
  paragraph: (draft, name) => textarea(draft, name, (text) => text.replaceAll('\n', ' ')),
  textarea,
  checkbox,
  tags,
  visits,
  confirm: (draft, name) => (draft.value('maxVisits') ? checkbox(draft, name) : nothing),
  password,
  rules,
};

/** Renders the fields that have a slot. */
const slot = (/** @type {Draft} */ draft, /** @type {Slot} */ wanted) =>
  fieldNames.map((name) => {
    const { control, slot: place } = LINK_FIELDS[name];
    return control && place === wanted ? CONTROLS[control](draft, /** @type {Name} */ (name)) : nothing;
  });

/** Returns whether a field in one of the slots differs from its default. All defaults are empty, zero or false. */
const hasValues = (/** @type {Draft} */ draft, /** @type {Slot[]} */ ...slots) =>
  fieldNames.some((name) => slots.includes(LINK_FIELDS[name].slot) && draft.value(/** @type {Name} */ (name)));

const details = (
  /** @type {Draft} */ draft,
) => html`${slot(draft, 'target')} ${templateOffer(forwardingOf(draft))} ${slot(draft, 'code')}
  <div class="field-grid">${slot(draft, 'name')}</div>
  ${slot(draft, 'note')}`;

const limits = (/** @type {Draft} */ draft) => html`<div>
    <div class="field-grid">${slot(draft, 'period')}</div><p class="hint">${t.link.zone(zone)}</p>
  </div>
  ${slot(draft, 'limit')}`;

const cards = (/** @type {Draft} */ draft) => html`<div class="edit-cards">
  <div>${card('name', details(draft))} ${card('campaign', campaign(draft))}</div>
  <div>
    ${collapsibleCard('path', draft.value('template') !== null || draft.value('extraPath') !== 'none', slot(draft, 'path'))}
    ${collapsibleCard('time', hasValues(draft, 'period', 'limit'), limits(draft))}
    ${collapsibleCard('access', draft.link.hasPassword || hasValues(draft, 'access'), slot(draft, 'access'))}
    ${collapsibleCard('social', hasValues(draft, 'social'), [slot(draft, 'social'), socialPreview(draft.link.shortUrl, (name) => draft.value(name))])}
    ${collapsibleCard('advanced', hasValues(draft, 'advanced'), slot(draft, 'advanced'))}
  </div>
</div>`;

/** The cards are keyed, so that those opened for one link do not stay open for the next. */
export const editCards = (/** @type {Draft} */ draft) => keyed(draft, cards(draft));

export const rulesCard = (/** @type {Draft} */ draft) => card('rules', slot(draft, 'rules'));
