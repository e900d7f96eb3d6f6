// The tabs of a link's page. Each is a link that keeps the other URL parameters, such as the statistics filters.

import { html, nothing } from '../lib/lit-html.js';
import { change, link as linkTo, route } from '../route.js';
import { number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { t } from '../texts.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {keyof typeof ICONS} Tab
 */

const ICONS = /** @type {const} */ ({
  statistics: 'chart',
  edit: 'edit',
  rules: 'rules',
  qr: 'qr',
  history: 'history',
});

const ALL = /** @type {Tab[]} */ (Object.keys(ICONS));
const DEFAULT = 'statistics';

/** A previous short code has no settings of its own. @returns {Tab[]} */
const tabsOf = (/** @type {Link | undefined} */ link) => (link?.movedTo ? [DEFAULT, 'history'] : ALL);

/** @param {Link} [link] */
export const currentTab = (link) => tabsOf(link).find((tab) => tab === route().query.get('tab')) ?? DEFAULT;

/** Returns the tab that edits a field. @returns {Tab} */
export const tabOfField = (/** @type {string} */ name) =>
  name === 'rules' || name === 'labelsVariants' ? 'rules' : 'edit';

export const openTab = (/** @type {Tab} */ tab) => change({ tab: tab === DEFAULT ? null : tab });

export function tabUrl(/** @type {Tab} */ tab) {
  const { query } = route();
  query.set('tab', tab === DEFAULT ? '' : tab);
  return linkTo('link', query);
}

/** @param {import('./draft.js').SavedDraft} draft */
export function tabBar({ link, changes }) {
  const edited = Object.keys(changes).map(tabOfField);
  const count =
    link.rules.length > 0 ? html`<span class="badge" aria-hidden="true">${number(link.rules.length)}</span>` : nothing;
  return html`<nav class="tabs link-tabs" aria-label=${t.link.tabsLabel}>
    ${tabsOf(link).map(
      (tab) => html`<a href=${tabUrl(tab)} class=${edited.includes(tab) ? 'edited' : nothing}
        aria-current=${tab === currentTab(link) ? 'page' : nothing}
        >${icon(ICONS[tab])}<span>${t.link.tabs[tab]}</span>${tab === 'rules' ? count : nothing}</a>`,
    )}
  </nav>`;
}
