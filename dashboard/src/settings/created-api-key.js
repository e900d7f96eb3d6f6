// Shows the value of a new API key. It cannot be retrieved later. A registered key gets a confirmation instead.

import { html, nothing } from '../lib/lit-html.js';
import { BASE_PATH } from '../base-path.js';
import { t } from '../texts.js';
import { card } from './cards.js';
import { apisOffHint, hasCompatibleApi } from './key-type.js';
import { shownOnce } from './shown-once.js';

/**
 * @param {import('../api/api-keys.js').CreatedApiKey} created
 * @param {() => void} done
 */
export function createdApiKey({ name, secret, compatibilityOnly }, done) {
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
  );
}
