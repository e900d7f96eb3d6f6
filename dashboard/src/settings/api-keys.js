// The list of API keys, where administrators create and revoke them.

import { html, nothing } from '../lib/lit-html.js';
import { change } from '../route.js';
import { callJson, path } from '../api/client.js';
import { allApiKeys } from '../api/api-keys.js';
import { confirm } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { moment } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { initial } from '../ui/labels.js';
import { currentUser } from '../api/session.js';
import { t } from '../texts.js';
import { addButton, facts, item, listCard } from './cards.js';
import { createdApiKey } from './created-api-key.js';
import { creatorsOf } from './creators.js';
import { askForApiKey } from './new-api-key.js';
import { lastUse, limitsOf, scopeBadges } from './permissions.js';
import { showOutcome } from './outcome.js';

/**
 * @typedef {Api.Secret} ApiKey
 * @typedef {Api.SecretList} ApiKeys
 */

/** The maximum number of revoked API keys to show, starting with the most recent. The server can store thousands. */
const REVOKED_SHOWN = 50;

/** @type {import('../api/api-keys.js').CreatedApiKey | null} the key that was just created, with its value */
let created = null;

const creators = creatorsOf('key');

const isOwn = (/** @type {ApiKey} */ { number }) => number === currentUser()?.number;

async function create() {
  const key = await askForApiKey();
  if (key) {
    created = key;
    creators.load();
    void allApiKeys.load();
    focusOn('#created-key');
  }
}

function forget() {
  created = null;
  focusOn('#add-item');
}

async function revoke(/** @type {ApiKey} */ key) {
  const texts = t.settings.apiKeys;
  const text = isOwn(key) ? texts.revokeOwnText : texts.revokeText;
  const warning = html`<p class="notice warning">${icon('warning')}${t.effects.adminSecret}</p>`;
  if (await confirm(texts.revokeTitle(key.name), text, texts.revoke, key.adminSecret ? warning : nothing)) {
    const request = callJson('DELETE', path('secrets/{number}', key.number)).then(() => {
      created = created?.number === key.number ? null : created;
    });
    await showOutcome(request, texts.revoked(key.name), () => allApiKeys.load());
  }
}

function row(/** @type {ApiKey} */ key) {
  const texts = t.settings.apiKeys;
  return item({
    picture: initial(key.name),
    title: html`<strong><bdi>${key.name}</bdi></strong>
      ${isOwn(key) ? html`<span class="badge good">${texts.own}</span>` : nothing}
      ${key.compatibilityOnly ? html`<span class="badge compatible">${texts.compatible}</span>` : nothing} ${scopeBadges(key)}`,
    details: facts(
      lastUse(key),
      ...limitsOf(key),
      key.timeLimitedTokens && texts.acceptsTokens,
      creators.text(key.number),
    ),
    actions: html`<button type="button" class="quiet" aria-label=${texts.revokeOne(key.name)} @click=${() => revoke(key)}>${texts.revoke}</button>`,
  });
}

function revokedList(/** @type {ApiKeys['revoked']} */ revoked) {
  const last = revoked.toSorted((a, b) => b.revokedAt.localeCompare(a.revokedAt)).slice(0, REVOKED_SHOWN);
  return html`<details>
    <summary>${t.settings.apiKeys.revokedTitle}</summary>
    ${listCard(last.map(({ name, revokedAt }) => item({ title: html`<bdi>${name}</bdi>`, details: facts(moment(revokedAt)) })))}
  </details>`;
}

/** Leaves out proxy users, who are managed in the list of users. */
const list = (/** @type {ApiKeys} */ { secrets, revoked }) =>
  html`${listCard(secrets.filter(({ proxyUser }) => !proxyUser).map(row))}${revoked.length > 0 ? revokedList(revoked) : nothing}`;

/** @type {import('./view.js').Part} */
export const apiKeysPart = {
  icon: 'key',
  permission: 'admin',
  show(query) {
    creators.load();
    if (query.has('new')) {
      change({ new: null }, { replace: true });
      void create();
    } else {
      void allApiKeys.load();
    }
  },
  refresh: () => allApiKeys.refresh(),
  leave() {
    created = null;
  },
  action: () => addButton(t.settings.apiKeys.new, create),
  render: () => html`${created ? createdApiKey(created, forget) : nothing}${allApiKeys.show(list)}`,
};
