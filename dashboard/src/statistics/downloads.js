// Downloads of the chart data, of tables and of individual clicks.

import { html } from '../lib/lit-html.js';
import { call } from '../api/client.js';
import { csvOf } from '../ui/csv.js';
import { confirm, openDialog } from '../ui/dialogs.js';
import { save } from '../ui/files.js';
import { number } from '../ui/format.js';
import { t } from '../texts.js';
import { toast, toastError } from '../ui/toasts.js';
import { isTooLarge } from './job.js';
import { offerInDialog } from './job-control.js';
import { dayOf, inDays } from './period.js';
import { pointsOf } from './query.js';

/** @typedef {import('../api/client.js').Parameters} Selection */

const TYPES = { csv: 'text/csv', parquet: 'application/vnd.apache.parquet', ndjson: 'application/x-ndjson' };

/** The user must confirm downloads with more clicks than this, because the browser buffers the whole file. */
const LARGE_CLICKS = 1_000_000;

/** The approximate size of one click in each format. */
const CLICK_BYTES = { csv: 140, parquet: 20, ndjson: 400 };

let isBusy = false;

/** Returns a name such as goto-clicks-2026-11-24-2026-12-23.csv. */
const fileName = (/** @type {string} */ what, /** @type {Selection} */ { from, to }, /** @type {string} */ type) =>
  `goto-${what}-${dayOf(String(from))}-${dayOf(String(to))}.${type}`;

/**
 * @param {string} what a part of the file name
 * @param {import('./period.js').Period} period
 * @param {(string | number)[][]} rows
 */
export function saveTable(what, period, rows) {
  save(fileName(what, inDays(period), 'csv'), TYPES.csv, csvOf(rows));
}

function saveChart(/** @type {Api.Statistics} */ statistics) {
  const rows = pointsOf(statistics).map(({ from, clicks, visitors }) => `${from},${clicks},${visitors}\r\n`);
  save(fileName('statistics', inDays(statistics), 'csv'), TYPES.csv, ['from,clicks,visitors\r\n', ...rows]);
}

/**
 * @param {keyof typeof TYPES} type
 * @param {Api.Statistics} statistics
 * @param {Selection} selection
 */
async function saveClicks(type, { clicks }, selection) {
  if (isBusy) {
    return;
  }
  const size = number(Math.ceil((clicks * CLICK_BYTES[type]) / 1e6));
  if (
    clicks > LARGE_CLICKS &&
    !(await confirm(t.statistics.largeTitle, t.statistics.large(clicks, size), t.statistics.download))
  ) {
    return;
  }
  isBusy = true;
  const hideToast = toast(t.statistics.downloading);
  try {
    const response = await call('GET', 'clicks', { query: selection, headers: { Accept: TYPES[type] } });
    save(fileName('clicks', selection, type), TYPES[type], await response.blob());
  } catch (error) {
    if (isTooLarge(error)) {
      offerJob(type, selection);
    } else {
      toastError(error);
    }
  }
  hideToast();
  isBusy = false;
}

/** A job cannot write Parquet, so it offers CSV instead. @param {keyof typeof TYPES} type @param {Selection} selection */
function offerJob(type, selection) {
  const format = type === 'parquet' ? 'csv' : type;
  void offerInDialog(
    t.statistics.formatsTitle,
    async (requests) =>
      save(fileName('clicks', selection, format), TYPES[format], await requests.file({ ...selection, format })),
    format === 'csv' ? t.statistics.downloadCsv : t.statistics.download,
    format === type ? '' : t.statistics.job.noParquet,
  );
}

/** Offers the formats for scripts and databases. @param {Api.Statistics} statistics @param {Selection} selection */
async function chooseFormat(statistics, selection) {
  /** @type {keyof typeof TYPES | null} */
  const type = await openDialog(
    t.statistics.formatsTitle,
    (close) => html`<p>${t.statistics.formatsHint}</p>
    <div class="actions">
      <button type="button" class="quiet" @click=${() => close('parquet')}>Parquet</button>
      <button type="button" class="quiet" @click=${() => close('ndjson')}>NDJSON</button>
    </div>`,
  );
  if (type) {
    await saveClicks(type, statistics, selection);
  }
}

/**
 * @param {Api.Statistics} statistics
 * @param {Selection} selection the query for the clicks to download
 * @returns {import('./toolbar.js').MenuEntry[]}
 */
export const downloadItems = (statistics, selection) => [
  { label: t.statistics.chartFile, icon: 'download', run: () => saveChart(statistics) },
  {
    label: t.statistics.clickFile,
    icon: 'download',
    run: () => saveClicks('csv', statistics, selection),
  },
  {
    label: t.statistics.moreFormats,
    icon: 'more',
    run: () => chooseFormat(statistics, selection),
  },
];
