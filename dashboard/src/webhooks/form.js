// The dialog that creates or edits a webhook. It never sends "enabled", which would resume a paused webhook.

import { html } from '../lib/lit-html.js';
import { callJson, path } from '../api/client.js';
import { allDomains } from '../api/domains.js';
import { domainsField } from '../settings/domains-field.js';
import { checkbox, Form, InvalidField, textOf } from '../settings/form.js';
import { TagsField } from '../settings/tags-field.js';
import { t } from '../texts.js';
import { changedFields } from '../api/changes.js';

/**
 * @typedef {Api.Webhook} Webhook
 * @typedef {Pick<Webhook, 'url' | 'description' | 'domains' | 'tags' | 'format' | 'headerName'> &
 *   {events: string[], headerValue?: string}} Values
 */

const texts = t.webhooks.form;

/** Clicks are not selected at first, because of their volume. @type {Values} */
const DEFAULTS = {
  url: '',
  description: '',
  events: Object.keys(texts.eventHints).filter((type) => type !== 'link.clicked'),
  domains: [],
  tags: [],
  format: 'json',
  headerName: null,
};

/** The URLs of chat services. "goto webhooks" has the same list. @type {[Webhook['format'], RegExp][]} */
const CHAT_URLS = [
  ['slack', /^https:\/\/hooks\.slack(-gov)?\.com\/services\/./i],
  ['discord', /^https:\/\/(\w+\.)?discord(app)?\.com\/api(\/v\d+)?\/webhooks\/\d+\/[^/?]+\/?(\?.*)?$/i],
  ['teams', /^https:\/\/[\w.-]+\.(webhook\.office|logic\.azure|api\.powerplatform)\.com(:443)?\/./i],
];

const formatOf = (/** @type {string} */ url) => CHAT_URLS.find(([, pattern]) => pattern.test(url.trim()))?.[0];

const headerFields = (
  /** @type {Form} */ form,
  /** @type {string | null} */ name,
) => html`<details ?open=${Boolean(name)}>
  <summary>${texts.header}</summary>
  ${form.input('headerName', texts.headerName, { placeholder: 'Authorization', value: name })}
  ${form.input('headerValue', texts.headerValue, { hint: name ? texts.headerValueKept : '', type: 'password', autocomplete: 'new-password' })}
</details>`;

const eventsField = (
  /** @type {Form} */ form,
  /** @type {string[]} */ chosen,
) => html`<fieldset aria-describedby="events-error">
  <legend>${t.webhooks.events}</legend>
  <div class="field-grid">
    ${Object.entries(texts.eventHints).map(([type, hint]) =>
      checkbox('events', type, {
        value: type,
        hint,
        isChecked: chosen.includes(type),
        isInvalid: 'events' in form.errors,
      }),
    )}
  </div>
  ${form.notes('events')}
</fieldset>`;

/**
 * @template T
 * @param {{title: string, action: string}} labels
 * @param {Values} initial
 * @param {(values: Values) => Promise<T>} save
 */
function open(labels, initial, save) {
  const tags = new TagsField(initial.tags);
  let isFormatChosen = false;
  // The format follows the URL until the user selects one.
  const followUrl = (/** @type {Event} */ event) => {
    const { form, value } = /** @type {HTMLInputElement} */ (event.target);
    if (form && !isFormatChosen) {
      form['format'].value = formatOf(value) ?? initial.format;
    }
  };
  allDomains.refresh();
  return Form.open({
    ...labels,
    fields: (form) => html`
      <div @input=${followUrl}>
        ${form.input('url', texts.url, { placeholder: 'https://example.com/webhooks', keyboard: 'url', value: initial.url, isRequired: true })}
      </div>
      <div class="field">
        <label for="format">${texts.format}</label>
        <select id="format" name="format" aria-describedby="format-error" @change=${() => (isFormatChosen = true)}>
          ${Object.entries(t.webhooks.formats).map(([value, label]) => html`<option value=${value} ?selected=${value === initial.format}>${label}</option>`)}
        </select>
        ${form.notes('format')}
      </div>
      ${form.input('description', texts.description, { value: initial.description })}
      ${eventsField(form, initial.events)}
      ${domainsField(form, t.settings.newApiKey.domainsHint, initial.domains)}
      ${tags.render(form)}
      ${headerFields(form, initial.headerName)}`,
    send(data) {
      const events = data.getAll('events').map(String);
      if (events.length === 0) {
        throw new InvalidField('events', texts.noEvents);
      }
      const headerValue = textOf(data, 'headerValue');
      return save({
        url: textOf(data, 'url'),
        description: textOf(data, 'description'),
        events,
        domains: data.getAll('domains').map(String),
        tags: tags.names,
        format: /** @type {Webhook['format']} */ (textOf(data, 'format')),
        headerName: textOf(data, 'headerName') || null,
        ...(headerValue ? { headerValue } : {}),
      });
    },
  });
}

/** @returns {Promise<Api.WebhookWithSecret | null>} null if the user cancels */
export const askForWebhook = () =>
  open({ title: t.webhooks.new, action: texts.create }, DEFAULTS, (body) => callJson('POST', 'webhooks', { body }));

/**
 * Saves only the fields that the user has changed, so that another admin's changes to the others are kept.
 *
 * @returns {Promise<Webhook | null>} null if the user cancels
 */
export const editWebhook = (/** @type {Webhook} */ webhook) =>
  open({ title: texts.editTitle, action: t.common.save }, webhook, (values) =>
    callJson('PATCH', path('webhooks/{id}', webhook.id), { body: changedFields(webhook, values) }),
  );
