// The rule tester. It shows where the saved link redirects a simulated visitor, and which conditions match.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { get, path, Problem } from '../api/client.js';
import { fromLocal, moment, number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { countries, languageOf, languages } from '../ui/names.js';
import { redraw } from '../ui/redraw.js';
import { selectField } from '../ui/select-field.js';
import { lazyRemote } from '../api/lazy-remote.js';
import { t, withMarkup } from '../texts.js';
import { conditionText, isAboutLanguage, valuesOf } from '../fields/conditions.js';
import { textOf } from '../fields/link-fields.js';
import { dayName, nameOf, ruleName, variantName } from '../fields/names.js';
import { firstVariant } from '../fields/variants.js';
import { DAYS } from '../fields/weekly-hours.js';
import { BROWSERS } from './user-agents.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {Api.LinkExplanation} Explanation
 * @typedef {Explanation['rules'][number]['conditions'][number]} Tried
 */

/** The value of the option for entering a custom user agent. */
const OTHER = 'other';

/** The simulated visitor. It defaults to the user's own browser and language. */
const visitor = {
  browser: '',
  userAgent: '',
  lang: languageOf(navigator.language)?.[0] ?? '',
  secondLang: '',
  country: '',
  region: '',
  city: '',
  path: '',
  query: '',
  at: '',
};

let isOpen = false;

const uses = (/** @type {import('../types.js').Rule[]} */ rules, /** @type {string} */ kind) =>
  rules.some(({ conditions }) => conditions.some((condition) => condition.type === kind));

const usesLanguage = (/** @type {import('../types.js').Rule[]} */ rules) =>
  rules.some(({ conditions }) => conditions.some(isAboutLanguage));

/** Returns the header that Chrome sends for these languages. It adds de after de-CH, and lowers each weight by 0.1. */
function acceptLanguage(/** @type {string[]} */ codes) {
  const all = new Set(codes.filter(Boolean).flatMap((code) => [code, code.replace(/-.*/, '')]));
  return [...all].map((code, index) => (index === 0 ? code : `${code};q=0.${10 - index}`)).join(',');
}

/** @param {Link} link */
function visitorQuery({ domain, rules }) {
  const { browser, userAgent, lang, secondLang, country, query, at } = visitor;
  return {
    domain,
    ua: browser === OTHER ? userAgent : browser || navigator.userAgent,
    lang: acceptLanguage(usesLanguage(rules) ? [lang, secondLang] : [lang]),
    country,
    region: visitor.region,
    city: visitor.city,
    path: visitor.path,
    // Encodes the query string the way a browser would.
    query: new URL(`http://localhost/?${query.replace(/^.*\?/, '')}`).search.slice(1),
    at: fromLocal(at),
  };
}

const explanationOf = lazyRemote((/** @type {Link} */ link) =>
  get(path('links/{shortCode}/explain', link.shortCode), visitorQuery(link)),
);

/** @param {Link} link */
export function ruleTester(link) {
  return html`<details class="card try" ?open=${isOpen} @toggle=${(/** @type {Event} */ event) => {
    isOpen = /** @type {HTMLDetailsElement} */ (event.target).open;
    redraw();
  }}>
    <summary><strong>${t.rules.test}</strong>${icon('expand')}</summary>
    ${isOpen ? [form(link), html`<div class="answer" role="status">${result(link)}</div>`] : nothing}
  </details>`;
}

/** @param {Link} link */
function form({ rules }) {
  const texts = t.rules.visitor;
  /** @type {import('../ui/names.js').Option[]} */
  const languageOptions = [['', texts.anyLanguage], ...regional(rules), ...languages()];
  return html`<div class="field-grid">
    ${choose('browser', texts.device, [['', texts.thisBrowser], ...BROWSERS, [OTHER, texts.otherBrowser]])}
    ${visitor.browser === OTHER ? type('userAgent', texts.userAgent) : nothing}
    ${choose('lang', texts.language, languageOptions)}
    ${usesLanguage(rules) ? choose('secondLang', texts.secondLanguage, languageOptions) : nothing}
    ${choose('country', texts.country, [['', texts.anyCountry], ...countries()])}
    ${uses(rules, 'region') ? type('region', t.statistics.of.region) : nothing}
    ${uses(rules, 'city') ? type('city', t.statistics.of.city) : nothing}
    ${type('path', texts.path, '/api/v2')}
    ${type('query', texts.query, '?ref=mail')}
    ${type('at', texts.time)}
  </div>`;
}

/** Returns only the regional languages, such as de-CH, that the browser or the rules use, to keep the list short. */
function regional(/** @type {import('../types.js').Rule[]} */ rules) {
  const conditions = rules.flatMap((rule) => rule.conditions).filter(isAboutLanguage);
  const codes = new Set([...navigator.languages, ...conditions.flatMap(valuesOf)].filter((code) => code.includes('-')));
  return [...codes].map((code) => /** @type {import('../ui/names.js').Option} */ ([code, nameOf('language', code)]));
}

/** @param {keyof typeof visitor} name @param {string} label @param {import('../ui/names.js').Option[]} options */
const choose = (name, label, options) => selectField(label, visitor[name], options, (value) => change(name, value));

/** @param {keyof typeof visitor} name @param {string} label @param {string} [example] */
const type = (name, label, example = '') => html`<label>${label}
  <input type=${name === 'at' ? 'datetime-local' : 'text'} autocomplete="off" spellcheck="false" placeholder=${example}
    .value=${live(visitor[name])} @input=${(/** @type {Event} */ event) => change(name, textOf(event))}></label>`;

function change(/** @type {keyof typeof visitor} */ name, /** @type {string} */ value) {
  visitor[name] = value;
  redraw();
}

function result(/** @type {Link} */ link) {
  const key = JSON.stringify([link.version, link.state, visitorQuery(link)]);
  const explanation = explanationOf(link, { key, subject: link.shortUrl });
  return explanation.error instanceof Problem && explanation.error.errors['path']
    ? html`<p class="error">${t.rules.invalidPath}</p>`
    : explanation.show((loaded) => describe(link, loaded));
}

function describe(/** @type {Link} */ link, /** @type {Explanation} */ explanation) {
  const { leadsTo, needsPassword, obstacle, obstacleCode, decidedBy, rules } = explanation;
  const withoutRule = /[^/]/.test(visitor.path) ? t.rules.byPath : rules.length > 0 ? t.rules.noMatch : t.rules.noRules;
  const byRules = decidedBy === null ? withoutRule : t.rules.decidedBy(decidedBy + 1);
  const first = firstVariant(link.rules);
  const isInTest = first < rules.length && (decidedBy ?? first) >= first;
  const variant = decidedBy === null ? variantName(0) : ruleName(link.rules, decidedBy);
  const reason =
    obstacle === null ? (isInTest ? t.common.labelled(t.rules.abTest, variant) : byRules) : t.fields.expiredUrl.label;
  return html`${
    leadsTo === null
      ? html`<p><strong>${t.rules.notRedirected(t.rules.obstacles[obstacleCode ?? ''] ?? obstacle ?? '')}</strong></p>`
      : html`<p>${withMarkup(t.rules.redirectedTo, html`<strong class="target">${leadsTo}</strong>`)}</p>
          <p>${reason} ${needsPassword ? t.rules.needsPassword : nothing}</p>`
  }
    <ol>${rules.slice(0, first).map(
      (
        { longUrl, holds, conditions },
        index,
      ) => html`<li class=${obstacle === null && index === decidedBy ? 'decides' : ''}>
        ${withMarkup((url) => (holds ? t.rules.ruleMatches : t.rules.ruleDoesNotMatch)(index + 1, url), html`<span class="target">${longUrl}</span>`)}
        <ul>${conditions.map(tried)}</ul>
      </li>`,
    )}</ol>`;
}

/** @param {Tried} condition */
const tried = (condition) => html`<li class=${condition.holds ? 'holds' : ''}>
  ${icon(condition.holds ? 'check' : 'close')}<span class="hidden">${condition.holds ? t.rules.matches : t.rules.doesNotMatch}:</span>
  ${conditionText(/** @type {import('../types.js').Condition} */ (condition))} <span class="soft">(${factText(condition)})</span></li>`;

/**
 * Describes the simulated visitor's value for a condition, such as the visitor's country. The value is taken from the
 * last word of `fact`, an English sentence that the server returns.
 * @param {Tried} condition
 */
function factText({ type: kind, holds, fact }) {
  const texts = t.rules.facts;
  const value = fact.replace(/^.* /, '');
  switch (kind) {
    case 'device':
    case 'browser':
      return texts.is(nameOf(kind, value));
    case 'country':
      return /^[A-Z]{2}$/.test(value) ? texts.is(nameOf(kind, value)) : texts.unknown;
    case 'date':
      return texts.is(moment(value));
    case 'region':
    case 'city':
      return visitor[kind] ? texts.is(visitor[kind]) : texts.unknown;
    case 'time': {
      const day = DAYS.indexOf(fact.split(' ').at(-2)?.toLowerCase() ?? '');
      return day < 0 ? fact : texts.is(`${dayName(day)} ${value}`);
    }
    case 'firstLanguage':
      return holds ? texts.first : texts.notFirst;
    case 'mainLanguage':
      return holds ? texts.main : texts.notMain;
    case 'language':
      return holds ? texts.accepted : texts.notAccepted;
    case 'preferredLanguage':
      return holds ? texts.accepted : value === 'rule' ? texts.outranked : texts.notAccepted;
    case 'query':
      return holds ? texts.found : texts.notFound;
    case 'share':
      return texts.drawn(number(Number(value)));
    case 'address':
      return texts.noAddress;
  }
}
