// The webhooks in the settings. The URL can select one of them, as in #/settings?part=webhooks&webhook=ID.

import { html, nothing } from '../lib/lit-html.js';
import { get } from '../api/client.js';
import { focusOn } from '../ui/focus.js';
import { moment, relative, size } from '../ui/format.js';
import { iconTile } from '../ui/labels.js';
import { Remote } from '../api/remote.js';
import { go } from '../route.js';
import { addButton, emptyCard, facts, item, listCard, rowMenu } from '../settings/cards.js';
import { creatorsOf } from '../settings/creators.js';
import { many, t } from '../texts.js';
import { menuItems, resumeButton } from './actions.js';
import { askForWebhook } from './form.js';
import { WebhookPage } from './page.js';
import { filtersOf, nameOf, originOf, pageOf, problemOf, stateBadge } from './webhook.js';

/** @typedef {Api.Webhook} Webhook */

const texts = t.webhooks;

/** @type {Remote<Webhook[]>} */
const webhooks = new Remote(async () => (await get('webhooks')).webhooks);

const creators = creatorsOf('webhook');

/** The page of the selected webhook, or null while the list is shown. @type {WebhookPage | null} */
let selected = null;

function openPage(/** @type {Webhook} */ { id }) {
  const page = new WebhookPage(id);
  selected = page;
  go(pageOf(id));
  focusOn('#part');
  return page;
}

async function create() {
  const created = await askForWebhook();
  if (created) {
    openPage(created).showSecret(created.secret);
  }
}

function row(/** @type {Webhook} */ webhook, /** @type {number} */ index) {
  const { id, description, events, lastSuccessAt, pendingEvents, backlogBytes, droppedEvents } = webhook;
  return item({
    picture: iconTile('webhook'),
    title: html`<a href=${pageOf(id)}><bdi>${nameOf(webhook)}</bdi></a> ${stateBadge(webhook)}`,
    details: html`${facts(description && originOf(webhook), events.length > 2 ? texts.eventTypes(events.length) : events.join(', '), ...filtersOf(webhook), creators.text(id))}
      ${facts(
        lastSuccessAt
          ? html`<span title=${moment(lastSuccessAt)}>${texts.delivered(relative(lastSuccessAt))}</span>`
          : texts.neverDelivered,
        pendingEvents > 0 && many(pendingEvents, texts.pendingCount),
        backlogBytes > 0 && texts.backlogSize(size(backlogBytes)),
        droppedEvents > 0 && many(droppedEvents, texts.droppedCount),
      )}
      ${problemOf(webhook)}`,
    actions: html`${resumeButton(webhook)}
      ${rowMenu(index, nameOf(webhook), () => menuItems(webhook, { label: texts.test, icon: 'send', run: () => openPage(webhook).sendTest(webhook) }))}`,
  });
}

const list = (/** @type {Webhook[]} */ all) =>
  all.length > 0
    ? html`<div class="webhooks">${listCard(all.map(row))}</div>`
    : emptyCard('webhook', texts.none, html`<p>${texts.purpose}</p>`);

/** @type {import('../settings/view.js').Part} */
export const webhooksPart = {
  icon: 'webhook',
  permission: 'admin',
  show(query) {
    const id = query.get('webhook') || undefined;
    if (id !== selected?.id) {
      selected = id ? new WebhookPage(id) : null;
      focusOn('#part');
    }
    void (selected ?? webhooks).load();
    creators.load();
  },
  refresh: () => void (selected ?? webhooks).load({ keepsValue: true }),
  leave() {
    selected = null;
  },
  action: () => (selected ? nothing : addButton(texts.new, create)),
  render: () => (selected ? selected.render() : webhooks.show(list)),
};
