// The table of link fields, from which new links and the history are derived. To add a field, add a row here, its
// control in link-editor/sections.js, and its texts in texts/en/fields.js.

import { t } from '../texts.js';

/** The values of a new link. The server chooses those that are undefined. */
export const DEFAULTS = {
  shortCode: '',
  longUrl: '',
  title: null,
  note: null,
  tags: [],
  validSince: null,
  validUntil: null,
  forwardQuery: false,
  redirectStatus: null,
  cacheSeconds: 0,
  crawlable: false,
  maxVisits: null,
  rules: [],
  ogTitle: null,
  ogDescription: null,
  ogImage: null,
  extraPath: undefined,
  template: null,
  owner: undefined,
  private: false,
  confirmVisit: false,
  expiredUrl: null,
  externalId: null,
};

/** The fields whose changes the history describes. */
export const readableNames = /** @type {(keyof Api.Link)[]} */ ([
  ...Object.keys(DEFAULTS),
  'enabled',
  'hasPassword',
  'aliases',
  'archived',
]);

/** @type {(name: string) => {label?: string, hint?: string, turnedOff?: string, turnedOn?: string}} */
export const fieldTexts = (name) => Reflect.get(t.fields, name) ?? {};

export const textOf = (/** @type {Event} */ event) => /** @type {HTMLInputElement} */ (event.target).value;
