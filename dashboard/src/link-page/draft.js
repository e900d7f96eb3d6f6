// Saves the draft of an existing link. It sends only the changed fields, with the version that was loaded, so a
// concurrent edit of the same field is never overwritten silently.

import { callJson, get, path, Problem } from '../api/client.js';
import { Draft, isSame } from '../link-editor/draft.js';
import { errorsOf, validate } from '../link-editor/errors.js';
import { redraw } from '../ui/redraw.js';
import { confirmTakeovers, findTakeovers } from '../api/takeovers.js';
import { t } from '../texts.js';
import { confirmDeletions, keyOf, otherKeys, saveCodeState } from './codes.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {import('./codes.js').CodeState} CodeState
 * @typedef {import('../link-editor/draft.js').Fields} Fields
 */

/** The fields that decide which URLs lead to a link. */
const URL_FIELDS = ['shortCode', 'newDomain', 'newCodes', 'extraPath', 'template'];

/** The server's limit on a link's other codes. */
const MAX_CODES = 10;

/**
 * Fetches a link.
 *
 * @param {{shortCode: string, domain: string | null}} of
 * @param {AbortSignal} [signal]
 * @returns {Promise<Link>}
 * @throws {Problem}
 */
export const getLink = ({ shortCode, domain }, signal) => get(path('links/{shortCode}', shortCode), { domain }, signal);

export class SavedDraft extends Draft {
  /** Returns the key of a code in the domain that is selected in the form. */
  keyOf(/** @type {string} */ shortCode) {
    return keyOf({ shortCode, domain: this.values.newDomain });
  }

  get primaryKey() {
    return this.keyOf(this.values.shortCode);
  }

  /** Sets the state that one of the link's other codes gets, or null to leave it as it is. */
  setCodeState(/** @type {string} */ key, /** @type {CodeState | null} */ state) {
    const others = { ...this.values.codeStates };
    delete others[key];
    this.set('codeStates', state ? { ...others, [key]: state } : others);
  }

  /** @override @type {Draft['set']} */
  set(name, value, text) {
    super.set(name, value, text);
    if (name === 'shortCode' && this.primaryKey in this.values.codeStates) {
      this.setCodeState(this.primaryKey, null);
    }
  }

  /**
   * Saves the changes, which can take several requests. Those that fail, and edits made meanwhile, remain unsaved.
   *
   * @returns {Promise<'saved' | 'refused' | 'outdated'>} 'refused' sets errors, unless the user cancelled; 'outdated'
   *   means an edit conflict
   */
  async save() {
    const listed = [this.primaryKey, keyOf(this.link), ...otherKeys(this.link)];
    const twice = this.values.newCodes.find((code) => listed.includes(this.keyOf(code)));
    redraw();
    if (!validate(this, { newCodes: twice && t.link.codes.listed(twice) })) {
      return 'refused';
    }
    this.isBusy = true;
    try {
      return (await confirmDeletions(this.values.codeStates)) && (await this.#saveInSteps()) ? 'saved' : 'refused';
    } catch (error) {
      if (error instanceof Problem && ['outdated', 'moved'].includes(error.type)) {
        return 'outdated';
      }
      this.errors = errorsOf(error, this);
      return 'refused';
    } finally {
      this.isBusy = false;
      redraw();
    }
  }

  /** @returns {Promise<boolean>} false if the user cancelled */
  async #saveInSteps() {
    const { changes, changesKey, urlChanges } = this;
    const { newCodes = [], codeStates = {} } = changes;
    const oldKey = keyOf(this.link);
    if (otherKeys(this.link).length + newCodes.length + Number(changesKey) > MAX_CODES) {
      // Permanent deletions normally come last, but here the new codes need their room.
      await this.#saveCodes(
        Object.entries(codeStates).filter(([key, state]) => state === 'released' && key !== oldKey),
      );
    }
    // The API cannot add codes while it changes the primary one, and a member cannot edit a link after giving it away.
    const second = changesKey && changes.newCodes ? ['newCodes'] : [];
    const last = changes.codeStates || second.length > 0 ? ['owner'] : [];
    const first = Object.keys(changes).filter((name) => ![...second, 'codeStates', ...last].includes(name));
    const more = { ...urlChanges, ...(changesKey && codeStates[oldKey] === 'disabled' && { redirectOldCode: false }) };
    if (!(await this.#patch(changes, first, more)) || !(await this.#patch(changes, second))) {
      return false;
    }
    await this.#saveCodes(Object.entries(codeStates));
    return this.#patch(changes, last);
  }

  /**
   * Saves some of the changes in one request, and returns false if the user declines to take over a URL.
   *
   * @param {Partial<Fields>} changes
   * @param {string[]} names
   * @param {Api.LinkChange} [more]
   */
  async #patch(changes, names, more) {
    const { link } = this;
    /** @type {Partial<Fields>} */
    const sent = Object.fromEntries(Object.entries(changes).filter(([name]) => names.includes(name)));
    if (Object.keys(sent).length === 0) {
      return true;
    }
    const { newCodes, ...fields } = sent;
    delete fields.labelsVariants;
    const [where, query] = [path('links/{shortCode}', link.shortCode), { domain: link.domain }];
    const body = { ...fields, ...(newCodes && { aliases: [...link.aliases, ...newCodes.filter(Boolean)] }), ...more };
    const takeovers =
      (URL_FIELDS.some((name) => name in sent) ? await findTakeovers('PATCH', where, { query, body }) : null) ?? [];
    if (!(await confirmTakeovers(takeovers))) {
      return false;
    }
    const saved = await callJson('PATCH', where, {
      query,
      headers: { 'If-Match': `"${link.version}"` },
      body,
      hidesWarnings: takeovers.length > 0,
    });
    this.link = saved ?? (await getLink(link));
    const rest = Object.entries(this.changes).filter(([name, value]) => value !== Reflect.get(sent, name));
    this.changes = Object.fromEntries(rest);
    this.keptVariant = 'longUrl' in this.changes ? this.keptVariant : null;
    return true;
  }

  async #saveCodes(/** @type {[string, CodeState][]} */ states) {
    for (const [key, state] of states.sort(([, a], [, b]) => Number(a === 'released') - Number(b === 'released'))) {
      await saveCodeState(this.link, key, state);
      this.merge(await getLink(this.link));
      if (this.values.codeStates[key] === state) {
        this.setCodeState(key, null);
      }
    }
  }

  /**
   * Continues from a newer version of the link, such as one with a fetched title, unless it conflicts with the unsaved
   * changes. After a conflict, the draft keeps its old version, so that saving reports it.
   *
   * @param {Link} link
   * @returns {boolean} false if there is a conflict
   */
  merge(link) {
    if (this.isDirty && link.version !== this.link.version && this.#conflictsWith(link)) {
      return false;
    }
    this.link = link;
    redraw();
    return true;
  }

  #conflictsWith(/** @type {Link} */ theirs) {
    const base = this.link;
    const isContested = (/** @type {[string, unknown]} */ [name, mine]) => {
      const field = /** @type {keyof Link} */ (name);
      // The API never returns a password, so any new version may have changed it.
      return name === 'password'
        ? base.hasPassword || theirs.hasPassword
        : !isSame(theirs[field], base[field]) && !isSame(theirs[field], mine);
    };
    return !!theirs.movedTo || theirs.state === 'binned' || Object.entries(this.changes).some(isContested);
  }

  /**
   * Shows the result of the user's own action, such as disabling the link. If another user's conflicting edit came
   * before it, only the new state is shown.
   *
   * @param {Link} link
   */
  adopt(link) {
    const { enabled, state, version, archived } = link;
    if (!this.merge(link)) {
      this.link = version > this.link.version + 1 ? { ...this.link, enabled, state, archived } : link;
      redraw();
    }
  }
}
