// The edits that the row menu and the selection bar offer. They load on demand.

import { html, nothing } from '../lib/lit-html.js';
import { isTarget } from '../fields/conditions.js';
import { placeholderError } from '../link-editor/path-forwarding.js';
import { checkbox, Form, InvalidField, textOf } from '../settings/form.js';
import { t } from '../texts.js';
import { unwrap } from '../urls/parse.js';
import { hasUtm, keepUtm } from '../urls/utm-fields.js';
import { edit } from './edit-current.js';
import { zone } from '../api/zone.js';
import { Draft } from '../link-editor/draft.js';
import { dateAndTime, hint, input } from '../link-editor/field.js';

export { showChangeOwner } from '../owners/dialogs.js';
export { showMove } from './move.js';

/** @typedef {Api.Link} Link */

const texts = t.link.bulk;

export const setEnabled = (/** @type {Link[]} */ links, /** @type {boolean} */ enabled) =>
  edit(links, () => ({ enabled }), enabled ? t.links.enabled : t.links.disabled);

export const setArchived = (/** @type {Link[]} */ links, /** @type {boolean} */ archived) =>
  edit(links, () => ({ archived }), archived ? t.links.archivedCount : t.links.unarchivedCount);

/** Whether some visitors of a link do not go to its destination. */
const hasOtherTargets = (/** @type {Link} */ { rules, template }) => rules.length > 0 || !!template;

/** Returns the changes that undo a new destination, and keep later edits of the rules and the template. */
function reverse(/** @type {Link} */ current, /** @type {Link} */ before, /** @type {Partial<Link>} */ change) {
  const { rules, template } = change;
  const restore = (/** @type {Link['rules'][number]} */ rule) => {
    const same = rules?.findIndex(
      (each) => each.longUrl === rule.longUrl && JSON.stringify(each.conditions) === JSON.stringify(rule.conditions),
    );
    return before.rules[same ?? -1] ?? rule;
  };
  return {
    longUrl: before.longUrl,
    ...(rules && { rules: rules.length > 0 ? current.rules.map(restore) : [...before.rules, ...current.rules] }),
    ...(template === current.template && { template: before.template }),
  };
}

const foldTag = (/** @type {string} */ tag) => tag.normalize().toLowerCase();

/** Returns the tags that are not among the others, ignoring case. */
const without = (/** @type {string[]} */ tags, /** @type {string[]} */ others) =>
  tags.filter((tag) => !others.some((other) => foldTag(other) === foldTag(tag)));

/** Adds or removes tags, and returns whether any link was saved. Undo reverts only what has changed on each link. */
export function editTags(/** @type {Link[]} */ links, /** @type {string[]} */ names, /** @type {boolean} */ isRemoval) {
  const change = (/** @type {Link} */ { tags }) => ({
    tags: isRemoval ? without(tags, names) : [...tags, ...without(names, tags)],
  });
  const revert = (/** @type {Link} */ current, /** @type {Link} */ before) => {
    const after = change(before).tags;
    const [added, removed] = [without(after, before.tags), without(before.tags, after)];
    return { tags: [...without(current.tags, added), ...without(removed, current.tags)] };
  };
  return edit(links, change, isRemoval ? t.links.untagged : t.links.tagged, revert);
}

export async function changeDestination(/** @type {Link[]} */ links) {
  const diverted = links.filter(hasOtherTargets).length;
  const change = await Form.open({
    title: texts.destinationTitle(links.length),
    action: t.common.save,
    fields: (form) => html`${form.input('longUrl', t.fields.longUrl.label, { keyboard: 'url', isRequired: true })}
      ${links.some(({ longUrl }) => hasUtm(longUrl)) ? checkbox('keepsUtm', texts.keepUtm, { hint: texts.keepUtmHint, isChecked: true }) : nothing}
      ${diverted > 0 ? checkbox('removesRules', texts.removeRules(diverted), { hint: texts.removeRulesHint }) : nothing}`,
    async send(data) {
      const url = unwrap(textOf(data, 'longUrl'));
      const error = isTarget(url) ? placeholderError(url) : t.rules.missing.target;
      if (error) {
        throw new InvalidField('longUrl', error);
      }
      return (/** @type {Link} */ link) => {
        const draft = new Draft(link);
        const { longUrl } = draft.saved;
        const typed = data.has('keepsUtm') ? keepUtm(url, longUrl) : url;
        const isSame = [typed, `https://${typed}`].some((to) => URL.canParse(to) && new URL(to).href === longUrl);
        draft.set('longUrl', isSame ? longUrl : typed);
        return data.has('removesRules') && hasOtherTargets(link)
          ? { longUrl: draft.values.longUrl, rules: [], template: null }
          : { longUrl: link.longUrl, ...draft.urlChanges };
      };
    },
  });
  if (change) {
    await edit(links, change, texts.destinationChanged, (now, before) => reverse(now, before, change(before)));
  }
}

export async function setExpiry(/** @type {Link[]} */ links) {
  const first = /** @type {Link} */ (links[0]);
  // Each link keeps its own destination after expiry, unless the user changes that field.
  const shared = links.every(({ expiredUrl }) => expiredUrl === first.expiredUrl) ? first.expiredUrl : null;
  const draft = new Draft({
    ...first,
    expiredUrl: shared,
    validUntil: `${new Date().toISOString().slice(0, 16)}:00.000Z`,
  });
  const change = await Form.open({
    title: texts.expiryTitle(links.length),
    action: t.common.save,
    fields(form) {
      draft.errors = form.errors;
      return html`<div>${dateAndTime(draft, 'validUntil')} ${hint(t.link.zone(zone))} ${hint(texts.expiryHint)}</div>
        ${input(draft, 'expiredUrl', { type: 'url', read: (text) => unwrap(text.trim()) || null })}`;
    },
    async send() {
      const { validUntil, expiredUrl } = draft.values;
      if (expiredUrl && !isTarget(expiredUrl)) {
        throw new InvalidField('expiredUrl', t.rules.missing.target);
      }
      return { validUntil, ...(expiredUrl !== shared && { expiredUrl }) };
    },
  });
  if (change) {
    await edit(links, () => change, texts.expiryChanged);
  }
}
