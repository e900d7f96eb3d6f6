// The import options, for files whose format the server cannot detect.

import { html, nothing } from '../lib/lit-html.js';
import { domainLabel, domainName, domainNames, DEFAULT_DOMAIN } from '../api/domains.js';
import { selectField } from '../ui/select-field.js';
import { t } from '../texts.js';
import { zone } from '../api/zone.js';
import { charsetChoice } from './charset.js';
import { EXISTING_DOMAINS, setOption, state } from './importer.js';
import { hasLinks } from './jobs.js';

/**
 * @param {string} name the parameter name
 * @param {string} label
 * @param {readonly (readonly [string, string])[]} choices values and their names; the first is the default
 */
const choice = (name, label, choices) =>
  selectField(label, state.options[name] ?? '', choices, (value) => setOption(name, value));

/**
 * @param {string} name the parameter name
 * @param {string} label
 * @param {'text' | 'url'} type
 * @param {string} example
 */
const textField = (name, label, type, example) => html`<label>${label}
  <input name=${name} type=${type} .value=${state.options[name] ?? ''} autocomplete="off" spellcheck="false" placeholder=${example} @change=${enter}></label>`;

function enter(/** @type {Event} */ event) {
  const input = /** @type {HTMLInputElement} */ (event.target);
  if (input.reportValidity()) {
    void setOption(input.name, input.value.trim());
  }
}

function remember(/** @type {Event} */ event) {
  state.areOptionsOpen = /** @type {HTMLDetailsElement} */ (event.target).open;
}

export const domainChoice = () =>
  choice('domain', t.transfer.domain, [
    recognised(),
    ['default', domainLabel('', domainName(DEFAULT_DOMAIN))],
    ...domainNames().map((each) => /** @type {const} */ ([each, domainLabel(each)])),
    [EXISTING_DOMAINS, t.transfer.existingDomains],
    ['own', t.transfer.fileDomains],
  ]);

/** @typedef {import('../lib/lit-html.js').TemplateResult} Template */

/** @type {Record<string, () => Template>} */
const FIELDS = {
  from: () => choice('from', t.transfer.format, [recognised(), ...Object.entries(t.transfer.formats)]),
  // Names also select another list, map or table of the file, which the menus cannot do.
  columns: () => textField('columns', t.transfer.columnMapping, 'text', 'code=Alias,url=Target'),
  charset: () => charsetChoice(requestedOptions().includes('charset')),
  dates: () =>
    choice('dates', t.transfer.dates, [
      requestedOptions().includes('dates') ? ['', t.transfer.pleaseChoose] : recognised(),
      ['dmy', t.transfer.dmy],
      ['mdy', t.transfer.mdy],
    ]),
  zone: () =>
    choice('zone', t.transfer.zone, [
      ['', zone.replaceAll('_', ' ')],
      ['UTC', 'UTC'],
    ]),
  expiry: () =>
    choice('expiry', t.transfer.expiry, [
      ['', t.transfer.endOfDay],
      ['start', t.transfer.startOfDay],
    ]),
  site: () => textField('site', t.transfer.site, 'url', 'https://example.com'),
  inactive: () =>
    choice('inactive', t.transfer.inactive, [
      ['', t.transfer.disable],
      ['disable', t.transfer.disableArchived],
      ['skip', t.transfer.skip],
    ]),
  domain: domainChoice,
  defaultLinks: () =>
    choice('defaultLinks', t.transfer.defaultLinks, [
      ['', t.transfer.asInFile],
      ['on', t.transfer.serveDefaultLinks],
    ]),
};

/** @returns {[string, string]} */
const recognised = () => ['', t.transfer.automatic];

/** The option that solves a problem, by the problem's code in the job or its report. */
const REMEDIES = {
  'unknown-charset': 'charset',
  'ambiguous-date': 'dates',
  'relative-url': 'site',
};

/** Returns the import options that the user has to set or check. */
export function requestedOptions() {
  const codes = [state.dryRun, ...state.report.rows].map((each) => each?.code);
  const found = Object.entries(REMEDIES).filter(([code]) => codes.includes(code));
  // A selected encoding stays in view, because the user may have to try another one.
  return [...new Set([...(state.options['charset'] ? ['charset'] : []), ...found.map(([, option]) => option)])];
}

const form = (
  /** @type {string[]} */ names,
) => html`<form class="field-grid" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>
  ${names.map((name) => FIELDS[name]?.())}
</form>`;

/** Renders the import options that the server asks for. Most files need none. */
export const requiredOptions = () => (requestedOptions().length > 0 ? form(requestedOptions()) : nothing);

/**
 * Renders the import options that the server has not asked for. This section is expanded automatically if the dry run
 * found no links and the server did not suggest an option.
 */
export function options(/** @type {{withDomain: boolean}} */ { withDomain }) {
  const { areOptionsOpen, dryRun } = state;
  const isNeeded = !!dryRun && !hasLinks(dryRun) && !dryRun.reading && requestedOptions().length === 0;
  const others = Object.keys(FIELDS).filter(
    (name) =>
      !requestedOptions().includes(name) && (name !== 'zone' || zone !== 'UTC') && (name !== 'domain' || withDomain),
  );
  return html`<details class="import-options" ?open=${areOptionsOpen || isNeeded} @toggle=${remember}>
    <summary>${t.transfer.options}</summary>
    ${form(others)}
  </details>`;
}
