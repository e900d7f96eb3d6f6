// The dialog that creates, copies and revokes the read-only URLs for the statistics of a link, tag, campaign or domain.

import { html, nothing } from '../lib/lit-html.js';
import { live } from '../lib/directives/live.js';
import { call, callJson, get, path, warningsOf, warningText } from '../api/client.js';
import { copy } from '../ui/copy.js';
import { confirm, openDialog } from '../ui/dialogs.js';
import { allDomains, hostName } from '../api/domains.js';
import { focusOn } from '../ui/focus.js';
import { day } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { Remote } from '../api/remote.js';
import { t } from '../texts.js';
import { zone } from '../api/zone.js';
import { hasNoLinks, isDistinct } from './choices.js';
import { parametersOf } from './compared.js';
import { explain } from '../ui/limits.js';
import { limitOf, may } from '../api/permissions.js';
import { ALL_TIME, fixedPeriod, isCalendarPeriod, relativePeriod, sharedPeriodName } from './period.js';
import { createPicker } from './picker.js';
import { campaignOf, filtersOf } from './query.js';
import { referenceOf, subjectText } from './subject.js';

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
  const subject = referenceOf(choice, query);
  if (choice.code ? !shown : !subject && hasNoLinks()) {
    return nothing;
  }
  const ofSubject = shown ? limitOf('shareLink', shown) : subject ? limitOf('shareGroup', subject) : limitOf('share');
  const limit = choice.orphans ? () => t.statistics.limits.shareOrphans : ofSubject;
  const open = () => (limit ? explain(limit) : subject ? openShareDialog(subject, query) : askForSubject(query));
  return html`<button type="button" class=${limit ? 'quiet locked' : 'quiet'} @click=${open}
    >${icon(limit ? 'lock' : 'share')}<span class="optional">${words.button}</span></button>`;
}

const publicDomains = () => (allDomains.value ?? []).filter((domain) => !domain.private).map(({ name }) => name);

/** A share of all links names the domains that are public now, so it needs what a share of one of them needs. */
function mayShare(/** @type {Reference} */ subject) {
  const [domain] = publicDomains();
  return Object.keys(subject).length > 0 ? may('shareGroup', subject) : !!domain && may('shareGroup', { domain });
}

/** Offers the links, tags, campaigns and domains that the user may share. */
async function askForSubject(/** @type {URLSearchParams} */ query) {
  /** @type {ReturnType<typeof createPicker> | undefined} */
  let picker;
  const sharesGroups = may('shareGroup', {});
  /** @type {Reference | null} */
  const subject = await openDialog(words.title, (close) => {
    picker ??= createPicker({
      id: 'shared-subject',
      label: sharesGroups ? words.find : words.findOwn,
      owner: sharesGroups ? undefined : 'mine',
      staysOpen: true,
      first: [{}],
      isOffered: (each) => (each.link ? may('shareLink', each.link) : mayShare(each) && isDistinct(each)),
      pick: close,
    });
    return html`<div class="share-subject">${picker()}</div>`;
  });
  if (subject) {
    openShareDialog(subject, query);
  }
}

/** Offers the URL's period as fixed dates and as a moving period, and "All time". The first is the default. */
function periodChoice(/** @type {URLSearchParams} */ query, /** @type {boolean} */ prefersAllTime) {
  const fixed = fixedPeriod(query);
  const moving = relativePeriod(query) ?? fixed;
  const periods = new Set([
    prefersAllTime ? ALL_TIME : isCalendarPeriod(moving) ? fixed : moving,
    fixed,
    moving,
    ALL_TIME,
  ]);
  return html`<div class="field"><label for="share-period">${words.defaultPeriod}</label>
    <select id="share-period" name="period"
      >${[...periods].map((period) => html`<option value=${period}>${sharedPeriodName(period)}</option>`)}</select></div>`;
}

/**
 * Offers the domains that a share can be restricted to, if there are several.
 *
 * @param {string[]} chosen empty for all domains
 * @param {(names: string[]) => void} choose
 * @param {string | null | undefined} required the domain that cannot be left out
 * @param {boolean} offersAll whether the share can do without a list of domains
 */
function domainChoice(chosen, choose, required, offersAll) {
  const names = publicDomains();
  const all = html`<label><input type="checkbox" .checked=${live(chosen.length === 0)}
    @change=${() => choose(chosen.length > 0 ? [] : names.slice(0, 1))}> ${t.links.allDomains}</label>`;
  const box = (/** @type {string} */ name) =>
    html`<label><input type="checkbox" .checked=${live(chosen.includes(name))} ?disabled=${name === required}
      @change=${() => choose(chosen.includes(name) ? chosen.filter((each) => each !== name) : [...chosen, name])}> ${hostName(name)}</label>`;
  return names.length < 2
    ? nothing
    : html`<fieldset class="field share-choice" @change=${redraw}><legend>${words.includeFrom}</legend>
      <div class="share-domains">${offersAll ? all : nothing}${names.map(box)}</div></fieldset>`;
}

/** @param {Reference} subject @param {URLSearchParams} query */
function openShareDialog(subject, query) {
  const { code, domain, tag, utmCampaign } = subject;
  const isOfDomain = !code && !tag && !utmCampaign;
  const ownDomains = !code && domain ? [domain] : isOfDomain ? publicDomains() : [];
  let domains = ownDomains;
  const dropsFilters =
    query.has('bots') ||
    (!code && !tag && query.has('tag')) ||
    filtersOf(query).some(([dimension, value]) => dimension !== 'utmCampaign' || value !== utmCampaign);
  /** @type {Remote<Share[]>} */
  const shares = new Remote(async () => {
    const all = (await get('shares', parametersOf(subject))).shares;
    // Without a parameter, the API lists the shares of every subject.
    return isOfDomain ? all.filter((share) => !share.shortCode && !share.tag && !share.utmCampaign) : all;
  });
  // Toasts appear behind a modal dialog, so the dialog reports results itself.
  let status = '';
  let error = '';
  /** @type {string[]} */
  let warnings = [];
  let isBusy = false;
  let isCreating = false;

  /** Switches between the form and the existing URLs. */
  function showForm(/** @type {boolean} */ isShown, focus = '#share-name, .shares button') {
    [isCreating, domains, status, error] = [isShown, ownDomains, '', ''];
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
    [isBusy, status, error, warnings] = [true, '', '', []];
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
      ...(domains.length > 0 && { domains }),
      name: fields.get('name'),
      period: fields.get('period'),
      password: fields.get('password') || null,
      zone,
    };
    void run(async () => {
      const response = await call('POST', 'shares', { body, hidesWarnings: true });
      const { id } = await response.json();
      warnings = warningsOf(response).map(warningText);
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
    <span class="hint">${share.domains && !code && !(share.domain && domain) ? `${share.domains.map(hostName).join(', ')} · ` : nothing}${share.period ? `${sharedPeriodName(share.period)} · ` : nothing}${share.hasPassword ? words.hasPassword : words.noPassword} · ${words.createdOn(day(share.createdAt))}
      ${share.active ? nothing : html`<span class="badge warning">${t.settings.shares.inactive}</span>`}</span>
    <button type="button" class="bare revoke" @click=${() => revoke(share)}>${words.revoke}</button>
  </li>`;

  const required = () => domain ?? (domains.length === 1 ? domains[0] : null);

  const form = () => html`<form id="share-form" @submit=${create}>
    ${dropsFilters ? html`<p class="notice warning">${icon('warning')} ${words.withoutFilters}</p>` : nothing}
    <div class="field"><label for="share-name">${words.name}</label>
      <input id="share-name" name="name" maxlength="100" autocomplete="off" placeholder=${words.nameHint}></div>
    ${code ? nothing : domainChoice(domains, (names) => (domains = names), isOfDomain ? required() : null, !isOfDomain)} ${periodChoice(query, !!utmCampaign && !campaignOf(query))}
    <div class="field"><label for="share-password">${words.password}</label>
      <input id="share-password" name="password" type="password" maxlength="256" autocomplete="new-password" placeholder=${words.noPassword}></div>
  </form>`;

  function content(/** @type {Share[]} */ all) {
    const isForm = isCreating || all.length === 0;
    return html`${isForm ? form() : html`<ul class="shares">${all.map(item)}</ul>`}
      ${warnings.map((text) => html`<p class="notice warning" role="alert">${icon('warning')} ${text}</p>`)}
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
    <p><bdi>${subjectText(subject)}</bdi></p>
    <details><summary>${words.details}</summary>
      <p class="hint">${words.reveals} ${code ? words.revealsLink : words.revealsGroup} ${words.anyPeriod} ${words.hides}</p></details>
    ${shares.show(content)}
  </div>`,
  );
}
