// The unsaved changes to a link. Saving sends only the changed fields, with the version that was loaded, so a
// concurrent edit of the same field is never overwritten silently.

import { callJson, get, path, Problem } from '../api/client.js';
import { DEFAULT_DOMAIN } from '../api/domains.js';
import { placeholderError } from '../fields/path-forwarding.js';
import { confirmsByDefault } from '../fields/link-fields.js';
import { ruleName } from '../fields/names.js';
import { redraw } from '../ui/redraw.js';
import { confirmTakeovers, findTakeovers } from '../api/takeovers.js';
import { t } from '../texts.js';
import { hasSeveralUrls } from '../urls/parse.js';
import { inheritUtm, rewriteUrls, urlAfterEdit } from '../urls/campaign.js';
import { readUtm, UTM_NAMES, writeUtm } from '../urls/utm.js';
import { confirmDeletions, keyOf, otherKeys, saveCodeState } from './codes.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {import('./codes.js').CodeState} CodeState
 *
 * @typedef {Pick<Link, import('../fields/link-fields.js').EditableName & keyof Link> &
 *   {newDomain: string, newCodes: string[], codeStates: Record<string, CodeState>,
 *   password: string | null | undefined}} Fields a null password removes it; undefined keeps it
 */

/** The fields that decide which URLs lead to a link. */
const URL_FIELDS = ['shortCode', 'newDomain', 'newCodes', 'extraPath', 'template'];

/** The server's limit on a link's other codes. */
const MAX_CODES = 10;

const isSame = (/** @type {unknown} */ one, /** @type {unknown} */ other) =>
  JSON.stringify(one) === JSON.stringify(other);

/**
 * Fetches a link.
 *
 * @param {{shortCode: string, domain: string | null}} of
 * @param {AbortSignal} [signal]
 * @returns {Promise<Link>}
 * @throws {Problem}
 */
export const getLink = ({ shortCode, domain }, signal) => get(path('links/{shortCode}', shortCode), { domain }, signal);

/** Asks which URLs of other links a change would take over. */
export const takeoversOf = (/** @type {Link} */ { shortCode, domain }, /** @type {object} */ body) =>
  findTakeovers('PATCH', path('links/{shortCode}', shortCode), { query: { domain }, body });

export class Draft {
  /** @type {{url: string, replaced: string} | null} the kept variant of an A/B test, and the destination before it */
  #variant = null;

  /** @param {Link} link */
  constructor(link) {
    /** The last saved version of the link. */
    this.link = link;
    /** @type {Partial<Fields>} the changed fields, with the latest change last */
    this.changes = {};
    /** @type {Record<string, string>} errors by field name; the key '' holds a general error */
    this.errors = {};
    this.isBusy = false;
  }

  get isDirty() {
    return Object.keys(this.changes).length > 0;
  }

  /** The link's destinations as the user has entered them. */
  get destinations() {
    return { longUrl: this.value('longUrl'), rules: this.value('rules'), template: this.value('template') };
  }

  /** The destination with the UTM values that other URLs inherit. A kept variant's own values are left out. */
  get #campaignUrl() {
    const [longUrl, variant] = [this.value('longUrl'), this.#variant];
    return variant && 'longUrl' in this.changes
      ? UTM_NAMES.filter((name) => readUtm(longUrl, name) === readUtm(variant.url, name)).reduce(
          (result, name) => writeUtm(result, name, readUtm(variant.replaced, name)),
          longUrl,
        )
      : longUrl;
  }

  /** The changes that saving adds to the user's changes. */
  get utmChanges() {
    return rewriteUrls(this.destinations, (url) => this.finalUrl(url));
  }

  /** Returns a rule's URL as it is after saving. */
  finalUrl(/** @type {string} */ url) {
    return urlAfterEdit(url, this.link, { ...this.destinations, longUrl: this.#campaignUrl });
  }

  /** Makes the URL of an A/B test's variant the link's destination. */
  keepVariant(/** @type {string} */ url) {
    const replaced = this.#campaignUrl;
    this.#variant = { url: inheritUtm(url, replaced, [this.link.longUrl]), replaced };
    this.set('longUrl', this.#variant.url);
  }

  /** Returns the key of a code in the domain that is selected in the form. */
  keyOf(/** @type {string} */ shortCode) {
    return keyOf({ shortCode, domain: this.value('newDomain') });
  }

  get primaryKey() {
    return this.keyOf(this.value('shortCode'));
  }

  /** Sets the state that one of the link's other codes gets, or null to leave it as it is. */
  setCodeState(/** @type {string} */ key, /** @type {CodeState | null} */ state) {
    const others = { ...this.value('codeStates') };
    delete others[key];
    this.set('codeStates', state ? { ...others, [key]: state } : others);
  }

  /** Whether saving changes the short URL. */
  get changesKey() {
    return 'shortCode' in this.changes || 'newDomain' in this.changes;
  }

  /**
   * @template {keyof Fields} K
   * @param {K} name
   * @returns {Fields[K]}
   */
  saved(name) {
    const hidden = {
      password: this.link.hasPassword ? undefined : null,
      newCodes: /** @type {string[]} */ ([]),
      codeStates: {},
      newDomain: this.link.domain ?? DEFAULT_DOMAIN,
    };
    return /** @type {Fields} */ ({ ...this.link, ...hidden })[name];
  }

  /**
   * @template {keyof Fields} K
   * @param {K} name
   * @returns {Fields[K]} the current value in the form
   */
  value(name) {
    return name in this.changes ? /** @type {Fields} */ (this.changes)[name] : this.saved(name);
  }

  /**
   * @template {keyof Fields} K
   * @param {K} name
   * @param {Fields[K]} value
   */
  set(name, value) {
    if (name === 'maxVisits' && this.value('confirmVisit') === confirmsByDefault(this.value('maxVisits'), this.link)) {
      // The checkbox follows the limit until the user overrides it.
      this.set('confirmVisit', confirmsByDefault(/** @type {number | null} */ (value), this.link));
    }
    const others = { ...this.changes };
    delete others[name];
    this.changes = isSame(value, this.saved(name)) ? others : { ...others, [name]: value };
    if (name === 'shortCode' && this.primaryKey in this.value('codeStates')) {
      this.setCodeState(this.primaryKey, null);
    }
    delete this.errors[name];
    redraw();
  }

  /** @returns {() => void} a function that restores the discarded changes */
  discard() {
    const [changes, variant] = [this.changes, this.#variant];
    this.changes = {};
    this.#variant = null;
    this.errors = {};
    redraw();
    return () => {
      this.changes = changes;
      this.#variant = variant;
      redraw();
    };
  }

  /**
   * Saves the changes, which can take several requests. Those that fail, and edits made meanwhile, remain unsaved.
   *
   * @returns {Promise<'saved' | 'refused' | 'outdated'>} 'refused' sets errors, unless the user cancelled; 'outdated'
   *   means an edit conflict
   */
  async save() {
    const listed = [this.primaryKey, keyOf(this.link), ...otherKeys(this.link)];
    const twice = this.value('newCodes').find((code) => listed.includes(this.keyOf(code)));
    this.errors = { ...checkUrls(this.changes), ...(twice && { newCodes: t.link.codes.listed(twice) }) };
    redraw();
    if (Object.keys(this.errors).length > 0) {
      return 'refused';
    }
    this.isBusy = true;
    try {
      return (await confirmDeletions(this.value('codeStates'))) && (await this.#saveInSteps()) ? 'saved' : 'refused';
    } catch (error) {
      if (error instanceof Problem && ['outdated', 'moved'].includes(error.type)) {
        return 'outdated';
      }
      this.errors = explain(error, this.value('rules'));
      return 'refused';
    } finally {
      this.isBusy = false;
      redraw();
    }
  }

  /** @returns {Promise<boolean>} false if the user cancelled */
  async #saveInSteps() {
    const { changes, changesKey, utmChanges } = this;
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
    const more = { ...utmChanges, ...(changesKey && codeStates[oldKey] === 'disabled' && { redirectOldCode: false }) };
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
    const body = { ...fields, ...(newCodes && { aliases: [...link.aliases, ...newCodes.filter(Boolean)] }), ...more };
    const takeovers = (URL_FIELDS.some((name) => name in sent) ? await takeoversOf(link, body) : null) ?? [];
    if (!(await confirmTakeovers(takeovers))) {
      return false;
    }
    const saved = await callJson('PATCH', path('links/{shortCode}', link.shortCode), {
      query: { domain: link.domain },
      headers: { 'If-Match': `"${link.version}"` },
      body,
      hidesWarnings: takeovers.length > 0,
    });
    this.link = saved ?? (await getLink(link));
    const rest = Object.entries(this.changes).filter(([name, value]) => value !== Reflect.get(sent, name));
    this.changes = Object.fromEntries(rest);
    this.#variant = 'longUrl' in this.changes ? this.#variant : null;
    return true;
  }

  async #saveCodes(/** @type {[string, CodeState][]} */ states) {
    for (const [key, state] of states.sort(([, a], [, b]) => Number(a === 'released') - Number(b === 'released'))) {
      await saveCodeState(this.link, key, state);
      this.merge(await getLink(this.link));
      if (this.value('codeStates')[key] === state) {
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

/**
 * Returns the errors in URLs that the server would accept: it reads several URLs as one with encoded spaces, a
 * placeholder in a destination as ordinary text, and an empty template as none.
 * @param {Partial<Fields>} changes
 * @returns {Record<string, string>}
 */
function checkUrls({ longUrl = '', ogImage, template, rules = [] }) {
  const rule = rules.findIndex((each) => hasSeveralUrls(each.longUrl));
  const empty = rules.findIndex((each) => !each.longUrl.trim());
  const placeholder = placeholderError(longUrl);
  return {
    ...(placeholder && { longUrl: placeholder }),
    ...(template?.trim() === '' && { template: t.paths.noTemplate }),
    ...(hasSeveralUrls(template ?? '') && { template: t.common.oneUrl }),
    ...(hasSeveralUrls(longUrl) && { longUrl: t.common.oneUrl }),
    ...(hasSeveralUrls(ogImage ?? '') && { ogImage: t.common.oneUrl }),
    ...(rule >= 0 && { rules: t.common.labelled(ruleName(rules, rule), t.common.oneUrl) }),
    ...(empty >= 0 && { rules: t.common.labelled(ruleName(rules, empty), t.rules.missing.target) }),
  };
}

/**
 * Maps an API error to messages by field name.
 *
 * @param {unknown} error
 * @param {Link['rules']} rules
 * @returns {Record<string, string>}
 */
function explain(error, rules) {
  if (!(error instanceof Problem)) {
    return { '': String(error) };
  }
  if (error.type === 'code-taken' && !('aliases' in error.errors)) {
    return { shortCode: t.link.code.taken };
  }
  /** @type {Record<string, string>} */
  const errors = {};
  for (const [place, reason] of Object.entries(error.errors)) {
    const [, name = '', rule] = /^(\w+)(?:\[(\d+)\])?/.exec(place.replace(/^aliases/, 'newCodes')) ?? [];
    const text = name === 'rules' && rule ? t.common.labelled(ruleName(rules, Number(rule)), reason) : reason;
    errors[name] = errors[name] ? `${errors[name]} ${text}` : text;
  }
  return Object.keys(errors).length > 0 ? errors : { '': error.message };
}
