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
import { link } from '../route.js';
import { shortLinkText } from '../ui/short-link.js';
import { t } from '../texts.js';
import { zone } from '../api/zone.js';
import { allCampaigns, allTags, hasNoLinks } from './choices.js';
import { parametersOf } from './compared.js';
import { attempt } from '../ui/limits.js';
import { groupSharingLimit, linkSharingLimit, titleOf, writeLimit } from './limits.js';
import { fixedPeriod, isCalendarPeriod, periodName, relativePeriod, sharedPeriodName } from './period.js';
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
  const subject = subjectOf(choice, query);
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
function subjectOf(choice, query) {
  const { code, domain = null, tag } = choice;
  const utmCampaign = campaignOf(query);
  if (code) {
    return choice;
  }
  return tag ? { tag, domain } : utmCampaign ? { utmCampaign, domain } : domain ? { domain } : null;
}

/** Explains what can be shared, and offers the domains, and the tags and campaigns that the user may share. */
async function askForSubject(/** @type {URLSearchParams} */ query) {
  const limit = groupSharingLimit({});
  if (!limit) {
    allCampaigns.refresh();
  }
  /** @type {Reference | null} */
  const subject = await openDialog(words.title, (close) => {
    const tags = (allTags.value ?? []).map(({ name }) => name).filter((tag) => !groupSharingLimit({ tag }));
    const campaigns = (allCampaigns.value ?? []).filter((utmCampaign) => !groupSharingLimit({ utmCampaign }));
    const domains = (allDomains.value ?? []).map(({ name }) => name);
    const hasChoices = !limit && tags.length + campaigns.length + domains.length > 0;
    const group = (/** @type {string} */ label, /** @type {string} */ kind, /** @type {string[]} */ names) =>
      names.length > 0
        ? html`<optgroup label=${label}>${names.map((name) => html`<option value=${JSON.stringify({ [kind]: name })}>${kind === 'domain' ? domainName(name) : name}</option>`)}</optgroup>`
        : nothing;
    const submit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      close(JSON.parse(String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('subject'))));
    };
    return html`<form class="share-dialog" @submit=${submit}>
      <p>${limit || words.chooseHint}</p>
      ${
        hasChoices
          ? html`<div class="field"><label for="shared-subject">${words.subject}</label>
            <select id="shared-subject" name="subject"
              >${group(t.statistics.tags, 'tag', tags)}${group(t.statistics.by.utmCampaign, 'utmCampaign', campaigns)}${group(t.statistics.domains, 'domain', domains)}</select></div>`
          : nothing
      }
      <div class="actions">
        <a class="button quiet" href=${link('links')} @click=${() => close(null)}>${words.chooseLink}</a>
        ${hasChoices ? html`<button type="submit">${words.chooseTag}</button>` : nothing}
      </div>
    </form>`;
  });
  if (subject) {
    attempt(groupSharingLimit(subject), () => openShareDialog(subject, query));
  }
}

/** Says what a share covers, and which links its readers see. */
function describe(/** @type {Reference} */ { code, domain, tag, utmCampaign }, /** @type {string[]} */ domains) {
  if (code) {
    return [words.ofLink(shortLinkText(domain, code)), words.revealsLink];
  }
  if (!tag && !utmCampaign) {
    const hosts = domains.map((name) => (name === DEFAULT_DOMAIN ? defaultHost() : domainName(name)));
    return [words.ofDomain(hosts.join(', ')), words.revealsDomain];
  }
  return utmCampaign
    ? [words.ofCampaign(utmCampaign), words.revealsCampaign]
    : [words.ofTag(tag ?? ''), words.revealsLinks];
}

/** Offers the URL's period as fixed dates, and as a moving period if it is relative to today. */
function periodChoice(/** @type {URLSearchParams} */ query) {
  const relative = relativePeriod(query);
  const fixed = fixedPeriod(query);
  const isFixed = !relative || isCalendarPeriod(relative);
  const radio = (/** @type {string} */ value, /** @type {string} */ label, /** @type {boolean} */ isDefault) =>
    html`<label><input type="radio" name="period" value=${value} ?checked=${isDefault}> ${label}</label>`;
  return html`<fieldset class="field share-choice"><legend>${words.opensOn}</legend>
    ${radio(fixed, words.fixedDates(periodName(fixed)), isFixed)}
    ${relative ? radio(relative, words.movingPeriod(periodName(relative)), !isFixed) : nothing}
    <p class="hint">${relative ? words.movingHint : nothing} ${words.anyPeriod}</p>
  </fieldset>`;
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
  const selected = isOfDomain ? { domain } : parametersOf(subject);
  const domains = new Set(!code && domain ? [domain] : []);
  const dropsFilters =
    query.has('bots') ||
    (!code && !domain && query.has('domain')) ||
    (!code && !tag && query.has('tag')) ||
    filtersOf(query).some(([dimension, value]) => dimension !== 'utmCampaign' || value !== utmCampaign);
  /** @type {Remote<Share[]>} */
  const shares = new Remote(async () => (await get('shares', selected)).shares);
  // Toasts appear behind a modal dialog, so the dialog reports results itself.
  let status = '';
  let error = '';
  let isBusy = false;

  /**
   * Sends a change, reloads the list and moves the focus.
   *
   * @param {() => Promise<{message: string, focus: string}>} action
   */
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

  function create(/** @type {SubmitEvent} */ event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const fields = new FormData(form);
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
      form.reset();
      return { message: words.created, focus: `#copy-share-${CSS.escape(id)}` };
    });
  }

  async function revoke(/** @type {Share} */ { id }) {
    if (await confirm(words.revokeTitle, words.revokeText, words.revoke)) {
      await run(async () => {
        await callJson('DELETE', path('shares/{id}', id));
        return { message: words.revoked, focus: '#create-share' };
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

  const list = (/** @type {Share[]} */ all) =>
    all.length > 0 ? html`<ul class="shares">${all.map(item)}</ul>` : nothing;

  void shares.load();
  void openDialog(
    words.title,
    () => html`<div class="share-dialog">
    <p>${describe(subject, [...domains])[0]}</p>
    <ul class="reveals">
      <li>${icon('check')} ${words.reveals}</li>
      <li>${icon('check')} ${describe(subject, [])[1]}</li>
      <li>${icon('lock')} ${words.hides}</li>
    </ul>
    ${dropsFilters ? html`<p class="notice warning">${icon('warning')} ${words.withoutFilters}</p>` : nothing}
    <form @submit=${create}>
      <div class="field"><label for="share-name">${words.name}</label>
        <input id="share-name" name="name" maxlength="100" autocomplete="off" placeholder=${words.nameHint}></div>
      ${code ? nothing : domainChoice(domains, isOfDomain ? domain : null)}
      ${periodChoice(query)}
      <div class="field"><label for="share-password">${words.password}</label>
        <input id="share-password" name="password" type="password" maxlength="256" autocomplete="new-password"
          aria-describedby="share-password-hint">
        <p id="share-password-hint" class="hint">${words.passwordHint}</p></div>
      <p class="error" role="alert">${error}</p>
      <div class="actions">
        <span class="soft" role="status">${status}</span>
        <button type="submit" id="create-share" class=${shares.value?.length ? 'quiet' : nothing}
          >${shares.value?.length ? words.createAnother : words.create}</button>
      </div>
    </form>
    ${shares.show(list)}
  </div>`,
  );
}
