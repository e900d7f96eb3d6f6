// The ways from the list to a link's QR code.

import { path, url } from '../api/client.js';
import { lazy } from '../lazy.js';
import { storedDesign, styleOf } from './stored-design.js';
import { toastError } from '../ui/toasts.js';

/** @typedef {Api.Link} Link */

/**
 * Thumbnails use the stored design, which always has enough contrast. They omit the logo, which needs a POST request.
 */
const style = () => styleOf(storedDesign());

export const qrImageUrl = (/** @type {Link} */ { shortCode, domain }) =>
  url(path('links/{shortCode}/qr.svg', shortCode), { domain, ...style() });

/** Returns the URL of the image that a link will have once it is created. */
export const qrPreviewUrl = (/** @type {string} */ code, /** @type {string} */ domain) =>
  url('qr.svg', { code, domain, ...style() });

export const showQrDialog = (/** @type {Link} */ link) =>
  lazy(() => import('./dialog.js'))
    .then(({ openQrDialog }) => openQrDialog(link))
    .catch(toastError);
