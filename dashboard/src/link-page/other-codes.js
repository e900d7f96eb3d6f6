// The card with a link's aliases and previous codes. Its actions take effect immediately, without the Save button.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, path, Problem } from '../api/client.js';
import { codeLabel, currentKey, otherCodes, resolveCode } from '../api/code-reference.js';
import { copyShortUrl } from '../ui/copy.js';
import { confirm } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { menu, SEPARATOR } from '../ui/menu.js';
import { Remote } from '../api/remote.js';
import { t } from '../texts.js';
import { toast, toastError } from '../ui/toasts.js';
import { card } from './card.js';
import { getLink } from './draft.js';
import { readableUrl } from '../urls/international.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {import('./draft.js').Draft} Draft
 * @typedef {{code: Link, label: string, isAlias: boolean}} Row
 */

/** @type {{link: Link, rows: Remote<Row[]>} | null} the codes of the link that was rendered last */
let shown = null;

/** @returns {Promise<Row[]>} the row of a code, or none if the code no longer belongs to the link */
async function loadRow(/** @type {Link} */ link, /** @type {string} */ reference) {
  try {
    const code = await getLink(resolveCode(link, reference));
    const { shortCode, domain } = currentKey(code);
    const row = { code, label: codeLabel(link, reference, '/'), isAlias: link.aliases.includes(reference) };
    return shortCode === link.shortCode && domain === link.domain ? [row] : [];
  } catch (error) {
    if (error instanceof Problem && error.status === 404) {
      return [];
    }
    throw error;
  }
}

/** Returns the rows, and loads them whenever the link was loaded again. The old rows stay visible meanwhile. */
function rowsOf(/** @type {Link} */ link) {
  if (shown?.link !== link) {
    const rows = new Remote(async () =>
      (await Promise.all(otherCodes(link).map((reference) => loadRow(link, reference)))).flat(),
    );
    rows.value = shown?.link.shortUrl === link.shortUrl ? shown.rows.value : null;
    shown = { link, rows };
    void rows.load();
  }
  return shown.rows;
}

/**
 * Sends a request about a code, and reloads the link.
 *
 * @param {Draft} draft
 * @param {Link} code
 * @param {'POST' | 'PATCH' | 'DELETE'} method
 * @param {{body?: Api.LinkChange, action?: '' | '/restore', release?: boolean}} [how]
 */
async function act(draft, { shortCode, domain }, method, { body, action = '', release } = {}) {
  await callJson(method, path(`links/{shortCode}${action}`, shortCode), {
    query: { domain, ...(release && { release }) },
    ...(body && { body }),
  });
  draft.adopt(await getLink(draft.link));
  focusOn(otherCodes(draft.link).length > 0 ? '#card-codes' : '#link-head');
}

async function setEnabled(
  /** @type {Draft} */ draft,
  /** @type {Row} */ { code, label },
  /** @type {boolean} */ enabled,
) {
  await act(draft, code, 'PATCH', { body: { enabled } });
  toast(t.link.done[enabled ? 'enabled' : 'disabled'](label), {
    undo: () => act(draft, code, 'PATCH', { body: { enabled: !enabled } }),
  });
}

async function trash(/** @type {Draft} */ draft, /** @type {Row} */ row) {
  if (
    await confirm(
      t.link.codes.trashTitle(row.label),
      t.link.codes.trashText(readableUrl(row.code.shortUrl)),
      t.common.delete,
    )
  ) {
    await act(draft, row.code, 'DELETE');
    toast(t.link.done.trashed(row.label), { undo: () => restore(draft, row) });
  }
}

async function restore(/** @type {Draft} */ draft, /** @type {Row} */ { code, label }) {
  await act(draft, code, 'POST', { action: '/restore' });
  toast(t.link.done.restored(label));
}

async function deletePermanently(/** @type {Draft} */ draft, /** @type {Row} */ { code, label }) {
  if (
    await confirm(
      t.link.release.title(label),
      t.link.codes.releaseText(readableUrl(code.shortUrl)),
      t.link.deletePermanently,
    )
  ) {
    await act(draft, code, 'DELETE', { release: true });
    toast(t.link.done.released(label));
  }
}

/** @returns {ReturnType<Parameters<typeof menu>[1]>} */
function actions(/** @type {Draft} */ draft, /** @type {Row} */ row) {
  const { state, enabled, shortUrl } = row.code;
  return state === 'binned'
    ? [
        { label: t.common.restore, icon: 'undo', run: () => restore(draft, row).catch(toastError) },
        {
          label: t.link.deletePermanently,
          icon: 'bin',
          isDestructive: true,
          run: () => deletePermanently(draft, row).catch(toastError),
        },
      ]
    : [
        { label: t.common.copy, icon: 'copy', run: () => copyShortUrl({ shortUrl }) },
        {
          label: enabled ? t.link.disable : t.link.enable,
          icon: enabled ? 'off' : 'check',
          run: () => setEnabled(draft, row, !enabled).catch(toastError),
        },
        SEPARATOR,
        { label: t.common.delete, icon: 'bin', isDestructive: true, run: () => trash(draft, row).catch(toastError) },
      ];
}

const item = (/** @type {Draft} */ draft, /** @type {Row} */ row, /** @type {number} */ index) => html`<li>
  <bdi>${row.label}</bdi> <span class="soft">${row.isAlias ? t.link.codes.alias : t.link.codes.previous}</span>
  ${row.code.state === 'binned' ? html`<span class="badge bad">${t.link.states.binned}</span>` : nothing}
  ${row.code.state === 'disabled' ? html`<span class="badge warning">${t.link.states.disabled}</span>` : nothing}
  ${menu({ id: `code-menu-${index}`, label: t.links.actionsFor(row.label), classes: 'bare icon-only' }, () => actions(draft, row))}
</li>`;

export const otherCodesCard = (/** @type {Draft} */ draft) =>
  otherCodes(draft.link).length === 0
    ? nothing
    : card(
        'codes',
        rowsOf(draft.link).show(
          (rows) => html`<ul class="other-codes">${rows.map((row, index) => item(draft, row, index))}</ul>`,
        ),
      );
