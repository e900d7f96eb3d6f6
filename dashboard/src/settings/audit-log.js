// The audit log. Its filters are URL parameters, as in #/settings?part=audit&actor=2.

import { html, nothing } from '../lib/lit-html.js';
import { get } from '../api/client.js';
import { focusOn } from '../ui/focus.js';
import { moment } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { Remote } from '../api/remote.js';
import { change, link } from '../route.js';
import { selectField } from '../ui/select-field.js';
import { t } from '../texts.js';
import { emptyCard, facts, item, listCard } from './cards.js';
import { domainName } from '../api/domains.js';
import { groupOf } from '../api/ownership.js';
import { products } from '../ui/names.js';

/**
 * @typedef {Api.AuditPage['events'][number]} AuditEvent
 * @typedef {AuditEvent['actor']} Party
 * @typedef {AuditEvent['changes'][number]} Change
 * @typedef {Api.AuditPage & {trail: string[]}} Page
 */

const PAGE_SIZE = 50;

/** The server examines 20,000 events per request, so this many requests cover a full audit log. */
const MAX_REQUESTS = 100;

const TIME = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;

/** The fields that hold whole files, which are not shown. */
const FILES = ['brandLogo', 'appleAppSiteAssociation', 'assetLinks'];

/** The settings of a domain have the labels of its form. */
const LABELS = { ...t.settings.domainForm, extraPaths: '', cleanups: '', ...t.audit.fields };

let filters = new URLSearchParams();

/** The cursors that lead from the first page to the current one. @type {string[]} */
let cursors = [];

/**
 * The hosts of webhooks by their IDs. A deleted webhook's host is known from its events.
 *
 * @type {Map<string, string>}
 */
const webhookHosts = new Map();

function rememberHost(/** @type {string} */ id, /** @type {unknown} */ url) {
  if (typeof url === 'string' && URL.canParse(url)) {
    webhookHosts.set(id, new URL(url).host);
  }
}

async function loadWebhookHosts(/** @type {AuditEvent[]} */ events) {
  const webhooks = events.length > 0 ? (await get('webhooks')).webhooks : [];
  webhooks.forEach(({ id, url }) => rememberHost(id, url));
  for (const { target, changes } of events) {
    const url = changes.find(({ field }) => field === 'url');
    if (target && !webhookHosts.has(target.name)) {
      rememberHost(target.name, url?.to ?? url?.from);
    }
  }
}

/** The names of users by their IDs, for the handovers that were recorded without names. @type {Map<string, string>} */
const ownerNames = new Map();

const isHandover = (/** @type {AuditEvent} */ { action }) => action === 'user.links-handed-over';

async function loadOwnerNames(/** @type {AuditEvent[]} */ events) {
  if (events.some(isHandover)) {
    const { owners } = await get('owners', { limit: 100 }).catch(() => ({ owners: [] }));
    owners.forEach(({ owner, name }) => ownerNames.set(owner, name));
  }
}

/** Returns the details of an event, with names in place of the IDs of owners. */
function detailsOf(/** @type {AuditEvent} */ event) {
  if (!isHandover(event)) {
    return event.details;
  }
  const { from, to, fromName, toName, ...others } = event.details;
  const nameOf = (/** @type {unknown} */ owner) =>
    typeof owner === 'string' && owner && owner !== 'none'
      ? (groupOf(owner) ?? ownerNames.get(owner) ?? t.audit.unknown)
      : t.links.noOwner;
  return { from: fromName ?? nameOf(from), to: toName ?? nameOf(to), ...others };
}

/** Returns the start of a local day, or null if the date is missing or invalid. */
function startOf(/** @type {string | null} */ date, daysLater = 0) {
  const time = new Date(`${date}T00:00`);
  time.setDate(time.getDate() + daysLater);
  return Number.isNaN(time.getTime()) ? null : time.toISOString();
}

/** @type {Remote<Page>} */
const page = new Remote(async () => {
  const [wanted, trail] = [filters, cursors];
  const query = {
    action: wanted.get('action'),
    actor: wanted.get('actor'),
    target: wanted.get('target'),
    since: startOf(wanted.get('from')),
    until: startOf(wanted.get('to'), 1),
  };
  /** @type {Page} */
  const found = { events: [], next: trail.at(-1) ?? null, warning: null, trail };
  let requests = 0;
  do {
    const { events, next, warning } = await get('audit-log', {
      ...query,
      cursor: found.next,
      limit: PAGE_SIZE - found.events.length,
    });
    Object.assign(found, { events: [...found.events, ...events], next, warning });
  } while (found.next && found.events.length < PAGE_SIZE && wanted === filters && ++requests < MAX_REQUESTS);
  await loadWebhookHosts(found.events.filter(({ target }) => target?.type === 'webhook'));
  await loadOwnerNames(found.events);
  return found;
});

/** Looks up a text by a name from the server. An imported event can have any name. */
const textOf = (/** @type {Record<string, string>} */ texts, /** @type {unknown} */ name) =>
  typeof name === 'string' && Object.hasOwn(texts, name) ? texts[name] : undefined;

/** Renders an actor or target as a link that filters by it. */
function party(/** @type {'actor' | 'target'} */ role, /** @type {Party | null} */ who) {
  if (!who) {
    return t.audit.unknown;
  }
  const own = (who.type === 'webhook' && webhookHosts.get(who.name)) || who.name;
  const name =
    textOf(t.audit.types, who.type)
      ?.replace('{name}', () => own)
      .trim() ?? own;
  const value = who.number ? String(who.number) : who.name || who.type;
  return html`<a href=${link('settings', { part: 'audit', [role]: value })}><bdi>${name}</bdi></a>`;
}

/** Returns the change that has a sentence of its own, with that sentence's suffix. For a user, security comes first. */
function mainChange(/** @type {AuditEvent} */ { action, changes }) {
  const [disabled, role, passkey] = ['disabled', 'role', 'passkeys'].map((name) =>
    changes.find(({ field }) => field === name),
  );
  if (action === 'domain.updated' && changes.length === 1 && changes[0]?.field === 'brandLogo') {
    return { suffix: 'logo', value: null };
  }
  if (action !== 'user.updated') {
    return null;
  }
  if (disabled) {
    return { suffix: disabled.to ? 'disabled' : 'enabled', value: null };
  }
  if (role) {
    return { suffix: 'role', value: null };
  }
  // Revoking a password removes passkeys too, which is then only a side effect.
  if (!passkey || changes.length > 1 || (passkey.from && passkey.to)) {
    return null;
  }
  return passkey.to
    ? { suffix: 'passkey-added', value: passkey.to }
    : { suffix: 'passkey-removed', value: passkey.from };
}

/** Some actions have a second sentence, whose name has a suffix. */
function variant(/** @type {AuditEvent} */ { actor, target, details }) {
  if (details['count']) {
    return 'many';
  }
  if (target?.type === 'user') {
    return target.number === actor.number ? 'self' : 'user';
  }
  return '';
}

function sentence(/** @type {AuditEvent} */ event) {
  const { sentences } = t.audit;
  const main = mainChange(event);
  const text =
    textOf(sentences, `${event.action}:${main?.suffix ?? variant(event)}`) ?? textOf(sentences, event.action);
  /** @type {Record<string, unknown>} */
  const parts = {
    '{actor}': party('actor', event.actor),
    '{target}': event.target || text ? party('target', event.target) : nothing,
    '{action}': event.action,
    '{value}': html`<bdi>${display(main?.value)}</bdi>`,
    '{count}': String(event.details['count']),
  };
  return (text ?? '{actor}: {action} {target}').split(/(\{\w+\})/).map((part) => parts[part] ?? part);
}

/** @returns {string} */
function display(/** @type {unknown} */ value) {
  if (Array.isArray(value)) {
    return value.map(display).join(', ');
  }
  if (typeof value === 'boolean') {
    return value ? t.audit.yes : t.audit.no;
  }
  if (typeof value === 'object' && value) {
    const { name, scopes } = /** @type {Record<string, unknown>} */ (value);
    return typeof name === 'string'
      ? name + (scopes ? ` (${valueText('scopes', scopes)})` : '')
      : JSON.stringify(value);
  }
  const text = String(value);
  return TIME.test(text) && !Number.isNaN(Date.parse(text)) ? moment(text) : text;
}

/** Formats a value, with the dashboard's labels in place of the API's constants. @returns {string} */
function valueText(/** @type {string} */ field, /** @type {unknown} */ value) {
  if (Array.isArray(value)) {
    return value.map((each) => valueText(field, each)).join(', ');
  }
  /** @type {Record<string, Record<string, string>>} */
  const labels = {
    role: t.settings.roles,
    scopes: t.settings.scopes,
    domains: { DEFAULT: domainName('DEFAULT') },
    defaultExtraPath: t.settings.domainForm.extraPaths,
    expiredDays: { 0: t.settings.domainForm.cleanups.never },
    format: t.webhooks.formats,
    mode: Object.fromEntries(Object.entries(t.replace.modes).map(([mode, { name }]) => [mode, name])),
    browser: products,
    system: products,
  };
  return textOf(labels[field] ?? {}, String(value)) ?? display(value);
}

function difference(/** @type {Change} */ { field, from, to }, /** @type {boolean} */ isSetting) {
  const label = (!isSetting && textOf(LABELS, field)) || field;
  if (FILES.includes(field)) {
    return `${label}: ${from === null ? t.audit.added : to === null ? t.audit.removed : t.audit.changed}`;
  }
  const show = (/** @type {unknown} */ value) => (isSetting ? display(value) : valueText(field, value));
  const before = from === null ? nothing : html`<del><bdi>${show(from)}</bdi></del>`;
  const after = to === null ? nothing : html`<bdi class="fact-value">${show(to)}</bdi>`;
  return html`${label}: ${from === to ? t.audit.changed : html`${before}${from !== null && to !== null ? ' → ' : ''}${after}`}`;
}

function detail(/** @type {[string, unknown]} */ [name, value]) {
  if (name === 'count' || !value) {
    return '';
  }
  return (
    textOf(t.audit.details, `${name}:${display(value === true ? '' : value)}`) ??
    `${textOf(LABELS, name) ?? name}: ${valueText(name, value)}`
  );
}

const row = (/** @type {AuditEvent} */ event) =>
  item({
    title: html`<span>${sentence(event)}</span> ${event.imported ? html`<span class="badge warning">${t.audit.imported}</span>` : nothing}`,
    details: html`${facts(...event.changes.map((each) => difference(each, event.action.startsWith('settings.'))))}
      ${facts(html`<time datetime=${event.time} title=${event.time}>${moment(event.time)}</time>`, event.ip, ...Object.entries(detailsOf(event)).map(detail))}`,
  });

const input = (
  /** @type {'actor' | 'target' | 'from' | 'to'} */ name,
  /** @type {string} */ type,
) => html`<label>${t.audit.filters[name]}
  <input type=${type} .value=${filters.get(name) ?? ''} autocomplete="off" spellcheck="false"
    placeholder=${type === 'search' ? t.audit.filters.hint : nothing}
    @change=${(/** @type {Event} */ event) => change({ [name]: /** @type {HTMLInputElement} */ (event.target).value.trim() }, { replace: true })}>
</label>`;

const toolbar = () => html`<div class="audit-filters">
  ${selectField(t.audit.filters.action, filters.get('action') ?? '', Object.entries(t.audit.categories), (action) => change({ action }))}
  ${input('actor', 'search')}${input('target', 'search')}${input('from', 'date')}${input('to', 'date')}
</div>`;

async function turnTo(/** @type {string[]} */ trail) {
  cursors = trail;
  await page.load();
  focusOn('#part');
}

const pager = (/** @type {Page} */ { next, trail }) => html`<div class="actions">
  <button type="button" class="quiet" ?disabled=${trail.length === 0} @click=${() => turnTo(trail.slice(0, -1))}>${t.audit.newer}</button>
  <button type="button" class="quiet" ?disabled=${!next} @click=${() => next && turnTo([...trail, next])}>${t.audit.older}</button>
</div>`;

const list = (/** @type {Page} */ found) => html`
  ${found.warning ? html`<p class="notice warning" role="alert">${icon('warning')}${t.audit.notWritten}</p>` : nothing}
  ${found.events.length > 0 ? listCard(found.events.map(row)) : emptyCard('history', t.audit.none)}
  ${found.next || found.trail.length > 0 ? pager(found) : nothing}`;

/** @type {import('./view.js').Part} */
export const auditLogPart = {
  icon: 'history',
  permission: 'admin',
  show(query) {
    filters = new URLSearchParams(query);
    cursors = [];
    void page.load();
  },
  refresh: () => page.refresh(),
  render: () => html`${toolbar()}${page.show(list)}`,
};
