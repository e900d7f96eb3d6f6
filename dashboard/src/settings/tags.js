// The tag list, where editors and administrators rename and delete tags.

import { html, nothing } from '../lib/lit-html.js';
import { link } from '../route.js';
import { call, callJson, get, path, warningsOf } from '../api/client.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { tagLabel } from '../ui/labels.js';
import { SEPARATOR } from '../ui/menu.js';
import { Remote } from '../api/remote.js';
import { many, t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { emptyCard, item, listCard, rowMenu } from './cards.js';
import { confirmEffects, DRY_RUN } from './effects.js';
import { Form, textOf } from './form.js';
import { showOutcome } from './outcome.js';

/**
 * @typedef {Api.Tag} Tag
 * @typedef {Api.TagPage & {wanted: string}} Found the tags whose names contain the search text
 */

/** The maximum number of tags in the list. The user can find the remaining tags by searching. */
const SHOWN = 200;

/** The number of tags at which the search field appears. */
const SEARCHED = 10;

let search = '';

/** @type {Remote<Found>} */
const tags = new Remote(async () => {
  const wanted = search.trim();
  return { ...(await get('tags', { search: wanted, limit: SHOWN })), wanted };
});

const setName = (/** @type {string} */ from, /** @type {string} */ to) =>
  call('PATCH', path('tags/{tag}', from), { body: { name: to } });

async function rename(/** @type {Tag} */ { name }) {
  const texts = t.settings.tags;
  const response = await Form.open({
    title: texts.renameTitle(name),
    action: t.common.save,
    fields: (form) => form.input('name', texts.newName, { value: name, isRequired: true }),
    send: (data) => setName(name, textOf(data, 'name')),
  });
  if (response) {
    /** @type {Tag} */
    const renamed = await response.json();
    // After a warning, renaming back would not restore the filters of the webhooks.
    const hasUndo = warningsOf(response).length === 0;
    toast(texts.renamed(name, renamed.name), hasUndo ? { undo: () => setName(renamed.name, name) } : {});
    await tags.load();
    focusOn('#part');
  }
}

async function remove(/** @type {Tag} */ tag) {
  const texts = t.settings.tags;
  const where = path('tags/{tag}', tag.name);
  const confirmed = await confirmEffects({
    title: texts.deleteTitle(tag.name),
    text: texts.deleteText(many(tag.links, t.common.links)),
    action: t.common.delete,
    dryRun: () => callJson('DELETE', where, { query: DRY_RUN }),
  });
  if (confirmed) {
    await showOutcome(callJson('DELETE', where, { hidesWarnings: true }), texts.deleted(tag.name), () => tags.load());
  }
}

function row(/** @type {Tag} */ tag, /** @type {number} */ index) {
  // The count covers all domains, so these links clear the selected one.
  const [links, statistics] = [link('links', { tag: tag.name }, ''), link('statistics', { tag: tag.name }, '')];
  return item({
    title: tagLabel(tag.name, links),
    actions: html`<a class="button bare soft" href=${links}>${many(tag.links, t.common.links)}</a>
      <a class="button bare icon-only soft" href=${statistics} title=${t.sections.statistics}
        aria-label=${t.links.statisticsOf(tag.name)}>${icon('chart')}</a>
      ${rowMenu(index, tag.name, () => [
        { label: t.settings.tags.rename, icon: 'edit', run: () => rename(tag) },
        SEPARATOR,
        { label: t.common.delete, icon: 'bin', isDestructive: true, run: () => remove(tag) },
      ])}`,
  });
}

function filter(/** @type {Event} */ event) {
  search = /** @type {HTMLInputElement} */ (event.target).value;
  void tags.load();
}

function list(/** @type {Found} */ { tags: found, next, wanted }) {
  const texts = t.settings.tags;
  if (found.length === 0 && !wanted) {
    return emptyCard('tag', texts.none, html`<p>${texts.noneText}</p>`);
  }
  return html`${
    found.length < SEARCHED && !wanted
      ? nothing
      : html`<div class="list-search">
          <input type="search" aria-label=${texts.search} placeholder=${texts.search} .value=${search} @input=${filter}
            autocomplete="off" spellcheck="false">
          <span class="soft" role="status">${wanted && !next ? many(found.length, texts.found) : nothing}</span>
        </div>`
  }
    ${found.length > 0 ? listCard(found.map(row)) : nothing}
    ${next ? html`<p class="hint">${texts.more}</p>` : nothing}`;
}

/** @type {import('./view.js').Part} */
export const tagsPart = {
  icon: 'tag',
  permission: 'changeTags',
  show: () => void tags.load(),
  refresh: () => tags.refresh(),
  leave() {
    search = '';
  },
  render: () => tags.show(list),
};
