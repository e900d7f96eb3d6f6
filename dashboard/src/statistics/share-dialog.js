// The dialog that creates, copies and revokes the read-only URLs for the statistics of a link, tag, campaign or domain.

import { html, nothing } from '../lib/lit-html.js';
import { callJson, get, path } from '../api/client.js';
import { copy } from '../ui/copy.js';
import { confirm, openDialog } from '../ui/dialogs.js';
import { allDomains, DEFAULT_DOMAIN, defaultHost, domainName } from '../api/domains.js';
import { focusOn } from '../ui/focus.js';
import { day } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { shortLinkText } from '../ui/short-link.js';
import { t } from '../texts.js';
import { zone } from '../api/zone.js';
import { hasNoLinks } from './choices.js';
import { parametersOf } from './compared.js';
import { attempt } from '../ui/limits.js';
import { groupSharingLimit, linkSharingLimit, titleOf, writeLimit } from './limits.js';
import { ALL_TIME, fixedPeriod, isCalendarPeriod, relativePeriod, sharedPeriodName } from './period.js';
import { createPicker } from './picker.js';
import { campaignOf, filtersOf } from './query.js';

/**
 * @typedef {import('./query.js').Choice} Choice
 * @typedef {import('./compared.js').Reference} Reference
 * @typedef {Api.Share} Share
 */

const words = t.statistics.sharing;

/**
 * Renders the Share button.
 *
 * @param {Choice} choice
 * @param {Api.Link | null} shown the chosen link, once it has loaded
 * @param {URLSearchParams} query provides the period and the campaign
 */
export function shareButton(choice, shown, query) {
  const subject = coverageOf(choice, query);
  if (choice.code ? !shown : !subject && hasNoLinks()) {
    return nothing;
  }
  const ofSubject = shown ? linkSharingLimit(shown) : subject ? groupSharingLimit(subject) : writeLimit();
  const limit = choice.orphans ? t.statistics.limits.shareOrphans : ofSubject;
  const open = () => (subject ? openShareDialog(subject, query) : askForSubject(query));
  return html`<button type="button" class="quiet" title=${titleOf(limit)} @click=${() => attempt(limit, open)}
    >${icon('share')}<span class="optional">${words.button}</span></button>`;
}

/**
 * Returns what a share of the current view covers, if that is clear.
 *
 * @param {Choice} choice
 *
 * @param {URLSearchParams} query
 * @returns {Reference | null}
 */
function coverageOf(choice, query) {
  const { code, domain = null, tag } = choice;
  const utmCampaign = campaignOf(query);
  if (code) {
    return choice;
  }
  return tag ? { tag, domain } : utmCampaign ? { utmCampaign, domain } : domain ? { domain } : null;
}

/** Offers the links, and the tags, campaigns and domains that the user may share. */
async function askForSubject(/** @type {URLSearchParams} */ query) {
  /** @type {ReturnType<typeof createPicker> | undefined} */
  let picker;
  /** @type {Reference | null} */
  const subject = await openDialog(words.title, (close) => {
    picker ??= createPicker({
      id: 'shared-subject',
      label: words.find,
      staysOpen: true,
      isOffered: (each) => !!each.link || !groupSharingLimit(each),
      pick: (each) => attempt(each.link ? linkSharingLimit(each.link) : '', () => close(each)),
    });
    return html`<div class="share-subject">${picker()}</div>`;
  });
  if (subject) {
    openShareDialog(subject, query);
  }
}

/** Says what a share covers. */
function describe(/** @type {Reference} */ { code, domain, tag, utmCampaign }, /** @type {string[]} */ domains) {
  if (code) {
    return words.ofLink(shortLinkText(domain, code));
  }
  const hosts = domains.map((name) => (name === DEFAULT_DOMAIN ? defaultHost() : domainName(name)));
  return tag ? words.ofTag(tag) : utmCampaign ? words.ofCampaign(utmCampaign) : words.ofDomain(hosts.join(', '));
}

/** Offers the URL's period as fixed dates and as a moving period, and "All time". The first is the default. */
function periodChoice(/** @type {URLSearchParams} */ query) {
  const fixed = fixedPeriod(query);
  const moving = relativePeriod(query) ?? fixed;
  const periods = new Set([isCalendarPeriod(moving) ? fixed : moving, fixed, moving, ALL_TIME]);
  return html`<div class="field"><label for="share-period">${words.opensOn}</label>
    <select id="share-period" name="period"
      >${[...periods].map((period) => html`<option value=${period}>${sharedPeriodName(period)}</option>`)}</select></div>`;
}

/**
 * Offers the domains that a share can be restricted to, if there are several.
 *
 * @param {Set<string>} chosen is updated by the checkboxes
 * @param {string | null | undefined} required the domain whose links are shared
 */
function domainChoice(chosen, required) {
  const names = (allDomains.value ?? []).filter((domain) => !domain.private).map(({ name }) => name);
  function toggle(/** @type {string} */ name) {
    if (!chosen.delete(name)) {
      chosen.add(name);
    }
    redraw();
  }
  const box = (/** @type {string} */ name) =>
    html`<label><input type="checkbox" ?checked=${chosen.has(name)} ?disabled=${name === required}
      @change=${() => toggle(name)}> ${domainName(name)}</label>`;
  return names.length < 2
    ? nothing
    : html`<fieldset class="field share-choice"><legend>${required ? t.statistics.domains : words.restrict}</legend>
      <div class="share-domains">${names.map(box)}</div></fieldset>`;
}

/** @param {Reference} subject @param {URLSearchParams} query */
function openShareDialog(subject, query) {
  const { code, domain, tag, utmCampaign } = subject;
  const isOfDomain = !code && !tag && !utmCampaign;
  const ownDomains = !code && domain ? [domain] : [];
  let domains = new Set(ownDomains);
  const dropsFilters =
    query.has('bots') ||
    (!code && !domain && query.has('domain')) ||
    (!code && !tag && query.has('tag')) ||
    filtersOf(query).some(([dimension, value]) => dimension !== 'utmCampaign' || value !== utmCampaign);
  /** @type {Remote<Share[]>} */
  const shares = new Remote(async () => (await get('shares', parametersOf(subject))).shares);
  // Toasts appear behind a modal dialog, so the dialog reports results itself.
  let status = '';
  let error = '';
  let isBusy = false;
  let isCreating = false;

  /** Switches between the form and the existing URLs. */
  function showForm(/** @type {boolean} */ isShown, focus = '#share-name, .shares button') {
    [isCreating, domains, status, error] = [isShown, new Set(ownDomains), '', ''];
    focusOn(focus);
  }

  /**
   * Sends a change, reloads the list and moves the focus.
   *
   * @param {() => Promise<{message: string, focus?: string}>} action
   */
  async function run(action) {
    if (isBusy) {
      return;
    }
    [isBusy, status, error] = [true, '', ''];
    try {
      const { message, focus } = await action();
      await shares.load();
      showForm(false, focus);
      status = message;
    } catch (problem) {
      error = /** @type {Error} */ (problem).message;
    }
    isBusy = false;
    redraw();
  }

  function create(/** @type {SubmitEvent} */ event) {
    event.preventDefault();
    const fields = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const body = {
      ...(code ? { shortCode: code, domain } : { tag, utmCampaign }),
      ...(domains.size > 0 && { domains: [...domains] }),
      name: fields.get('name'),
      period: fields.get('period'),
      password: fields.get('password') || null,
      zone,
    };
    void run(async () => {
      const { id } = await callJson('POST', 'shares', { body });
      return { message: words.created, focus: `#copy-share-${CSS.escape(id)}` };
    });
  }

  async function revoke(/** @type {Share} */ { id }) {
    if (await confirm(words.revokeTitle, words.revokeText, words.revoke)) {
      await run(async () => {
        await callJson('DELETE', path('shares/{id}', id));
        return { message: words.revoked };
      });
    }
  }

  async function copyUrl(/** @type {Share} */ { url }) {
    [status, error] = (await copy(url, words.copied)) ? [words.copied, ''] : ['', t.common.notCopied(url)];
    redraw();
  }

  const item = (/** @type {Share} */ share) => html`<li>
    ${share.name ? html`<strong><bdi>${share.name}</bdi></strong>` : nothing}
    <input readonly aria-label=${words.url} .value=${share.url}
      @focus=${(/** @type {Event} */ event) => /** @type {HTMLInputElement} */ (event.target).select()}>
    <button type="button" id="copy-share-${share.id}" @click=${() => copyUrl(share)}>${icon('copy')} ${t.common.copy}</button>
    <span class="hint">${share.domains && !share.domain && !code ? `${share.domains.map(domainName).join(', ')} · ` : nothing}${share.period ? `${sharedPeriodName(share.period)} · ` : nothing}${share.hasPassword ? `${words.hasPassword} · ` : nothing}${words.createdOn(day(share.createdAt))}
      ${share.active ? nothing : html`<span class="badge warning">${t.settings.shares.inactive}</span>`}</span>
    <button type="button" class="bare revoke" @click=${() => revoke(share)}>${words.revoke}</button>
  </li>`;

  const form = () => html`<form id="share-form" @submit=${create}>
    ${dropsFilters ? html`<p class="notice warning">${icon('warning')} ${words.withoutFilters}</p>` : nothing}
    <div class="field"><label for="share-name">${words.name}</label>
      <input id="share-name" name="name" maxlength="100" autocomplete="off" placeholder=${words.nameHint}></div>
    ${code ? nothing : domainChoice(domains, isOfDomain ? domain : null)} ${periodChoice(query)}
    <div class="field"><label for="share-password">${words.password}</label>
      <input id="share-password" name="password" type="password" maxlength="256" autocomplete="new-password"></div>
  </form>`;

  function content(/** @type {Share[]} */ all) {
    const isForm = isCreating || all.length === 0;
    return html`${isForm ? form() : html`<ul class="shares">${all.map(item)}</ul>`}
      <p class="error" role="alert">${error}</p>
      <div class="actions">
        <span class="soft" role="status">${status}</span>
        <button type="button" class="quiet" ?hidden=${all.length === 0} @click=${() => showForm(!isForm)}
          >${isForm ? t.common.cancel : words.newUrl}</button>
        ${isForm ? html`<button type="submit" form="share-form">${words.create}</button>` : nothing}
      </div>`;
  }

  // A report on one domain must not suggest a URL that was created for other domains.
  const fits = (/** @type {Share} */ share) => ownDomains.every((name) => share.domains?.includes(name));
  void shares.load().then(() => showForm(!shares.value?.some(fits)));
  void openDialog(
    words.title,
    () => html`<div class="share-dialog">
    <p>${describe(subject, [...domains])}</p>
    <details><summary>${words.details}</summary>
      <p class="hint">${words.reveals} ${code ? words.revealsLink : words.revealsGroup} ${words.anyPeriod} ${words.hides}</p></details>
    ${shares.show(content)}
  </div>`,
  );
}
