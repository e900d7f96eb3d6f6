// Rejects several URLs in an input that accepts one. Browsers join pasted lines, which would produce one broken URL.

import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { hasSeveralUrls, linesOf } from '../urls/parse.js';

/** Returns the text that is being pasted or dropped, with its line breaks. */
export function insertedText(/** @type {ClipboardEvent | DragEvent} */ event) {
  const data = 'clipboardData' in event ? event.clipboardData : event.dataTransfer;
  return data?.getData('text/plain') || data?.getData('text/uri-list').replace(/^#.*/gm, '') || '';
}

/** Whether a text has several lines or several URLs. */
export const isList = (/** @type {string} */ text) => linesOf(text).length > 1 || hasSeveralUrls(text);

function refuseList(/** @type {ClipboardEvent | DragEvent} */ event) {
  if (
    /** @type {Element} */ (event.target).matches('input[inputmode="url"], [data-one-url]') &&
    isList(insertedText(event))
  ) {
    event.preventDefault();
    toast(t.common.notInserted, { isError: true });
  }
}

addEventListener('paste', refuseList);
addEventListener('drop', refuseList);
