// The settings view. The user's permissions decide which pages it has. The URL selects the page, as in
// #/settings?part=domains.

import { html, nothing } from '../lib/lit-html.js';
import { change, route, link } from '../route.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { menu } from '../ui/menu.js';
import { limitOf, may } from '../api/permissions.js';
import { t } from '../texts.js';
import { webhooksPart } from '../webhooks/list.js';
import { accountPart } from './account.js';
import { apiKeysPart } from './api-keys.js';
import { auditLogPart } from './audit-log.js';
import { domainsPart } from './domains.js';
import { serverInfo } from './server-info.js';
import { serverPart } from './server.js';
import { sharesPart } from './shares.js';
import { tagsPart } from './tags.js';
import { usersPart } from './users.js';
import { utmTemplatesPart } from './utm-templates.js';

/**
 * @typedef {object} Part
 * @property {import('../ui/icons.js').IconName} icon
 * @property {'write' | 'admin' | 'changeTags'} [permission] what the user must be allowed to do
 * @property {(query: URLSearchParams, isFromOtherPart?: boolean) => void} show called when the part opens and whenever
 *   its parameters change
 * @property {() => unknown} [action] the button beside the heading
 * @property {() => unknown} render
 * @property {() => void} [refresh]
 * @property {() => void} [leave]
 */

/** @type {Record<keyof typeof t.settings.parts, Part>} */
const PARTS = {
  account: accountPart,
  domains: domainsPart,
  tags: tagsPart,
  utm: utmTemplatesPart,
  shares: sharesPart,
  users: usersPart,
  secrets: apiKeysPart,
  webhooks: webhooksPart,
  audit: auditLogPart,
  server: serverPart,
};

/** @typedef {keyof typeof PARTS} PartName */

const NAMES = /** @type {PartName[]} */ (Object.keys(PARTS));

/** @type {PartName | null} */
let shown = null;

/** The server page is hidden if the server does not provide its endpoint. */
function isAvailable(/** @type {PartName} */ name) {
  const { permission } = PARTS[name];
  return (!permission || may(permission)) && !(name === 'server' && serverInfo.isMissing);
}

/** @returns {PartName | null} null if the page is unknown or not available */
const named = (/** @type {URLSearchParams} */ query) =>
  NAMES.filter(isAvailable).find((name) => name === (query.get('part') ?? 'account')) ?? null;

/** Import and export is a view of its own, which has this navigation too. */
export function navigation(/** @type {PartName | 'moving' | null} */ current) {
  /** @type {{name: string, label: string, icon: Part['icon'], href: string}[]} */
  const entries = NAMES.filter(isAvailable).flatMap((name) => {
    const href = link('settings', { part: name === 'account' ? null : name });
    const entry = { name, label: t.settings.parts[name], icon: PARTS[name].icon, href };
    return name === 'domains'
      ? [entry, { name: 'moving', label: t.sections.moving, icon: 'moving', href: link('moving') }]
      : entry;
  });
  const label = entries.find(({ name }) => name === current)?.label ?? t.settings.title;
  return entries.length > 1
    ? html`<nav class="parts" aria-label=${t.settings.title}>
        ${menu({ id: 'parts-menu', label, content: [label, icon('expand')], classes: 'quiet' }, () => entries)}
        ${entries.map((each) => html`<a href=${each.href} aria-current=${each.name === current ? 'page' : nothing}>${icon(each.icon)}${each.label}</a>`)}
      </nav>`
    : nothing;
}

const page = (/** @type {PartName} */ name) => html`<div class="part-head">
    <div><h2 id="part" tabindex="-1">${t.settings.parts[name]}</h2></div>
    ${PARTS[name].action?.()}
  </div>
  ${PARTS[name].render()}`;

function unavailable() {
  const name = NAMES.find((each) => each === route().query.get('part'));
  const permission = name && PARTS[name].permission;
  const reason = permission && limitOf(permission);
  return html`<div class="part-head">
      <div><h2 id="part" tabindex="-1">${reason ? t.common.forbidden : t.common.notFound}</h2>${reason ? html`<p>${reason()}</p>` : nothing}</div>
    </div>
    <p><a href=${link('settings')}>${t.settings.parts.account}</a></p>`;
}

/** @type {import('../main.js').View} */
export const settingsView = {
  title: () => {
    const part = named(route().query);
    return part ? `${t.settings.parts[part]} · ${t.settings.title}` : t.settings.title;
  },

  show(query) {
    // Bookmarks may still have this name for the page with the backup.
    if (query.get('part') === 'jobs') {
      change({ part: 'server' }, { replace: true });
      return;
    }
    const before = shown;
    shown = named(query);
    if (before !== shown) {
      if (before) {
        PARTS[before].leave?.();
        focusOn('#part');
      }
      if (may('admin')) {
        void serverInfo.load();
      }
    }
    if (shown) {
      PARTS[shown].show(query, before !== null && before !== shown);
    }
  },

  refresh: () => shown && PARTS[shown].refresh?.(),

  leave() {
    if (shown) {
      PARTS[shown].leave?.();
    }
    shown = null;
  },

  render() {
    const part = named(route().query);
    return html`<div class="page-head"><h1>${t.settings.title}</h1></div>
      <div class="settings">
        ${navigation(part)}
        <section class="part" aria-labelledby="part">${part ? page(part) : unavailable()}</section>
      </div>`;
  },
};
