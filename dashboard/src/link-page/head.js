// The header of a link's page: the short URL, the destination, the state and the actions.

import { html, nothing } from '../lib/lit-html.js';
import { BASE_PATH } from '../base-path.js';
import { link as linkTo } from '../route.js';
import { codeLabel, otherCodeLabels, resolveCode } from '../api/code-reference.js';
import { currentDestination } from '../api/destination.js';
import { copy, copyShortUrl } from '../ui/copy.js';
import { day, listOf, moment, number, readable } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { initial, siteIcon, tagLabel } from '../ui/labels.js';
import { resetClicksItem } from '../link-list/actions.js';
import { takesPath } from '../link-list/badges.js';
import { lastListUrl } from '../link-list/query.js';
import { menu, SEPARATOR } from '../ui/menu.js';
import { groupOf, ownerIcon, ownerLabel } from '../api/ownership.js';
import { limitOf, may } from '../api/permissions.js';
import { hasFeature } from '../api/session.js';
import { findDomain } from '../api/domains.js';
import { t, withMarkup } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { deletePermanently, dismissMark, restore, showMark, toggleArchived, toggleEnabled, trash } from './actions.js';
import { hostOf } from '../fields/names.js';
import { currentTab, tabUrl } from './tabs.js';
import { readableHost, readableUrl } from '../urls/international.js';
import { unlessLimited } from '../ui/limits.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {import('./draft.js').SavedDraft} Draft
 */

/** Returns an event handler that runs an action and reports its failure. */
const handler = (/** @type {(draft: Draft) => Promise<void>} */ action, /** @type {Draft} */ draft) => () =>
  action(draft).catch(toastError);

/** The destination of a link with a password or a visit limit is private, so its icon is never requested. */
const destinationIcon = (/** @type {Link} */ { hasPassword, maxVisits }, /** @type {string} */ url) =>
  hasPassword || maxVisits ? initial(hostOf(url) || url) : siteIcon(url);

/** Only HTTP and HTTPS URLs become clickable. */
const destination = (/** @type {string} */ longUrl) =>
  /^https?:\/\//i.test(longUrl)
    ? html`<a href=${longUrl} title=${longUrl} target="_blank" rel="noreferrer noopener">${readable(longUrl)}</a>`
    : html`<span title=${longUrl}>${longUrl}</span>`;

function stateBadge(/** @type {Link} */ { state, validSince, validUntil, blockedTargets }) {
  const texts = t.link.states;
  switch (state) {
    case 'active':
      return blockedTargets
        ? html`<span class="badge bad">${t.links.blocked}</span>`
        : html`<span class="badge good active">${texts.active}</span>`;
    case 'scheduled':
      return html`<span class="badge warning">${icon('clock')}${texts.scheduled(moment(validSince ?? ''))}</span>`;
    case 'expired':
      return html`<span class="badge warning">${icon('clock')}${texts.expired(moment(validUntil ?? ''))}</span>`;
    case 'used-up':
      return html`<span class="badge warning">${texts.usedUp}</span>`;
    case 'disabled':
      return html`<span class="badge warning">${texts.disabled}</span>`;
    case 'binned':
      return html`<span class="badge bad">${texts.binned}</span>`;
    case 'moved':
      return nothing;
  }
}

function labels(/** @type {Link} */ link) {
  const { state, validUntil, hasPassword, maxVisits, visitsCounted, tags, createdAt } = link;
  const badge = (/** @type {import('../ui/icons.js').IconName} */ picture, /** @type {string} */ text) =>
    html`<span class="badge">${icon(picture)}${text}</span>`;
  const codes = otherCodeLabels(link);
  return html`<div class="labels">
    ${stateBadge(link)}
    ${link.archived ? badge('archive', t.links.archived) : nothing}
    ${validUntil && state !== 'expired' ? badge('clock', t.link.badges.expires(moment(validUntil))) : nothing}
    ${link.private ? badge('private', t.links.private) : nothing}
    ${hasPassword ? badge('lock', t.link.badges.password) : nothing}
    ${takesPath(link) ? badge('path', t.links.takesPath) : nothing}
    ${maxVisits && visitsCounted !== null ? badge('clicks', t.link.badges.visits(number(visitsCounted), number(maxVisits))) : nothing}
    ${codes.length > 0 ? html`<a class="badge codes" href=${tabUrl('edit')}>${icon('links')}<bdi>${t.links.otherCodes(listOf(codes))}</bdi></a>` : nothing}
    ${tags.map((tag) => tagLabel(tag, linkTo('links', { tag })))}
    ${
      link.owner
        ? html`<a class="badge owner" href=${linkTo('links', { owner: link.owner })}
      >${icon(ownerIcon(link.owner))}<bdi>${t.links.ownedBy(ownerLabel(link))}</bdi></a>`
        : nothing
    }
    ${link.externalId ? html`<span class="badge external-id"><bdi>${t.common.labelled(t.fields.externalId.label, link.externalId)}</bdi></span>` : nothing}
    <time class="soft" datetime=${createdAt} title=${moment(createdAt)}>${t.link.created(day(createdAt))}</time>
  </div>`;
}

function actionMenu(/** @type {Draft} */ draft) {
  const { shortCode, shortUrl, domain, state, enabled, archived, movedTo, dismissedFailure } = draft.link;
  const isLive = state !== 'binned';
  const limit = limitOf('change', draft.link);
  return menu({ id: 'link-menu', label: t.link.actions }, () => [
    { label: t.link.open, icon: 'open', run: () => window.open(shortUrl, '_blank', 'noreferrer') },
    readableUrl(shortUrl) !== shortUrl && { label: t.link.copyEncoded, icon: 'copy', run: () => copy(shortUrl) },
    !movedTo && {
      label: t.link.duplicate,
      icon: 'duplicate',
      href: linkTo('links', { duplicate: shortCode, from: domain }),
      limit: limitOf('create'),
    },
    isLive && {
      label: enabled ? t.link.disable : t.link.enable,
      icon: enabled ? 'off' : 'check',
      run: handler(toggleEnabled, draft),
      limit,
    },
    isLive &&
      !movedTo && {
        label: archived ? t.links.unarchive : t.links.archive,
        icon: 'archive',
        run: handler(toggleArchived, draft),
        limit,
      },
    isLive && !!dismissedFailure && { label: t.link.broken.show, icon: 'broken', run: handler(showMark, draft), limit },
    isLive && SEPARATOR,
    isLive && resetClicksItem(draft.link),
    isLive && { label: t.common.delete, icon: 'bin', isDestructive: true, run: handler(trash, draft), limit },
  ]);
}

/** Tells a member why they cannot change someone else's link. */
function ownerNotice(/** @type {Link} */ link) {
  if (!may('write') || may('change', link) || !['edit', 'rules'].includes(currentTab(link))) {
    return nothing;
  }
  const { owner, ownerName } = link;
  const text = !owner
    ? t.owners.unowned
    : !ownerName
      ? t.owners.ownedByDeleted
      : groupOf(owner)
        ? t.owners.ownedByGroup(ownerName)
        : t.owners.ownedBy(ownerName);
  return html`<div class="notice">${icon('lock')}<p>${text}</p></div>`;
}

/** Explains why a link with an external ID gets no fetched title and is never marked as broken. */
function outboundNotice(/** @type {Link} */ { externalId, domain }) {
  const isSkipped = externalId && !findDomain(domain)?.fetchWithExternalId;
  return isSkipped && (hasFeature('linkChecks') || hasFeature('siteIcons'))
    ? html`<p class="hint">${t.link.notRequested}</p>`
    : nothing;
}

/** Explains why visitors do not reach the destination, and offers the remedy. */
function notice(/** @type {Draft} */ draft) {
  const { state, broken, movedTo, blockedTargets } = draft.link;
  /** @type {(picture: import('../ui/icons.js').IconName, text: unknown, label: string, remedy: unknown) => unknown} */
  const warning = (picture, text, label, remedy) =>
    html`<div class="notice warning">${icon(picture)}<p>${text}</p>${unlessLimited(limitOf('change', draft.link), label, remedy)}</div>`;
  if (state === 'binned') {
    return warning(
      'bin',
      t.link.notices.binned,
      t.common.restore,
      html`
      <button type="button" class="quiet" id="link-restore" @click=${handler(restore, draft)}>${t.common.restore}</button>
      <button type="button" class="danger" @click=${handler(deletePermanently, draft)}>${t.link.deletePermanently}</button>`,
    );
  }
  if (state === 'disabled') {
    return warning(
      'off',
      movedTo ? t.link.notices.movedOff : t.link.notices.disabled,
      t.link.enable,
      html`<button type="button" class="quiet" @click=${handler(toggleEnabled, draft)}>${t.link.enable}</button>`,
    );
  }
  if (blockedTargets) {
    return warning(
      'off',
      t.link.notices.blocked(listOf(blockedTargets)),
      t.link.broken.fix,
      html`<a class="button quiet" href=${tabUrl('edit')}>${t.link.broken.fix}</a>`,
    );
  }
  if (broken && !movedTo) {
    const texts = t.link.broken;
    const reason = broken.reason === 'status' ? texts.status(broken.status ?? 0) : texts.reasons[broken.reason];
    return warning(
      'broken',
      html`<strong>${texts.title}</strong> ${reason} ${texts.since(day(broken.since), moment(broken.checkedAt))}`,
      texts.fix,
      html`<a class="button quiet" href=${tabUrl('edit')}>${texts.fix}</a>
        <button type="button" class="quiet" title=${texts.dismissHint} @click=${handler(dismissMark, draft)}>${texts.dismiss}</button>`,
    );
  }
  return nothing;
}

/** @param {Draft} draft */
export function head(draft) {
  const { link } = draft;
  const { shortCode, shortUrl, title, movedTo } = link;
  return html`<div class="link-head">
    <a class="back" href=${lastListUrl()}>${icon('back')}<span>${t.link.back}</span></a>
    <div class="identity">
      ${movedTo ? initial(shortCode) : destinationIcon(link, currentDestination(link))}
      <h1 id="link-head" tabindex="-1"><span class="soft">${readableHost(new URL(shortUrl).host)}${BASE_PATH}/</span><wbr><bdi>${shortCode}</bdi></h1>
      <div class="about">
        ${title ? html`<p class="title"><bdi>${title}</bdi></p>` : nothing}
        ${
          movedTo
            ? html`<p>${withMarkup(t.link.belongsTo, html`<a href=${linkTo('link', routeOfCode(link, movedTo))}>${codeLabel(link, movedTo)}</a>`)}</p>`
            : html`<p class="destination">${icon('destination')}<span class="hidden">${t.link.redirectsTo}</span>${destination(currentDestination(link))}</p>`
        }
        ${labels(link)}
      </div>
      <div class="buttons">
        <button type="button" class="quiet" @click=${() => copyShortUrl(link)}>${icon('copy')}<span>${t.common.copy}</span></button>
        ${actionMenu(draft)}
      </div>
    </div>
    ${notice(draft)} ${ownerNotice(link)} ${outboundNotice(link)}
  </div>`;
}

/** Returns the parameters of the page of the link that a reference refers to. */
function routeOfCode(/** @type {Link} */ link, /** @type {string} */ reference) {
  const { shortCode, domain } = resolveCode(link, reference);
  return { code: shortCode, domain };
}
