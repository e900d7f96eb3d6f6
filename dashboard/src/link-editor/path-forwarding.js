// The "Path forwarding" control of the link form. It edits the fields extraPath and template.

import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { placeholderIn } from '../urls/placeholders.js';
import { t } from '../texts.js';
import { exampleOf, toTemplate } from '../urls/template.js';
import { keepUtm, pageOf } from '../urls/utm-fields.js';
import { shortLinkOf } from './code-field.js';
import { field, hint, input, select } from './field.js';

/**
 * @typedef {import('../urls/template.js').Forwarding} Forwarding
 * @typedef {import('./draft.js').Draft} Draft
 */

const EXTRA_PATHS = /** @type {const} */ (['none', 'append', 'ignore']);

const MODES = /** @type {const} */ ([...EXTRA_PATHS, 'template']);

/** The template is null if it is turned off, and empty until the user enters it. */
export const forwardingOf = (/** @type {Draft} */ { values, urls, defaultExtraPath }) => ({
  longUrl: urls[0] ?? '',
  extraPath: values.extraPath ?? defaultExtraPath,
  template: values.template,
});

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
export function templateOffer(/** @type {Draft} */ draft) {
  const url = draft.isBatch ? '' : draft.targetOf();
  const placeholder = placeholderIn(url);
  // The link keeps its UTM parameters, unless they have a placeholder themselves.
  const keepsUtm = !placeholderIn(keepUtm('', url));
  const converted = placeholder && toTemplate(keepsUtm ? pageOf(url) : url);
  if (!converted) {
    return nothing;
  }
  const accept = () => {
    draft.set('list', '');
    draft.set('longUrl', keepUtm(converted.longUrl, keepsUtm ? url : ''));
    draft.set('template', converted.template);
    focusOn(`#${draft.idOf('template')}`);
  };
  return html`<div class="notice template-offer" role="status">
    ${icon('path')}<p>${t.paths.offer(placeholder)}</p>
    <button type="button" class="quiet" @click=${accept}>${t.paths.acceptOffer}</button>
  </div>`;
}

export function pathForwarding(/** @type {Draft} */ draft) {
  const { template, extraPath } = forwardingOf(draft);
  const mode = template === null ? extraPath : 'template';
  const modes = select(
    draft,
    'extraPath',
    MODES.map((each) => [each, t.paths.modes[each]]),
    mode,
    (chosen) => {
      draft.set('template', chosen === 'template' ? '' : null);
      draft.set('extraPath', chosen === 'template' ? 'none' : chosen);
    },
  );
  const fallbacks = select(
    draft,
    'otherPaths',
    EXTRA_PATHS.map((each) => [each, t.paths.fallbacks[each]]),
    extraPath,
    (chosen) => draft.set('extraPath', chosen),
  );
  return [
    field(draft, 'extraPath', modes, hint(mode === 'none' && t.paths.offHint)),
    template === null
      ? nothing
      : html`${input(draft, 'template', { type: 'url', placeholder: 'https://jira.example.com/browse/{1}', read: String })}
        <div class="field"><label for=${draft.idOf('otherPaths')}>${t.paths.otherPaths}</label>${fallbacks}</div>`,
    example(draft),
  ];
}

function example(/** @type {Draft} */ draft) {
  const values = { ...forwardingOf(draft), ...(draft.urls.length > 0 && draft.finalUrls()) };
  const shortLink = shortLinkOf(draft, (!draft.isBatch && draft.values.shortCode) || '…');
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
