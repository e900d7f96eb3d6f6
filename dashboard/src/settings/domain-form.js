// The forms for a domain: its name, fallback redirects, brand and app link files.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, get, path } from '../api/client.js';
import { allDomains, DEFAULT_DOMAIN, domainName } from '../api/domains.js';
import { icon } from '../ui/icons.js';
import { toSmallPng } from '../qr/logo.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { checkbox, Form, InvalidField, textOf } from './form.js';
import { changedFields, inverseOf } from '../api/changes.js';
import { refreshBrand } from './refresh-brand.js';
import { BrandPreview } from './brand-preview.js';

/** @typedef {Api.Domain} Domain */

const FALLBACKS = /** @type {const} */ (['baseUrlRedirect', 'unknownRedirect', 'expiredRedirect']);
const FILES = /** @type {const} */ (['appleAppSiteAssociation', 'assetLinks']);
const HEADERS = /** @type {const} */ (['noReferrer', 'noIndex']);
const BRAND_TEXTS = /** @type {const} */ (['brandName', 'brandColor', 'brandText']);

/** The server's limit for a logo. */
const MAX_LOGO_BYTES = 32 * 1024;

const host = (/** @type {string} */ text) => text.replace(/^https?:\/\//i, '').replace(/\/.*$/, '');

/** Returns the changeable settings in the API's format. */
const settings = async (/** @type {FormData} */ data) => ({
  ...Object.fromEntries(
    [...FALLBACKS, ...FILES, ...BRAND_TEXTS, 'defaultExtraPath'].map((field) => [field, textOf(data, field) || null]),
  ),
  expiredStatus: data.has('expiredStatus') ? 410 : 404,
  ignoreSeparators: data.has('ignoreSeparators'),
  private: data.has('private'),
  ...Object.fromEntries(HEADERS.map((field) => [field, data.has(field)])),
  useDefaultLinks: data.has('useDefaultLinks'),
  previewOutside: data.has('showsPreview')
    ? textOf(data, 'previewOutside')
        .split(/[\s,]+/)
        .filter(Boolean)
        .map(host)
    : null,
  ...(await logoChange(data)),
});

/** Returns the new logo as a data URL, or no member if the logo stays as it is. */
async function logoChange(/** @type {FormData} */ data) {
  const file = data.get('brandLogo');
  if (!(file instanceof File) || !file.name) {
    return data.has('removeLogo') ? { brandLogo: null } : {};
  }
  try {
    const image = file.size > MAX_LOGO_BYTES ? await toSmallPng(file, MAX_LOGO_BYTES) : file;
    return {
      brandLogo: `data:${image.type};base64,${btoa(String.fromCharCode(...new Uint8Array(await image.arrayBuffer())))}`,
    };
  } catch (error) {
    throw new InvalidField('brandLogo', /** @type {Error} */ (error).message);
  }
}

function extraPathField(/** @type {Form} */ form, /** @type {Domain | null} */ domain) {
  const texts = t.settings.domainForm;
  return html`<div class="field">
    <label for="defaultExtraPath">${texts.defaultExtraPath}</label>
    <select id="defaultExtraPath" name="defaultExtraPath" aria-describedby="defaultExtraPath-hint">
      ${Object.entries(texts.extraPaths).map(([mode, label]) => html`<option value=${mode} ?selected=${mode === domain?.defaultExtraPath}>${label}</option>`)}
    </select>
    ${form.notes('defaultExtraPath', texts.defaultExtraPathHint)}
  </div>`;
}

function brandFields(
  /** @type {Form} */ form,
  /** @type {Domain | null} */ domain,
  /** @type {BrandPreview} */ preview,
) {
  const texts = t.settings.domainForm;
  return html`<details ?open=${BRAND_TEXTS.some((field) => domain?.[field]) || !!domain?.brandLogo || !!domain?.previewOutside}
    @input=${(/** @type {Event} */ event) => preview.update(event)}>
    <summary>${texts.branding}</summary>
    ${form.input('brandName', texts.brandName, { hint: texts.brandNameHint, value: domain?.brandName })}
    <div class="field">
      <label for="brandLogo">${texts.brandLogo}</label>
      <input id="brandLogo" name="brandLogo" type="file" accept="image/png,image/jpeg,image/webp,image/svg+xml"
        aria-invalid=${'brandLogo' in form.errors ? 'true' : nothing} aria-describedby="brandLogo-error brandLogo-hint">
      ${form.notes('brandLogo', texts.brandLogoHint)}
    </div>
    ${domain?.brandLogo ? checkbox('removeLogo', texts.removeLogo) : nothing}
    ${form.input('brandColor', texts.brandColor, { hint: texts.brandColorHint, placeholder: '#0a66c2', value: domain?.brandColor })}
    ${form.input('brandText', texts.brandText, { value: domain?.brandText })}
    ${preview.render()}
    ${checkbox('showsPreview', texts.showsPreview, { hint: texts.showsPreviewHint, isChecked: !!domain?.previewOutside })}
    <div class="preview-hosts">
      ${form.input('previewOutside', texts.previewOutside, { hint: texts.previewOutsideHint, value: domain?.previewOutside?.join(', ') })}
    </div>
  </details>`;
}

/**
 * Returns the template of the option useDefaultLinks, which warns while saving would stop serving links on the host.
 */
function defaultLinksField(/** @type {Domain | null} */ domain) {
  const texts = t.settings.domainForm;
  let isChecked = domain?.useDefaultLinks ?? false;
  /** @type {Remote<boolean>} */
  const hasLinks = new Remote(
    async () => (await get('links', { domain: DEFAULT_DOMAIN, state: 'active', limit: 1 })).links.length > 0,
  );
  if ((!domain || isChecked) && !allDomains.value?.[0]?.private) {
    void hasLinks.load();
  }
  function toggle(/** @type {Event} */ event) {
    isChecked = /** @type {HTMLInputElement} */ (event.target).checked;
    redraw();
  }
  return () => html`<div @change=${toggle}>
    ${checkbox('useDefaultLinks', texts.useDefaultLinks, { hint: texts.useDefaultLinksHint, isChecked: domain?.useDefaultLinks ?? false })}
    <div role="status">${hasLinks.value && !isChecked ? html`<div class="notice warning">${icon('warning')}<div>${texts.hidesDefaultLinks}</div></div>` : nothing}</div>
  </div>`;
}

/** Changes the default of each header's checkbox, which browsers ignore once the user has clicked it. */
function preselectHeaders(/** @type {Event} */ event) {
  const { form, checked } = /** @type {HTMLInputElement & {form: HTMLFormElement}} */ (event.target);
  for (const field of HEADERS) {
    /** @type {HTMLInputElement} */ (form.elements.namedItem(field)).defaultChecked = checked;
  }
}

function redirectFields(/** @type {Form} */ form, /** @type {Domain | null} */ domain) {
  const texts = t.settings.domainForm;
  return html`${FALLBACKS.map((field) => form.input(field, texts[field], { hint: texts[`${field}Hint`], value: domain?.[field], keyboard: 'url' }))}
    ${checkbox('expiredStatus', texts.expiredStatus, { hint: texts.expiredStatusHint, isChecked: domain?.expiredStatus === 410 })}
    ${checkbox('ignoreSeparators', texts.ignoreSeparators, { hint: texts.ignoreSeparatorsHint, isChecked: domain?.ignoreSeparators ?? false })}
    <div @change=${domain ? nothing : preselectHeaders}>
      ${checkbox('private', texts.private, { hint: texts.privateHint, isChecked: domain?.private ?? false })}
    </div>
    ${HEADERS.map((field) => checkbox(field, texts[field], { isChecked: domain?.[field] ?? false }))}
    ${extraPathField(form, domain)}`;
}

function fileFields(/** @type {Form} */ form, /** @type {Domain | null} */ domain) {
  const texts = t.settings.domainForm;
  return html`<details ?open=${FILES.some((field) => domain?.[field])}>
    <summary>${texts.appLinks}</summary>
    ${FILES.map((field) => form.code(field, texts[field], { hint: texts[`${field}Hint`], value: domain?.[field] }))}
  </details>`;
}

/** @returns {Promise<Domain | null>} the new domain, or null if the user cancels */
export function addDomain() {
  const texts = t.settings.domainForm;
  const isCaseSensitive = allDomains.value?.[0]?.caseSensitive ?? true;
  const defaultLinks = defaultLinksField(null);
  const preview = new BrandPreview(null);
  return Form.open({
    title: t.settings.domains.add,
    action: t.settings.domains.add,
    fields: (
      form,
    ) => html`${form.input('name', texts.name, { placeholder: 'go.example.com', isRequired: true, keyboard: 'url' })}
      ${defaultLinks()}
      ${redirectFields(form, null)}
      ${checkbox('caseSensitive', texts.caseSensitive, { hint: texts.caseSensitiveHint, isChecked: isCaseSensitive })}
      ${brandFields(form, null, preview)}
      ${fileFields(form, null)}`,
    async send(data) {
      const caseSensitive = data.has('caseSensitive') === isCaseSensitive ? null : !isCaseSensitive;
      return callJson('POST', 'domains', {
        body: { name: host(textOf(data, 'name')), caseSensitive, ...(await settings(data)) },
      });
    },
  });
}

export async function editDomain(/** @type {Domain} */ domain) {
  const { name } = domain;
  async function update(/** @type {object} */ body) {
    await callJson('PATCH', path('domains/{name}', name), { body });
    refreshBrand();
    await allDomains.load();
    return body;
  }
  const preview = new BrandPreview(domain);
  const defaultLinks = name === DEFAULT_DOMAIN ? () => nothing : defaultLinksField(domain);
  const changes = await Form.open({
    title: t.settings.domains.editOne(domainName(name)),
    action: t.common.save,
    fields: (form) =>
      html`${redirectFields(form, domain)} ${defaultLinks()} ${brandFields(form, domain, preview)} ${fileFields(form, domain)}`,
    send: async (data) => update(changedFields(domain, await settings(data))),
  });
  if (changes) {
    toast(t.settings.domains.saved(domainName(name)), {
      undo: async () => void (await update(inverseOf(domain, changes))),
    });
  }
}
