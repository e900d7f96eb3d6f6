// The actions on a link that take effect immediately, without the Save button.

import { go } from '../route.js';
import { callJson, path } from '../api/client.js';
import { confirm } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { lastListUrl } from '../link-list/query.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { getLink } from './draft.js';

/** @typedef {import('./draft.js').SavedDraft} Draft */

/**
 * Sends a request about the link, and shows the resulting version.
 *
 * @param {Draft} draft
 * @param {'POST' | 'PATCH' | 'DELETE'} method
 * @param {{body?: Api.LinkChange, action?: '' | '/restore' | '/broken/dismissal'}} [how]
 */
async function act(draft, method, { body, action = '' } = {}) {
  const { shortCode, domain } = draft.link;
  const response = await callJson(method, path(`links/{shortCode}${action}`, shortCode), {
    query: { domain },
    ...(body && { body }),
  });
  draft.adopt(response ?? (await getLink(draft.link)));
}

/** @param {Draft} draft @param {'enabled' | 'archived'} name @param {string} message */
async function toggle(draft, name, message) {
  const before = draft.link[name];
  await act(draft, 'PATCH', { body: { [name]: !before } });
  toast(message, { undo: () => act(draft, 'PATCH', { body: { [name]: before } }) });
  focusOn('[popovertarget="link-menu"]');
}

export const toggleEnabled = (/** @type {Draft} */ draft) =>
  toggle(draft, 'enabled', t.link.done[draft.link.enabled ? 'disabled' : 'enabled'](draft.link.shortCode));

export const toggleArchived = (/** @type {Draft} */ draft) =>
  toggle(draft, 'archived', (draft.link.archived ? t.links.unarchivedCount : t.links.archivedCount)(1));

export async function trash(/** @type {Draft} */ draft) {
  await act(draft, 'DELETE');
  toast(t.link.done.trashed(draft.link.shortCode), { undo: () => restore(draft) });
  focusOn('#link-restore');
}

export async function restore(/** @type {Draft} */ draft) {
  await act(draft, 'POST', { action: '/restore' });
  toast(t.link.done.restored(draft.link.shortCode));
  focusOn('#link-head');
}

export async function dismissMark(/** @type {Draft} */ draft) {
  await act(draft, 'POST', { action: '/broken/dismissal' });
  toast(t.link.broken.dismissed, { undo: () => showMark(draft) });
  focusOn('#link-head');
}

export const showMark = (/** @type {Draft} */ draft) => act(draft, 'DELETE', { action: '/broken/dismissal' });

export async function deletePermanently(/** @type {Draft} */ draft) {
  const { shortCode, domain } = draft.link;
  if (await confirm(t.link.release.title(shortCode), t.link.release.text(shortCode), t.link.deletePermanently)) {
    await callJson('DELETE', path('links/{shortCode}', shortCode), { query: { domain, release: true } });
    draft.discard();
    toast(t.link.done.released(shortCode));
    go(lastListUrl(), { replace: true });
  }
}
