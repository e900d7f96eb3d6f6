// Shows the value of a new API key. It cannot be retrieved later. A registered key gets a confirmation instead.

import { html, nothing } from '../lib/lit-html.js';
import { DEFAULT_DOMAIN } from '../api/domains.js';
import { currentUser } from '../api/session.js';
import { BASE_PATH } from '../base-path.js';
import { copy } from '../ui/copy.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';
import { card } from './cards.js';
import { apisOffHint, hasCompatibleApi } from './key-type.js';
import { quoted } from './setup-steps.js';
import { shownOnce } from './shown-once.js';

/** @typedef {import('../api/api-keys.js').CreatedApiKey} CreatedApiKey */

/** Returns a curl command that stays within the key's scopes and restrictions. A personal key inherits its user's. */
function exampleCall(/** @type {CreatedApiKey} */ { secret, scopes = [], tags, domains }, /** @type {string} */ api) {
  const command = (/** @type {string} */ path, /** @type {string[]} */ ...options) =>
    [`curl ${quoted(`${api}/v1/${path}`)}`, `-H 'Authorization: Bearer ${secret}'`, ...options].join(' \\\n  ');
  if (!scopes.includes('create') && !scopes.includes('admin')) {
    return command(scopes.includes('read') ? 'links' : 'session');
  }
  const allowed = domains ?? currentUser()?.domains ?? [];
  const link = {
    longUrl: 'https://example.com/',
    domain: allowed.includes(DEFAULT_DOMAIN) ? undefined : allowed[0],
    tags: tags?.length ? tags.slice(0, 1) : undefined,
  };
  return command('links', "-H 'Content-Type: application/json'", `-d ${quoted(JSON.stringify(link))}`);
}

/** Returns the entry for the settings of an AI assistant. */
function mcpSettings(/** @type {CreatedApiKey} */ { secret }, /** @type {string} */ root) {
  const goto = { type: 'http', url: `${root}/-/mcp`, headers: { Authorization: `Bearer ${secret}` } };
  return JSON.stringify({ mcpServers: { goto } }, null, 2);
}

const snippet = (/** @type {string} */ text, /** @type {string} */ copyLabel) => html`<div class="setup-lines">
  <pre translate="no">${text}</pre>
  <button type="button" class="bare icon-only" aria-label=${copyLabel} title=${copyLabel}
    @click=${() => copy(text, t.settings.features.copied)}>${icon('copy')}</button>
</div>`;

function usage(/** @type {CreatedApiKey} */ key, /** @type {string} */ root) {
  const texts = t.settings.createdApiKey;
  const api = `${root}/-/api`;
  return html`${snippet(exampleCall(key, api), texts.copyExample)}
    <p><a href="${api}/" target="_blank" rel="noopener">${texts.reference}</a></p>
    <details>
      <summary>${texts.assistant}</summary>
      <p class="hint">${texts.assistantHint}</p>
      ${snippet(mcpSettings(key, root), texts.copyAssistant)}
    </details>`;
}

/**
 * @param {CreatedApiKey} created
 * @param {() => void} done
 */
export function createdApiKey(created, done) {
  const { name, secret, compatibilityOnly } = created;
  const texts = t.settings.createdApiKey;
  if (!secret) {
    const action = html`<button type="button" class="quiet" @click=${done}>${texts.done}</button>`;
    const head = { id: 'created-key', title: texts.registered(name), action };
    return card(head, hasCompatibleApi() ? nothing : html`<div class="card-body">${apisOffHint()}</div>`);
  }
  const root = location.origin + BASE_PATH;
  const hint = compatibilityOnly ? texts.useCompatible(root) : texts.use(`${root}/-/`);
  return shownOnce(
    { id: 'created-key', title: texts.title(name), label: t.session.apiKey, value: secret, warning: texts.once, hint },
    done,
    compatibilityOnly ? nothing : usage(created, root),
  );
}
