// The dialog that moves the selected links to another domain.

import { DEFAULT_DOMAIN } from '../api/domains.js';
import { html } from '../lib/lit-html.js';
import { redraw } from '../ui/redraw.js';
import { Form } from '../settings/form.js';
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

/**
 * @param {Link[]} links
 * @param {{newDomain: string, redirectOldCode: boolean}} change
 */
async function moveToDomain(links, change) {
  const done = await run(links, async (notify) =>
    (await confirmTakeovers(await takeoversOfAll(links, change)))
      ? changeLinks(links, () => change, notify)
      : { done: [], failed: [] },
  );
  if (done.length > 0 || links.length === 0) {
    toast(t.links.movedToDomain(done.length));
  }
}

export async function showMove(/** @type {Link[]} */ links) {
  let chosen = ownDomains().find((name) => links.some(({ domain }) => name !== (domain ?? ''))) ?? '';
  const label = t.fields.newDomain.label;
  const change = await Form.open({
    title: t.links.moveTitle(links.length),
    action: t.links.move,
    fields: () => html`<div class="field">
        <label for="move-domain">${label}</label>
        ${domainSelect('move-domain', label, chosen, (name) => {
          chosen = name;
          redraw();
        })}
        <p class="hint">${t.links.moveHint}</p>
      </div>
      <div class="field">
        <label class="choice"><input type="checkbox" name="redirectOldCode" checked>${t.links.moveKeepsOld}</label>
      </div>`,
    send: async (data) => ({ newDomain: chosen || DEFAULT_DOMAIN, redirectOldCode: data.has('redirectOldCode') }),
  });
  if (change) {
    await moveToDomain(
      links.filter(({ domain }) => chosen !== (domain ?? '')),
      change,
    );
  }
}
