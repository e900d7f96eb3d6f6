// The pickers in the list's filter menu.

import { html } from '../lib/lit-html.js';
import { authorText, ownerText, rememberName } from '../links/people.js';
import { change, route } from '../route.js';
import { t } from '../texts.js';
import { picker } from './picker.js';
import { among, authors, currentOwners, inOrder } from './search.js';

const anyone = among(() => [{ value: null, name: t.links.anyone, icon: 'filter' }]);

/**
 * @param {'owner' | 'author'} name the URL parameter
 * @param {import('./picker.js').Search} search
 * @param {(value: string) => string} textOf
 */
function filterField(name, search, textOf) {
  const input = picker(`filter-${name}`, inOrder(anyone, search));
  const select = (/** @type {import('./picker.js').Option} */ option) => {
    rememberName(option.value, option.name);
    change({ [name]: option.value });
  };
  return (/** @type {string} */ label) => {
    const value = route().query.get(name);
    return html`<div class="field"><label for="filter-${name}">${label}</label>${input(value ? textOf(value) : t.links.anyone, select)}</div>`;
  };
}

export const ownerFilter = filterField('owner', currentOwners, ownerText);

export const authorFilter = filterField('author', authors, authorText);
