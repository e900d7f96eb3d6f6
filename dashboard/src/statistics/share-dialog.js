// The dialog that creates, copies and revokes the read-only URLs for the statistics of a link or a tag.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, get, path } from '../api.js';
import { copy } from '../copy.js';
import { confirm, openDialog } from '../dialogs.js';
import { allDomains, DEFAULT_DOMAIN } from '../domains.js';
import { focusOn } from '../focus.js';
import { day } from '../format.js';
import { icon } from '../icons.js';
import { mayChange, mayChangeAll } from '../ownership.js';
import { redraw } from '../redraw.js';
import { Remote } from '../remote.js';
import { link } from '../route.js';
import { shortLinkText } from '../short-link.js';
import { t } from '../texts.js';
import { zone } from '../zone.js';
import { allTags, hasNoLinks } from './choices.js';

/**
 * @typedef {import('./query.js').Choice} Choice
 * @typedef {{id: string | number, url: string, createdAt: string, active: boolean}} Share
 */

const words = t.statistics.sharing;

const isPrivate = (/** @type {import('../types.js').Link} */ shown) =>
  shown.private || !!allDomains.value?.find(({ name }) => name === (shown.domain ?? DEFAULT_DOMAIN))?.private;

/**
 * Renders the Share button, if the user may share statistics. Members can share only their own links, and nobody can
 * share a private link or a link on a private domain.
 *
 * @param {Choice} choice
 * @param {import('../types.js').Link | null} shown the chosen link, once it has loaded
 */
export function shareButton(choice, shown) {
  const isAllowed = shown ? mayChange(shown) && !isPrivate(shown) : mayChangeAll();
  const isShareable = choice.code || (choice.tag && !choice.domain);
  return isAllowed && !choice.orphans && (isShareable || !hasNoLinks())
    ? html`<button type="button" class="quiet" @click=${() => (isShareable ? openShareDialog(choice) : askForTag())}
        >${icon('share')}<span class="optional">${words.button}</span></button>`
    : nothing;
}

/** Explains that only a link or a tag can be shared, and offers the tags. */
async function askForTag() {
  const tag = await openDialog(words.title, (close) => {
    const tags = allTags.value ?? [];
    const submit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      close(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('tag'));
    };
    return html`<form class="share-dialog" @submit=${submit}>
      <p>${words.chooseHint}</p>
      ${tags.length > 0
        ? html`<div class="field"><label for="shared-tag">${t.statistics.of.tag}</label>
            <select id="shared-tag" name="tag">${tags.map(({ name }) => html`<option value=${name}>${name}</option>`)}</select></div>`
        : nothing}
      <div class="actions">
        <a class="button quiet" href=${link('links')} @click=${() => close(null)}>${words.chooseLink}</a>
        ${tags.length > 0 ? html`<button type="submit">${words.chooseTag}</button>` : nothing}
      </div>
    </form>`;
  });
  if (tag) {
    openShareDialog({ tag: String(tag) });
  }
}

function openShareDialog(/** @type {Choice} */ { code, domain, tag = '' }) {
  /** @type {Remote<Share[]>} */
  const shares = new Remote(async () => (await get('shares', code ? { code, domain } : { tag })).shares);
  // Toasts appear behind a modal dialog, so the dialog reports results itself.
  let status = '';
  let error = '';
  let isBusy = false;

  /** Sends a change, reloads the list and moves the focus. @param {() => Promise<{message: string, focus: string}>} action */
  async function run(action) {
    if (isBusy) {
      return;
    }
    [isBusy, status, error] = [true, '', ''];
    try {
      const { message, focus } = await action();
      await shares.load();
      status = message;
      focusOn(focus);
    } catch (problem) {
      error = /** @type {Error} */ (problem).message;
    }
    isBusy = false;
    redraw();
  }

  const create = () =>
    run(async () => {
      const { id } = await callJson('POST', 'shares', { body: { ...(code ? { shortCode: code, domain } : { tag }), zone } });
      return { message: words.created, focus: `#copy-share-${CSS.escape(id)}` };
    });

  async function revoke(/** @type {Share} */ { id }) {
    if (await confirm(words.revokeTitle, words.revokeText, words.revoke)) {
      await run(async () => {
        await callJson('DELETE', path`shares/${id}`);
        return { message: words.revoked, focus: '#create-share' };
      });
    }
  }

  async function copyUrl(/** @type {Share} */ { url }) {
    [status, error] = (await copy(url, words.copied)) ? [words.copied, ''] : ['', t.common.notCopied(url)];
    redraw();
  }

  const item = (/** @type {Share} */ share) => html`<li>
    <input readonly aria-label=${words.url} .value=${share.url}
      @focus=${(/** @type {Event} */ event) => /** @type {HTMLInputElement} */ (event.target).select()}>
    <button type="button" id="copy-share-${share.id}" @click=${() => copyUrl(share)}>${icon('copy')} ${t.common.copy}</button>
    <span class="hint">${words.createdOn(day(share.createdAt))}
      ${share.active ? nothing : html`<span class="badge warning">${t.settings.shares.inactive}</span>`}</span>
    <button type="button" class="bare revoke" @click=${() => revoke(share)}>${words.revoke}</button>
  </li>`;

  const list = (/** @type {Share[]} */ all) => html`${all.length > 0 ? html`<ul class="shares">${all.map(item)}</ul>` : nothing}
    <p class="error" role="alert">${error}</p>
    <div class="actions">
      <span class="soft" role="status">${status}</span>
      <button type="button" id="create-share" class=${all.length > 0 ? 'quiet' : nothing} @click=${create}
        >${all.length > 0 ? words.createAnother : words.create}</button>
    </div>`;

  void shares.load();
  void openDialog(words.title, () => html`<div class="share-dialog">
    <p>${code ? words.ofLink(shortLinkText(domain, code)) : words.ofTag(tag)}</p>
    <ul class="reveals">
      <li>${icon('check')} ${words.reveals}</li>
      <li>${icon('check')} ${code ? words.revealsLink : words.revealsLinks}</li>
      <li>${icon('lock')} ${words.hides}</li>
    </ul>
    ${shares.show(list)}
  </div>`);
}
