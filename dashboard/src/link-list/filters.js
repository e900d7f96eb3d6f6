// The filters and the sort order of the list. Each active filter has a chip that removes it.

import { route, change, go, link } from '../route.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { tagLabel } from '../ui/labels.js';
import { html, nothing } from '../lib/lit-html.js';
import { lazy } from '../lazy.js';
import { hasFeature } from '../api/session.js';
import { placePopovers } from '../ui/popover.js';
import { afterDrawing } from '../ui/redraw.js';
import { loading } from '../ui/states.js';
import { filterSelect } from './filter-select.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { pages } from './pages.js';
import { usesOwners } from '../api/ownership.js';
import { authorText, filteredOwner, handOver, hasMyLinksButton, ownerText } from './people.js';
import { may } from '../api/permissions.js';
import { DEFAULT_ORDER, without } from './query.js';
import { listOf } from '../ui/format.js';

/** The order of arrival is listed only while it is in use: after an import, or if the server cannot sort by date. */
export function orderField() {
  const isByArrival = !pages.isOpening && pages.query.get('order') === 'newest';
  const chosen = isByArrival ? 'newest' : (route().query.get('order') ?? DEFAULT_ORDER);
  const choices = Object.entries(t.links.sortOrders).filter(([order]) => order !== 'newest' || order === chosen);
  return html`<div class="order">${filterSelect('order', choices, chosen, (order) => change({ order }))}</div>`;
}

/** @type {() => unknown} */
let fields = () => nothing;

async function loadFields() {
  fields = loading;
  const { anonymousLinks, filterFields } = await lazy(() => import('./filter-fields.js'));
  fields = filterFields;
  anonymousLinks.refresh();
  afterDrawing(placePopovers);
}

export const filterMenu = () => html`<button type="button" id="filter-button" class="quiet" popovertarget="filters"
    @click=${() => loadFields().catch(toastError)}>${icon('filter')}<span>${t.links.filter}</span></button>
  <div id="filters" class="popover" popover aria-label=${t.links.filter} role="group">${fields()}</div>`;

/** Returns the text of a filter's chip, or null if the parameter has no chip. */
function describe(/** @type {string} */ name, /** @type {string} */ value) {
  switch (name) {
    case 'tag':
      return value;
    case 'state':
      return listOf(
        value.split(',').map((state) => t.links.states[/** @type {keyof typeof t.links.states} */ (state)] ?? state),
      );
    case 'broken':
      return value === 'true' ? t.links.brokenLinks : t.links.workingLinks;
    case 'archived':
      return value === 'true' ? t.links.archived : t.links.notArchived;
    case 'anonymous':
      return value === 'true' ? t.links.anonymous : t.links.notAnonymous;
    case 'targetHost':
      return t.common.labelled(t.links.targetHost, value);
    case 'author':
      return t.links.by(authorText(value));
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
    case 'job':
      return t.links.ofImport(value);
    default:
      return null;
  }
}

const statisticsLink = (/** @type {{value: string}} */ { value: tag }) =>
  html`<li><a class="button bare" href=${link('statistics', { tag })}
    >${icon('chart')}<bdi>${t.links.statisticsOf(tag)}</bdi></a></li>`;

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
        ${set.filter(({ name }) => hasFeature('clicks') && name === 'tag').map(statisticsLink)}
        ${
          filteredOwner() && usesOwners() && may('handOver') && pages.links.length > 0
            ? html`<li><button type="button" class="bare link-like" @click=${handOver}>${t.links.handOver}</button></li>`
            : nothing
        }
      </ul>`;
}
