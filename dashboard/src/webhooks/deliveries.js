// The recent deliveries of a webhook. Each one expands to its request and response.

import { html, nothing } from '../lib/lit-html.js';
import { repeat } from '../lib/directives/repeat.js';
import { callJson, get, path, Problem } from '../api/client.js';
import { copy } from '../ui/copy.js';
import { number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { card } from '../settings/cards.js';
import { locale, t } from '../texts.js';
import { toast, toastError } from '../ui/toasts.js';
import { failureReason } from './webhook.js';

/**
 * @typedef {Api.Delivery} Delivery
 * @typedef {Api.Webhook} Webhook
 */

const texts = t.webhooks.deliveries;

const times = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'medium' });
const milliseconds = new Intl.NumberFormat(locale, { style: 'unit', unit: 'millisecond' });

export const outcomeOf = (/** @type {Delivery} */ { status, durationMillis }) =>
  status ? texts.responded(status, milliseconds.format(durationMillis)) : texts.notResponded;

const codeBlock = (/** @type {string} */ label, /** @type {string} */ text) =>
  html`<pre tabindex="0" role="group" aria-label=${label}>${text}</pre>`;

export const responseBody = (/** @type {Delivery} */ { response }) =>
  response ? codeBlock(texts.response, response) : nothing;

const summary = (
  /** @type {Delivery} */ { succeeded, status, type, time, attempt, durationMillis, eventCount },
) => html`<summary>
  ${icon('forward')}
  <span class="badge ${succeeded ? 'good' : 'bad'}">${icon(succeeded ? 'check' : 'close')}${status ?? texts.error}</span>
  ${eventCount > 1 ? html`<span>${texts.events(number(eventCount))}</span>` : html`<code>${type}</code>`}
  <span class="delivery-facts">
    <span>${attempt ? texts.attempt(attempt) : texts.manual}</span>
    <span>${milliseconds.format(durationMillis)}</span>
    <time datetime=${time} title=${time}>${times.format(new Date(time))}</time>
  </span>
</summary>`;

export class Deliveries {
  #webhookId;
  #reload;

  /** @type {Remote<Delivery[]>} */
  #all = new Remote(async () => (await get(path('webhooks/{id}/deliveries', this.#webhookId))).deliveries);

  /** The request bodies of the expanded deliveries, by ID. @type {Map<string, Remote<Api.DeliveryDetails>>} */
  #expanded = new Map();

  /** The IDs of the deliveries that are being sent again. @type {Set<string>} */
  #sending = new Set();

  /**
   * @param {string} id the webhook's ID
   * @param {() => Promise<unknown>} reload reloads the whole page of the webhook
   */
  constructor(id, reload) {
    this.#webhookId = id;
    this.#reload = reload;
  }

  /** @param {{keepsValue?: boolean}} how */
  load(how) {
    return this.#all.load(how);
  }

  /** Returns whether a later delivery has had the opposite outcome. */
  contradicts(/** @type {Delivery} */ { time, succeeded }) {
    return !!this.#all.value?.some((each) => Date.parse(each.time) > Date.parse(time) && each.succeeded !== succeeded);
  }

  #toggle(/** @type {Delivery} */ { id }, /** @type {ToggleEvent} */ { newState }) {
    if (newState === 'open') {
      const body = new Remote(() => get(path('webhooks/{id}/deliveries/{delivery}', this.#webhookId, id)));
      this.#expanded.set(id, body);
      void body.load();
    } else {
      this.#expanded.delete(id);
    }
    redraw();
  }

  async #redeliver(/** @type {Delivery} */ { id }) {
    if (this.#sending.has(id)) {
      return;
    }
    this.#sending.add(id);
    redraw();
    try {
      /** @type {Delivery} */
      const sent = await callJson('POST', path('webhooks/{id}/deliveries/{delivery}/redeliver', this.#webhookId, id));
      toast(`${sent.succeeded ? texts.redelivered : texts.notRedelivered} ${outcomeOf(sent)}`, {
        isError: !sent.succeeded,
      });
    } catch (error) {
      toastError(error instanceof Problem && error.status === 404 ? new Error(texts.expired) : error);
    }
    this.#sending.delete(id);
    redraw();
    await this.#reload();
  }

  #request(/** @type {Delivery} */ delivery, /** @type {string | null} */ body) {
    if (body === null) {
      return html`<p class="soft">${delivery.type === 'webhook.test' ? texts.testNotStored : texts.expired}</p>`;
    }
    const isSending = this.#sending.has(delivery.id);
    return html`${codeBlock(texts.request, JSON.stringify(JSON.parse(body), null, 2))}
      <div class="actions">
        <button type="button" class="quiet" @click=${() => copy(body, t.common.copied(texts.request))}>${icon('copy')}${t.common.copy}</button>
        <button type="button" class="quiet" aria-disabled=${isSending} @click=${() => this.#redeliver(delivery)}
          >${icon('send')}${isSending ? t.webhooks.sending : texts.redeliver}</button>
      </div>`;
  }

  #row(/** @type {Webhook} */ webhook, /** @type {Delivery} */ delivery) {
    const body = this.#expanded.get(delivery.id);
    return html`<li><details @toggle=${(/** @type {ToggleEvent} */ event) => this.#toggle(delivery, event)}>
      ${summary(delivery)}
      ${
        body
          ? html`<div class="delivery">
            <h4>${texts.response}</h4>
            <p>${outcomeOf(delivery)}</p>
            ${failureReason(webhook, delivery.error)}${responseBody(delivery)}
            <h4>${texts.request}</h4>
            <p>${texts.eventId} <code>${delivery.eventId}</code></p>
            ${body.show(({ request }) => this.#request(delivery, request))}
          </div>`
          : nothing
      }
    </details></li>`;
  }

  render(/** @type {Webhook} */ webhook) {
    const list = (/** @type {Delivery[]} */ all) =>
      all.length > 0
        ? html`<ul class="deliveries">${repeat(
            all,
            ({ id }) => id,
            (each) => this.#row(webhook, each),
          )}</ul>`
        : nothing;
    const action = html`<button type="button" class="quiet" @click=${this.#reload}>${icon('refresh')}${texts.refresh}</button>`;
    return card(
      { id: 'deliveries', title: texts.title, about: this.#all.value?.length === 0 && texts.none, action },
      this.#all.show(list),
    );
  }
}
