// Exports the selected links as CSV with the columns of the list, or as NDJSON with all fields.

import { t } from '../texts.js';
import { csvOf } from '../ui/csv.js';
import { save } from '../ui/files.js';
import { toLocal } from '../ui/format.js';
import { readableUrl } from '../urls/international.js';
import { readUtm } from '../urls/utm.js';

/** @typedef {Api.Link} Link */

/** Returns the clicks without bots, plus imported visits. A link's total includes its other codes. */
const clicksOf = (/** @type {Link} */ { clicks, importedVisits, movedTo }) =>
  movedTo ? '' : clicks.total - clicks.bots + importedVisits;

/** @type {[heading: string, cell: (link: Link) => string | number][]} */
const COLUMNS = [
  [t.link.bulk.columns.shortUrl, (link) => readableUrl(link.shortUrl)],
  [t.fields.title.label, (link) => link.title ?? ''],
  [t.fields.longUrl.label, (link) => link.longUrl],
  [t.utm.campaign, (link) => readUtm(link.longUrl, 'campaign')],
  [t.links.tags, (link) => link.tags.join(', ')],
  [t.link.bulk.columns.clicks, clicksOf],
  [t.link.bulk.columns.createdAt, (link) => toLocal(link.createdAt).replace(/T(\d+:\d+).*/, ' $1')],
];

const toCsv = (/** @type {Link[]} */ links) =>
  csvOf([COLUMNS.map(([heading]) => heading), ...links.map((link) => COLUMNS.map(([, cell]) => cell(link)))]);

const toLines = (/** @type {Link[]} */ links) => links.map((link) => `${JSON.stringify(link)}\n`).join('');

export const saveCsv = (/** @type {Link[]} */ links) => save('goto-links.csv', 'text/csv', toCsv(links));

export const saveLines = (/** @type {Link[]} */ links) =>
  save('goto-links.ndjson', 'application/x-ndjson', toLines(links));
