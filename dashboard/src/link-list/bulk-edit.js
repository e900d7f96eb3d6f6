// The dialogs that give the selected links a new destination or expiration, for example to end a campaign.

import { fromLocal, toLocal } from '../ui/format.js';
import { html, nothing } from '../lib/lit-html.js';
import { fieldTexts } from '../fields/link-fields.js';
import { isTarget } from '../fields/conditions.js';
import { placeholderError } from '../fields/path-forwarding.js';
import { checkbox, Form, InvalidField, textOf } from '../settings/form.js';
import { markStale } from '../api/stale.js';
import { t } from '../texts.js';
import { unwrap } from '../urls/parse.js';
import { readUtm, UTM_NAMES, writeUtm } from '../urls/utm.js';
import { edit } from './actions.js';
import { changeLinks } from './changes.js';
import { get, path } from '../api/client.js';
import { toast } from '../ui/toasts.js';
import { rewriteUrls, urlAfterEdit } from '../urls/campaign.js';

/** @typedef {Api.Link} Link */

const texts = t.link.bulk;

const FETCHED_AT_ONCE = 5;

/** The maximum number of codes listed for each error. */
const NAMED = 20;

/** Returns a URL with those UTM parameters of the previous destination that it lacks. */
const withUtmOf = (/** @type {string} */ previous, /** @type {string} */ url) =>
  UTM_NAMES.filter((name) => !readUtm(url, name)).reduce(
    (result, name) => writeUtm(result, name, readUtm(previous, name)),
    url,
  );

/** Whether some visitors of a link do not go to its destination. */
const hasOtherTargets = (/** @type {Link} */ { rules, template }) => rules.length > 0 || !!template;

/**
 * Changes links according to their current rules and templates. The list's copies may be outdated, and sending them
 * would overwrite what someone else has changed.
 *
 * @param {Link[]} links
 * @param {(current: Link, listed: Link) => Partial<Link>} change
 * @returns {Promise<Map<Link, Partial<Link>>>} the changed links, as they were before, with their changes
 */
async function changeCurrent(links, change) {
  /** @type {Map<Link, Partial<Link>>} */
  const changes = new Map();
  /** @type {{link: Link, reason: string}[]} */
  const unread = [];
  const prepare = async (/** @type {Link} */ link) => {
    try {
      const current = hasOtherTargets(link)
        ? await get(path('links/{shortCode}', link.shortCode), { domain: link.domain })
        : link;
      changes.set(current, change(current, link));
    } catch (error) {
      unread.push({ link, reason: error instanceof Error ? error.message : t.common.failed });
    }
  };
  for (let at = 0; at < links.length; at += FETCHED_AT_ONCE) {
    await Promise.all(links.slice(at, at + FETCHED_AT_ONCE).map(prepare));
  }
  const { failed } = await changeLinks(
    [...changes.keys()],
    (link) => changes.get(link) ?? {},
    () => {},
  );
  failed.forEach(({ link }) => changes.delete(link));
  for (const [reason, each] of Map.groupBy([...unread, ...failed], (failure) => failure.reason)) {
    const codes = each
      .slice(0, NAMED)
      .map(({ link }) => link.shortCode)
      .join(' · ');
    toast(`${reason} ${codes} ${each.length > NAMED ? t.links.andMore(each.length - NAMED) : ''}`, { isError: true });
  }
  return changes;
}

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

export async function changeDestination(/** @type {Link[]} */ links) {
  const hasUtm = links.some(({ longUrl }) => UTM_NAMES.some((name) => readUtm(longUrl, name)));
  const diverted = links.filter(hasOtherTargets).length;
  const change = await Form.open({
    title: texts.destinationTitle(links.length),
    action: t.common.save,
    fields: (
      form,
    ) => html`${form.input('longUrl', fieldTexts('longUrl').label ?? '', { keyboard: 'url', isRequired: true })}
      ${hasUtm ? checkbox('keepsUtm', texts.keepUtm, { hint: texts.keepUtmHint, isChecked: true }) : nothing}
      ${diverted > 0 ? checkbox('removesRules', texts.removeRules(diverted), { hint: texts.removeRulesHint }) : nothing}`,
    async send(data) {
      const url = unwrap(textOf(data, 'longUrl'));
      const error = isTarget(url) ? placeholderError(url) : t.rules.missing.target;
      if (error) {
        throw new InvalidField('longUrl', error);
      }
      return (/** @type {Link} */ link) => {
        const longUrl = data.has('keepsUtm') ? withUtmOf(link.longUrl, url) : url;
        return data.has('removesRules') && hasOtherTargets(link)
          ? { longUrl, rules: [], template: null }
          : { longUrl, ...rewriteUrls(link, (other) => urlAfterEdit(other, link, { ...link, longUrl })) };
      };
    },
  });
  if (!change) {
    return;
  }
  if (diverted === 0) {
    await edit(links, change, texts.destinationChanged);
  } else {
    const done = await changeCurrent(links, change);
    const undo = () =>
      changeCurrent([...done.keys()], (current, before) => reverse(current, before, done.get(before) ?? {}));
    if (done.size > 0) {
      toast(texts.destinationChanged(done.size), { undo });
    }
  }
  // The server normalizes the URL, and resets the marks of broken links.
  markStale();
}

export async function setExpiry(/** @type {Link[]} */ links) {
  const now = toLocal(new Date().toISOString()).slice(0, 'YYYY-MM-DDTHH:MM'.length);
  const change = await Form.open({
    title: texts.expiryTitle(links.length),
    action: t.common.save,
    fields: (form) =>
      form.input('validUntil', fieldTexts('validUntil').label ?? '', {
        type: 'datetime-local',
        value: now,
        hint: texts.expiryHint,
      }),
    send: async (data) => ({ validUntil: fromLocal(textOf(data, 'validUntil')) || null }),
  });
  if (change) {
    await edit(links, () => change, texts.expiryChanged);
  }
}
