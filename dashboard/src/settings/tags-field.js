// The field that restricts an API key or a webhook to tags. Without tags, all links are included.

import { html } from '../lib/lit-html.js';
import { tagField } from '../fields/tag-field.js';
import { t } from '../texts.js';
import { redraw } from '../ui/redraw.js';

export class TagsField {
  #input = tagField('tags');

  constructor(/** @type {string[]} */ names) {
    this.names = names;
  }

  render(/** @type {import('./form.js').Form} */ form) {
    const keep = (/** @type {string[]} */ names) => {
      this.names = names;
      redraw();
    };
    return html`<div class="field">
      <label for="tags">${t.settings.newApiKey.tags}</label>
      ${this.#input(this.names, keep, { describedBy: 'tags-error', isInvalid: 'tags' in form.errors })}
      ${form.notes('tags')}
    </div>`;
  }
}
