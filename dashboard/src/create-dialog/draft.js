// The values in the create dialog, and the API requests that result from them.

import { DEFAULT_DOMAIN, findDomain } from '../api/domains.js';
import { fromLocal, toLocal } from '../ui/format.js';
import { campaignChanges, inheritUtm } from '../urls/campaign.js';
import { RulesDraft } from '../fields/rules-draft.js';
import { confirmsByDefault } from '../fields/link-fields.js';
import { isList } from '../fields/url-fields.js';
import { findUrls, unwrap } from '../urls/parse.js';
import { utmOf, withUtm } from '../fields/utm-builder.js';
import { UTM_NAMES } from '../urls/utm.js';
import { chosenDomain, ownDomains } from '../fields/choices.js';
import { randomCode } from './new-code.js';

/** @typedef {Api.Link} Link */
/** @typedef {import('../fields/utm-builder.js').UtmValues} UtmValues */

export class Draft {
  /**
   * @type {Partial<UtmValues>} the UTM fields that the user changed, which take precedence over the destination's own
   */
  #utm = {};

  /**
   * @type {Link['extraPath'] | undefined} undefined until the user chooses, so that the server applies the domain's
   *   default
   */
  #extraPath;

  /** @type {boolean | undefined} undefined until the user chooses */
  #confirmVisit;

  #initial;

  #randomCode = randomCode();

  password = '';

  /** @type {import('../owners/picker.js').Option | null} null for the server's default, which is the signed-in user */
  owner = null;

  /** Whether the user has changed anything. */
  isEdited = false;

  /**
   * @param {Partial<Link>} initial
   * @param {Link} [original] the link that is being duplicated
   */
  constructor(initial = {}, original = undefined) {
    const domain = initial.domain === null || initial.domain === DEFAULT_DOMAIN ? '' : initial.domain;
    this.original = original;
    /** One URL, or a list of them. */
    this.longUrl = initial.longUrl ?? '';
    this.domain = ownDomains().find((name) => name === domain) ?? chosenDomain();
    this.shortCode = initial.shortCode || this.#randomCode;
    this.title = initial.title ?? '';
    this.tags = initial.tags ?? [];
    /** Times and numbers are the text of their inputs. */
    this.validSince = toLocal(initial.validSince ?? '');
    this.validUntil = toLocal(initial.validUntil ?? '');
    this.maxVisits = String(initial.maxVisits ?? '');
    this.#initial = initial;
    this.expiredUrl = initial.expiredUrl ?? '';
    this.#extraPath = initial.extraPath;
    this.template = initial.template ?? null;
    this.private = initial.private ?? false;
    this.rules = new RulesDraft('new-rules', initial.rules);
    this.ogTitle = initial.ogTitle ?? '';
    this.ogDescription = initial.ogDescription ?? '';
    this.ogImage = initial.ogImage ?? '';
    this.note = initial.note ?? '';
    this.redirectStatus = String(initial.redirectStatus ?? '');
    this.cacheSeconds = String(initial.cacheSeconds || '');
    this.forwardQuery = initial.forwardQuery ?? false;
    this.crawlable = initial.crawlable ?? false;
  }

  /** The path forwarding that new links in the chosen domain get by default. */
  get defaultExtraPath() {
    return findDomain(this.domain)?.defaultExtraPath ?? 'none';
  }

  get extraPath() {
    return this.#extraPath ?? this.defaultExtraPath;
  }

  set extraPath(value) {
    this.#extraPath = value;
  }

  get confirmVisit() {
    return !!this.maxVisits && (this.#confirmVisit ?? confirmsByDefault(Number(this.maxVisits), this.#initial));
  }

  set confirmVisit(value) {
    this.#confirmVisit = value;
  }

  /** The URLs in the destination field, and the text around them that is ignored. */
  get destinations() {
    const text = this.longUrl.trim();
    return isList(text) ? findUrls(text) : { urls: text ? [text] : [], skipped: [] };
  }

  get isBatch() {
    return this.destinations.urls.length > 1;
  }

  /** The short code as the server reads it, without the spaces and slashes around it. A batch has none. */
  get code() {
    return this.isBatch ? '' : this.shortCode.replace(/^[\s/]+|[\s/]+$/g, '');
  }

  /** Whether the link gets the code that the dialog suggested, and not one that the user chose. */
  get hasRandomCode() {
    return this.code === this.#randomCode;
  }

  pickRandomCode() {
    this.shortCode = this.#randomCode = randomCode();
  }

  get #ownUtm() {
    return utmOf(this.isBatch ? '' : unwrap(this.destinations.urls[0] ?? ''));
  }

  /** @returns {UtmValues} */
  get utm() {
    return { ...this.#ownUtm, ...this.#utm };
  }

  set utm(values) {
    const own = this.#ownUtm;
    this.#utm = Object.fromEntries(
      UTM_NAMES.filter((name) => values[name] !== own[name]).map((name) => [name, values[name]]),
    );
  }

  /** Returns a destination with the UTM parameters applied. */
  targetOf(/** @type {string} */ url) {
    const changes = Object.entries(this.#utm).map(([name, value]) => [name, value?.trim()]);
    return changes.length === 0 ? url : withUtm(unwrap(url), { ...utmOf(unwrap(url)), ...Object.fromEntries(changes) });
  }

  /** Returns the destinations whose UTM values a rule may have inherited. */
  #previous(/** @type {string} */ url) {
    return [unwrap(url), this.original?.longUrl ?? ''];
  }

  /** Returns the URL of a rule or the template as it is saved with the first destination. */
  finalUrl(/** @type {string} */ other) {
    const [url = ''] = this.destinations.urls;
    return inheritUtm(other, unwrap(this.targetOf(url)), this.#previous(url));
  }

  /** Returns a function that gives the fields of the new link for each destination. */
  toRequests() {
    const optional = {
      validSince: fromLocal(this.validSince),
      confirmVisit: this.confirmVisit,
      expiredUrl: this.expiredUrl.trim(),
      ogTitle: this.ogTitle.trim(),
      ogDescription: this.ogDescription.trim(),
      ogImage: this.ogImage.trim(),
      note: this.note,
      forwardQuery: this.forwardQuery,
      crawlable: this.crawlable,
      extraPath: this.#extraPath,
    };
    const numbers = { maxVisits: this.maxVisits, redirectStatus: this.redirectStatus, cacheSeconds: this.cacheSeconds };
    const rules = this.rules.completeRules;
    const { template } = this;
    const fields = {
      ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value)),
      ...Object.fromEntries(Object.entries(numbers).flatMap(([name, text]) => (text ? [[name, Number(text)]] : []))),
      ...(rules.length > 0 && { rules }),
      domain: this.domain || null,
      tags: this.tags,
      validUntil: fromLocal(this.validUntil) || null,
      password: this.password || null,
      ...(this.owner && { owner: this.owner.value }),
      ...(this.private && { private: true }),
      ...(this.template && { template: this.template }),
      ...(this.code && { shortCode: this.code }),
      ...(!this.isBatch && { title: this.title.trim() || null }),
    };
    return (/** @type {string} */ url) => {
      const longUrl = this.targetOf(url);
      return {
        ...fields,
        longUrl,
        ...campaignChanges({ longUrl: unwrap(longUrl), rules, template }, this.#previous(url)),
      };
    };
  }
}
