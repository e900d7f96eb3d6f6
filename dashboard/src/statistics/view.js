// The statistics view for all links, a tag, a domain, one link or unmatched visits, or a comparison.

import { html, nothing } from '../lib/lit-html.js';
import { allDomains, domainName } from '../api/domains.js';
import { icon } from '../ui/icons.js';
import { tint } from '../ui/labels.js';
import { redraw } from '../ui/redraw.js';
import { change, link } from '../route.js';
import { may } from '../api/session.js';
import { shortLinkText } from '../ui/short-link.js';
import { t } from '../texts.js';
import { allTags, hasNoLinks, loadChoices } from './choices.js';
import { comparisonUrl } from './compared.js';
import { comparison } from './comparison.js';
import { withoutFilters } from './filters.js';
import { following } from './following.js';
import { explain } from '../ui/limits.js';
import { orphansLimit } from './limits.js';
import { statisticsPanel } from './panel.js';
import { campaignOf, canListClicks } from './query.js';
import { compactSelect, option } from './toolbar.js';

/** @typedef {import('./query.js').Choice} Choice */

/** @type {Choice} */
let choice = {};

let query = new URLSearchParams();

/** The part of the view that is shown. @type {typeof statisticsPanel | typeof comparison | null} */
let shown = null;

function refreshChoices() {
  if (may('read')) {
    loadChoices();
  }
}

/** @returns {Choice} */
function choiceOf(/** @type {URLSearchParams} */ parameters) {
  const named = ['code', 'tag', 'domain'].flatMap((name) => {
    const value = parameters.get(name);
    return value ? [[name, value]] : [];
  });
  return { ...Object.fromEntries(named), ...(parameters.get('orphans') === 'true' && { orphans: true }) };
}

/** Encodes a selection as an option value, such as tag=food. A tag within a domain is shown as a filter instead. */
const optionValue = (/** @type {Choice} */ { tag, domain, orphans }) =>
  new URLSearchParams(orphans ? { orphans: 'true' } : domain ? { domain } : tag ? { tag } : {}).toString();

/** Selects other links, and keeps the filters that apply to them. */
function choose(/** @type {string} */ value) {
  const selected = new URLSearchParams(value);
  if (selected.has('orphans') && orphansLimit()) {
    void explain(orphansLimit());
    redraw(); // The list returns to the current selection.
    return;
  }
  const kept = canListClicks(choiceOf(selected)) ? following(query) : {};
  change({
    ...withoutFilters(query),
    ...kept,
    tag: selected.get('tag'),
    domain: selected.get('domain'),
    orphans: selected.get('orphans'),
  });
}

/** Returns the names for a menu, and adds the name selected in the URL if the list does not already contain it. */
const withChosen = (/** @type {{name: string}[] | null} */ all, /** @type {string | undefined} */ chosen) => [
  ...new Set([...(all ?? []).map(({ name }) => name), ...(chosen ? [chosen] : [])]),
];

function scopeField() {
  const scope = (/** @type {Choice} */ each, /** @type {string} */ name) =>
    option(optionValue(each), name, optionValue(choice));
  const tagNames = withChosen(allTags.value, choice.tag);
  const domains = withChosen(allDomains.value, choice.domain);
  const options = html`${scope({}, t.statistics.everything)} ${scope({ orphans: true }, t.statistics.orphansTitle)}
    ${
      domains.length > 1 || choice.domain
        ? html`<optgroup label=${t.statistics.domains}>${domains.map((domain) => scope({ domain }, domainName(domain)))}</optgroup>`
        : nothing
    }
    ${tagNames.length > 0 ? html`<optgroup label=${t.statistics.tags}>${tagNames.map((tag) => scope({ tag }, tag))}</optgroup>` : nothing}`;
  if (choice.tag && !choice.domain && !choice.orphans) {
    return compactSelect(t.statistics.scope, 'tag', options, choose, tint(choice.tag));
  }
  return compactSelect(
    t.statistics.scope,
    choice.orphans ? 'broken' : choice.domain ? 'globe' : 'links',
    options,
    choose,
  );
}

function actions() {
  const { code, domain, tag } = choice;
  const button = (
    /** @type {string} */ href,
    /** @type {import('../ui/icons.js').IconName} */ picture,
    /** @type {string} */ label,
  ) => html`<a class="button quiet" href=${href}>${icon(picture)} ${label}</a>`;
  const all = button(link('statistics', following(query)), 'back', t.statistics.everything);
  if (shown === comparison) {
    return all;
  }
  if (code) {
    return html`${all} ${button(link('link', { code, domain, tab: 'edit' }), 'edit', t.statistics.editLink)}`;
  }
  const utmCampaign = campaignOf(query);
  const first = tag ? [{ tag }] : utmCampaign ? [{ utmCampaign }] : [];
  return hasNoLinks() ? nothing : button(comparisonUrl(first, query), 'compare', t.statistics.compare.button);
}

/** @type {import('../main.js').View} */
export const statisticsView = {
  title() {
    if (shown === comparison) {
      return t.statistics.compare.title;
    }
    return choice.code
      ? t.common.labelled(t.statistics.title, shortLinkText(choice.domain, choice.code))
      : t.statistics.title;
  },

  show(parameters) {
    const part = parameters.has('compare') && may('read') ? comparison : statisticsPanel;
    if (part !== shown) {
      shown?.leave();
      shown = part;
      refreshChoices();
    }
    query = parameters;
    choice = choiceOf(query);
    if (part === comparison) {
      comparison.show(query);
    } else {
      statisticsPanel.show(choice, query);
    }
  },

  refresh() {
    refreshChoices();
    shown?.refresh();
  },

  render:
    () => html`<div class="page-head statistics-head"><h1>${statisticsView.title()}</h1>${may('read') ? html`<div>${actions()}</div>` : nothing}</div>
    ${shown === comparison ? comparison.render() : statisticsPanel.render(undefined, choice.code ? nothing : scopeField())}`,

  leave() {
    shown?.leave();
    shown = null;
  },
};
