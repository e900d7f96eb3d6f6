// The page of one webhook: its settings and state, its new secret, the test button and the recent deliveries.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, get, path } from '../api/client.js';
import { confirm } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { moment, number, relative, size } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { rowMenu } from '../settings/cards.js';
import { shownOnce } from '../settings/shown-once.js';
import { empty } from '../ui/states.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { menuItems, resumeButton } from './actions.js';
import { Deliveries, outcomeOf, responseBody } from './deliveries.js';
import { failureReason, filtersOf, nameOf, notice, originOf, pageOf, problemOf, stateBadge } from './webhook.js';

/**
 * @typedef {Api.Delivery} Delivery
 * @typedef {Api.Webhook} Webhook
 */

const texts = t.webhooks;

const fact = (/** @type {string} */ label, /** @type {unknown} */ value) =>
  html`<div><dt>${label}</dt><dd>${value}</dd></div>`;

const counts = (
  /** @type {Webhook} */ { lastSuccessAt, pendingEvents, backlogBytes, droppedEvents, createdAt },
) => html`
  ${fact(texts.lastSuccess, lastSuccessAt ? html`<span title=${moment(lastSuccessAt)}>${relative(lastSuccessAt)}</span>` : texts.never)}
  ${fact(texts.pending, html`${number(pendingEvents)}${backlogBytes > 0 ? html`<p class="hint">${texts.backlog(size(backlogBytes))}</p>` : nothing}`)}
  ${fact(texts.dropped, html`${number(droppedEvents)}${droppedEvents > 0 ? html`<p class="hint">${texts.droppedHint}</p>` : nothing}`)}
  ${fact(texts.created, moment(createdAt))}`;

const testResult = (/** @type {Webhook} */ webhook, /** @type {Delivery} */ delivery) =>
  notice(
    delivery.succeeded ? 'good' : 'bad',
    html`<p><strong>${delivery.succeeded ? texts.testSucceeded : texts.testFailed}</strong> ${outcomeOf(delivery)}</p>
      ${delivery.succeeded ? nothing : html`${failureReason(webhook, delivery.error)}${responseBody(delivery)}`}`,
  );

export class WebhookPage {
  /** @type {Remote<Webhook>} */
  #webhook = new Remote(() => get(path('webhooks/{id}', this.id)));

  #deliveries;

  /** The secret that was just created, until the user dismisses it. */
  #secret = '';

  #isUrlShown = false;
  #isTesting = false;

  /** The result of the last test, and the URL that it was sent to. @type {{delivery: Delivery, url: string} | null} */
  #tested = null;

  /** @param {string} id */
  constructor(id) {
    this.id = id;
    this.#deliveries = new Deliveries(id, () => this.load());
  }

  /** @param {{keepsValue?: boolean}} [how] */
  load(how = {}) {
    return Promise.all([this.#webhook.load(how), this.#deliveries.load(how)]);
  }

  showSecret(/** @type {string} */ secret) {
    this.#secret = secret;
    focusOn('#webhook-secret');
  }

  async #rotateSecret() {
    if (!(await confirm(texts.rotateTitle, texts.rotateText, texts.rotate))) {
      return;
    }
    try {
      this.showSecret((await callJson('POST', path('webhooks/{id}/secret', this.id))).secret);
    } catch (error) {
      toastError(error);
    }
  }

  async sendTest(/** @type {Webhook} */ { url }) {
    if (this.#isTesting) {
      return;
    }
    this.#isTesting = true;
    this.#tested = null;
    redraw();
    try {
      this.#tested = { delivery: await callJson('POST', path('webhooks/{id}/test', this.id)), url };
    } catch (error) {
      toastError(error);
    }
    this.#isTesting = false;
    redraw();
    await this.load({ keepsValue: true });
  }

  #secretCard() {
    const { title, label, once, use } = texts.secret;
    return shownOnce({ id: 'webhook-secret', title, label, value: this.#secret, warning: once, hint: use }, () => {
      this.#secret = '';
      focusOn('#send-test');
    });
  }

  /** The path is hidden at first, because it is often secret. */
  #url(/** @type {Webhook} */ webhook) {
    const origin = originOf(webhook);
    if (webhook.url.length <= origin.length + 1) {
      return html`<code>${webhook.url}</code>`;
    }
    const toggle = () => {
      this.#isUrlShown = !this.#isUrlShown;
      redraw();
    };
    return html`<code>${this.#isUrlShown ? webhook.url : `${origin}/…`}</code>
      <button type="button" class="bare link-like" @click=${toggle}>${this.#isUrlShown ? texts.hideUrl : texts.showUrl}</button>`;
  }

  #overview(/** @type {Webhook} */ webhook) {
    const test = this.#tested?.url === webhook.url && this.#tested.delivery;
    return html`<section class="card titled-card" aria-labelledby="webhook-name">
      <div class="card-head">
        <div class="item-title"><h3 id="webhook-name"><bdi>${nameOf(webhook)}</bdi></h3> ${stateBadge(webhook)}</div>
        <span class="webhook-actions">
          ${resumeButton(webhook)}
          <button type="button" id="send-test" class="quiet" aria-disabled=${this.#isTesting} @click=${() => this.sendTest(webhook)}
            >${icon('send')}${this.#isTesting ? texts.sending : texts.test}</button>
          ${rowMenu(0, nameOf(webhook), () => menuItems(webhook, { label: texts.rotate, icon: 'key', run: () => this.#rotateSecret() }))}
        </span>
      </div>
      <div class="card-body">
        <div role="status">${test && !this.#deliveries.contradicts(test) ? testResult(webhook, test) : nothing}</div>
        ${problemOf(webhook)}
        <dl class="webhook-settings">
          ${fact(texts.form.url, this.#url(webhook))}
          ${fact(texts.form.format, texts.formats[webhook.format])}
          ${webhook.headerName ? fact(texts.form.header, html`<code>${webhook.headerName}</code>`) : nothing}
          ${fact(texts.events, html`<span class="item-title">${webhook.events.map((type) => html`<code class="badge">${type}</code> `)}</span>`)}
          ${fact(texts.links, filtersOf(webhook).join(' · ') || texts.allLinks)}
        </dl>
        <dl class="webhook-counts">${counts(webhook)}</dl>
      </div>
    </section>`;
  }

  render() {
    return html`<a class="webhook-back" href=${pageOf(null)}>${icon('back')}${texts.all}</a>
      ${this.#secret ? this.#secretCard() : nothing}
      ${
        this.#webhook.isMissing
          ? html`<div class="card">${empty(texts.missing)}</div>`
          : this.#webhook.show((webhook) => html`${this.#overview(webhook)}${this.#deliveries.render(webhook)}`)
      }`;
  }
}
