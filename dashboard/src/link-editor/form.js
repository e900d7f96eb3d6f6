// The link form, which the create dialog and the Edit tab share.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { ownerLabel, usesOwners } from '../api/ownership.js';
import { currentUser, hasFeature } from '../api/session.js';
import { textOf } from '../fields/link-fields.js';
import { tagField } from '../fields/tag-field.js';
import { picker } from '../owners/picker.js';
import { giveAwayWarning, newOwners, ownersOfNewLink } from '../owners/search.js';
import { t } from '../texts.js';
import { linesOf } from '../urls/parse.js';
import { CodeCheck } from './code-check.js';
import { ariaOf, field, hint, input, textarea } from './field.js';
import { templateOffer } from './path-forwarding.js';
import { previews } from './previews.js';
import { initialSections, sections } from './sections.js';

/** @typedef {import('./draft.js').Draft} Draft */

const MAX_ROWS = 6;

export class LinkForm {
  /** @param {Draft} draft */
  constructor(draft) {
    this.draft = draft;
    this.codeCheck = new CodeCheck(draft);
    this.openSections = initialSections(draft);
    this.tagInput = tagField(draft.idOf('tags'));
    this.ownerInput = picker(draft.idOf('owner'), draft.isNew ? ownersOfNewLink : newOwners);
  }

  /**
   * @param {unknown} codes the control for the link's short codes
   * @param {{isLocked?: boolean, rejected?: unknown}} how rejected: the list of URLs that got no link
   */
  render(codes, { isLocked = false, rejected }) {
    const { draft } = this;
    const placeholder = hasFeature('siteIcons') ? t.editor.titleFetched : '';
    const tags = this.tagInput(draft.values.tags, (now) => draft.set('tags', now), ariaOf(draft, 'tags'));
    this.codeCheck.update();
    return html`<div class="link-editor" id=${draft.idOf('edit')} tabindex="-1">
      <div class="editor-fields">
        ${destination(draft, rejected)} ${templateOffer(draft)}
        <div class="field"><label for=${draft.idOf('shortCode')}>${t.fields.shortCode.label}</label>${codes}</div>
        <div class="field-grid">
          ${draft.isBatch ? nothing : input(draft, 'title', draft.isNew ? { placeholder, more: nothing } : {})} ${field(draft, 'tags', tags)}
        </div>
        <div class="field-grid">${textarea(draft, 'note')} ${usesOwners() ? this.#owner() : nothing}</div>
        ${sections(this, isLocked)}
      </div>
      ${previews(this)}
    </div>`;
  }

  #owner() {
    const { draft } = this;
    const user = currentUser();
    const control = this.ownerInput(
      draft.typed('owner') ?? (draft.isNew && user?.owner ? user.name : ownerLabel(draft.link)),
      ({ value, name }) => draft.set('owner', value, name),
      ariaOf(draft, 'owner'),
    );
    const isChanged = !draft.isNew && 'owner' in draft.changes;
    return field(draft, 'owner', control, hint(isChanged && giveAwayWarning(draft.values.owner)));
  }
}

function destination(/** @type {Draft} */ draft, /** @type {unknown} */ rejected) {
  const { isNew, destination: text } = draft;
  const { skipped } = draft.listed;
  // Enter submits the form, as it does in the other fields. Shift+Enter starts the line of another new link.
  const press = (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter' && !(event.shiftKey && isNew)) {
      event.preventDefault();
      /** @type {HTMLTextAreaElement} */ (event.target).form?.requestSubmit();
    }
  };
  return field(
    draft,
    'longUrl',
    html`<textarea id=${draft.idOf('longUrl')} rows=${Math.min(Math.max(linesOf(text).length, 2), MAX_ROWS)} required
      ?autofocus=${isNew} ?data-one-url=${!isNew} inputmode="url" autocapitalize="off" spellcheck="false"
      placeholder="https://example.com/landing-page" .value=${live(text)} aria-describedby="${draft.idOf('longUrl')}-help"
      aria-invalid=${'longUrl' in draft.errors || !!rejected} @keydown=${press}
      @input=${(/** @type {Event} */ event) => (draft.destination = textOf(event))}></textarea>`,
    rejected || hint(skipped.length > 0 ? t.links.skipped(skipped.join(' · ')) : isNew && t.editor.destinationHint),
  );
}
