// The list of a link's short links: its primary code, its other codes and the new ones. The form's Save applies it all.

import { html, nothing } from '../lib/lit-html.js';
import { DEFAULT_DOMAIN, isPrivateDomain, isPrivateLink } from '../api/domains.js';
import { Remote } from '../api/remote.js';
import { codeInput, primaryCode } from '../link-editor/code-field.js';
import { copyShortUrl } from '../ui/copy.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { menu, SEPARATOR } from '../ui/menu.js';
import { t } from '../texts.js';
import { belongsTo, findCode, keyOf, labelOf, otherKeys } from './codes.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {import('./draft.js').SavedDraft} Draft
 * @typedef {import('./codes.js').CodeState} CodeState
 * @typedef {import('../link-editor/form.js').LinkForm} LinkForm
 */

/** @type {{link: Link, codes: Remote<Link[]>} | null} */
let shown = null;

/** The keys of the other codes in the order in which they first appeared, so that saving moves no row. @type {string[]} */
let order = [];

/** Returns whether visitors must sign in after saving. A link that leaves a private domain becomes private by default. */
const willBePrivate = (/** @type {Draft} */ draft) =>
  isPrivateDomain(draft.values.newDomain) || (draft.changes.private ?? isPrivateLink(draft.link));

/** Returns the state of a link's codes, which is reset whenever the link is reloaded. */
function dataOf(/** @type {Link} */ link) {
  if (shown?.link !== link) {
    const codes = new Remote(async () =>
      (await Promise.all(otherKeys(link).map(findCode))).flatMap((code) => (code && belongsTo(link, code) ? code : [])),
    );
    codes.value = shown?.link.shortUrl === link.shortUrl ? shown.codes.value : [];
    shown = { link, codes };
    void codes.load();
  }
  return shown;
}

function newRow(/** @type {LinkForm} */ form, /** @type {string} */ code, /** @type {number} */ index) {
  const { draft } = form;
  const type = (/** @type {string} */ text) =>
    draft.set('newCodes', draft.values.newCodes.toSpliced(index, 1, ...text.trim().split(/\s+/)));
  const remove = () => {
    draft.set('newCodes', draft.values.newCodes.toSpliced(index, 1));
    focusOn(`#${draft.idOf('newCodes')}`);
  };
  // The server's error is about all new codes. It appears at the one that it quotes, or else at the first.
  const words = draft.errors['newCodes']?.split(/[\s\p{Quotation_Mark}]/u);
  const place = draft.values.newCodes.findIndex((each) => each && words?.includes(each));
  const refusal = index === Math.max(0, place) ? draft.errors['newCodes'] : undefined;
  const end = html`<button type="button" class="bare icon-only" aria-label=${t.link.codes.remove(code)} @click=${remove}>${icon('close')}</button>`;
  return html`<li>${codeInput(form, { id: draft.idOf(`code-${index}`), label: t.link.codes.newCode, code, refusal, type, end })}</li>`;
}

/** Renders one of the other codes. The link itself appears here as soon as the form gives it another primary code. */
function otherRow(/** @type {Draft} */ draft, /** @type {Link} */ code, /** @type {number} */ index) {
  const key = keyOf(code);
  const restored = code.enabled || !code.movedTo ? 'active' : 'disabled';
  const saved = code.state === 'binned' ? 'binned' : restored;
  const state = draft.values.codeStates[key] ?? saved;
  const to = (/** @type {CodeState} */ next) => () => draft.setCodeState(key, next === saved ? null : next);
  const makePrimary = () => {
    draft.set('newDomain', code.domain ?? DEFAULT_DOMAIN);
    draft.set('shortCode', code.shortCode);
    focusOn(`#${draft.idOf('shortCode')}`);
  };
  const isPrivate = state === 'active' && (willBePrivate(draft) || isPrivateDomain(code.domain));
  const isDeleted = state === 'binned' || state === 'released';
  return html`<li class="other-code ${state}"><bdi>${labelOf(key)}</bdi>
    <span class="badge ${isDeleted ? 'bad' : state === 'active' && !isPrivate ? 'good' : 'warning'}"
      ?hidden=${state === 'active' && draft.link.state !== 'active'}>${isPrivate ? t.links.private : t.link.states[state]}</span>
    ${menu({ id: `code-menu-${index}`, label: t.links.actionsFor(labelOf(key)), classes: 'bare icon-only' }, () => [
      !isDeleted && { label: t.common.copy, icon: 'copy', run: () => copyShortUrl(code) },
      !isDeleted && { label: t.link.codes.makePrimary, icon: 'up', run: makePrimary },
      state === 'active' && { label: t.link.disable, icon: 'off', run: to('disabled') },
      state === 'disabled' && { label: t.link.enable, icon: 'check', run: to('active') },
      isDeleted && { label: t.common.restore, icon: 'undo', run: to(restored) },
      state !== 'released' && SEPARATOR,
      !isDeleted && { label: t.common.delete, icon: 'bin', isDestructive: true, run: to('binned') },
      state === 'binned' && { label: t.link.deletePermanently, icon: 'bin', isDestructive: true, run: to('released') },
    ])}
  </li>`;
}

export function shortLinks(/** @type {Draft} */ draft, /** @type {LinkForm} */ form) {
  const { codes } = dataOf(draft.link);
  const others = [draft.link, ...(codes.value ?? [])].filter((code) => keyOf(code) !== draft.primaryKey);
  order = [...new Set([...order, ...others.map(keyOf)])];
  others.sort((one, other) => order.indexOf(keyOf(one)) - order.indexOf(keyOf(other)));
  const added = draft.values.newCodes;
  const add = () => {
    focusOn(`#${draft.idOf(`code-${draft.values.newCodes.length}`)}`);
    draft.set('newCodes', [...draft.values.newCodes, '']);
  };
  const changesAccess = isPrivateDomain(draft.link.domain) !== isPrivateDomain(draft.values.newDomain);
  return html`<div class="short-links">
    <ul aria-label=${t.link.codes.title}>
      <li>${primaryCode(form, others.length + added.length > 0 ? html`<span class="badge">${t.link.codes.primary}</span>` : nothing)}</li>
      ${others.map((code, index) => otherRow(draft, code, index))}
      ${added.map((code, index) => newRow(form, code, index))}
    </ul>
    ${codes.show(() => nothing)}
    <div role="status">${changesAccess && willBePrivate(draft) ? html`<p class="notice warning">${icon('private')} ${t.links.privateHint}</p>` : nothing}</div>
    <button type="button" class="bare" id=${draft.idOf('newCodes')} @click=${add}>${icon('add')} ${t.link.codes.add}</button>
  </div>`;
}
