// What the signed-in user may do, derived from the permissions that the server reports. Views ask this module, and
// never combine scopes and restrictions themselves.

import { isPrivateDomain, isPrivateLink } from './domains.js';
import { currentUser, isInCluster } from './session.js';
import { t } from '../texts.js';

/** @typedef {'' | (() => string)} Limit why an action is not allowed, or '' if it is. The text can load later. */

const hasScope = (/** @type {string} */ scope) =>
  !!currentUser()?.scopes.some((each) => each === scope || each === 'admin');

export const isLimitedToDomains = () => !!currentUser()?.domains?.length;

export const isLimitedToTags = () => !!currentUser()?.tags.length;

const isRestricted = () => isLimitedToDomains() || isLimitedToTags();

const isRestrictedKey = () => !currentUser()?.owner && isRestricted();

const isMember = () => !!currentUser()?.changesOnlyOwnLinks;

const isEditor = () => hasScope('write') && !isMember();

const ownsOrEdits = (/** @type {string | null} */ owner) =>
  !isMember() || !!currentUser()?.owners.includes(owner ?? '');

/** @type {(isAllowed: boolean, reason: () => string) => Limit} */
const needs = (isAllowed, reason) => (isAllowed ? '' : reason);

const scope = (/** @type {'read' | 'create' | 'write' | 'admin'} */ name) => () =>
  needs(hasScope(name), () => t.limits[name]);

const share = () => needs(hasScope('write'), () => t.statistics.limits.readOnly);

/** The actions that a control explains if they are not allowed. */
const LIMITS = {
  read: scope('read'),
  create: scope('create'),
  write: scope('write'),
  admin: scope('admin'),
  change: (/** @type {{owner: string | null}} */ { owner }) =>
    scope('write')() || needs(ownsOrEdits(owner), () => t.limits.notOwner),
  replace: () => scope('read')() || scope('write')(),
  handOver: () => needs(isEditor(), () => t.limits.handOver),
  exportAll: () => scope('read')() || needs(!isRestrictedKey(), () => t.limits.export),
  changeTags: () => scope('read')() || needs(isEditor() && !isRestricted(), () => t.limits.tags),
  changeTemplates: () => needs(isEditor() && !isRestricted(), () => t.limits.utmTemplates),
  share,
  shareLink: (/** @type {Api.Link} */ link) =>
    needs(!isPrivateLink(link), () => t.statistics.limits.private) ||
    share() ||
    needs(ownsOrEdits(link.owner), () => t.statistics.limits.notOwner),
  // A campaign can have clicks on any link.
  shareGroup: (/** @type {import('../statistics/compared.js').Reference} */ { tag, utmCampaign, domain }) =>
    share() ||
    needs(!isMember(), () => t.statistics.limits.member) ||
    needs(!!tag || !(domain || utmCampaign) || !isLimitedToTags(), () => t.statistics.limits.limitedToTags) ||
    needs(!domain || !isPrivateDomain(domain), () => t.statistics.limits.private),
};

/** The actions that are only offered if they are allowed. */
const OFFERS = {
  seeOthersLinks: () => !currentUser()?.seesOnlyOwnLinks,
  /** Whether links can be left without an owner, or be created for someone else. */
  chooseAnyOwner: () => !isMember(),
  searchOwners: () => (hasScope('create') || hasScope('write')) && !isRestrictedKey(),
  seeUnmatchedVisits: () => !currentUser()?.seesOnlyOwnLinks && !isLimitedToTags(),
  /** A visitor's clicks can be on any link, and a cluster cannot search all clicks. */
  deleteVisitor: () => isEditor() && !isRestricted() && !isInCluster(),
};

/** @typedef {typeof LIMITS & typeof OFFERS} Rules */

/** @type {Record<string, (subject?: any) => Limit | boolean>} */
const RULES = { ...LIMITS, ...OFFERS };

/**
 * Returns why the user may not do something, as in limitOf('change', link).
 *
 * @type {<A extends keyof typeof LIMITS>(action: A, ...subject: Parameters<Rules[A]>) => Limit}
 */
export const limitOf = (action, ...subject) => /** @type {Limit} */ (RULES[action]?.(subject[0]));

/**
 * Returns whether the user may do something, as in may('create') or may('change', link).
 *
 * @type {<A extends keyof Rules>(action: A, ...subject: Parameters<Rules[A]>) => boolean}
 */
export function may(action, ...subject) {
  const result = RULES[action]?.(subject[0]);
  return result === true || result === '';
}

/** Whether this is an administrator with an API key, whose session would end at the next restart, unlike an account's. */
export const couldUseAccount = () => may('admin') && !currentUser()?.user && currentUser()?.signedInBy !== 'proxy';
