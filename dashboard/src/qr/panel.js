// The QR code of a link: its preview, its downloads and its design. The QR code tab and the dialog both show it.

import { html, nothing } from '../lib/lit-html.js';
import { call, path } from '../api/client.js';
import { save } from '../ui/files.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { failed, loading } from '../ui/states.js';
import { t } from '../texts.js';
import { contrast, design, DPI } from './design.js';
import { styleOf } from './stored-design.js';
import { customLogo, logoChoice, logoFile } from './logo.js';
import { qrOptions } from './options.js';
import { readableUrl } from '../urls/international.js';
import { isLoopback } from '../urls/parse.js';

/** @typedef {Pick<Api.Link, 'shortCode' | 'shortUrl' | 'domain'>} Link */

/** The size of the preview in pixels, which is enough for a high-density screen. */
const PREVIEW_SIZE = '720';

/** A colour picker reports every movement of the pointer, so the preview waits for a pause. */
const PAUSE_MILLIS = 100;

/** The last image that was drawn. It stays visible until the next one arrives. */
let preview = { shortUrl: '', source: '' };

/** Identifies the most recent request for a preview, so that rendering does not repeat it. */
let requested = '';
let request = new AbortController();

/** @type {unknown} */
let failure = null;

const IDLE = { isBusy: false, success: '', error: '' };

/** The state of the last download or copy. */
let delivery = IDLE;

/**
 * Has the server draw the code in the current design.
 *
 * @param {Link} link
 * @param {'png' | 'svg'} format
 * @param {{size?: string, signal?: AbortSignal}} [how]
 */
async function draw({ shortCode, domain }, format, { size = design.size, signal } = {}) {
  const query = { domain, size, ...styleOf(design), dpi: DPI };
  const logo = await logoFile();
  const where = path(`links/{shortCode}/qr.${format}`, shortCode);
  return (
    await call(logo ? 'POST' : 'GET', where, { query, ...(logo && { body: logo }), ...(signal && { signal }) })
  ).blob();
}

/** Requests a new preview if the link or the design has changed. */
async function updatePreview(/** @type {Link} */ link) {
  const key = JSON.stringify([
    link.shortUrl,
    { ...design, size: PREVIEW_SIZE },
    logoChoice() === 'custom' && customLogo,
  ]);
  if (key === requested) {
    return;
  }
  requested = key;
  request.abort();
  request = new AbortController();
  const { signal } = request;
  failure = null;
  delivery = { ...IDLE, isBusy: delivery.isBusy };
  if (preview.shortUrl === link.shortUrl) {
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS));
  }
  if (signal.aborted || contrast() === 'unreadable') {
    return;
  }
  try {
    const image = await draw(link, 'png', { size: PREVIEW_SIZE, signal });
    URL.revokeObjectURL(preview.source);
    preview = { shortUrl: link.shortUrl, source: URL.createObjectURL(image) };
  } catch (error) {
    if (!signal.aborted) {
      failure = error;
    }
  }
  redraw();
}

function retry() {
  requested = '';
  redraw();
}

function picture(/** @type {Link} */ { shortUrl }) {
  if (failure) {
    return failed(failure, retry);
  }
  if (preview.shortUrl === shortUrl) {
    return html`<img src=${preview.source} alt=${t.qr.alt(readableUrl(shortUrl))} width=${PREVIEW_SIZE} height=${PREVIEW_SIZE}>`;
  }
  return contrast() === 'unreadable' ? nothing : loading();
}

/**
 * Runs a download or a copy, one at a time. The outcome appears below the buttons, because a toast would be hidden
 * behind the dialog.
 *
 * @param {() => Promise<void>} action
 * @param {string} [success]
 */
async function deliver(action, success = '') {
  if (delivery.isBusy) {
    return;
  }
  delivery = { ...IDLE, isBusy: true };
  redraw();
  try {
    await action();
    delivery = { ...IDLE, success };
  } catch (error) {
    delivery = { ...IDLE, error: error instanceof Error ? error.message : t.common.failed };
  }
  redraw();
}

async function download(/** @type {Link} */ link, /** @type {'png' | 'svg'} */ format) {
  const image = await draw(link, format);
  save(`${link.shortCode.replaceAll('/', '-')}.${format}`, image.type, image);
}

/** The image is passed as a promise, because browsers allow copying only directly after a click. */
const copyImage = (/** @type {Link} */ link) =>
  navigator.clipboard.write([new ClipboardItem({ 'image/png': draw(link, 'png') })]);

function downloads(/** @type {Link} */ link) {
  const isUnreadable = contrast() === 'unreadable';
  const button = (/** @type {'png' | 'svg'} */ format) =>
    html`<button type="button" class=${format === 'png' ? nothing : 'quiet'} ?disabled=${isUnreadable}
      @click=${() => deliver(() => download(link, format))}>${icon('download')}${t.qr.download(format.toUpperCase())}</button>`;
  return html`<div class="qr-downloads" aria-busy=${delivery.isBusy}>
    ${button('png')} ${button('svg')}
    ${
      'ClipboardItem' in window && isSecureContext
        ? html`<button type="button" class="quiet" ?disabled=${isUnreadable} @click=${() => deliver(() => copyImage(link), t.qr.copied)}
          >${icon('copy')}${t.qr.copy}</button>`
        : nothing
    }
    <p class=${delivery.error ? 'error' : 'soft'} role="status">${delivery.error || delivery.success || nothing}</p>
  </div>`;
}

/** @param {Link} link */
export function qrCode(link) {
  void updatePreview(link);
  const { hostname } = new URL(link.shortUrl);
  return html`${isLoopback(hostname) ? html`<p class="notice warning">${icon('warning')}${t.qr.localOnly(hostname)}</p>` : nothing}
  <div class="qr">
    ${downloads(link)}
    <figure class="qr-preview">
      <div class=${contrast() === 'unreadable' ? 'picture outdated' : 'picture'}>${picture(link)}</div>
      <figcaption class="hint">${readableUrl(link.shortUrl)}${design.track === 'true' ? '?qr=1' : nothing}</figcaption>
    </figure>
    ${qrOptions()}
  </div>`;
}
