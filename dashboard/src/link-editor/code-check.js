// Checks the short codes in the link form while the user types them. The server has the final say when it saves them.

import { get, path, Problem } from '../api/client.js';
import { hasCode } from '../api/code-reference.js';
import { DEFAULT_DOMAIN } from '../api/domains.js';
import { redraw } from '../ui/redraw.js';
import { currentUser } from '../api/session.js';
import { may } from '../api/permissions.js';
import { describeTakeover, dryRun } from '../api/takeovers.js';
import { t } from '../texts.js';

/**
 * @typedef {import('./draft.js').Draft} Draft
 *
 * @typedef {object} Verdict
 * @property {string} [error] why the code cannot be used
 * @property {string} [suggestion] a similar code that is valid
 * @property {string} [warning] which URL of another link the code would take over
 * @property {Api.Link} [existing] the link that has the code, if the user may see it
 * @property {boolean} [isOwn] whether the code already belongs to the link in the form
 * @property {boolean} [isAvailable] absent if that is unknown
 */

const PAUSE_MILLIS = 200;

const FORBIDDEN = /[\s"#%:<>?@[\\\]^`{|}]+/g;
const EMPTY_SEGMENT = /(^|\/)\.{0,2}(\/|$)/;
const RESERVED = /^(-|\.well-known|add|rest|robots\.txt|favicon\.ico|yourls-api\.php)(?=\/|$)/;

/** 32 characters that are hard to confuse in print. Eight of them are about as hard to guess as a generated code. */
const ALPHABET = 'abcdefghijkmnpqrstuvwxyz23456789';

/** How often a random code that is taken gets replaced, before the user sees the error. */
const MAX_REPLACEMENTS = 3;

/** Gives a new link a random code, which does not count as a change. */
export function pickRandomCode(/** @type {Draft} */ draft) {
  const bytes = [...crypto.getRandomValues(new Uint8Array(8))];
  draft.randomCode = bytes.map((byte) => ALPHABET[byte % ALPHABET.length]).join('');
  draft.link = { ...draft.link, shortCode: draft.randomCode };
  draft.set('shortCode', draft.randomCode);
}

/** @returns {Verdict | null} null if the code is empty or well-formed */
export function syntaxError(/** @type {string} */ code) {
  const texts = t.editor;
  const character = code.match(FORBIDDEN)?.[0].charAt(0);
  if (character) {
    const suggestion = code
      .split(FORBIDDEN)
      .filter((part) => part)
      .join('-')
      .replace(/-{2,}/g, '-');
    const error = character.trim() ? texts.codeHasCharacter(character) : texts.codeHasSpace;
    return suggestion && !syntaxError(suggestion) ? { error, suggestion } : { error };
  }
  const reserved = RESERVED.exec(code)?.[0];
  if (reserved) {
    return { error: texts.codeReserved(reserved) };
  }
  if (code.endsWith('+')) {
    return { error: texts.codeEndsWithPlus };
  }
  return code && EMPTY_SEGMENT.test(code) ? { error: texts.codeHasEmptySegment } : null;
}

export class CodeCheck {
  /** @type {Map<string, Verdict>} */
  #verdicts = new Map();

  /** @type {unknown[]} */
  #subject = [];

  #timer = 0;
  #replacements = 0;

  /** @param {Draft} draft */
  constructor(draft) {
    this.draft = draft;
  }

  #keyOf(/** @type {string} */ code) {
    return `${this.draft.link.version} ${this.draft.values.newDomain}/${code}`;
  }

  /** The codes that the link does not have yet. */
  get #codes() {
    const { isNew, isBatch, changesKey, values } = this.draft;
    return [(isNew ? !isBatch : changesKey) ? values.shortCode : '', ...values.newCodes].filter(Boolean);
  }

  /** @returns {Verdict} empty while the code is being checked */
  verdictOf(/** @type {string} */ code) {
    return (this.#codes.includes(code) && (syntaxError(code) ?? this.#verdicts.get(this.#keyOf(code)))) || {};
  }

  /** Checks the codes once the user pauses, if they have changed or the server has refused one. */
  update() {
    const { draft } = this;
    const codes = this.#codes.filter((code) => !syntaxError(code));
    // A new link's dry run also fails for an invalid destination, so the next destination repeats it.
    const url = this.verdictOf(draft.values.shortCode).isAvailable === false ? draft.urls[0] : this.#subject[0];
    const subject = [url, this.#keyOf(codes.join(' ')), draft.errors['shortCode'], draft.errors['newCodes']];
    if (subject.some((each, index) => each !== this.#subject[index])) {
      this.#subject = subject;
      clearTimeout(this.#timer);
      this.#timer = window.setTimeout(() => codes.forEach((code) => void this.#check(code)), PAUSE_MILLIS);
    }
  }

  async #check(/** @type {string} */ code) {
    this.#verdicts.set(this.#keyOf(code), await lookUp(this.draft, code));
    if (!this.draft.isBusy && this.verdictOf(code).error) {
      this.tryReplaceCode();
    }
    redraw();
  }

  /** Replaces a code that is taken, unless the user chose it. */
  tryReplaceCode() {
    const canReplace = this.draft.hasRandomCode && this.#replacements++ < MAX_REPLACEMENTS;
    if (canReplace) {
      pickRandomCode(this.draft);
    }
    return canReplace;
  }
}

/** Returns the link or code with this key, or null if the user sees none. */
export async function findLink(/** @type {Pick<Api.Link, 'shortCode' | 'domain'>} */ { shortCode, domain }) {
  try {
    return await get(path('links/{shortCode}', shortCode), { domain });
  } catch (error) {
    if (error instanceof Problem && error.status === 404) {
      return null;
    }
    throw error;
  }
}

/** @param {Draft} draft @param {string} shortCode @returns {Promise<Verdict>} */
async function lookUp({ link, isNew, hasRandomCode, values: { newDomain }, urls }, shortCode) {
  const domain = newDomain === DEFAULT_DOMAIN ? null : newDomain;
  try {
    const existing = may('read') && (await findLink({ shortCode, domain }));
    if (existing) {
      return !isNew && (existing.shortUrl === link.shortUrl || hasCode(link, existing))
        ? { isOwn: true }
        : { existing, error: existing.state === 'binned' ? t.editor.codeInTrash : t.editor.codeTaken };
    }
    if (hasRandomCode) {
      return {};
    }
    // The dry run also fails for a code that is taken by a link that the user may not see.
    const tags = currentUser()?.tags.slice(0, 1) ?? [];
    const where = isNew ? 'links' : path('links/{shortCode}', link.shortCode);
    const [takeover] = await dryRun(isNew ? 'POST' : 'PATCH', where, {
      ...(!isNew && { query: { domain: link.domain } }),
      body: isNew ? { longUrl: urls[0] ?? 'https://example.com/', shortCode, domain, tags } : { shortCode, newDomain },
    });
    return { isAvailable: true, ...(takeover && { warning: describeTakeover(takeover) }) };
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    // Saving reports any other error.
    return error.type === 'code-taken' ? { error: t.editor.codeTaken } : { isAvailable: false };
  }
}
