// A mock of the card that chat apps and social networks show for a link. The dashboard never contacts other sites, so a
// placeholder stands in for the image.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';
import { hostOf } from './names.js';
import { readableHost, readableUrl } from '../urls/international.js';

/**
 * @param {string} shortUrl
 * @param {(name: 'ogTitle' | 'ogDescription' | 'ogImage') => string | null | undefined} valueOf
 */
export function socialPreview(shortUrl, valueOf) {
  const [title, description, image] = [valueOf('ogTitle'), valueOf('ogDescription'), valueOf('ogImage')];
  const texts = t.link.social;
  const imageHost = hostOf(image ?? '');
  const isSet = !!(title || description || image);
  return html`<figure class="social-preview" aria-label=${texts.label}>
    <div class="mock">
      <div class="picture">${icon('image')}<span>${imageHost ? texts.imageFrom(imageHost) : texts.noImage}</span></div>
      <div class="words">
        <p class="soft">${readableHost(new URL(shortUrl).host)}</p>
        ${
          isSet
            ? html`<p><strong>${title ?? readableUrl(shortUrl)}</strong></p><p class="soft">${description}</p>`
            : html`<div class="placeholder"></div><div class="placeholder short"></div>`
        }
      </div>
    </div>
    <figcaption class="hint">${isSet ? nothing : texts.unset}</figcaption>
  </figure>`;
}
