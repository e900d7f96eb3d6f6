// The fields of the create dialog, and its QR code preview.

import { BASE_PATH } from '../base-path.js';
import { defaultHost } from '../domains.js';
import { focusOn } from '../focus.js';
import { icon } from '../icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { keyed } from '../lib/directives/keyed.js';
import { live } from '../lib/directives/live.js';
import { fieldTexts } from '../link-fields.js';
import { usesOwners } from '../ownership.js';
import { pathForwarding, templateOffer } from '../path-forwarding.js';
import { currentUser, hasFeature } from '../session.js';
import { t } from '../texts.js';
import { linesOf } from '../urls.js';
import { utmBuilder } from '../utm-builder.js';
import { chooseDomain, domainSelect, hasDomainChoice } from './choices.js';
import { failureList } from './creation.js';
import { qrPreviewUrl } from './qr.js';

/** @typedef {import('./create-dialog.js').CreateForm} Form */

/** The fields that can show an error, in the order of the form. Each has an input with the ID new-NAME. */
export const FIELD_NAMES = /** @type {const} */ (['longUrl', 'shortCode', 'title', 'tags', 'extraPath', 'template', 'owner', 'validUntil', 'password', 'private']);

/** @typedef {typeof FIELD_NAMES[number]} FieldName */

const MAX_ROWS = 6;

const texts = t.links.dialog;

const typeInto = (/** @type {Form} */ form, /** @type {Exclude<FieldName, 'tags' | 'extraPath' | 'owner' | 'private'>} */ name) => (/** @type {Event} */ event) =>
  form.set(name, /** @type {HTMLInputElement} */ (event.target).value);

/**
 * @param {FieldName} name
 * @param {unknown} control
 * @param {unknown} error
 * @param {unknown} [hint]
 */
const field = (name, control, error, hint = nothing) => html`<div class="field">
  <label for="new-${name}">${fieldTexts(name).label}</label>
  ${control}
  <div id="new-${name}-help" aria-live="polite">${error ? html`<p class="error">${error}</p>` : hint}</div>
</div>`;

const hint = (/** @type {string} */ text) => html`<p class="hint">${text}</p>`;

/**
 * @param {Form} form
 * @param {'title' | 'validUntil' | 'password'} name
 * @param {{type?: string, placeholder?: string, help?: string}} how
 */
const input = (form, name, { type = 'text', placeholder, help }) =>
  field(
    name,
    html`<input id="new-${name}" type=${type} placeholder=${placeholder ?? nothing} .value=${live(form.draft[name])}
      autocomplete=${type === 'password' ? 'new-password' : 'off'} max=${type === 'datetime-local' ? '9999-12-31T23:59' : nothing}
      aria-describedby="new-${name}-help" aria-invalid=${name in form.errors} @input=${typeInto(form, name)}>`,
    form.errors[name],
    help ? hint(help) : nothing,
  );

export const fields = (/** @type {Form} */ form) => html`<div class="create-columns">
  <div class="create-main">
    ${destination(form)}
    ${form.draft.isBatch ? nothing : templateOffer(forwardingOf(form))}
    ${shortLink(form)}
    <div class="field-grid">
      ${form.draft.isBatch ? nothing : input(form, 'title', hasFeature('siteIcons') ? { placeholder: texts.titleFetched } : {})}
      ${field(
        'tags',
        form.tagInput(form.draft.tags, (tags) => form.set('tags', tags), { describedBy: 'new-tags-help', isInvalid: 'tags' in form.errors }),
        form.errors['tags'],
      )}
    </div>
    ${pathForwarding(forwardingOf(form))}
    <fieldset>
      <legend>${icon('campaign')} ${texts.utm}</legend>
      ${utmBuilder('new-utm', form.draft.utm, (changes) => form.set('utm', { ...form.draft.utm, ...changes }))}
      ${finalUrl(form)}
    </fieldset>
  </div>
  <div class="create-side">
    <div class="qr-draft" role="group" aria-label=${t.links.qrCode}>${preview(form)}</div>
    ${usesOwners() ? owner(form) : nothing}
    ${input(form, 'validUntil', { type: 'datetime-local', help: texts.expiryHint })}
    ${input(form, 'password', { type: 'password', help: texts.passwordHint })}
    ${privateSwitch(form)}
  </div>
</div>`;

function owner(/** @type {Form} */ form) {
  const { owner: selected } = form.draft;
  const user = currentUser();
  const name = selected?.name ?? (user?.owner ? user.name : t.links.noOwner);
  const aria = { describedBy: 'new-owner-help', isInvalid: 'owner' in form.errors };
  return field('owner', form.ownerInput(name, (option) => form.set('owner', option), aria), form.errors['owner']);
}

const privateSwitch = (/** @type {Form} */ form) => html`<div class="field">
  <label class="choice"><input type="checkbox" id="new-private" .checked=${live(form.draft.private)} aria-describedby="new-private-help"
    @change=${() => form.set('private', !form.draft.private)}>${fieldTexts('private').label}</label>
  <div id="new-private-help" aria-live="polite">${form.errors['private'] ? html`<p class="error">${form.errors['private']}</p>` : nothing}</div>
</div>`;

/** @returns {import('../path-forwarding.js').Form} */
function forwardingOf(/** @type {Form} */ form) {
  const { domain, code, destinations, extraPath, template } = form.draft;
  return {
    id: 'new',
    shortLink: `${domain || defaultHost()}/${code || '…'}`,
    values: { longUrl: destinations.urls[0] ?? '', extraPath, template },
    errors: form.errors,
    set: (name, value) => form.set(name, value),
  };
}

/** Enter submits the form, as it does in the other fields. Shift+Enter starts a new line. */
function submitOnEnter(/** @type {KeyboardEvent} */ event) {
  if (event.key === 'Enter' && !event.shiftKey && !event.isComposing) {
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
      : hint(destinations.skipped.length > 0 ? t.links.skipped(destinations.skipped.join(' · ')) : texts.destinationHint),
  );
}

function shortLink(/** @type {Form} */ form) {
  const { domain, shortCode, isBatch, hasRandomCode } = form.draft;
  const { error = form.errors['shortCode'], suggestion, isAvailable } = form.codeCheck.verdict ?? {};
  const choose = (/** @type {string} */ name) => {
    chooseDomain(name);
    form.set('domain', name);
  };
  const fix = suggestion
    ? html` <button type="button" class="bare link-like" @click=${() => useCode(form, suggestion)}>${texts.useCode(suggestion)}</button>`
    : nothing;
  const selectRandomCode = (/** @type {Event} */ event) => hasRandomCode && /** @type {HTMLInputElement} */ (event.target).select();
  const help = isBatch ? texts.codesGenerated : hasRandomCode ? texts.codeIsRandom : texts.codeHint;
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
    isAvailable && !hasRandomCode ? html`<p class="hint available">${icon('check')} ${texts.codeAvailable}</p>` : hint(help),
  );
}

function useCode(/** @type {Form} */ form, /** @type {string} */ code) {
  form.set('shortCode', code);
  focusOn('#new-shortCode');
}

/** Shows the destination with the UTM parameters, if they change it. */
function finalUrl(/** @type {Form} */ { draft }) {
  const [url] = draft.destinations.urls;
  if (!url || draft.targetOf(url) === url) {
    return nothing;
  }
  return draft.isBatch ? hint(texts.utmForAll) : html`<p class="hint">${texts.finalUrl} <bdi class="final-url">${draft.targetOf(url)}</bdi></p>`;
}

/** Shows the QR code only for a code that the link can get. A code that the server generates is not known yet. */
function preview(/** @type {Form} */ form) {
  const { code, domain, isBatch, hasRandomCode } = form.draft;
  const { verdict } = form.codeCheck;
  if ((verdict ? !verdict.error : hasRandomCode) && !form.errors['shortCode']) {
    const shortUrl = `${domain || defaultHost()}${BASE_PATH}/${code}`;
    const source = qrPreviewUrl(code, domain);
    return html`${keyed(source, html`<img src=${source} alt=${texts.qrOf(shortUrl)} width="144" height="144">`)}<p>${shortUrl}</p>`;
  }
  return html`<span class="placeholder">${icon('qr')}</span>
    <p>${isBatch ? texts.qrForEach : texts.qrNeedsCode}</p>`;
}
