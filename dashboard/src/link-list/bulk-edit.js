// The edits that the row menu and the selection bar offer. They load on demand.

import { toLocal } from '../ui/format.js';
import { html, nothing } from '../lib/lit-html.js';
import { isTarget } from '../fields/conditions.js';
import { placeholderError } from '../fields/path-forwarding.js';
import { checkbox, Form, InvalidField, textOf } from '../settings/form.js';
import { t } from '../texts.js';
import { unwrap } from '../urls/parse.js';
import { readUtm, UTM_NAMES, writeUtm } from '../urls/utm.js';
import { edit } from './edit-current.js';
import { rewriteUrls, urlAfterEdit } from '../urls/campaign.js';

export { showChangeOwner } from '../owners/dialogs.js';
export { showMove } from './move.js';

/** @typedef {Api.Link} Link */

const texts = t.link.bulk;

export const setEnabled = (/** @type {Link[]} */ links, /** @type {boolean} */ enabled) =>
  edit(links, () => ({ enabled }), enabled ? t.links.enabled : t.links.disabled);

export const setArchived = (/** @type {Link[]} */ links, /** @type {boolean} */ archived) =>
  edit(links, () => ({ archived }), archived ? t.links.archivedCount : t.links.unarchivedCount);

/** Returns a URL with those UTM parameters of the previous destination that it lacks. */
const withUtmOf = (/** @type {string} */ previous, /** @type {string} */ url) =>
  UTM_NAMES.filter((name) => !readUtm(url, name)).reduce(
    (result, name) => writeUtm(result, name, readUtm(previous, name)),
    url,
  );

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
  const hasUtm = links.some(({ longUrl }) => UTM_NAMES.some((name) => readUtm(longUrl, name)));
  const diverted = links.filter(hasOtherTargets).length;
  const change = await Form.open({
    title: texts.destinationTitle(links.length),
    action: t.common.save,
    fields: (form) => html`${form.input('longUrl', t.fields.longUrl.label, { keyboard: 'url', isRequired: true })}
      ${hasUtm ? checkbox('keepsUtm', texts.keepUtm, { hint: texts.keepUtmHint, isChecked: true }) : nothing}
      ${diverted > 0 ? checkbox('removesRules', texts.removeRules(diverted), { hint: texts.removeRulesHint }) : nothing}`,
    async send(data) {
      const url = unwrap(textOf(data, 'longUrl'));
      const error = isTarget(url) ? placeholderError(url) : t.rules.missing.target;
      if (error) {
        throw new InvalidField('longUrl', error);
      }
      return (/** @type {Link} */ link) => {
        const typed = data.has('keepsUtm') ? withUtmOf(link.longUrl, url) : url;
        const isSame = [typed, `https://${typed}`].some((to) => URL.canParse(to) && new URL(to).href === link.longUrl);
        const longUrl = isSame ? link.longUrl : typed;
        return data.has('removesRules') && hasOtherTargets(link)
          ? { longUrl, rules: [], template: null }
          : { longUrl, ...rewriteUrls(link, (other) => urlAfterEdit(other, link, { ...link, longUrl })) };
      };
    },
  });
  if (change) {
    await edit(links, change, texts.destinationChanged, (now, before) => reverse(now, before, change(before)));
  }
}

export async function setExpiry(/** @type {Link[]} */ links) {
  const now = toLocal(new Date().toISOString()).slice(0, 'YYYY-MM-DDTHH:MM'.length);
  const change = await Form.open({
    title: texts.expiryTitle(links.length),
    action: t.common.save,
    fields: (form) =>
      form.input('validUntil', t.fields.validUntil.label, {
        type: 'datetime-local',
        value: now,
        hint: texts.expiryHint,
      }),
    send: async (data) => ({
      validUntil: data.get('validUntil') ? new Date(textOf(data, 'validUntil')).toISOString() : null,
    }),
  });
  if (change) {
    await edit(links, () => change, texts.expiryChanged);
  }
}
