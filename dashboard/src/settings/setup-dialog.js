// The dialog that shows how to turn on optional features. It sends nothing, because only the operator changes settings.

import { html, nothing } from '../lib/lit-html.js';
import { get } from '../api/client.js';
import { hasFeature, isInCluster, refreshFeatures } from '../api/session.js';
import { copy } from '../ui/copy.js';
import { openDialog } from '../ui/dialogs.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { isLoopback } from '../urls/parse.js';
import { dnsStep, hostIn, isIpAddress } from './dns-record.js';
import { canTurnOn, offerOf } from './feature-states.js';
import {
  accessOf,
  directoryFault,
  FEATURES,
  guessInstallation,
  needsProxyAddress,
  newBaseUrl,
  publicPort,
  seemsProxied,
  valueOf,
} from './setup-choices.js';
import { COMMAND, stepsFor, VARIABLES } from './setup-steps.js';

/**
 * @typedef {import('./setup-choices.js').Choices} Choices
 * @typedef {import('./setup-choices.js').Feature} Feature
 * @typedef {import('./setup-steps.js').Step} Step
 * @typedef {'domain' | 'email' | 'proxyAddress' | 'bucket' | 'endpoint' | 'region' | 'directory'} TextField
 */

const texts = t.settings.features;

/** The placeholders of the fields. The domain and the directory also use theirs while they are empty. */
const EXAMPLES = {
  domain: 'go.example.com',
  email: 'you@example.com',
  proxyAddress: '127.0.0.1',
  bucket: 'my-backups',
  endpoint: 'https://s3.example.com',
  region: 'eu-central-1',
  directory: '/mnt/backup',
};

/** Splits a typed name or a pasted URL into its domain and its port. Returns null if either is invalid. */
function parseDomain(/** @type {string} */ text) {
  const [, name, port] = /^(.*?)(?::(\d+)(?:\/.*)?)?$/s.exec(text) ?? [];
  const domain = hostIn(name);
  const isValid =
    /^([\w-]+(\.[\w-]+)*|\[[\da-f:.]+\])$/i.test(domain) && URL.canParse(`http://${domain}:${port ?? ''}`);
  return isValid ? { domain, port } : null;
}

/** Checks the text of a field. The steps keep their placeholder while it is invalid. */
const CHECKS = {
  domain: (/** @type {string} */ text) => !!parseDomain(text),
  email: (/** @type {string} */ text) => /^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(text),
  bucket: (/** @type {string} */ text) => /^(s3:\/\/)?[\w.-]+(\/[^?#]*)?$/.test(text),
};

/** What the user has entered, which is still there if they open the dialog again. @type {Partial<Choices>} */
const entered = {};

/** Shows the dialog with one feature selected. */
export async function showFeatureSetup(/** @type {Feature} */ first) {
  try {
    const [server] = await Promise.all([get('server'), refreshFeatures()]);
    const setup = new Setup(server, first);
    await openDialog(texts.dialogTitle, (close) => setup.render(() => close(null)), { isWide: true });
  } catch (error) {
    toastError(error);
  }
}

class Setup {
  #server;

  /** @type {Feature[]} */
  #offered;

  /** The choices with the text as it is typed. @type {Choices} */
  #input;

  /** @param {Api.Server} server @param {Feature} first */
  constructor(server, first) {
    this.#server = { ...server, hasCityDatabase: hasFeature('cities'), page: new URL(location.href) };
    this.#offered = FEATURES.filter((feature) => canTurnOn(server, feature));
    this.#input = {
      installation: guessInstallation(server),
      domain:
        [new URL(server.baseUrl).hostname, location.hostname].find(
          (host) => !isLoopback(host) && /[a-z]$/.test(host),
        ) ?? '',
      email: '',
      hasProxy: seemsProxied(this.#server),
      proxyAddress: valueOf(server, 'http').startsWith('unix:') ? 'unix' : '',
      storage: 'bucket',
      bucket: '',
      endpoint: valueOf(server, 'replica-endpoint'),
      region: '',
      directory: '',
      ...entered,
      features: this.#offered.filter((feature) => feature === first || entered.features?.includes(feature)),
    };
  }

  /** @returns {Choices} */
  get #choices() {
    const { domain, directory, email, bucket } = this.#input;
    return {
      ...this.#input,
      ...(parseDomain(domain) ?? { domain: EXAMPLES.domain }),
      email: CHECKS.email(email) ? email : '',
      bucket: CHECKS.bucket(bucket) ? bucket : '',
      directory: directoryFault(this.#server, this.#input) ? EXAMPLES.directory : directory,
    };
  }

  #set(/** @type {Partial<Choices>} */ changes) {
    Object.assign(this.#input, changes);
    Object.assign(entered, changes);
    redraw();
  }

  render(/** @type {() => void} */ close) {
    const { features } = this.#input;
    const fields = [
      features.includes('domain') && this.#domainFields(),
      needsProxyAddress(this.#server, this.#choices) && this.#field('proxyAddress'),
      features.includes('backups') && this.#backupFields(),
    ];
    return html`<div class="settings-form feature-choices">${this.#offered.map((feature) => this.#feature(feature))}</div>
      <div class="feature-setup">
        ${fields.some(Boolean) ? html`<div class="settings-form">${fields.map((each) => each || nothing)}</div>` : nothing}
        <section aria-labelledby="setup-steps">
          <h3 id="setup-steps">${texts.steps}</h3>
          ${this.#radios('installation', texts.installation, texts.installations)}
          ${features.length > 0 ? this.#steps() : html`<p class="soft">${texts.selectFeature}</p>`}
        </section>
      </div>
      <div class="actions"><button type="button" @click=${close}>${t.common.close}</button></div>`;
  }

  #feature(/** @type {Feature} */ feature) {
    const isChosen = this.#input.features.includes(feature);
    const others = this.#input.features.filter((each) => each !== feature);
    return html`<label class="choice">
        <input type="checkbox" .checked=${isChosen} @change=${() => this.#set({ features: isChosen ? others : [...others, feature] })}>
        <span>${texts.names[feature]}<small class="hint">${offerOf(this.#server, feature)}</small></span>
      </label>`;
  }

  #domainFields() {
    const { domain, hasProxy } = this.#choices;
    const access = accessOf(this.#server, this.#choices);
    const proxy = html`<label class="choice">
      <input type="checkbox" .checked=${hasProxy} @change=${() => this.#set({ hasProxy: !hasProxy })}>${texts.hasProxy}</label>`;
    return html`${this.#field('domain')} ${access === 'ownCertificate' ? nothing : proxy}
      ${access === 'acme' ? this.#field('email') : nothing}
      <div>${isIpAddress(domain) ? nothing : dnsStep(domain, new URL(this.#server.baseUrl).hostname)}
        <p class="hint">${access === 'acme' ? texts.openPorts(publicPort(this.#server, this.#choices)) : texts.access[access]}</p></div>`;
  }

  #backupFields() {
    const { storage, installation } = this.#input;
    const bucket = html`${this.#field('bucket')} <div class="field-grid">${this.#field('endpoint')} ${this.#field('region')}</div>`;
    return html`${this.#radios('storage', texts.storage, texts.storages)}
      ${storage === 'bucket' ? bucket : installation === 'service' ? nothing : this.#field('directory')}`;
  }

  #field(/** @type {TextField} */ name) {
    const { label, hint } = { hint: '', ...texts.fields[name] };
    const text = this.#input[name];
    const isChecked = name === 'domain' || name === 'email' || name === 'bucket';
    const fault =
      name === 'directory' ? directoryFault(this.#server, this.#input) : isChecked && !CHECKS[name](text) && name;
    const error = text && fault && texts.invalid[fault];
    const isOptional = name === 'proxyAddress' && this.#input.installation === 'compose';
    const type = (/** @type {Event} */ { target }) =>
      this.#set({ [name]: /** @type {HTMLInputElement} */ (target).value.trim() });
    return html`<div class="field">
      <label for="setup-${name}">${label}</label>
      <input id="setup-${name}" value=${text} placeholder=${isOptional ? nothing : EXAMPLES[name]} autocapitalize="none" spellcheck="false"
        aria-describedby="setup-${name}-hint" aria-invalid=${!!error} @input=${type}>
      <p class="hint" id="setup-${name}-hint">${error || (isOptional ? texts.proxyInCompose : hint) || nothing}</p>
    </div>`;
  }

  /** @param {'installation' | 'storage'} name @param {string} legend @param {Record<string, string>} labels */
  #radios(name, legend, labels) {
    const radio = (/** @type {[string, string]} */ [value, label]) => html`<label class="choice">
      <input type="radio" name="setup-${name}" .checked=${value === this.#input[name]} @change=${() => this.#set({ [name]: value })}>${label}</label>`;
    return html`<fieldset class="radio-row"><legend class=${name === 'storage' ? nothing : 'hidden'}>${legend}</legend>${Object.entries(labels).map(radio)}</fieldset>`;
  }

  #steps() {
    const choices = this.#choices;
    const hasDomain = choices.features.includes('domain');
    const isCommand = choices.installation === 'command';
    const opensPorts = hasDomain && ['acme', 'plain'].includes(accessOf(this.#server, choices));
    const url = `${newBaseUrl(this.#server, choices)}/-/`;
    return html`${isInCluster() ? html`<p>${texts.everyServer}</p>` : nothing}
      <ol class="setup-steps">
        ${stepsFor(this.#server, choices).map(stepItem)}
        ${isCommand ? html`<li>${texts.restart}${opensPorts ? html`<p class="hint">${texts.lowPorts}</p>` : nothing}</li>` : nothing}
        ${hasDomain ? html`<li class="domain-url">${texts.signInAt} <a href=${url} target="_blank" rel="noopener">${url}</a></li>` : nothing}
      </ol>
      ${hasDomain && choices.installation === 'compose' ? html`<p class="hint">${texts.dockerIpv6}</p>` : nothing}`;
  }
}

/** @param {Step['action']} action @param {string} place */
function instruction(action, place) {
  const sentence = texts.actions[action];
  if (place === COMMAND || place === VARIABLES || !place) {
    return sentence(place === COMMAND ? texts.places.command : texts.places.variables);
  }
  const [before, after] = sentence(place).split(place);
  return html`${before}<code translate="no">${place}</code>${after}`;
}

function stepItem(/** @type {Step} */ { action, place = '', lines }) {
  const text = lines.join(place === COMMAND ? ' ' : '\n');
  return html`<li>
    <p>${instruction(action, place)}</p>
    <div class="setup-lines">
      <pre translate="no">${place === COMMAND ? lines.map((line, index) => html`${index > 0 ? ' ' : ''}<span>${line}</span>`) : text}</pre>
      ${
        action === 'remove'
          ? nothing
          : html`<button type="button" class="bare icon-only" aria-label=${texts.copy} title=${texts.copy}
            @click=${() => copy(text, texts.copied)}>${icon('copy')}</button>`
      }
    </div>
  </li>`;
}
