// The empty states of the statistics view. If there are no clicks yet, the view offers a short link to copy.

import { html, nothing } from '../lib/lit-html.js';
import { link } from '../route.js';
import { get, path } from '../api/client.js';
import { copy } from '../ui/copy.js';
import { icon } from '../ui/icons.js';
import { lazyRemote } from '../api/lazy-remote.js';
import { hasFeature } from '../api/session.js';
import { may } from '../api/permissions.js';
import { empty } from '../ui/states.js';
import { t } from '../texts.js';
import { apply, clearFiltersButton } from './filters.js';
import { ALL_TIME, relativePeriod } from './period.js';
import { filtersOf } from './query.js';
import { showAllTime } from './toolbar.js';
import { readableUrl } from '../urls/international.js';

/** @typedef {import('./query.js').Choice} Choice */

/** Loads the link to copy: the selected one, or else the most visited one in the selection, if it has any. */
const examplesOf = lazyRemote(async (/** @type {Choice} */ { code, domain, tag }) =>
  code
    ? [await get(path('links/{shortCode}', code), { domain })]
    : (await get('links', { domain, tag, order: 'visits', limit: 1 })).links,
);

/**
 * @param {Choice} choice
 * @param {URLSearchParams} query
 * @param {Api.Statistics} statistics
 * @param {boolean} isFirst whether there has never been a click
 */
export function noClicks(choice, query, { bots, inactiveClicks }, isFirst) {
  const action = (/** @type {string} */ text, /** @type {() => void} */ run) =>
    html`<button type="button" class="quiet" @click=${() => run()}>${text}</button>`;
  if (filtersOf(query).length > 0) {
    return empty(t.statistics.noneWithFilters, clearFiltersButton(query), 'filter');
  }
  if (choice.orphans) {
    return empty(t.statistics.noOrphans, nothing, 'check');
  }
  if (bots > 0 && !query.get('bots')) {
    return empty(
      t.statistics.onlyBots(bots),
      action(t.statistics.audiences.include, () => apply({ bots: 'include' })),
      'clicks',
    );
  }
  if (isFirst && inactiveClicks !== undefined) {
    return empty(t.statistics.none, nothing, 'chart'); // Sharing an inactive link would not bring any.
  }
  const widen = relativePeriod(query) === ALL_TIME ? nothing : action(t.statistics.showAllTime, showAllTime);
  return isFirst ? firstClick(choice) : empty(t.statistics.noneInPeriod, widen, 'calendar');
}

function firstClick(/** @type {Choice} */ choice) {
  const examples = examplesOf(choice).value;
  const example = examples?.[0];
  const url = example && readableUrl(example.shortUrl);
  const isImported = !!example?.importedVisits;
  if (isImported && !choice.code) {
    const list = link('links', { tag: choice.tag, order: 'clicks' });
    return empty(t.statistics.noneSinceImport, html`<p><a href=${list}>${t.statistics.seeImported}</a></p>`, 'chart');
  }
  const help = html`${
    url && hasFeature('clicks')
      ? html`<p>${t.statistics.share}</p>
          <p class="short">${url}</p>
          <button type="button" @click=${() => copy(url)}>${icon('copy')} ${t.common.copy}</button>`
      : nothing
  }
    ${examples?.length === 0 && may('create') ? html`<a class="button" href=${link('links', { new: true })}>${t.statistics.createLink}</a>` : nothing}`;
  return empty(isImported ? t.statistics.noneSinceImport : t.statistics.noneYet, help, 'chart');
}
