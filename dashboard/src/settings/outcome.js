// Finishes an action on a row of a list in the settings.

import { focusOn } from '../ui/focus.js';
import { toast, toastError } from '../ui/toasts.js';

/**
 * Reports the outcome of a request and reloads the list. The heading gets the focus, because the row may be gone.
 *
 * @param {Promise<unknown>} request
 * @param {string} success
 * @param {() => Promise<void>} reload
 * @param {Parameters<typeof toast>[1]} [options]
 */
export async function showOutcome(request, success, reload, options) {
  await request.then(() => toast(success, options), toastError);
  await reload();
  focusOn('#part');
}
