// The rule editor. Each rule is an editable sentence, such as "If the device is an iPhone or iPad, redirect to …".

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { repeat } from '../lib/directives/repeat.js';
import { focusOn } from '../ui/focus.js';
import { readable } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { hasFeature } from '../api/session.js';
import { t, withMarkup } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { conditionField } from '../fields/condition-field.js';
import { EMPTY, isTarget, ruleText, typesFor } from '../fields/conditions.js';
import { textOf } from '../fields/link-fields.js';
import { isUnfinished } from '../fields/rules-draft.js';
import { abTestTable } from '../fields/ab-test.js';
import { variantName } from '../fields/names.js';
import { firstVariant, isAbTest } from '../fields/variants.js';
import { addedUtm, describeUtm } from '../urls/utm-fields.js';
import { checkbox } from './field.js';

/**
 * @typedef {import('../types.js').Rule} Rule
 * @typedef {import('../types.js').Condition} Condition
 * @typedef {import('../fields/rules-draft.js').Row} Row
 * @typedef {import('../fields/rules-draft.js').RulesDraft} RulesDraft
 * @typedef {import('../fields/ab-test.js').Results | null} Results
 * @typedef {(how: (rule: Rule) => Partial<Rule>) => void} Change
 */

/** The server's limits on rules per link and conditions per rule. */
const MAX_RULES = 32;
const MAX_CONDITIONS = 8;

/** Renders rules as plain sentences, for a read-only user. */
export function rulesText(/** @type {Rule[]} */ rules, /** @type {string} */ fallback, /** @type {Results} */ results) {
  const first = firstVariant(rules);
  return html`<div class="rules">
    <ol aria-label=${t.rules.title}>
      ${rules.slice(0, first).map((rule) => html`<li class="rule">${ruleText(rule)} ${placeWarning(rule.conditions)}</li>`)}
    </ol>
    ${first < rules.length ? abTestTable(rules.slice(first), fallback, first > 0, results) : otherwise(first > 0, fallback)}
  </div>`;
}

/** @param {import('./draft.js').Draft} link @param {Results} [results] */
export function rulesEditor(link, results) {
  const draft = link.rules;
  draft.follow(link.values.rules, !link.changes.rules);
  draft.onChange = (rules) => link.set('rules', rules);
  const { plainRows: rows, variants, completeRules } = draft;
  const final = link.finalUrls();
  const fallback = link.urls.length === 1 ? link.targetOf() : '…';
  const error = link.errors['rules'];
  // Ends the A/B test. The link gets a variant's URL, or keeps its own.
  const keep = (/** @type {Row | undefined} */ kept) => {
    if (kept) {
      link.keepVariant(kept.rule.longUrl);
    }
    draft.rows.filter(({ rule }) => isAbTest(rule)).forEach((row) => draft.remove(row));
    focusOn('.save-bar [type=submit]');
  };
  const keepButton = (/** @type {Row | undefined} */ row) =>
    !link.isNew && link.saved.rules.some(isAbTest) && (!row || (isAbTest(row.rule) && !isUnfinished(row)))
      ? html`<button type="button" class="quiet" @click=${() => keep(row)}>${t.rules.keep}</button>`
      : nothing;
  const notes = (/** @type {Row | undefined} */ row) => {
    if (!row) {
      return addedUtmHint(link.targetOf(), final.longUrl);
    }
    const url = row.rule.longUrl;
    const warning = isUnfinished(row) && (link.isNew ? error : unsavedWarning(row));
    const hint = row.isVariant ? addedUtmHint : finalUrlHint;
    return html`${isTarget(url) ? hint(url, final.rules[completeRules.indexOf(row.rule)]?.longUrl) : nothing}
      <p class="unfinished" role="status">${warning ? (row.isVariant ? t.rules.missing.target : warning) : nothing}</p>`;
  };
  /** @type {import('../fields/ab-test.js').Editor} */
  const editor = {
    destination(index) {
      const row = variants[index - 1];
      return row && targetInput(row, draft, variantName(index));
    },
    notes: (index) => notes(variants[index - 1]),
    option: checkbox(link, 'labelsVariants'),
    setShare: (index, share) => draft.setShare(index, share),
    remove: (index) => removeVariant(index, draft),
    keepButton: (index) => keepButton(variants[index - 1]),
  };
  const addRule = () => focusOn(`#${idOf(draft.add(), 'condition-0')}`);
  const tested = variants.map(({ rule }) => rule);
  return html`<div class="rules ${error ? 'invalid' : ''}" id=${draft.id} tabindex="-1">
    <ol aria-label=${t.rules.title}>
      ${repeat(
        rows,
        ({ id }) => id,
        (row, place) => html`<li>${ruleField(row, place, draft, [notes(row), keepButton(row)])}</li>`,
      )}
    </ol>
    ${tested.length > 0 ? abTestTable(tested, fallback, rows.length > 0, results, editor) : otherwise(rows.length > 0, fallback)}
    <div class="add-rules">
      <button type="button" class="quiet" id="${draft.id}-add" ?disabled=${isFull(draft)} @click=${addRule}>${icon('add')} ${t.rules.add}</button>
      <button type="button" class="quiet" ?disabled=${isFull(draft)} @click=${() => focusTarget(draft.addVariant())}
        >${icon('shuffle')} ${tested.length > 0 ? t.rules.addVariant : t.rules.addAbTest}</button>
    </div>
    ${error && !(link.isNew && draft.rows.some(isUnfinished)) ? html`<p class="error">${error}</p>` : nothing}
  </div>`;
}

const unsavedWarning = (/** @type {Row} */ { complete, isVariant }) =>
  isVariant ? '' : complete ? t.rules.unfinishedChange : t.rules.unfinished;

const isFull = (/** @type {RulesDraft} */ { rows }) => rows.length >= MAX_RULES;

export const focusTarget = (/** @type {Row} */ row) => focusOn(`#${idOf(row, 'target')}`);

/** Shows a URL as it is saved, if the link's UTM parameters change it. */
const finalUrlHint = (/** @type {string} */ url, saved = url) =>
  saved === url
    ? nothing
    : html`<p class="hint saved-url">${withMarkup(t.editor.finalUrl, html`<bdi>${saved}</bdi>`)}</p>`;

/** Shows only the parameters that a variant gets, so that its row has the URL once. */
function addedUtmHint(/** @type {string} */ url, saved = url) {
  const added = addedUtm(url, saved);
  return added.length > 0
    ? html`<p class="hint saved-url"><bdi translate="no">+ ${describeUtm(saved, added)}</bdi></p>`
    : finalUrlHint(url, saved);
}

/** @param {boolean} hasRules @param {string} fallback */
const otherwise = (hasRules, fallback) => html`<div class="otherwise">${icon('destination')}
  <span class="soft">${withMarkup(hasRules ? t.rules.otherwise : t.rules.none, html`<bdi class="fallback">${readable(fallback)}</bdi>`)}</span>
</div>`;

function placeWarning(/** @type {Condition[]} */ conditions) {
  const warning = (/** @type {string} */ text, /** @type {unknown} */ more = nothing) =>
    html`<p class="notice warning">${icon('warning')}<span>${text} ${t.rules.enableCountries}
      <code>-geoip-url</code>, <code>-geoip</code>${more}</span></p>`;
  if (!hasFeature('cities') && conditions.some(({ type }) => type === 'city' || type === 'region')) {
    return warning(t.rules.noCities);
  }
  return !hasFeature('countries') && conditions.some(({ type }) => type === 'country')
    ? warning(t.rules.noCountries, html`, <code>-country-header</code>`)
    : nothing;
}

const idOf = (/** @type {Row} */ { id }, /** @type {string} */ part) => `rule-${id}-${part}`;

/**
 * @param {Row} row
 * @param {number} place
 * @param {RulesDraft} draft
 * @param {unknown} notes
 */
function ruleField(row, place, draft, notes) {
  const { rule } = row;
  const number = place + 1;
  /** @type {Change} */
  const change = (how) => draft.edit(row, how);
  const offered = typesFor(draft.rows.map((each) => each.rule));
  const addCondition = () => {
    const unused = offered.find((type) => !rule.conditions.some((each) => each.type === type)) ?? 'device';
    change(({ conditions }) => ({ conditions: [...conditions, EMPTY[unused]] }));
    focusOn(`#${idOf(row, `condition-${rule.conditions.length}`)}`);
  };
  return html`<div class="rule" role="group" aria-labelledby=${idOf(row, 'title')}>
    <div class="rule-head">
      <span id=${idOf(row, 'title')}>${t.rules.rule(number)}</span>
      ${moveButton('up', row, place, draft)} ${moveButton('down', row, place, draft)}
      <button type="button" class="bare" aria-label=${t.rules.remove(number)} @click=${() => removeRule(row, draft)}
        >${icon('bin')}</button>
    </div>
    ${rule.conditions.map((condition, index) => conditionLine(row, condition, index, change, offered))}
    ${isAbTest(rule) && place > 0 ? html`<p class="hint">${t.rules.shareOfRest}</p>` : nothing}
    ${rule.conditions.length > 0 ? nothing : html`<p class="hint"><strong>${t.rules.missing.conditions}</strong></p>`}
    <button type="button" class="bare add-condition" id=${idOf(row, 'add')} ?disabled=${rule.conditions.length >= MAX_CONDITIONS}
      @click=${addCondition}>${icon('add')} ${t.rules.addCondition}</button>
    <div class="line">
      <label class="lead-in" for=${idOf(row, 'target')}>${t.rules.redirectTo}</label>
      <div class="phrase">${targetInput(row, draft)}
      <span class="hint" id=${idOf(row, 'missing')}
        >${isTarget(rule.longUrl) ? nothing : html`<strong>${t.rules.missing.target}</strong>`}</span></div>
    </div>
    ${notes}
  </div>`;
}

/**
 * @param {Row} row
 * @param {Condition} condition
 * @param {number} index
 * @param {Change} change
 * @param {Condition['type'][]} offered
 */
function conditionLine(row, condition, index, change, offered) {
  const removeCondition = () => {
    change(({ conditions }) => ({ conditions: conditions.toSpliced(index, 1) }));
    focusOn(`#${idOf(row, 'add')}`);
    toast(t.rules.removedCondition, {
      undo: () => change(({ conditions }) => ({ conditions: conditions.toSpliced(index, 0, condition) })),
    });
  };
  return html`<div class="line condition">
    <span class="lead-in">${index === 0 ? t.rules.if : t.rules.and}</span>
    <div class="phrase">${conditionField({
      id: idOf(row, `condition-${index}`),
      number: index + 1,
      condition,
      types: offered,
      change: (how) =>
        change(({ conditions }) => ({ conditions: conditions.map((each, at) => (at === index ? how(each) : each)) })),
    })}${placeWarning([condition])}</div>
    <button type="button" class="bare" aria-label=${t.rules.removeCondition(index + 1)} @click=${removeCondition}
      >${icon('close')}</button>
  </div>`;
}

/**
 * @param {'up' | 'down'} way
 * @param {Row} row
 * @param {number} place
 * @param {RulesDraft} draft
 */
function moveButton(way, row, place, draft) {
  const target = way === 'up' ? place - 1 : place + 1;
  const isEnd = target === 0 || target === draft.plainRows.length - 1;
  const press = () => {
    draft.move(row, target - place);
    // This button becomes disabled when the rule reaches the top or bottom of the list, so the focus then moves to the
    // button for the opposite direction.
    focusOn(`#${idOf(row, isEnd ? (way === 'up' ? 'down' : 'up') : way)}`);
  };
  return html`<button type="button" class="bare" id=${idOf(row, way)} aria-label=${t.rules[way](place + 1)}
    ?disabled=${target < 0 || target >= draft.plainRows.length} @click=${press}>${icon(way)}</button>`;
}

/** @param {Row} row @param {RulesDraft} draft */
function removeRule(row, draft) {
  const place = draft.rows.indexOf(row);
  draft.remove(row);
  focusOn(`#${draft.id}-add`);
  toast(t.rules.removed, {
    undo: () => {
      draft.insert(row, place);
      focusOn(`#${idOf(row, 'up')}`);
    },
  });
}

/** @param {number} index @param {RulesDraft} draft */
function removeVariant(index, draft) {
  const { variants } = draft;
  draft.removeVariant(index);
  focusOn(`#${draft.id}-add + button`);
  toast(t.rules.removedVariant, { undo: () => (draft.variants = variants) });
}

/** @param {Row} row @param {RulesDraft} draft @param {string} [label] */
function targetInput(row, draft, label) {
  const type = (/** @type {Event} */ event) => draft.edit(row, () => ({ longUrl: textOf(event) }));
  return html`<input class="url" id=${idOf(row, 'target')} inputmode="url" autocomplete="off" spellcheck="false" maxlength="8192"
    placeholder="https://example.com/app" .value=${live(row.rule.longUrl)} aria-label=${label ?? nothing}
    aria-describedby=${label ? nothing : idOf(row, 'missing')} @input=${type}>`;
}
