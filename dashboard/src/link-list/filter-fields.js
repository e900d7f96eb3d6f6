// The fields of the list's filter menu. A filter that cannot narrow the list is left out.

import { get } from '../api/client.js';
import { usesOwners } from '../api/ownership.js';
import { Remote } from '../api/remote.js';
import { hasFeature } from '../api/session.js';
import { may } from '../api/permissions.js';
import { tagField } from '../fields/tag-field.js';
import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { picker } from '../owners/picker.js';
import { among, authors, currentOwners, inOrder, otherPeople } from '../owners/search.js';
import { change, go, route, selectedDomain } from '../route.js';
import { t } from '../texts.js';
import { readableHost } from '../urls/international.js';
import { filterSelect } from './filter-select.js';
import { pages } from './pages.js';
import { authorText, ownerText, rememberName } from './people.js';
import { isFiltered, withTags } from './query.js';

const STATES = /** @type {const} */ (['active', 'disabled', 'scheduled', 'expired', 'used-up']);

const tagInput = tagField('filter-tag', {
  isFilter: true,
  // The counts cover all links, so they would promise more than a narrowed list has.
  hidesCounts: () => !!selectedDomain() || isFiltered(route().query),
});

const anyone = among(() => [{ value: null, name: t.links.anyone, icon: 'filter' }]);

/**
 * @param {'owner' | 'author'} name the URL parameter
 * @param {import('../owners/picker.js').Search} search
 * @param {(value: string) => string} textOf
 */
function personField(name, search, textOf) {
  const input = picker(`filter-${name}`, inOrder(anyone, search));
  const select = (/** @type {import('../owners/picker.js').Option} */ option) => {
    rememberName(option.value, option.name);
    change({ [name]: option.value });
  };
  return (/** @type {string} */ label) => {
    const value = route().query.get(name);
    return html`<div class="field"><label for="filter-${name}">${label}</label>${input(value ? textOf(value) : t.links.anyone, select)}</div>`;
  };
}

const ownerField = personField('owner', currentOwners, ownerText);
const authorField = personField('author', authors, authorText);

/** "Not archived" narrows the current status. Every other value replaces it. */
function statusField() {
  const { state, archived } = Object.fromEntries(route().query);
  const choices = [
    ['', t.listTools.anyState],
    ...STATES.map((each) => [each, t.links.states[each]]),
    ['true', t.links.archived],
    ['false', t.links.notArchived],
    ['binned', t.links.states.binned],
  ];
  return filterSelect('state', choices, state ?? archived ?? '', (value) => {
    const name = value === 'true' ? 'archived' : 'state';
    change(value === 'false' ? { archived: value } : { state: null, archived: null, [name]: value });
  });
}

/** Reduces a pasted URL to its host, so that the field and the chip show what is matched. */
function selectHost(/** @type {Event} */ event) {
  const input = /** @type {HTMLInputElement} */ (event.target);
  const text = input.value.trim();
  const url = `https://${text.replace(/^[^/?#]+:\/\//, '')}`;
  input.value = text.includes('/') && URL.canParse(url) ? readableHost(new URL(url).hostname) : text;
  change({ targetHost: input.value });
}

const hostField = () => html`<div class="field">
    <label for="filter-host">${t.links.targetHost}</label>
    <input id="filter-host" type="text" inputmode="url" autocapitalize="off" autocomplete="off" spellcheck="false"
      placeholder="example.com" .value=${route().query.get('targetHost') ?? ''} @change=${selectHost}>
  </div>`;

function checkbox(/** @type {string} */ name, /** @type {string} */ label) {
  const isOn = route().query.get(name) === 'true';
  return html`<label class="choice"><input type="checkbox" .checked=${live(isOn)}
    @change=${() => change({ [name]: isOn ? null : 'true' })}>${label}</label>`;
}

export const anonymousLinks = new Remote(async () => {
  const { links, next } = await get('links', { anonymous: true, domain: route().query.get('domain'), limit: 1 });
  return links.length > 0 || next !== null;
});

const mayHaveSeveralAuthors = () =>
  (pages.next && (usesOwners() || !may('admin') || otherPeople().length > 0)) ||
  pages.links.some(({ author }) => author !== pages.links[0]?.author);

export const filterFields = () => html`<div class="field">
    <label for="filter-tag">${t.links.tags}</label>
    ${tagInput(route().query.getAll('tag'), (tags) => go(withTags(tags)))}
  </div>
  ${usesOwners() ? ownerField(t.fields.owner.label) : nothing}
  ${statusField()}
  ${hostField()}
  ${route().query.has('author') || mayHaveSeveralAuthors() ? authorField(t.links.author) : nothing}
  ${hasFeature('linkChecks') ? checkbox('broken', t.listTools.onlyBroken) : nothing}
  ${anonymousLinks.value || anonymousLinks.error ? checkbox('anonymous', t.listTools.onlyAnonymous) : nothing}`;
