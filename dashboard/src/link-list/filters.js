// The filters and the sort order of the list. Each active filter has a chip that removes it.

import { route, change, go, link } from '../route.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { tagLabel } from '../ui/labels.js';
import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { currentUser, hasFeature } from '../api/session.js';
import { tagField } from '../fields/tag-field.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { defaultHost, domainNames, DEFAULT_DOMAIN } from '../api/domains.js';
import { otherPeople, ownDomains } from '../fields/choices.js';
import { pages } from './pages.js';
import {
  authorText,
  filteredOwner,
  handOver,
  hasMyLinksButton,
  loadPickers,
  mayHandOver,
  ownerText,
  pickers,
} from './people.js';
import { DEFAULT_ORDER, without, withTags } from './query.js';
import { readableHost } from '../urls/international.js';
import { listOf } from '../ui/format.js';

const STATES = /** @type {const} */ (['active', 'disabled', 'scheduled', 'expired', 'used-up', 'binned']);
const ORDERS = /** @type {const} */ (['created', 'newest', 'oldest', 'clicks']);

const tagInput = tagField('filter-tag', { isFilter: true });

/**
 * Renders a select element that sets a URL parameter.
 *
 * @param {string} name the parameter name
 * @param {string} label
 * @param {string[][]} choices values and their names; '' is the default
 * @param {string} [chosen]
 */
const select = (name, label, choices, chosen = route().query.get(name) ?? '') => html`<div class="field">
  <label for="filter-${name}">${label}</label>
  <select id="filter-${name}"
    @change=${(/** @type {Event} */ event) => change({ [name]: /** @type {HTMLSelectElement} */ (event.target).value })}>
    ${choices.map(([value, text]) => html`<option value=${value} .selected=${live(value === chosen)}>${text}</option>`)}
    ${choices.some(([value]) => value === chosen) ? nothing : html`<option value=${chosen} .selected=${true}>${chosen}</option>`}
  </select>
</div>`;

export function orderField() {
  const wanted = route().query.get('order') ?? DEFAULT_ORDER;
  const hasFallenBack = wanted === 'created' && !pages.isLoading && pages.query.get('order') === 'newest';
  const orders = ORDERS.filter((order) => !(order === 'created' && hasFallenBack));
  const valueOf = (/** @type {string} */ order) => (order === DEFAULT_ORDER ? '' : order);
  const choices = orders.map((order) => [valueOf(order), t.links.orders[order]]);
  return html`<div class="order">${select('order', t.links.order, choices, valueOf(hasFallenBack ? 'newest' : wanted))}</div>`;
}

const people = () => [
  ...(currentUser() ? [[String(currentUser()?.number), t.links.me]] : []),
  ...otherPeople().map(({ number, name }) => [String(number), name]),
];

export const filterMenu = () => html`<button type="button" id="filter-button" class="quiet" popovertarget="filters"
    >${icon('filter')}<span>${t.links.filter}</span></button>
  <div id="filters" class="popover" popover aria-label=${t.links.filter} role="group" @beforetoggle=${() => loadPickers().catch(toastError)}>
    <div class="field">
      <label for="filter-tag">${t.links.tags}</label>
      ${tagInput(route().query.getAll('tag'), (tags) => go(withTags(tags)))}
    </div>
    ${pickers?.ownerFilter(t.fields.owner.label)}
    ${select('state', t.links.state, [['', t.links.allStates], ...STATES.map((state) => [state, t.links.states[state]])])}
    ${
      domainNames().length > 0
        ? select('domain', t.links.domain, [
            ['', t.links.allDomains],
            ...ownDomains().map((name) => (name ? [name, readableHost(name)] : [DEFAULT_DOMAIN, defaultHost()])),
          ])
        : nothing
    }
    ${pickers?.authorFilter(t.links.author) ?? select('author', t.links.author, [['', t.links.anyone], ...people()])}
    ${select('archived', t.links.archivedLinks, [
      ['', t.links.archivedByDefault],
      ['true', t.links.archived],
      ['false', t.links.notArchived],
    ])}
    ${hasFeature('linkChecks') ? checkbox('broken', t.links.onlyBroken) : nothing}
    ${checkbox('anonymous', t.links.onlyAnonymous)}
  </div>`;

function checkbox(/** @type {string} */ name, /** @type {string} */ label) {
  const isOn = route().query.get(name) === 'true';
  return html`<label class="choice"><input type="checkbox" .checked=${live(isOn)}
    @change=${() => change({ [name]: isOn ? null : 'true' })}>${label}</label>`;
}

/** Returns the text of a filter's chip, or null if the parameter has no chip. */
function describe(/** @type {string} */ name, /** @type {string} */ value) {
  switch (name) {
    case 'tag':
      return value;
    case 'state':
      return listOf(
        value.split(',').map((state) => t.links.states[/** @type {keyof typeof t.links.states} */ (state)] ?? state),
      );
    case 'domain':
      return value === DEFAULT_DOMAIN ? defaultHost() : readableHost(value);
    case 'broken':
      return value === 'true' ? t.links.brokenLinks : t.links.workingLinks;
    case 'archived':
      return value === 'true' ? t.links.archived : t.links.notArchived;
    case 'anonymous':
      return value === 'true' ? t.links.anonymous : t.links.notAnonymous;
    case 'author':
      return t.links.by(people().find(([number]) => number === value)?.[1] ?? authorText(value));
    case 'owner':
      // The "My links" button shows its own state.
      return value === 'mine' && hasMyLinksButton()
        ? null
        : value === 'none'
          ? t.links.noOwner
          : t.links.ownedBy(ownerText(value));
    case 'createdAfter':
      return t.links.since(value);
    case 'createdBefore':
      return t.links.until(value);
    default:
      return null;
  }
}

const statisticsLink = (/** @type {{name: string, value: string, text: string}} */ { name, value, text }) =>
  html`<li><a class="button bare" href=${link('statistics', { [name]: value })}
    >${icon('chart')}<bdi>${t.links.statisticsOf(text)}</bdi></a></li>`;

/** Renders a chip for each active filter. The search text has no chip, because it is shown in the search field. */
export function chips() {
  const { query } = route();
  const set = [...query].flatMap(([name, value]) => {
    const text = describe(name, value);
    return text === null ? [] : [{ name, value, text }];
  });
  const isAny = query.get('tagsMode') !== 'all';
  return set.length === 0
    ? nothing
    : html`<ul class="chips" role="list" aria-label=${t.links.filters}>
        ${set.map(
          ({ name, value, text }) => html`<li class="chip">${name === 'tag' ? tagLabel(text) : html`<bdi>${text}</bdi>`}
            <button type="button" class="bare" aria-label=${t.links.removeFilter(text)} @click=${() => {
              go(without(name, value));
              focusOn('#filter-button');
            }}>${icon('close')}</button></li>`,
        )}
        ${
          query.getAll('tag').length > 1
            ? html`<li><button type="button" class="bare link-like" @click=${() => change({ tagsMode: isAny ? 'all' : 'any' })}
              >${isAny ? t.links.anyTag : t.links.allTags}</button></li>`
            : nothing
        }
        ${set.filter(({ name }) => hasFeature('clicks') && ['tag', 'domain'].includes(name)).map(statisticsLink)}
        ${
          filteredOwner() && mayHandOver() && pages.links.length > 0
            ? html`<li><button type="button" class="bare link-like" @click=${handOver}>${t.links.handOver}</button></li>`
            : nothing
        }
      </ul>`;
}
