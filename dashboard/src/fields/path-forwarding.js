// The "Path forwarding" control of the create dialog and the link form. It edits the fields extraPath and template.

import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { fieldTexts } from './link-fields.js';
import { placeholderIn } from '../urls/placeholders.js';
import { textOf } from '../link-page/field.js';
import { t } from '../texts.js';
import { exampleOf, toTemplate } from '../urls/template.js';

/**
 * @typedef {import('../urls/template.js').Forwarding} Forwarding
 *
 * @typedef {object} Form
 * @property {string} id the prefix of the element IDs
 * @property {string} shortLink the short link for the example, without a scheme
 * @property {Forwarding} values the template is null if it is turned off, and empty until the user enters it
 * @property {Record<string, string>} errors by field name
 * @property {(name: keyof Forwarding, value: string | null) => void} set
 */

const EXTRA_PATHS = /** @type {const} */ (['none', 'append', 'ignore']);

const MODES = /** @type {const} */ ([...EXTRA_PATHS, 'template']);

const extraPathOf = (/** @type {Event} */ event) => EXTRA_PATHS.find((each) => each === textOf(event)) ?? 'none';

/** Describes the settings of a link in the words of the control. */
export function forwardingText(/** @type {Forwarding} */ { extraPath, template }) {
  const { modes, otherPaths, fallbacks } = t.paths;
  if (!template) {
    return modes[extraPath];
  }
  return extraPath === 'none' ? modes.template : `${modes.template} (${otherPaths}: ${fallbacks[extraPath]})`;
}

/** Returns why a destination cannot be saved as it is, or undefined if it has no placeholder. */
export function placeholderError(/** @type {string} */ longUrl) {
  const placeholder = placeholderIn(longUrl);
  return placeholder && t.paths.placeholderError(placeholder, encodeURIComponent(placeholder));
}

/** Offers to turn a destination with placeholders into a template. */
export function templateOffer(/** @type {Form} */ { id, values, set }) {
  const placeholder = placeholderIn(values.longUrl);
  const converted = placeholder && toTemplate(values.longUrl);
  if (!converted) {
    return nothing;
  }
  const accept = () => {
    set('longUrl', converted.longUrl);
    set('template', converted.template);
    focusOn(`#${id}-template`);
  };
  return html`<div class="notice template-offer" role="status">
    ${icon('path')}<p>${t.paths.offer(placeholder)}</p>
    <button type="button" class="quiet" @click=${accept}>${t.paths.acceptOffer}</button>
  </div>`;
}

export function pathForwarding(/** @type {Form} */ form) {
  const { id, values, errors, set } = form;
  const mode = values.template === null ? values.extraPath : 'template';
  const choose = (/** @type {Event} */ event) => {
    set('template', textOf(event) === 'template' ? '' : null);
    set('extraPath', extraPathOf(event));
  };
  return html`<div class="path-forwarding">
    <div class="field">
      <label for="${id}-extraPath">${fieldTexts('extraPath').label}</label>
      <select id="${id}-extraPath" aria-describedby="${id}-extraPath-help" aria-invalid=${'extraPath' in errors} @change=${choose}>
        ${MODES.map((each) => html`<option value=${each} .selected=${live(each === mode)}>${t.paths.modes[each]}</option>`)}
      </select>
      ${help(form, 'extraPath', mode === 'none' ? t.paths.offHint : '')}
    </div>
    ${templateFields(form)}
    ${example(form)}
  </div>`;
}

/** @param {Form} form @param {'extraPath' | 'template'} name @param {string | undefined} hint */
const help = ({ id, errors }, name, hint) => html`<div id="${id}-${name}-help" aria-live="polite">
  ${errors[name] ? html`<p class="error">${errors[name]}</p>` : nothing}<p class="hint">${hint || nothing}</p>
</div>`;

/** The fields are hidden instead of removed, so that the form can always find a changed field by its ID. */
function templateFields(/** @type {Form} */ form) {
  const { id, values, errors, set } = form;
  const isOff = values.template === null;
  return html`<div class="field" ?hidden=${isOff}>
      <label for="${id}-template">${fieldTexts('template').label}</label>
      <input id="${id}-template" inputmode="url" autocomplete="off" autocapitalize="off" spellcheck="false"
        placeholder="https://jira.example.com/browse/{1}" .value=${live(values.template ?? '')}
        aria-describedby="${id}-template-help" aria-invalid=${'template' in errors}
        @input=${(/** @type {Event} */ event) => set('template', textOf(event))}>
      ${help(form, 'template', fieldTexts('template').hint)}
    </div>
    <div class="field" ?hidden=${isOff}>
      <label for="${id}-otherPaths">${t.paths.otherPaths}</label>
      <select id="${id}-otherPaths" @change=${(/** @type {Event} */ event) => set('extraPath', extraPathOf(event))}>
        ${EXTRA_PATHS.map((each) => html`<option value=${each} .selected=${live(each === values.extraPath)}>${t.paths.fallbacks[each]}</option>`)}
      </select>
    </div>`;
}

function example(/** @type {Form} */ { shortLink, values }) {
  const sample = exampleOf(values, t.paths.segment);
  if (!sample) {
    return nothing;
  }
  const row = (/** @type {unknown} */ from, /** @type {string} */ to) => html`<li>
    <bdi>${from}</bdi>
    <span>${icon('destination')}<span class="hidden">${t.link.redirectsTo} </span><bdi>${to}</bdi></span>
  </li>`;
  return html`<ul class="path-example" aria-label=${t.paths.example}>
    ${row(html`${shortLink}/<strong>${sample.path}</strong>`, sample.target)}
    ${values.longUrl ? row(shortLink, values.longUrl) : nothing}
  </ul>`;
}
