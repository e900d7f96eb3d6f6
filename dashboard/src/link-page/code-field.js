// The short code input and the domain menu. They check availability while the user types, and offer to keep redirecting
// the previous code.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { BASE_PATH } from '../base-path.js';
import { Problem } from '../api/client.js';
import { currentKey } from '../api/code-reference.js';
import { allDomains, DEFAULT_DOMAIN, defaultHost } from '../api/domains.js';
import { fieldTexts } from '../fields/link-fields.js';
import { domainSelect, ownDomains } from '../fields/choices.js';
import { redraw } from '../ui/redraw.js';
import { describeTakeover } from '../api/takeovers.js';
import { t } from '../texts.js';
import { getLink, takeoversOf } from './draft.js';
import { checkbox, describedBy, field, idOf, textOf } from './field.js';
import { readableHost, readableUrl } from '../urls/international.js';

/** @typedef {import('./draft.js').Draft} Draft */

const PAUSE_MILLIS = 150;

/** Matches codes that the server always rejects: forbidden characters, empty or dot segments, and a trailing plus. */
const INVALID = /[\s"#%:<>?@[\\\]^`{|}]|(^|\/)\.{0,2}(\/|$)|\+$/;

/** @type {{code: string, text: string, isFree: boolean, isTakeover?: boolean} | null} */
let availability = null;
let request = new AbortController();

/** Returns the domain that is selected in the form, or null for the default domain. */
const domainOf = (/** @type {Draft} */ draft) =>
  draft.value('newDomain') === DEFAULT_DOMAIN ? null : draft.value('newDomain');

const isPrivate = (/** @type {string} */ domain) =>
  !!allDomains.value?.some((each) => each.name === domain && each.private);

/** Checks whether a code is available, once the user pauses typing. */
async function checkAvailability(/** @type {Draft} */ draft, /** @type {string} */ shortCode) {
  request.abort();
  request = new AbortController();
  const { signal } = request;
  availability = null;
  if (!shortCode || !draft.changesKey) {
    return;
  }
  if (INVALID.test(shortCode)) {
    availability = { code: shortCode, text: t.link.code.invalid, isFree: false };
    return;
  }
  await new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS));
  if (signal.aborted) {
    return;
  }
  try {
    const other = await getLink({ shortCode, domain: domainOf(draft) }, signal);
    const current = currentKey(other);
    const isOwn = current.shortCode === draft.link.shortCode && current.domain === draft.link.domain;
    const text = isOwn ? t.link.code.own : other.state === 'binned' ? t.link.code.inTrash : t.link.code.taken;
    availability = { code: shortCode, text, isFree: isOwn };
  } catch (error) {
    if (error instanceof Problem && error.status === 404) {
      const takeovers = await takeoversOf(draft.link, { shortCode, newDomain: draft.value('newDomain') });
      if (takeovers && !signal.aborted) {
        const [first] = takeovers;
        availability = {
          code: shortCode,
          text: first ? describeTakeover(first) : t.link.code.available,
          isFree: !first,
          isTakeover: !!first,
        };
      }
    }
  }
  redraw();
}

function type(/** @type {Draft} */ draft, /** @type {Event} */ event) {
  const code = textOf(event).trim();
  draft.set('shortCode', code);
  void checkAvailability(draft, code);
}

/** @param {Draft} draft */
export function codeField(draft) {
  const host = readableHost(
    'newDomain' in draft.changes ? (domainOf(draft) ?? defaultHost()) : new URL(draft.link.shortUrl).host,
  );
  const code = draft.value('shortCode');
  const hasResponse = availability?.code === code;
  return field(
    draft,
    'shortCode',
    html`<div class="code-input">
        <span class="soft">${host}${BASE_PATH}/</span>
        <input id=${idOf('shortCode')} name="shortCode" autocomplete="off" autocapitalize="none" spellcheck="false"
          .value=${live(code)} aria-describedby="code-answer ${describedBy('shortCode')}"
          aria-invalid=${'shortCode' in draft.errors} @input=${(/** @type {Event} */ event) => type(draft, event)}>
      </div>
      <p id="code-answer" class=${hasResponse && availability?.isFree ? 'available' : hasResponse && availability?.isTakeover ? 'hint takeover' : 'error'} role="status"
        >${hasResponse && !draft.errors['shortCode'] ? availability?.text : nothing}</p>`,
  );
}

function chooseDomain(/** @type {Draft} */ draft, /** @type {string} */ name) {
  draft.set('newDomain', name || DEFAULT_DOMAIN);
  delete draft.errors['shortCode'];
  void checkAvailability(draft, draft.value('shortCode'));
}

/** Renders the domain menu, and the option for the previous short link if the code or the domain changes. */
export function domainField(/** @type {Draft} */ draft) {
  const { shortCode, shortUrl } = draft.link;
  const menu = domainSelect(idOf('newDomain'), fieldTexts('newDomain').label ?? '', domainOf(draft) ?? '', (name) =>
    chooseDomain(draft, name),
  );
  const staysPrivate = isPrivate(draft.saved('newDomain')) && !isPrivate(draft.value('newDomain'));
  const old = 'newDomain' in draft.changes ? readableUrl(shortUrl).replace(/^https?:\/\//, '') : shortCode;
  return html`${
    ownDomains().length > 1
      ? field(draft, 'newDomain', menu, staysPrivate ? html`<p class="note">${t.link.code.staysPrivate}</p>` : nothing)
      : nothing
  }
  ${draft.changesKey ? html`<p class="note">${t.link.code.old(old)}</p>${checkbox(draft, 'redirectOldCode')}` : nothing}`;
}
