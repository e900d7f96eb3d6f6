// The controls of the create dialog, and the fields that it always shows. sections.js has the others.

import { BASE_PATH } from '../base-path.js';
import { defaultHost, hostName } from '../api/domains.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { fieldTexts, LINK_FIELDS } from '../fields/link-fields.js';
import { templateOffer } from '../fields/path-forwarding.js';
import { hasFeature } from '../api/session.js';
import { t } from '../texts.js';
import { linesOf } from '../urls/parse.js';
import { domainSelect, hasDomainChoice, rememberDomain } from '../fields/choices.js';
import { failureList } from './creation.js';

/** @typedef {import('./dialog.js').CreateForm} Form */

/** @typedef {import('../fields/link-fields.js').FieldName} FieldName */
/** @typedef {import('./dialog.js').Values} Values */
/** @typedef {{[K in keyof Values]: string extends Values[K] ? K : never}[keyof Values] & FieldName} TextName */

const MAX_ROWS = 6;

const texts = t.createDialog;

export const typeInto = (/** @type {Form} */ form, /** @type {TextName} */ name) => (/** @type {Event} */ event) =>
  form.set(name, /** @type {HTMLInputElement} */ (event.target).value);

/**
 * @param {FieldName} name
 * @param {unknown} control
 * @param {unknown} error
 * @param {unknown} [hint]
 */
export const field = (name, control, error, hint = nothing) => html`<div class="field">
  <label for="new-${name}">${fieldTexts(name).label}</label>
  ${control}
  <div id="new-${name}-help" aria-live="polite">${error ? html`<p class="error">${error}</p>` : hint}</div>
</div>`;

export const hint = (/** @type {string} */ text) => html`<p class="hint">${text || nothing}</p>`;

/**
 * @param {Form} form
 * @param {TextName} name
 * @param {{type?: string, placeholder?: string, keyboard?: string, help?: string}} [how]
 */
export const input = (form, name, { type = 'text', placeholder, keyboard, help = fieldTexts(name).hint } = {}) =>
  field(
    name,
    html`<input id="new-${name}" type=${type} placeholder=${placeholder ?? nothing} .value=${live(form.draft[name])}
      autocomplete=${type === 'password' ? 'new-password' : 'off'} max=${type === 'datetime-local' ? '9999-12-31T23:59' : nothing}
      min=${LINK_FIELDS[name].limits?.min ?? nothing} inputmode=${keyboard ?? nothing} aria-describedby="new-${name}-help" aria-invalid=${name in form.errors} @input=${typeInto(form, name)}>`,
    form.errors[name],
    help ? hint(help) : nothing,
  );

export const checkbox = (
  /** @type {Form} */ form,
  /** @type {'private' | 'confirmVisit' | 'forwardQuery' | 'crawlable'} */ name,
) => html`<div class="field">
  <label class="choice"><input type="checkbox" id="new-${name}" .checked=${live(form.draft[name])} aria-describedby="new-${name}-help"
    @change=${() => form.set(name, !form.draft[name])}>${fieldTexts(name).label}</label>
  <div id="new-${name}-help" aria-live="polite"
    >${form.errors[name] ? html`<p class="error">${form.errors[name]}</p>` : hint(fieldTexts(name).hint ?? '')}</div>
</div>`;

export const basicFields = (/** @type {Form} */ form) => html`${destination(form)}
  ${form.draft.isBatch ? nothing : templateOffer(forwardingOf(form))}
  ${shortLink(form)}
  <div class="field-grid">
    ${form.draft.isBatch ? nothing : input(form, 'title', { help: '', ...(hasFeature('siteIcons') && { placeholder: texts.titleFetched }) })}
    ${field(
      'tags',
      form.tagInput(form.draft.tags, (tags) => form.set('tags', tags), {
        describedBy: 'new-tags-help',
        isInvalid: 'tags' in form.errors,
      }),
      form.errors['tags'],
    )}
  </div>`;

/** @returns {import('../fields/path-forwarding.js').Form} */
export function forwardingOf(/** @type {Form} */ form) {
  const { domain, code, destinations, extraPath, template } = form.draft;
  return {
    id: 'new',
    shortLink: `${hostName(domain)}/${code || '…'}`,
    values: { longUrl: destinations.urls[0] ?? '', extraPath, template },
    errors: form.errors,
    set: (name, value) => form.set(name, value),
  };
}

/** Enter submits the form, as it does in the other fields. Shift+Enter starts a new line. */
function submitOnEnter(/** @type {KeyboardEvent} */ event) {
  if (event.key === 'Enter' && !event.shiftKey) {
    event.preventDefault();
    /** @type {HTMLTextAreaElement} */ (event.target).form?.requestSubmit();
  }
}

function destination(/** @type {Form} */ form) {
  const { longUrl, destinations } = form.draft;
  return field(
    'longUrl',
    html`<textarea id="new-longUrl" rows=${Math.min(Math.max(linesOf(longUrl).length, 2), MAX_ROWS)} autofocus required inputmode="url"
      placeholder="https://example.com/landing-page" autocapitalize="off" spellcheck="false" .value=${live(longUrl)}
      aria-describedby="new-longUrl-help" aria-invalid=${'longUrl' in form.errors || form.rejected.length > 0}
      @input=${typeInto(form, 'longUrl')} @keydown=${submitOnEnter}></textarea>`,
    form.errors['longUrl'],
    form.rejected.length > 0
      ? failureList(form.rejected)
      : hint(
          destinations.skipped.length > 0 ? t.links.skipped(destinations.skipped.join(' · ')) : texts.destinationHint,
        ),
  );
}

function shortLink(/** @type {Form} */ form) {
  const { domain, shortCode, isBatch, hasRandomCode } = form.draft;
  const { error = form.errors['shortCode'], suggestion, warning, isAvailable } = form.codeCheck.verdict ?? {};
  const choose = (/** @type {string} */ name) => {
    rememberDomain(name);
    form.set('domain', name);
  };
  const fix = suggestion
    ? html` <button type="button" class="bare link-like" @click=${() => useCode(form, suggestion)}>${texts.useCode(suggestion)}</button>`
    : nothing;
  const selectRandomCode = (/** @type {Event} */ event) =>
    hasRandomCode && /** @type {HTMLInputElement} */ (event.target).select();
  const help = isBatch ? texts.codesGenerated : shortCode ? '' : texts.codeHint;
  return field(
    'shortCode',
    html`<div class="domain-and-code">
      ${hasDomainChoice() ? domainSelect('new-domain', t.links.domain, domain, choose) : html`<span class="host">${defaultHost()}${BASE_PATH}/</span>`}
      <input id="new-shortCode" autocomplete="off" autocapitalize="off" spellcheck="false"
        ?disabled=${isBatch} .value=${live(isBatch ? '' : shortCode)} aria-describedby="new-shortCode-help" aria-invalid=${!!error}
        @input=${typeInto(form, 'shortCode')} @focus=${selectRandomCode}>
      <button type="button" class="bare icon-only" aria-label=${texts.randomCode} title=${texts.randomCode} ?hidden=${isBatch}
        @click=${() => form.pickRandomCode()}>${icon('shuffle')}</button>
    </div>`,
    error && html`${error}${fix}`,
    warning
      ? html`<p class="hint takeover">${warning}</p>`
      : isAvailable && !hasRandomCode
        ? html`<p class="hint available">${icon('check')} ${texts.codeAvailable}</p>`
        : hint(help),
  );
}

function useCode(/** @type {Form} */ form, /** @type {string} */ code) {
  form.set('shortCode', code);
  focusOn('#new-shortCode');
}
