// The dialogs that give links to another owner: the selected links, or all links of a user or a group.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, get } from '../api/client.js';
import { edit } from '../link-list/edit-current.js';
import { redraw } from '../ui/redraw.js';
import { currentUser } from '../api/session.js';
import { DRY_RUN, effectList, hasNewEffect } from '../settings/effects.js';
import { Declined, Form, InvalidField } from '../settings/form.js';
import { markStale } from '../api/stale.js';
import { t } from '../texts.js';
import { toast, toastError } from '../ui/toasts.js';
import { picker } from './picker.js';
import { activeOwners, giveAwayWarning, newOwners, previousOwners } from './search.js';

/** @typedef {import('./picker.js').Option} Option */

/** A required picker in a {@link Form}. */
class OwnerField {
  #name;
  #label;
  #input;

  onSelect = () => {};

  /**
   * @param {string} name the field name in the API
   * @param {string} label
   * @param {import('./picker.js').Search} search
   * @param {Option | null} [selected]
   */
  constructor(name, label, search, selected = null) {
    this.#name = name;
    this.#label = label;
    this.#input = picker(name, search);
    this.selected = selected;
  }

  required() {
    if (!this.selected) {
      throw new InvalidField(this.#name, t.owners.required);
    }
    return this.selected;
  }

  render(/** @type {Form} */ form, hint = '') {
    const name = this.#name;
    const select = (/** @type {Option} */ option) => {
      this.selected = option;
      delete form.errors[name];
      this.onSelect();
    };
    return html`<div class="field">
      <label for=${name}>${this.#label}</label>
      ${this.#input(this.selected?.name ?? '', select, { describedBy: `${name}-error ${name}-hint`, isInvalid: name in form.errors })}
      ${form.notes(name, hint)}
    </div>`;
  }
}

export async function showChangeOwner(/** @type {Api.Link[]} */ links) {
  const field = new OwnerField('owner', t.owners.newOwner, newOwners);
  const owner = await Form.open({
    title: t.owners.changeTitle(links.length),
    action: t.links.changeOwner,
    fields: (form) => field.render(form, field.selected ? giveAwayWarning(field.selected.value) : ''),
    send: async () => field.required(),
  });
  if (owner) {
    await edit(links, () => ({ owner: owner.value }), t.listTools.ownerChanged);
  }
}

/** Moves all links and shares of one owner to another. The server does that in steps, so it can be stopped and continued. */
class Handover {
  changed = 0;
  shares = 0;
  isStopped = false;

  /** @type {number | null} the expected number of links, or null while no request is running */
  total = null;

  /** @type {Api.Effect[]} */
  effects = [];

  /** Whether the last attempt found shares that would stop, and that the user had not seen. */
  hasNewEffects = false;

  #previews = 0;

  /** Loads the effects. If several calls overlap, the most recent one is shown. @param {Option} from @param {Option} to */
  async preview(from, to) {
    const call = ++this.#previews;
    const body = { from: from.value, to: to.value };
    const { effects = [] } = await callJson('POST', 'owners/handover', { body, query: DRY_RUN });
    if (call === this.#previews) {
      this.effects = effects;
      redraw();
    }
    return effects;
  }

  /** @param {Option} from @param {Option} to */
  async run(from, to) {
    if (from.value === to.value) {
      throw new InvalidField('to', t.owners.sameOwner);
    }
    const seen = this.effects;
    const stops = (await this.preview(from, to)).filter(({ type }) => type === 'share-stops');
    this.hasNewEffects = hasNewEffect(stops, seen);
    if (this.hasNewEffects) {
      throw new Declined();
    }
    try {
      const { total = 0 } = await get('links', { owner: from.value, total: true, limit: 1 });
      this.total = this.changed + total;
      for (let isDone = false; !isDone && !this.isStopped;) {
        redraw();
        const step = await callJson('POST', 'owners/handover', { body: { from: from.value, to: to.value } });
        this.changed += step.changed;
        this.shares += step.shares ?? 0;
        isDone = step.done;
      }
    } finally {
      this.total = null;
    }
  }

  progress() {
    // The total leaves out the links in the trash, and may be a lower bound.
    return html`<div class="handover-progress">
      ${this.total === null ? nothing : html`<progress aria-label=${t.links.handOver} max=${Math.max(this.total, this.changed, 1)} value=${this.changed}></progress>`}
      <p class="hint" role="status">${this.changed > 0 ? t.owners.handedOver(this.changed) : nothing}</p>
    </div>`;
  }
}

/**
 * Shows the handover dialog. Closing it stops a running handover after the current step.
 *
 * @param {Option | null} owner the current owner, or null to let the user choose one
 * @param {string} [intro]
 */
export async function showHandover(owner, intro = t.owners.handoverIntro) {
  const from = new OwnerField('from', t.owners.currentOwner, owner ? activeOwners : previousOwners(), owner);
  const to = new OwnerField('to', t.owners.newOwner, activeOwners);
  const handover = new Handover();
  from.onSelect = to.onSelect = () => {
    handover.effects = [];
    if (from.selected && to.selected) {
      handover.preview(from.selected, to.selected).catch(() => {}); // Submitting the form reports the error.
    }
  };
  let running = Promise.resolve();
  const isComplete = await Form.open({
    title: owner ? t.owners.handoverTitle(owner.name) : t.links.handOver,
    action: t.links.handOver,
    fields: (form) => html`<p>${intro}</p>
      <fieldset class="handover" ?disabled=${handover.total !== null}>${owner ? nothing : from.render(form)}${to.render(form)}</fieldset>
      ${effectList(handover.effects, handover.hasNewEffects)}${handover.progress()}`,
    send: () => (running = handover.run(from.required(), to.required())).then(() => true),
  });
  const wasRunning = handover.total !== null;
  handover.isStopped = true;
  if (wasRunning) {
    await running.catch(toastError);
  }
  if (isComplete) {
    const { changed, shares } = handover;
    const counts = [changed > 0 && t.owners.handedOver(changed), shares > 0 && t.owners.sharesHandedOver(shares)];
    toast(counts.filter(Boolean).join(' ') || t.owners.noLinks);
  } else if (handover.changed > 0) {
    toast(t.owners.stopped(handover.changed));
  }
  markStale();
}

export const handOverUser = (/** @type {Api.User} */ { id, name }) => showHandover({ value: id, name });

/** Offers to hand over the links and shares of a user who was just disabled or deleted, if they own any. */
export async function offerHandover(/** @type {Api.User} */ { id, name }) {
  if (id === currentUser()?.owner) {
    return; // The session has ended with the user's access.
  }
  try {
    const { links, next } = await get('links', { owner: id, limit: 1 });
    if (links.length > 0 || next !== null) {
      await showHandover({ value: id, name }, t.owners.stillOwns(name));
    } else if ((await get('shares')).shares.some(({ createdBy, active }) => createdBy === id && active)) {
      await showHandover({ value: id, name }, t.owners.stillShares(name));
    }
  } catch (error) {
    toastError(error);
  }
}
