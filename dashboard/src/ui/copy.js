// Copies text to the clipboard.

import { t } from '../texts.js';
import { toast } from './toasts.js';
import { readableUrl } from '../urls/international.js';

/**
 * Copies text to the clipboard and shows a toast. If copying fails, the toast shows the text for manual copying.
 *
 * @param {string} text
 * @param {string} [message] the success message; by default, it repeats the text
 * @returns {Promise<boolean>}
 */
export async function copy(text, message = t.common.copied(text)) {
  const isCopied = await tryCopy(text);
  toast(isCopied ? message : t.common.notCopied(text), { isError: !isCopied });
  return isCopied;
}

export const copyShortUrl = (/** @type {{shortUrl: string}} */ { shortUrl }) => copy(readableUrl(shortUrl));

/** Copies text to the clipboard without a toast, and returns whether that worked. */
export async function tryCopy(/** @type {string} */ text) {
  // Browsers offer the clipboard API only on HTTPS and localhost, and may deny it there too.
  return navigator.clipboard
    ? navigator.clipboard.writeText(text).then(
        () => true,
        () => copySelection(text),
      )
    : copySelection(text);
}

/** Copies a text by selecting it in a temporary field. */
function copySelection(/** @type {string} */ text) {
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  const field = Object.assign(document.createElement('textarea'), {
    className: 'copy-source',
    readOnly: true,
    value: text,
  });
  // Add the field to the open dialog, if there is one, because text outside a modal dialog cannot be selected.
  (focused?.closest('dialog') ?? document.querySelector('dialog[open]') ?? document.body).append(field);
  field.focus({ preventScroll: true });
  field.setSelectionRange(0, text.length);
  const isCopied = document.execCommand('copy');
  field.remove();
  focused?.focus({ preventScroll: true });
  return isCopied;
}
