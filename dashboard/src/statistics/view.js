// The statistics view for all links, a tag, a campaign, a domain, one link or unmatched visits, or a comparison.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from '../ui/icons.js';
import { link } from '../route.js';
import { may } from '../api/permissions.js';
import { shortLinkText } from '../ui/short-link.js';
import { t } from '../texts.js';
import { hasNoLinks, loadChoices } from './choices.js';
import { comparisonUrl, parametersOf } from './compared.js';
import { comparison } from './comparison.js';
import { apply, withoutFilters } from './filters.js';
import { following } from './following.js';
import { statisticsPanel } from './panel.js';
import { createPicker } from './picker.js';
import { referenceOf, subjectOf, subjectText } from './subject.js';
import { showAllTime } from './toolbar.js';

/** @typedef {import('./query.js').Choice} Choice */

/** @type {Choice} */
let choice = {};

let query = new URLSearchParams();

/** The part of the view that is shown. @type {typeof statisticsPanel | typeof comparison | null} */
let shown = null;

/** @returns {Choice} */
function choiceOf(/** @type {URLSearchParams} */ parameters) {
  const named = ['code', 'tag', 'domain'].map((name) => [name, parameters.get(name)]).filter(([, value]) => value);
  return { ...Object.fromEntries(named), ...(parameters.get('orphans') === 'true' && { orphans: true }) };
}

/** Replaces the subject, and keeps the filters that apply to the new one. */
function choose(/** @type {import('./subject.js').Subject} */ subject) {
  const selected = subject.orphans ? { orphans: 'true' } : parametersOf(subject);
  const noSubject = { code: null, domain: null, tag: null, utmCampaign: null, orphans: null };
  const show = subject.utmCampaign ? showAllTime : apply;
  show({ ...withoutFilters(query), ...following(query), ...noSubject, ...selected });
}

const picker = createPicker({
  id: 'picker',
  label: t.statistics.scope,
  first: [{}, { orphans: true }],
  isOffered: ({ code, domain, orphans }) => (orphans ? may('seeUnmatchedVisits') : !!code || !domain),
  pick: choose,
});

function scopeField() {
  const subject = subjectOf(choice, query);
  return picker(subjectText(subject), 'scope');
}

function actions() {
  const { code, domain } = choice;
  const button = (
    /** @type {string} */ href,
    /** @type {import('../ui/icons.js').IconName} */ picture,
    /** @type {string} */ label,
  ) => html`<a class="button quiet" href=${href}>${icon(picture)} ${label}</a>`;
  if (shown === comparison) {
    return button(link('statistics', following(query)), 'back', t.statistics.everything);
  }
  if (code) {
    return button(link('link', { code, domain, tab: 'edit' }), 'edit', t.statistics.editLink);
  }
  const first = [referenceOf(choice, query)].filter((each) => each !== null);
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
      loadChoices();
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
    loadChoices();
    shown?.refresh();
  },

  render:
    () => html`<div class="page-head statistics-head"><h1>${statisticsView.title()}</h1>${may('read') ? html`<div>${actions()}</div>` : nothing}</div>
    ${shown === comparison ? comparison.render() : statisticsPanel.render(undefined, scopeField())}`,

  leave() {
    shown?.leave();
    shown = null;
  },
};
