// The short code input. It checks availability while the user types, and offers to keep redirecting the previous code.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { BASE_PATH } from '../base-path.js';
import { link } from '../route.js';
import { Problem } from '../api.js';
import { redraw } from '../redraw.js';
import { may } from '../session.js';
import { t } from '../texts.js';
import { getLink } from './draft.js';
import { checkbox, describedBy, field, idOf, textOf } from './field.js';

/** @typedef {import('./draft.js').Draft} Draft */

const PAUSE_MILLIS = 150;

/** Matches codes that the server always rejects: forbidden characters, empty or dot segments, and a trailing plus. */
const INVALID = /[\s"#%:<>?@[\\\]^`{|}]|(^|\/)\.{0,2}(\/|$)|\+$/;

/** @type {{code: string, text: string, isFree: boolean} | null} */
let availability = null;
let request = new AbortController();

/** Checks whether a code is available, once the user pauses typing. */
async function checkAvailability(/** @type {Draft} */ draft, /** @type {string} */ shortCode) {
  request.abort();
  request = new AbortController();
  const { signal } = request;
  availability = null;
  if (!shortCode || shortCode === draft.link.shortCode) {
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
    const other = await getLink({ shortCode, domain: draft.link.domain }, signal);
    const isOwn = other.movedTo === draft.link.shortCode;
    const text = isOwn ? t.link.code.own : other.state === 'binned' ? t.link.code.inTrash : t.link.code.taken;
    availability = { code: shortCode, text, isFree: isOwn };
  } catch (error) {
    if (error instanceof Problem && error.status === 404) {
      availability = { code: shortCode, text: t.link.code.available, isFree: true };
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
  const { shortCode, shortUrl, formerCodes, domain } = draft.link;
  const code = draft.value('shortCode');
  const hasResponse = availability?.code === code;
  return html`${field(
    draft,
    'shortCode',
    html`<div class="code-input">
        <span class="soft">${new URL(shortUrl).host}${BASE_PATH}/</span>
        <input id=${idOf('shortCode')} name="shortCode" autocomplete="off" autocapitalize="none" spellcheck="false"
          .value=${live(code)} aria-describedby="code-answer ${describedBy('shortCode')}"
          aria-invalid=${'shortCode' in draft.errors} @input=${(/** @type {Event} */ event) => type(draft, event)}>
      </div>
      <p id="code-answer" class=${hasResponse && availability?.isFree ? 'available' : 'error'} role="status"
        >${hasResponse && !draft.errors['shortCode'] ? availability?.text : nothing}</p>`,
    html`<p class="hint">${t.link.code.fixedDomain}
        ${may('create') ? html`<a href=${link('links', { duplicate: shortCode, from: domain })}>${t.link.code.duplicate}</a>` : nothing}</p>
      ${formerCodes.length > 0
        ? html`<p class="hint">${t.link.code.previous}
            ${formerCodes.map((previous) => html` <a href=${link('link', { code: previous, domain })}>${previous}</a>`)}</p>`
        : nothing}`,
  )}
  ${code === shortCode ? nothing : html`<p class="note">${t.link.code.old(shortCode)}</p>${checkbox(draft, 'redirectOldCode')}`}`;
}
