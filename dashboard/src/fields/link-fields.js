// The table of link fields. The edit form, the draft, the history and the CSV export are derived from it. To add a
// field, add a row here.

import { language } from '../language.js';

/**
 * @typedef {'text' | 'textarea' | 'paragraph' | 'url' | 'number' | 'time' | 'checkbox' | 'code' | 'domain' | 'aliases'
 *   | 'tags' | 'visits' | 'status' | 'password' | 'rules' | 'path' | 'owner'} Control
 *
 * @typedef {object} FieldTexts
 * @property {string} [label]
 * @property {string} [hint]
 * @property {readonly [off: string, on: string]} [toggled] the history entries of a field that is either off or on
 *
 * @typedef {object} LinkField
 * @property {Control} [control] omitted if the form cannot edit the field
 * @property {'target' | 'code' | 'name' | 'aliases' | 'note' | 'path' | 'social' | 'period' | 'limit' | 'access' |
 *   'advanced' | 'rules'} [slot] its place in the form
 * @property {{min: number, max: number}} [limits]
 * @property {boolean} [writeOnly] whether the API accepts the field but never returns it
 * @property {FieldTexts} [en]
 * @property {FieldTexts} [de]
 *
 * @typedef {keyof typeof ROWS} FieldName
 * @typedef {{[K in FieldName]: typeof ROWS[K] extends {control: string} ? K : never}[FieldName]} EditableName
 */

/** The HTTP status codes that a link can redirect with. */
export const STATUSES = /** @type {const} */ ([301, 302, 303, 307, 308]);

/** The link fields, in the order of the CSV columns. */
const ROWS = /** @type {const} */ ({
  shortCode: {
    control: 'code',
    slot: 'code',
    en: { label: 'Short code' },
    de: { label: 'Kurzcode' },
  },
  redirectOldCode: {
    control: 'checkbox',
    writeOnly: true,
    en: { label: 'Keep redirecting the previous code', hint: 'If this is off, the previous short link stops working.' },
    de: { label: 'Bisherigen Code weiterleiten', hint: 'Andernfalls funktioniert der bisherige Kurzlink nicht mehr.' },
  },
  newDomain: {
    control: 'domain',
    slot: 'code',
    writeOnly: true,
    en: { label: 'Domain' },
    de: { label: 'Domain' },
  },
  shortUrl: {},
  longUrl: {
    control: 'url',
    slot: 'target',
    en: { label: 'Destination URL' },
    de: { label: 'Ziel-URL' },
  },
  domain: {},
  title: {
    control: 'text',
    slot: 'name',
    en: { label: 'Title', hint: 'Shared statistics show the title.' },
    de: { label: 'Titel', hint: 'Geteilte Statistiken zeigen den Titel.' },
  },
  note: {
    control: 'textarea',
    slot: 'note',
    en: { label: 'Note', hint: 'Only your team can see it.' },
    de: { label: 'Notiz', hint: 'Nur Ihr Team sieht sie.' },
  },
  tags: {
    control: 'tags',
    slot: 'name',
    en: { label: 'Tags' },
    de: { label: 'Tags' },
  },
  enabled: { en: { toggled: ['Disabled', 'Enabled'] }, de: { toggled: ['Deaktiviert', 'Aktiviert'] } },
  validSince: {
    control: 'time',
    slot: 'period',
    en: { label: 'Starts' },
    de: { label: 'Gültig ab' },
  },
  validUntil: {
    control: 'time',
    slot: 'period',
    en: { label: 'Expires' },
    de: { label: 'Gültig bis' },
  },
  forwardQuery: {
    control: 'checkbox',
    slot: 'advanced',
    en: {
      label: 'Forward query parameters',
      hint: 'Parameters on the short link, such as ?color=red, are added to the destination URL.',
      toggled: ['Query forwarding turned off', 'Query forwarding turned on'],
    },
    de: {
      label: 'URL-Parameter weitergeben',
      hint: 'Parameter am Kurzlink, etwa ?farbe=rot, werden an die Ziel-URL angehängt.',
      toggled: ['Weitergabe von URL-Parametern deaktiviert', 'Weitergabe von URL-Parametern aktiviert'],
    },
  },
  redirectStatus: {
    control: 'status',
    slot: 'advanced',
    en: { label: 'Redirect type', hint: 'The HTTP status code of the redirect. If you are unsure, keep the default.' },
    de: {
      label: 'Weiterleitungstyp',
      hint: 'Der HTTP-Statuscode der Weiterleitung. Behalten Sie im Zweifel den Standard bei.',
    },
  },
  cacheSeconds: {
    control: 'number',
    slot: 'advanced',
    limits: { min: 0, max: 31_536_000 },
    en: {
      label: 'Browser cache (seconds)',
      hint: 'Cached visits are not counted and miss later edits. Leave empty to disable caching.',
    },
    de: {
      label: 'Browser-Cache (Sekunden)',
      hint: 'Besuche aus dem Cache werden nicht gezählt, und Änderungen wirken später. Leer lassen für keinen Cache.',
    },
  },
  crawlable: {
    control: 'checkbox',
    slot: 'advanced',
    en: {
      label: 'Allow search engines',
      hint: 'The short code is listed in robots.txt, where anyone can read it.',
      toggled: ['Search engines blocked', 'Search engines allowed'],
    },
    de: {
      label: 'Suchmaschinen zulassen',
      hint: 'Der Kurzcode steht dann öffentlich in der robots.txt.',
      toggled: ['Suchmaschinen gesperrt', 'Suchmaschinen zugelassen'],
    },
  },
  maxVisits: {
    control: 'visits',
    slot: 'limit',
    limits: { min: 1, max: 2_147_483_647 },
    en: { label: 'Visit limit', hint: 'The link stops redirecting after this many visits. Leave empty for no limit.' },
    de: {
      label: 'Besuchslimit',
      hint: 'Nach so vielen Besuchen leitet der Link nicht mehr weiter. Leer lassen für kein Limit.',
    },
  },
  rules: { control: 'rules', slot: 'rules', en: { label: 'Rules' }, de: { label: 'Regeln' } },
  password: {
    control: 'password',
    slot: 'access',
    writeOnly: true,
    en: { label: 'Password', hint: 'It is not shown again after you save.' },
    de: { label: 'Passwort', hint: 'Nach dem Speichern wird es nicht mehr angezeigt.' },
  },
  hasPassword: {
    en: { toggled: ['Password removed', 'Password set'] },
    de: { toggled: ['Passwort entfernt', 'Passwort gesetzt'] },
  },
  version: {},
  createdAt: {},
  changedAt: {},
  state: {},
  visitsCounted: {},
  importedVisits: {},
  movedTo: {},
  formerCodes: {},
  ogTitle: {
    control: 'text',
    slot: 'social',
    en: { label: 'Preview title', hint: 'Most apps show about 60 characters.' },
    de: { label: 'Vorschautitel', hint: 'Die meisten Apps zeigen etwa 60 Zeichen.' },
  },
  ogDescription: {
    control: 'paragraph',
    slot: 'social',
    en: { label: 'Preview description' },
    de: { label: 'Vorschautext' },
  },
  ogImage: {
    control: 'url',
    slot: 'social',
    en: { label: 'Preview image URL', hint: 'The image must be public. The recommended size is 1200 × 630 pixels.' },
    de: {
      label: 'URL des Vorschaubilds',
      hint: 'Das Bild muss öffentlich erreichbar sein. Empfohlen sind 1200 × 630 Pixel.',
    },
  },
  // One control edits both of these fields.
  extraPath: { control: 'path', slot: 'path', en: { label: 'Path forwarding' }, de: { label: 'Pfadweiterleitung' } },
  template: {
    control: 'path',
    en: { label: 'URL template', hint: 'Use {1} to {9} for the parts of the path, or {path} for all of it.' },
    de: {
      label: 'URL-Vorlage',
      hint: 'Verwenden Sie {1} bis {9} für die Teile des Pfads oder {path} für den ganzen Pfad.',
    },
  },
  aliases: {
    control: 'aliases',
    slot: 'aliases',
    en: { label: 'Aliases', hint: 'Other short codes for this link. They share its settings and statistics.' },
    de: {
      label: 'Aliasse',
      hint: 'Weitere Kurzcodes für diesen Link. Sie teilen seine Einstellungen und Statistiken.',
    },
  },
  owner: { control: 'owner', slot: 'note', en: { label: 'Owner' }, de: { label: 'Eigentümer' } },
  private: {
    control: 'checkbox',
    slot: 'access',
    en: { label: 'Private: visitors must sign in', toggled: ['Made public', 'Made private'] },
    de: { label: 'Privat: Besucher müssen sich anmelden', toggled: ['Auf öffentlich gesetzt', 'Auf privat gesetzt'] },
  },
  archived: { en: { toggled: ['Unarchived', 'Archived'] }, de: { toggled: ['Aus dem Archiv geholt', 'Archiviert'] } },
});

/** @type {Record<FieldName, LinkField>} */
export const LINK_FIELDS = ROWS;

export const fieldNames = /** @type {FieldName[]} */ (Object.keys(ROWS));

/** The names of the link fields that the API includes in its responses. */
export const readableNames = /** @type {(FieldName & keyof Api.Link)[]} */ (
  fieldNames.filter((name) => !LINK_FIELDS[name].writeOnly)
);

export const fieldTexts = (/** @type {FieldName} */ name) => LINK_FIELDS[name][language === 'de' ? 'de' : 'en'] ?? {};
