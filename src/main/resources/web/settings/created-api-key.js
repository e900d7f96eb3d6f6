// Shows the value of a new API key. It cannot be retrieved later.

import { html } from '../lib/lit-html.js';
import { BASE_PATH } from '../base-path.js';
import { t } from '../texts.js';
import { shownOnce } from './shown-once.js';

/**
 * @param {{name: string, secret: string}} created
 * @param {() => void} done
 */
export function createdApiKey({ name, secret }, done) {
  const texts = t.settings.createdApiKey;
  const warning = html`<strong>${texts.once}</strong> ${texts.keep}`;
  const hint = texts.use(`${location.origin}${BASE_PATH}/-/`);
  return shownOnce({ id: 'created-key', title: texts.title(name), label: t.session.apiKey, value: secret, warning, hint }, done);
}
