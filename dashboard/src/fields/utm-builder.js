// The UTM builder: a field for each parameter, and the templates that all users of the server share.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { callJson, get, path } from '../api/client.js';
import { openDialog } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { limitOf, may } from '../api/permissions.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { t } from '../texts.js';
import { UTM_NAMES } from '../urls/utm.js';
import { utmOf } from '../urls/utm-fields.js';
import { textOf } from './link-fields.js';
import { unlessLimited } from '../ui/limits.js';

/**
 * @typedef {import('../urls/utm-fields.js').UtmValues} UtmValues
 * @typedef {Api.UtmTemplate} UtmTemplate
 * @typedef {'template' | 'key'} Cause a change by a key is repeated without a cause when the field is finished
 */

export const utmTemplates = new Remote(() => get('utm-templates'));

/** The number of links whose UTM values are suggested. */
const RECENT_LINKS = 200;

/** @type {Remote<UtmValues[]>} */
const recentValues = new Remote(async () =>
  (await get('links', { limit: RECENT_LINKS })).links.map((/** @type {Api.Link} */ link) => utmOf(link.longUrl)),
);

/** Loads the suggestions when the focus enters the builder. */
function suggest(/** @type {FocusEvent} */ { currentTarget, relatedTarget }) {
  if (may('read') && !(/** @type {Node} */ (currentTarget).contains(/** @type {Node | null} */ (relatedTarget)))) {
    void recentValues.load();
  }
}

/** Asks for a name, and saves the parameters as a template. */
function saveTemplate(/** @type {UtmValues} */ values) {
  let name = '';
  let error = '';
  const isTaken = () =>
    utmTemplates.value?.templates.some((each) => each.name.toLowerCase() === name.trim().toLowerCase());
  const type = (/** @type {Event} */ event) => {
    name = textOf(event);
    redraw();
  };
  return openDialog(t.utm.saveTemplate, (close) => {
    async function submit(/** @type {SubmitEvent} */ event) {
      event.preventDefault();
      try {
        await callJson('PUT', path('utm-templates/{name}', name.trim()), { body: values });
        utmTemplates.refresh();
        close(null);
      } catch (problem) {
        error = problem instanceof Error ? problem.message : t.common.failed;
        redraw();
      }
    }
    return html`<form @submit=${submit}>
      <div class="field">
        <label for="template-name">${t.utm.templateName}</label>
        <input id="template-name" required pattern=".*\\S.*" autocomplete="off" aria-describedby="template-hint" @input=${type}>
        <p class="error" role="alert">${error || nothing}</p>
        <p id="template-hint" class="hint">${isTaken() ? t.utm.replaces : t.utm.shared}</p>
      </div>
      <div class="actions">
        <button type="button" class="quiet" @click=${() => close(null)}>${t.common.cancel}</button>
        <button type="submit">${t.common.save}</button>
      </div>
    </form>`;
  });
}

/**
 * Renders the builder. Call utmTemplates.refresh() when the surrounding form opens.
 *
 * @param {string} id the prefix of the inputs' IDs
 * @param {UtmValues} values
 * @param {(changes: Partial<UtmValues>, cause?: Cause) => void} change receives only the changed parameters,
 *   because `values` is outdated if another field changed since the last render
 */
export function utmBuilder(id, values, change) {
  const templates = utmTemplates.value?.templates ?? [];
  const exact = templates.find((each) => UTM_NAMES.every((name) => each[name] === values[name]));
  // A template stays selected while the user fills in the parameters that it leaves empty.
  const size = (/** @type {UtmTemplate} */ template) => UTM_NAMES.filter((name) => template[name] !== null).length;
  const [current] = templates
    .filter((each) => UTM_NAMES.every((name) => each[name] === null || each[name] === values[name]))
    .toSorted((one, other) => size(other) - size(one));
  const used = [...(recentValues.value ?? []), ...templates];
  const apply = (/** @type {Event} */ event) => {
    const chosen = templates.find((each) => each.name === textOf(event));
    // The values of the previous template go away with it. All others stay, unless the new template sets them.
    const names = UTM_NAMES.filter((name) => chosen?.[name] || current?.[name]);
    change(Object.fromEntries(names.map((name) => [name, chosen?.[name] ?? null])), 'template');
  };
  const hasValues = UTM_NAMES.some((name) => values[name]);
  const clear = () => {
    change(utmOf(''));
    focusOn(`#${id}-source`);
  };
  return html`<div class="field-grid utm-builder" @focusin=${suggest}>
    ${
      templates.length === 0
        ? nothing
        : html`<div class="field">
          <label for="${id}-template">${t.utm.template}</label>
          <select id="${id}-template" @change=${apply}>
            <option value="" .selected=${live(!current)}>${t.utm.noTemplate}</option>
            ${templates.map(({ name }) => html`<option value=${name} .selected=${live(name === current?.name)}>${name}</option>`)}
          </select>
        </div>`
    }
    ${UTM_NAMES.map(
      (name) => html`<div class="field">
        <label for="${id}-${name}">${t.utm[name]}</label>
        <input id="${id}-${name}" list="${id}-${name}-values" autocomplete="off" autocapitalize="off" placeholder=${t.utm.examples[name]}
          .value=${live(values[name] ?? '')} @input=${(/** @type {Event} */ event) => change({ [name]: textOf(event) || null }, 'key')}
          @change=${(/** @type {Event} */ event) => change({ [name]: textOf(event).trim() || null })}>
        <datalist id="${id}-${name}-values">${[...new Set(used.flatMap((each) => each[name] ?? []))].map((value) => html`<option value=${value}></option>`)}</datalist>
      </div>`,
    )}
    <div class="utm-actions" ?hidden=${!hasValues}>${
      hasValues && !exact
        ? unlessLimited(
            limitOf('changeTemplates'),
            t.utm.saveTemplate,
            html`<button type="button" class="quiet" @click=${() => saveTemplate(values)}>${icon('add')}${t.utm.saveTemplate}</button>`,
          )
        : nothing
    }
    ${hasValues ? html`<button type="button" class="quiet" @click=${clear}>${icon('close')}${t.utm.clear}</button>` : nothing}</div>
  </div>`;
}
