// Describes the differences between two versions of a link.

import { html, nothing } from '../lib/lit-html.js';
import { currentKey } from '../api/code-reference.js';
import { hostName } from '../api/domains.js';
import { listOf, moment } from '../ui/format.js';
import { fieldTexts, readableNames } from '../fields/link-fields.js';
import { ownerLabel } from '../api/ownership.js';
import { forwardingText } from '../link-editor/path-forwarding.js';
import { t } from '../texts.js';
import { ruleText } from '../fields/conditions.js';
import { readablePath } from '../urls/international.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {typeof readableNames[number]} Name
 */

/** Formats the values of a field. A field without a value yields an empty list. */
function textsOf(/** @type {Link} */ link, /** @type {Name} */ name) {
  if (name === 'extraPath') {
    return [forwardingText(link)];
  }
  const values = name === 'rules' ? link.rules.map(ruleText) : [link[name] ?? ''].flat().map(String);
  return values
    .filter((text) => text)
    .map((text) =>
      name === 'validSince' || name === 'validUntil' ? moment(text) : name.endsWith('Url') ? readablePath(text) : text,
    );
}

/** Describes how one field changed, or returns an empty list if it did not. */
function changeOf(/** @type {Name} */ name, /** @type {Link} */ now, /** @type {Link} */ before) {
  const { label = name === 'aliases' ? t.link.codes.title : '', turnedOff, turnedOn } = fieldTexts(name);
  if (turnedOff && turnedOn) {
    return now[name] === before[name] ? [] : now[name] ? turnedOn : turnedOff;
  }
  if (!label || name === 'shortCode') {
    return [];
  }
  if (name === 'owner') {
    // Two owners can have the same name.
    return now.owner === before.owner
      ? []
      : html`${t.common.labelled(label, '')}${marked(before.owner ? [ownerLabel(before)] : [], now.owner ? [ownerLabel(now)] : [])}`;
  }
  const [old, fresh] = [textsOf(before, name), textsOf(now, name)];
  const removed = old.filter((each) => !fresh.includes(each));
  const added = fresh.filter((each) => !old.includes(each));
  if (removed.length + added.length === 0) {
    return name === 'rules' && old.join('\n') !== fresh.join('\n') ? t.history.order : [];
  }
  return name === 'rules'
    ? html`${t.common.labelled(label, '')}<div class="each">${marked(removed, added)}</div>`
    : html`${t.common.labelled(label, '')}${marked(together(removed), together(added))}`;
}

/** Returns one line for each change between two versions. Old values are struck through. */
export function changesOf(/** @type {Link} */ now, /** @type {Link} */ before) {
  const [key, oldKey] = [currentKey(now), currentKey(before)];
  const isTrashed = now.state === 'binned';
  const all = [
    key.domain === oldKey.domain ? [] : t.history.domain(hostName(key.domain)),
    key.shortCode === oldKey.shortCode ? [] : t.history.code(key.shortCode),
    isTrashed === (before.state === 'binned') ? [] : isTrashed ? t.history.trashed : t.history.untrashed,
    ...readableNames.map((name) => changeOf(name, now, before)),
  ].flat();
  return all.length > 0 ? all : [t.history.nothing];
}

const together = (/** @type {string[]} */ values) => (values.length > 0 ? [listOf(values)] : []);

/** @param {string[]} removed @param {string[]} added */
const marked = (removed, added) => html`
  ${removed.map((text) => html`<del><span class="hidden">${t.history.was}: </span>${text}</del> `)}
  ${added.map((text) => html`<ins><span class="hidden">${t.history.now}: </span>${text}</ins> `)}
  ${added.length === 0 ? html`<span class="soft">${t.history.none}</span>` : nothing}`;
