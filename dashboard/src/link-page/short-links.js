// The list of a link's short links: its primary code, its other codes and the new ones. The form's Save applies it all.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { DEFAULT_DOMAIN, isPrivateDomain, isPrivateLink } from '../api/domains.js';
import { Remote } from '../api/remote.js';
import { describeTakeover } from '../api/takeovers.js';
import { domainSelect, ownDomains } from '../fields/choices.js';
import { syntaxError } from '../create-dialog/new-code.js';
import { copyShortUrl } from '../ui/copy.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { menu, SEPARATOR } from '../ui/menu.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { belongsTo, findCode, keyOf, labelOf, otherKeys } from './codes.js';
import { takeoversOf } from './draft.js';
import { idOf, textOf } from './field.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {import('./draft.js').Draft} Draft
 * @typedef {import('./codes.js').CodeState} CodeState
 * @typedef {{text: string, style: string} | null} Answer whether a code is available
 */

const PAUSE_MILLIS = 150;

/** @type {{link: Link, codes: Remote<Link[]>, answers: Map<string, Answer>} | null} */
let shown = null;
let timer = 0;

/** The keys of the other codes in the order in which they first appeared, so that saving moves no row. @type {string[]} */
let order = [];

/** Returns whether visitors must sign in after saving. A link that leaves a private domain becomes private by default. */
const willBePrivate = (/** @type {Draft} */ draft) =>
  isPrivateDomain(draft.value('newDomain')) || (draft.changes.private ?? isPrivateLink(draft.link));

/** Returns the state of a link's codes, which is reset whenever the link is reloaded. */
function dataOf(/** @type {Link} */ link) {
  if (shown?.link !== link) {
    const codes = new Remote(async () =>
      (await Promise.all(otherKeys(link).map(findCode))).flatMap((code) => (code && belongsTo(link, code) ? code : [])),
    );
    codes.value = shown?.link.shortUrl === link.shortUrl ? shown.codes.value : [];
    shown = { link, codes, answers: new Map() };
    void codes.load();
  }
  return shown;
}

/** @returns {Promise<Answer>} */
async function answerFor(/** @type {Draft} */ draft, /** @type {string} */ shortCode) {
  const texts = t.link.code;
  const error = syntaxError(shortCode)?.error;
  if (error) {
    return { text: error, style: 'error' };
  }
  const other = await findCode(draft.keyOf(shortCode));
  if (other) {
    const text = other.state === 'binned' ? texts.inTrash : texts.taken;
    return belongsTo(draft.link, other) ? null : { text, style: 'error' };
  }
  const takeovers = await takeoversOf(draft.link, { shortCode, newDomain: draft.value('newDomain') });
  return takeovers?.[0]
    ? { text: describeTakeover(takeovers[0]), style: 'hint takeover' }
    : takeovers && { text: texts.available, style: 'available' };
}

/** Checks the typed codes once the user pauses. If a check fails, saving reports the error. */
function checkCodes(/** @type {Draft} */ draft) {
  const { answers } = dataOf(draft.link);
  const check = async (/** @type {string} */ code) => {
    answers.set(draft.keyOf(code), await answerFor(draft, code).catch(() => null));
    redraw();
  };
  const codes = [draft.changesKey ? draft.value('shortCode') : '', ...draft.value('newCodes')].filter(Boolean);
  clearTimeout(timer);
  timer = window.setTimeout(() => codes.forEach((code) => void check(code)), PAUSE_MILLIS);
}

function setPrimary(/** @type {Draft} */ draft, /** @type {string | null} */ domain, /** @type {string} */ code) {
  draft.set('newDomain', domain || DEFAULT_DOMAIN);
  draft.set('shortCode', code);
  checkCodes(draft);
}

/**
 * @param {Draft} draft
 * @param {{id: string, label: string, code: string, error: string | undefined, type: (code: string) => void}} input
 * @param {unknown} end
 * @param {unknown} [domainMenu]
 */
function inputRow(draft, { id, label, code, error, type }, end, domainMenu) {
  const answer = error ? { text: error, style: 'error' } : dataOf(draft.link).answers.get(draft.keyOf(code));
  return html`<li>
    <div class="code-input">${domainMenu || html`<span class="soft">${labelOf(draft.keyOf(''))}</span>`}
      <input id=${id} aria-label=${label} autocomplete="off" autocapitalize="none" spellcheck="false" .value=${live(code)}
        aria-describedby="${id}-answer" aria-invalid=${!!error} @input=${(/** @type {Event} */ event) => type(textOf(event).trim())}>
    </div>
    ${end}<p id="${id}-answer" class=${answer?.style ?? 'error'} role="status">${answer?.text ?? nothing}</p>
  </li>`;
}

function primaryRow(/** @type {Draft} */ draft, /** @type {boolean} */ hasOthers) {
  const [domain, code] = [draft.value('newDomain'), draft.value('shortCode')];
  const error = draft.errors['shortCode'] ?? draft.errors['newDomain'];
  const move = (/** @type {string} */ name) => setPrimary(draft, name, draft.value('shortCode'));
  const type = (/** @type {string} */ text) => setPrimary(draft, draft.value('newDomain'), text);
  return inputRow(
    draft,
    { id: idOf('shortCode'), label: t.fields.shortCode.label, code, error, type },
    hasOthers ? html`<span class="badge">${t.link.codes.primary}</span>` : nothing,
    ownDomains().length > 1 &&
      domainSelect(idOf('newDomain'), t.fields.newDomain.label, domain === DEFAULT_DOMAIN ? '' : domain, move),
  );
}

function newRow(/** @type {Draft} */ draft, /** @type {string} */ code, /** @type {number} */ index) {
  const type = (/** @type {string} */ text) => {
    draft.set('newCodes', draft.value('newCodes').toSpliced(index, 1, ...text.split(/\s+/)));
    checkCodes(draft);
  };
  const remove = () => {
    draft.set('newCodes', draft.value('newCodes').toSpliced(index, 1));
    focusOn(`#${idOf('newCodes')}`);
  };
  // The server's error is about all new codes. It appears at the one that it quotes, or else at the first.
  const words = draft.errors['newCodes']?.split(/[\s\p{Quotation_Mark}]/u);
  const place = draft.value('newCodes').findIndex((each) => each && words?.includes(each));
  const error = index === Math.max(0, place) ? draft.errors['newCodes'] : undefined;
  return inputRow(
    draft,
    { id: idOf(`code-${index}`), label: t.link.codes.newCode, code, error, type },
    html`<button type="button" class="bare icon-only" aria-label=${t.link.codes.remove(code)} @click=${remove}>${icon('close')}</button>`,
  );
}

/** Renders one of the other codes. The link itself appears here as soon as the form gives it another primary code. */
function otherRow(/** @type {Draft} */ draft, /** @type {Link} */ code, /** @type {number} */ index) {
  const key = keyOf(code);
  const restored = code.enabled || !code.movedTo ? 'active' : 'disabled';
  const saved = code.state === 'binned' ? 'binned' : restored;
  const state = draft.value('codeStates')[key] ?? saved;
  const to = (/** @type {CodeState} */ next) => () => draft.setCodeState(key, next === saved ? null : next);
  const makePrimary = () => {
    setPrimary(draft, code.domain, code.shortCode);
    focusOn(`#${idOf('shortCode')}`);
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

export function shortLinks(/** @type {Draft} */ draft) {
  const { codes } = dataOf(draft.link);
  const others = [draft.link, ...(codes.value ?? [])].filter((code) => keyOf(code) !== draft.primaryKey);
  order = [...new Set([...order, ...others.map(keyOf)])];
  others.sort((one, other) => order.indexOf(keyOf(one)) - order.indexOf(keyOf(other)));
  const added = draft.value('newCodes');
  const add = () => {
    focusOn(`#${idOf(`code-${draft.value('newCodes').length}`)}`);
    draft.set('newCodes', [...draft.value('newCodes'), '']);
  };
  const changesAccess = isPrivateDomain(draft.link.domain) !== isPrivateDomain(draft.value('newDomain'));
  return html`<fieldset class="short-links" id=${idOf('codeStates')}><legend>${t.link.codes.title}</legend>
    <ul>
      ${primaryRow(draft, others.length + added.length > 0)} ${others.map((code, index) => otherRow(draft, code, index))}
      ${added.map((code, index) => newRow(draft, code, index))}
    </ul>
    ${codes.show(() => nothing)}
    <div role="status">${changesAccess && willBePrivate(draft) ? html`<p class="notice warning">${icon('private')} ${t.links.privateHint}</p>` : nothing}</div>
    <button type="button" class="bare" id=${idOf('newCodes')} @click=${add}>${icon('add')} ${t.link.codes.add}</button>
  </fieldset>`;
}
