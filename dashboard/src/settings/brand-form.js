// The form for a domain's brand.

import { html, nothing } from '../lib/lit-html.js';
import { hostName } from '../api/domains.js';
import { toSmallPng } from '../qr/logo.js';
import { t } from '../texts.js';
import { BrandPreview } from './brand-preview.js';
import { changeDomain, textsOf } from './domain-form.js';
import { checkbox, InvalidField } from './form.js';

/** The server's limit for a logo. */
const MAX_LOGO_BYTES = 32 * 1024;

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

export function editBrand(/** @type {Api.Domain} */ domain) {
  const texts = t.settings.domainForm;
  const preview = new BrandPreview(domain);
  return changeDomain(domain, {
    title: t.common.labelled(texts.branding, hostName(domain.name)),
    fields: (form) => html`<div class="settings-form" @input=${(/** @type {Event} */ event) => preview.update(event)}>
      ${form.input('brandName', texts.brandName, { value: domain.brandName })}
      <div class="field">
        <label for="brandLogo">${texts.brandLogo}</label>
        <input id="brandLogo" name="brandLogo" type="file" accept="image/png,image/jpeg,image/webp,image/svg+xml"
          aria-invalid=${'brandLogo' in form.errors ? 'true' : nothing} aria-describedby="brandLogo-error">
        ${form.notes('brandLogo')}
      </div>
      ${domain.brandLogo ? checkbox('removeLogo', texts.removeLogo) : nothing}
      ${form.input('brandColor', texts.brandColor, { placeholder: '#0a66c2', value: domain.brandColor })}
      ${form.input('brandText', texts.brandText, { value: domain.brandText })}
      ${preview.render()}
    </div>`,
    read: async (data) => ({ ...textsOf(data, ['brandName', 'brandColor', 'brandText']), ...(await logoChange(data)) }),
  });
}
