// An input for a user's groups. It suggests existing groups, and accepts new ones.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { get } from '../api/client.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { tint } from '../ui/labels.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { t } from '../texts.js';

const isSame = (/** @type {string} */ one, /** @type {string} */ other) => one.toLowerCase() === other.toLowerCase();

async function existingSpelling(/** @type {string} */ typed) {
  const { groups } = await get('groups', { search: typed });
  const spellings = groups.map(({ name }) => name).filter((name) => isSame(name, typed));
  return spellings.includes(typed) ? typed : (spellings[0] ?? typed);
}

/** Unlike tags, group names are case-sensitive and can contain commas, as LDAP names do. */
export class GroupField {
  #typed = '';

  /** @type {string[]} */
  #chosen;

  /** @type {string[]} */
  #initial;

  #suggestions = new Remote(async () => (await get('groups', { search: this.#typed.trim() })).groups);

  constructor(/** @type {string[]} */ groups) {
    this.#chosen = groups;
    this.#initial = groups;
    void this.#suggestions.load();
  }

  /** The chosen groups, including one that is typed but not yet added. */
  get value() {
    return [...new Set([...this.#chosen, this.#typed.trim()])].filter((name) => name);
  }

  /** Returns the chosen groups. A new name that differs from an existing group only in case becomes that group. */
  async resolve() {
    const names = await Promise.all(
      this.value.map((name) => (this.#initial.includes(name) ? name : existingSpelling(name))),
    );
    return names.filter(
      (name, index) =>
        names.findIndex((other) => other === name || (!this.#initial.includes(name) && isSame(other, name))) === index,
    );
  }

  #setTyped(/** @type {string} */ text) {
    this.#typed = text;
    void this.#suggestions.load();
    redraw();
  }

  #add() {
    this.#chosen = this.value;
    this.#setTyped('');
  }

  #remove(/** @type {string} */ group) {
    this.#chosen = this.#chosen.filter((name) => name !== group);
    redraw();
    focusOn('#groups');
  }

  #press(/** @type {KeyboardEvent} */ event) {
    if (event.key === 'Enter' && this.#typed.trim()) {
      event.preventDefault();
      this.#add();
    }
  }

  render(/** @type {import('./form.js').Form} */ form) {
    const texts = t.settings.users;
    const chip = (
      /** @type {string} */ name,
    ) => html`<li class="tag" .style=${tint(name)}><bdi>${name}</bdi><button type="button"
      class="bare" aria-label=${texts.removeGroup(name)} @click=${() => this.#remove(name)}>${icon('close')}</button></li>`;
    const offered = (this.#suggestions.value ?? []).filter(({ name }) => !this.#chosen.includes(name));
    return html`<div class="field">
      <label for="groups">${texts.groups}</label>
      <div class="tag-field">
        <ul class="chosen-tags" ?hidden=${this.#chosen.length === 0}>${this.#chosen.map(chip)}</ul>
        <input id="groups" name="groups" list="group-suggestions" placeholder=${texts.addGroup} autocomplete="off" spellcheck="false"
          autocapitalize="none" aria-invalid=${'groups' in form.errors ? 'true' : nothing} aria-describedby="groups-error groups-hint"
          .value=${live(this.#typed)} @keydown=${(/** @type {KeyboardEvent} */ event) => this.#press(event)}
          @input=${(/** @type {Event} */ event) => this.#setTyped(/** @type {HTMLInputElement} */ (event.target).value)}>
        <datalist id="group-suggestions">${offered.map(({ name }) => html`<option value=${name}></option>`)}</datalist>
      </div>
      ${form.notes('groups', texts.groupsHint)}
    </div>`;
  }
}
