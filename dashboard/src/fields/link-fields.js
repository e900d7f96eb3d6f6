// The table of link fields. The edit form, the draft and the history are derived from it. To add a
// field, add a row here, and its texts in texts/en/fields.js.

import { t } from '../texts.js';

/**
 * @typedef {'text' | 'textarea' | 'paragraph' | 'url' | 'number' | 'time' | 'checkbox' | 'code'
 *   | 'tags' | 'visits' | 'confirm' | 'status' | 'password' | 'rules' | 'path' | 'owner'} Control
 *
 * @typedef {object} FieldTexts
 * @property {string} [label]
 * @property {string} [hint]
 * @property {string} [turnedOff] the history entry of a field that is either off or on
 * @property {string} [turnedOn]
 *
 * @typedef {object} LinkField
 * @property {Control} [control] omitted if the form cannot edit the field
 * @property {'target' | 'code' | 'name' | 'note' | 'path' | 'social' | 'period' | 'limit' | 'access' |
 *   'advanced' | 'rules'} [slot] its place in the form
 * @property {{min: number, max: number}} [limits]
 * @property {boolean} [writeOnly] whether the API accepts the field but never returns it
 *
 * @typedef {keyof typeof ROWS} FieldName
 * @typedef {{[K in FieldName]: typeof ROWS[K] extends {control: string} ? K : never}[FieldName]} EditableName
 */

/** The HTTP status codes that a link can redirect with. */
export const STATUSES = /** @type {const} */ ([301, 302, 303, 307, 308]);

const ROWS = /** @type {const} */ ({
  shortCode: { control: 'code', slot: 'code' },
  newDomain: { control: 'code', writeOnly: true },
  longUrl: { control: 'url', slot: 'target' },
  domain: {},
  title: { control: 'text', slot: 'name' },
  note: { control: 'textarea', slot: 'note' },
  tags: { control: 'tags', slot: 'name' },
  enabled: {},
  validSince: { control: 'time', slot: 'period' },
  validUntil: { control: 'time', slot: 'period' },
  forwardQuery: { control: 'checkbox', slot: 'advanced' },
  redirectStatus: { control: 'status', slot: 'advanced' },
  cacheSeconds: { control: 'number', slot: 'advanced', limits: { min: 0, max: 31_536_000 } },
  crawlable: { control: 'checkbox', slot: 'advanced' },
  maxVisits: { control: 'visits', slot: 'limit', limits: { min: 1, max: 2_147_483_647 } },
  rules: { control: 'rules', slot: 'rules' },
  password: { control: 'password', slot: 'access', writeOnly: true },
  hasPassword: {},
  ogTitle: { control: 'text', slot: 'social' },
  ogDescription: { control: 'paragraph', slot: 'social' },
  ogImage: { control: 'url', slot: 'social' },
  // One control edits both of these fields.
  extraPath: { control: 'path', slot: 'path' },
  template: { control: 'path' },
  aliases: {},
  owner: { control: 'owner', slot: 'note' },
  private: { control: 'checkbox', slot: 'access' },
  archived: {},
  confirmVisit: { control: 'confirm', slot: 'limit' },
  expiredUrl: { control: 'url', slot: 'limit' },
});

/** @type {Record<FieldName, LinkField>} */
export const LINK_FIELDS = ROWS;

export const fieldNames = /** @type {FieldName[]} */ (Object.keys(ROWS));

/** The names of the link fields that the API includes in its responses. */
export const readableNames = /** @type {(FieldName & keyof Api.Link)[]} */ (
  fieldNames.filter((name) => !LINK_FIELDS[name].writeOnly)
);

/**
 * Returns whether a link asks for a button press after its visit limit was edited. A new limit of one preselects it.
 *
 * @param {number | null} limit
 * @param {{maxVisits?: number | null, confirmVisit?: boolean | null}} before the link before the user's edits
 */
export const confirmsByDefault = (limit, before) => !!before.confirmVisit || (limit === 1 && before.maxVisits !== 1);

export const fieldTexts = (/** @type {FieldName} */ name) =>
  /** @type {Partial<Record<FieldName, FieldTexts>>} */ (t.fields)[name] ?? {};
