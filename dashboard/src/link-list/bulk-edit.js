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
import { campaignChanges } from '../urls/campaign.js';

/** @typedef {Api.Link} Link */

const texts = t.link.bulk;

/** Returns a URL with those UTM parameters of the previous destination that it lacks. */
const withUtmOf = (/** @type {string} */ previous, /** @type {string} */ url) =>
  UTM_NAMES.filter((name) => !readUtm(url, name)).reduce(
    (result, name) => writeUtm(result, name, readUtm(previous, name)),
    url,
  );

/** Whether some visitors of a link do not go to its destination. */
const hasOtherTargets = (/** @type {Link} */ { rules, template }) => rules.length > 0 || !!template;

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
          : { longUrl, ...campaignChanges({ ...link, longUrl }, [link.longUrl]) };
      };
    },
  });
  if (change) {
    await edit(links, change, texts.destinationChanged);
    // The server normalizes the URL, and resets the marks of broken links.
    markStale();
  }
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
