// Checks the short code of a new link while the user types it. The server has the final say when the link is created.

import { get, path, Problem } from '../api/client.js';
import { redraw } from '../ui/redraw.js';
import { currentUser, may } from '../api/session.js';
import { describeTakeover, findTakeovers } from '../api/takeovers.js';
import { t } from '../texts.js';

/**
 * @typedef {object} Verdict
 * @property {string} [error] why the code cannot be used
 * @property {string} [suggestion] a similar code that is valid
 * @property {string} [warning] which URL of another link the code would take over
 * @property {boolean} [isAvailable] absent if that is unknown
 */

const PAUSE_MILLIS = 200;

const FORBIDDEN = /[\s"#%:<>?@[\\\]^`{|}]+/g;
const EMPTY_SEGMENT = /(^|\/)\.{0,2}(\/|$)/;
const RESERVED = /^(-|\.well-known|add|rest|robots\.txt|favicon\.ico|yourls-api\.php)(?=\/|$)/;

/** 32 characters that are hard to confuse in print. Eight of them are about as hard to guess as a generated code. */
const ALPHABET = 'abcdefghijkmnpqrstuvwxyz23456789';

export const randomCode = () =>
  [...crypto.getRandomValues(new Uint8Array(8))].map((byte) => ALPHABET[byte % ALPHABET.length]).join('');

/** @returns {Verdict | null} null if the code is well-formed */
export function syntaxError(/** @type {string} */ code) {
  const texts = t.createDialog;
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
  return EMPTY_SEGMENT.test(code) ? { error: texts.codeHasEmptySegment } : null;
}

export class CodeCheck {
  /** @type {Verdict | null} null while there is no code, or while it is being checked */
  verdict = null;

  #subject = '';
  #timer = 0;
  #whenTaken;
  #destination;

  /**
   * @param {() => void} whenTaken called if the server already has a link with the code
   * @param {() => string | null} destination returns the URL for a dry run, or null if the code is random and needs
   *   none
   */
  constructor(whenTaken, destination) {
    this.#destination = destination;
    this.#whenTaken = whenTaken;
  }

  /** Starts checking a code, unless it is the one that was checked last. */
  update(/** @type {string} */ code, /** @type {string} */ domain) {
    const subject = `${domain}/${code}`;
    if (subject === this.#subject) {
      return;
    }
    this.#subject = subject;
    clearTimeout(this.#timer);
    this.verdict = code ? syntaxError(code) : null;
    if (code && !this.verdict) {
      this.#timer = window.setTimeout(async () => {
        const verdict = await lookUp(code, domain, this.#destination());
        if (subject === this.#subject) {
          this.verdict = verdict;
          if (verdict.error) {
            this.#whenTaken();
          }
          redraw();
        }
      }, PAUSE_MILLIS);
    }
  }
}

/** @returns {Promise<Verdict>} */
async function lookUp(/** @type {string} */ code, /** @type {string} */ domain, /** @type {string | null} */ longUrl) {
  if (!may('read')) {
    return {};
  }
  try {
    const { state } = await get(path('links/{shortCode}', code), { domain });
    return { error: state === 'binned' ? t.createDialog.codeInTrash : t.links.codeTaken };
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    if (error.status !== 404 || longUrl === null) {
      return {};
    }
  }
  // The dry run also fails for a code that is taken by a link that the user may not see.
  const body = { longUrl, shortCode: code, domain: domain || null, tags: currentUser()?.tags.slice(0, 1) ?? [] };
  const takeovers = await findTakeovers('POST', 'links', { body });
  return takeovers?.[0] ? { warning: describeTakeover(takeovers[0]) } : { isAvailable: takeovers !== null };
}
