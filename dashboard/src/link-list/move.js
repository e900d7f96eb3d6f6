// The dialog that moves the selected links to another domain.

import { DEFAULT_DOMAIN, isPrivateDomain, isPrivateLink } from '../api/domains.js';
import { html } from '../lib/lit-html.js';
import { checkbox, Form } from '../settings/form.js';
import { t } from '../texts.js';
import { sendChanges } from '../api/client.js';
import { confirmTakeovers, isTakeover } from '../api/takeovers.js';
import { toast } from '../ui/toasts.js';
import { run } from './actions.js';
import { BATCH_SIZE, changeLinks, inBatches } from './changes.js';
import { domainSelect, ownDomains } from '../fields/choices.js';

/** @typedef {Api.Link} Link */

/**
 * Asks which URLs of other links the same change to each link would take over. Failures are left to the real request.
 */
async function takeoversOfAll(/** @type {Link[]} */ links, /** @type {object} */ change) {
  /** @type {import('../api/client.js').Warning[]} */
  const found = [];
  const ask = async (/** @type {Link[]} */ batch) => {
    const results = await sendChanges(
      batch.map(({ shortCode, domain }) => ({ shortCode, domain, ...change })),
      { dryRun: true },
    );
    found.push(...results.flatMap(({ warnings }) => warnings ?? []).filter(isTakeover));
    return batch.map(() => null);
  };
  await inBatches(links, BATCH_SIZE, ask, () => {});
  return found;
}

/** A move never makes a link public, because the server marks a link as private when it leaves a private domain. */
function actionLabel(/** @type {Link[]} */ links, /** @type {string} */ domain) {
  if (isPrivateDomain(domain)) {
    return links.every(isPrivateLink) ? t.links.move : t.listTools.moveMakesPrivate;
  }
  return links.some((link) => isPrivateDomain(link.domain)) ? t.listTools.moveKeepsPrivate : t.links.move;
}

export async function showMove(/** @type {Link[]} */ links) {
  let chosen = ownDomains().find((name) => links.some(({ domain }) => name !== (domain ?? ''))) ?? '';
  const label = t.fields.newDomain.label;
  const change = await Form.open({
    title: t.listTools.moveTitle(links.length),
    action: () => actionLabel(links, chosen),
    fields: () => html`<div class="field">
        <label for="move-domain">${label}</label>
        ${domainSelect('move-domain', label, chosen, (name) => (chosen = name))}
      </div>
      ${checkbox('redirectOldCode', t.listTools.moveKeepsOld, { isChecked: true })}`,
    send: async (data) => ({ newDomain: chosen || DEFAULT_DOMAIN, redirectOldCode: data.has('redirectOldCode') }),
  });
  if (!change) {
    return;
  }
  const moving = links.filter(({ domain }) => chosen !== (domain ?? ''));
  const done = await run(moving, async (notify) =>
    (await confirmTakeovers(await takeoversOfAll(moving, change)))
      ? changeLinks(moving, () => change, notify)
      : { done: [], failed: [] },
  );
  if (done.length > 0 || moving.length === 0) {
    toast(t.listTools.movedToDomain(done.length));
  }
}
