// The values that a new link starts with, and the request that creates it.

import { DEFAULT_DOMAIN } from '../api/domains.js';
import { chosenDomain, ownDomains } from '../fields/choices.js';
import { DEFAULTS } from '../fields/link-fields.js';
import { pickRandomCode } from '../link-editor/code-check.js';
import { Draft, isSame } from '../link-editor/draft.js';

/** Returns the draft of a new link. A duplicate gets neither the password, the owner nor the external ID of its original. */
export function newDraft(/** @type {Partial<Api.Link>} */ initial = {}) {
  const domain = initial.domain === null || initial.domain === DEFAULT_DOMAIN ? '' : initial.domain;
  const values = Object.entries(DEFAULTS).map(([name, value]) => [name, Reflect.get(initial, name) || value]);
  const draft = new Draft({
    ...Object.fromEntries(values),
    owner: undefined,
    externalId: null,
    domain: ownDomains().find((name) => name === domain) ?? chosenDomain(),
  });
  if (!initial.shortCode) {
    pickRandomCode(draft);
  }
  return draft;
}

/** Returns the fields of the new link for each destination. */
export function requestsOf(/** @type {Draft} */ draft) {
  const { values, isBatch } = draft;
  const fieldsOf = (/** @type {string} */ url) => {
    const link = {
      ...values,
      ...draft.finalUrls(url),
      ...(isBatch && { shortCode: '', title: null, externalId: null }),
      confirmVisit: !!values.maxVisits && values.confirmVisit,
    };
    const chosen = Object.entries(link)
      .map(([name, value]) => [name, typeof value === 'string' && name !== 'note' ? value.trim() : value])
      .filter(
        ([name, value]) => `${name}` in DEFAULTS && value !== '' && !isSame(value, Reflect.get(DEFAULTS, `${name}`)),
      );
    const domain = values.newDomain === DEFAULT_DOMAIN ? null : values.newDomain;
    return { ...Object.fromEntries(chosen), domain, password: values.password };
  };
  return new Map(draft.urls.map((url) => [url, fieldsOf(url)]));
}
