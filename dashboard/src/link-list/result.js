// The card that shows the links that were just created.

import { copy, copyShortUrl, tryCopy } from '../ui/copy.js';
import { readable } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { focusOn } from '../ui/focus.js';
import { redraw } from '../ui/redraw.js';
import { limitOf, may } from '../api/permissions.js';
import { t } from '../texts.js';
import { addLinks, keyOf } from './pages.js';
import { qrImageUrl, showQrDialog } from '../qr/open.js';
import { pageOf } from './query.js';
import { followTitles } from './titles.js';
import { readableUrl } from '../urls/international.js';
import { unlessLimited } from '../ui/limits.js';

/** @typedef {Api.Link} Link */

const ROWS_SHOWN = 10;

/** @type {Link[]} */
let links = [];

let isCopied = false;

const shortUrls = (/** @type {Link[]} */ all) => all.map((link) => readableUrl(link.shortUrl));

/** Adds new links to the list, copies their short URLs, and shows the card. */
export async function showResult(/** @type {Link[]} */ created) {
  addLinks(created);
  void followTitles(created);
  isCopied = await tryCopy(shortUrls(created).join('\n'));
  links = created;
  redraw();
}

export function closeResult() {
  links = [];
  redraw();
}

export function removeFromResult(/** @type {Link[]} */ deleted) {
  const keys = new Set(deleted.map(keyOf));
  links = links.filter((link) => !keys.has(keyOf(link)));
}

function dismiss() {
  closeResult();
  focusOn('#omnibox');
}

/** @param {(links: Link[]) => unknown} undo deletes the links */
export const resultCard = (undo) => html`<span class="hidden" aria-live="polite"
    >${links.length > 0 ? t.links.ready(links.length) : nothing}</span>
  ${links[0] ? card(links[0], links.length === 1, () => undo(links)) : nothing}`;

/**
 * @param {Link} first
 * @param {boolean} isSingle
 * @param {() => unknown} undo
 */
const card = (first, isSingle, undo) => html`<section class="card link-result" aria-label=${t.links.result}>
  ${isSingle && may('read') ? html`<img src=${qrImageUrl(first)} alt="" width="88" height="88">` : nothing}
  <div class="summary">
    <p class="headline">${icon('check')}<span>${(isCopied ? t.links.createdAndCopied : t.links.created)(links.length)}</span></p>
    ${isSingle ? html`<p class="short-url" translate="no">${readableUrl(first.shortUrl)}</p>${destination(first)}` : nothing}
  </div>
  <div class="buttons">
    ${
      isSingle
        ? linkButtons(first)
        : html`<button type="button" id="copy-result" @click=${() => copy(shortUrls(links).join('\n'), t.links.copiedAll)}
          >${icon('copy')}${t.links.copyAll}</button>`
    }
    ${unlessLimited(
      links.map((link) => limitOf('change', link)).find(Boolean) ?? '',
      t.common.undo,
      html`<button type="button" class="quiet" @click=${undo}>${icon('undo')}${t.common.undo}</button>`,
    )}
  </div>
  ${isSingle ? nothing : rows()}
  <button type="button" class="bare icon-only dismiss" aria-label=${t.common.close} @click=${dismiss}>${icon('close')}</button>
</section>`;

const destination = (/** @type {Link} */ link) =>
  html`<p class="destination" translate="no">${icon('destination')}<bdi>${readable(link.longUrl)}</bdi></p>`;

/** Renders the links of a batch in the order of the list, which has the last one on top. */
const rows = () => html`<ul role="list">
  ${links
    .toReversed()
    .slice(0, ROWS_SHOWN)
    .map(
      (link) => html`<li><strong>${readableUrl(link.shortUrl)}</strong>${destination(link)}
      <button type="button" class="bare" aria-label=${t.links.copyLink(readableUrl(link.shortUrl))} @click=${() => copyShortUrl(link)}
        >${icon('copy')}${t.common.copy}</button></li>`,
    )}
  ${links.length > ROWS_SHOWN ? html`<li class="soft">${t.links.andMore(links.length - ROWS_SHOWN)}</li>` : nothing}
</ul>`;

const linkButtons = (
  /** @type {Link} */ link,
) => html`<button type="button" id="copy-result" @click=${() => copyShortUrl(link)}
    >${icon('copy')}${t.common.copy}</button>
  ${unlessLimited(
    limitOf('read'),
    t.links.qrCode,
    html`<button type="button" class="quiet" @click=${() => showQrDialog(link)}>${icon('qr')}${t.links.qrCode}</button>`,
  )}
  ${unlessLimited(
    limitOf('read') || limitOf('change', link),
    t.common.edit,
    html`<a class="button quiet" href=${pageOf(link, 'edit')}>${icon('edit')}${t.common.edit}</a>`,
  )}`;
