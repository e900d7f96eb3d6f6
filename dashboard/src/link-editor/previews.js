// The QR code and the social preview beside the link form.

import { html, nothing } from '../lib/lit-html.js';
import { keyed } from '../lib/directives/keyed.js';
import { hostName } from '../api/domains.js';
import { may } from '../api/permissions.js';
import { hostOf } from '../fields/names.js';
import { qrImageUrl, qrPreviewUrl } from '../qr/open.js';
import { t } from '../texts.js';
import { icon } from '../ui/icons.js';
import { shortLinkOf } from './code-field.js';

/** @typedef {import('./form.js').LinkForm} LinkForm */

export const previews = (/** @type {LinkForm} */ form) => html`<div class="previews">
  <figure><figcaption>${t.qr.title}</figcaption><div class="qr-draft">${qrCode(form)}</div></figure>
  ${form.openSections.has('social') ? socialCard(form) : nothing}
</div>`;

/** Shows the QR code only for a code that the link has or can get. A code that the server generates is not known yet. */
function qrCode(/** @type {LinkForm} */ { draft, codeCheck }) {
  const { shortCode, newDomain } = draft.values;
  const { error = draft.errors['shortCode'], isAvailable, isOwn } = codeCheck.verdictOf(shortCode);
  const isSaved = !draft.isNew && !draft.changesKey;
  const canPreview = may('create') && (isAvailable || isOwn || draft.hasRandomCode);
  if (draft.isBatch || error || !(isSaved || canPreview)) {
    return html`${icon('qr')}<p>${draft.isBatch ? t.editor.qrForEach : t.editor.qrNeedsCode}</p>`;
  }
  const source = isSaved ? qrImageUrl(draft.link) : qrPreviewUrl(shortCode, newDomain);
  const text = shortLinkOf(draft);
  return keyed(
    source,
    html`<img loading="lazy" src=${source} alt=${t.qr.alt(text)} width="128" height="128"><p>${text}</p>`,
  );
}

/** Imitates the card that chat apps show. The dashboard never contacts other sites, so the image is a placeholder. */
function socialCard(/** @type {LinkForm} */ { draft }) {
  const { ogTitle, ogDescription, ogImage, newDomain } = draft.values;
  const isSet = ogTitle || ogDescription || ogImage;
  // Without these fields, apps show the destination's own card.
  const host = hostOf((isSet ? ogImage : draft.urls[0]) ?? '');
  return html`<figure class="social-preview"><figcaption>${t.editor.sections.social}</figcaption><div class="mock">
    <div class="picture">${icon('image')}<span>${host ? t.link.social.imageFrom(host) : isSet && t.link.social.noImage}</span></div>
    <div class="words">
      <p class="soft">${hostName(newDomain)}</p>
      ${isSet ? html`<p><strong>${ogTitle ?? shortLinkOf(draft)}</strong></p><p class="soft">${ogDescription}</p>` : nothing}
    </div>
  </div></figure>`;
}
