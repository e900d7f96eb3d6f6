// The pickers in the list's filter menu.

import { html } from '../lib/lit-html.js';
import { change, route } from '../route.js';
import { t } from '../texts.js';
import { picker } from './picker.js';
import { among, authors, currentOwners, inOrder } from './search.js';

const anyone = among(() => [{ value: null, name: t.links.anyone, icon: 'filter' }]);

/** @typedef {(value: string) => string} TextOf */
/** @typedef {(value: string | null, name: string) => void} RememberName */

/**
 * @param {'owner' | 'author'} name the URL parameter
 * @param {import('./picker.js').Search} search
 * @param {TextOf} textOf
 * @param {RememberName} rememberName
 */
function filterField(name, search, textOf, rememberName) {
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

/** @param {{ ownerText: TextOf, authorText: TextOf, rememberName: RememberName }} names */
export const filterFields = ({ ownerText, authorText, rememberName }) => ({
  ownerFilter: filterField('owner', currentOwners, ownerText, rememberName),
  authorFilter: filterField('author', authors, authorText, rememberName),
});
