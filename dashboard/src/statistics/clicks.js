// The click log. It can also delete one visitor's clicks for one day, for example after an erasure request.

import { html, nothing } from '../lib/lit-html.js';
import { repeat } from '../lib/directives/repeat.js';
import { callJson } from '../api/client.js';
import { confirm } from '../ui/dialogs.js';
import { day, moment } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { shortLinkText } from '../ui/short-link.js';
import { Remote } from '../api/remote.js';
import { loading } from '../ui/states.js';
import { t } from '../texts.js';
import { toastError, toast } from '../ui/toasts.js';
import { getInZone } from '../api/zone.js';
import { may } from '../api/permissions.js';
import { countedLine } from './accuracy.js';
import { geoipAttribution } from './attribution.js';
import { Job, unlessTooLarge } from './job.js';
import { jobControl, jobOffer } from './job-control.js';
import { forgetResults, keepResult, keptResult } from './job-results.js';
import { nameOf } from './names.js';
import { dayOf } from './period.js';

/** @typedef {Api.ClickPage['clicks'][number]} Click */

const PAGE = 50;

/** The API's largest page. A job takes as long for it as for a small one. */
const MAX_PAGE = 1_000;

/** The length up to which new clicks extend the log. More rows would slow down every redraw. */
const MAX_ROWS = 2_000;

/** @type {import('../api/client.js').Parameters} */
let selection = {};

/** All clicks that have been loaded, and the cursor of the next page. @type {Remote<Api.ClickPage | 'refused'> | null} */
let log = null;

let logLoaded = Promise.resolve();
let hasOlderPages = false;
let isOpen = false;

const job = new Job();

/** The clicks that a job has read, which replace `log`. @type {import('./job-results.js').Result<Api.ClickPage> | null} */
let counted = null;

/** How many of those clicks are shown. */
let revealed = PAGE;

export const cancelClickLog = () => job.cancel();

/** Makes the next query load the log again, even if it is unchanged. */
export function forgetClickLog() {
  selection = {};
}

/** @param {Api.ClickPage} [newer] the clicks to continue from @returns {import('./job.js').Task} */
const readInJob = (newer) => async (requests) => {
  const page = await requests.page({ ...selection, limit: MAX_PAGE, cursor: newer?.next });
  counted = keepResult('clicks', selection, joined(newer, page));
  revealed = (newer?.clicks.length ?? 0) + PAGE;
};

/** @param {Api.ClickPage | undefined} newer @param {Api.ClickPage} page */
const joined = (newer, page) => ({ ...page, clicks: [...(newer?.clicks ?? []), ...page.clicks] });

/**
 * Sets the query of the click log. Clicks are only loaded while the log is open.
 *
 * @param {import('../api/client.js').Parameters} chosen
 */
export function chooseClicks(chosen) {
  if (JSON.stringify(chosen) === JSON.stringify(selection)) {
    return;
  }
  selection = chosen;
  log = null;
  job.cancel();
  counted = keptResult('clicks', selection);
  revealed = PAGE;
  if (isOpen) {
    load();
  }
}

/** @param {Api.ClickPage} [newer] the clicks to continue from */
function load(newer) {
  if (counted) {
    return;
  }
  const shown = log?.value ?? null;
  log = new Remote(async () => {
    const page = await unlessTooLarge(getInZone('clicks', { ...selection, limit: PAGE, cursor: newer?.next }));
    return page ? joined(newer, page) : 'refused';
  });
  log.value = shown;
  hasOlderPages = !!newer;
  logLoaded = log.load();
}

/** Adds the clicks that have arrived since an open log was loaded. If that fails, the log stays as it is. */
export async function refreshClickLog() {
  await logLoaded;
  const shown = log?.value;
  if (!isOpen || counted || !shown || shown === 'refused') {
    return;
  }
  const current = log;
  const extended = new Remote(() => withNewClicks(shown));
  await extended.load();
  if (log !== current || log?.value !== shown) {
    await refreshClickLog(); // The user has loaded another page meanwhile.
  } else {
    log.value = extended.value ?? shown;
  }
}

async function withNewClicks(/** @type {Api.ClickPage} */ shown) {
  const newest = (/** @type {number} */ limit) => getInZone('clicks', { ...selection, limit });
  const first = await newest(PAGE);
  const all = merged(first, shown) ?? merged(await newest(MAX_PAGE), shown);
  return all && all.clicks.length <= MAX_ROWS ? all : hasOlderPages ? shown : first;
}

/**
 * Joins the newest clicks and those that are shown. Clicks have no IDs, so the lists are joined between two seconds.
 *
 * @param {Api.ClickPage} newest
 * @param {Api.ClickPage} shown
 * @returns {Api.ClickPage | null} null if clicks may be missing between them
 */
function merged(newest, shown) {
  const seam = [newest, shown].map(({ clicks }) => clicks.at(-1)?.time ?? '').sort()[1] ?? '';
  const isNewer = (/** @type {Click} */ { time }) => (time ?? '') > seam;
  if ((newest.next || shown.next) && shown.clicks.some(isNewer)) {
    return { ...shown, clicks: [...newest.clicks.filter(isNewer), ...shown.clicks.filter((each) => !isNewer(each))] };
  }
  return newest.next ? null : newest;
}

/** Returns a function that gives each click of a list a key, so that its row keeps the focus when rows are added. */
function keyMaker() {
  /** @type {Map<string, number>} */
  const counts = new Map();
  return (/** @type {Click} */ click) => {
    const text = JSON.stringify(click);
    counts.set(text, (counts.get(text) ?? 0) + 1);
    return text + counts.get(text);
  };
}

function toggle(/** @type {Event} */ event) {
  isOpen = /** @type {HTMLDetailsElement} */ (event.currentTarget).open;
  if (isOpen) {
    load();
  }
}

/**
 * @param {Click} click
 * @param {() => void} whenDeleted
 */
async function deleteVisitor({ visitor, time }, whenDeleted) {
  const date = dayOf(time ?? '');
  if (
    await confirm(
      t.statistics.deleteVisitorTitle(day(`${date}T12:00`)),
      t.statistics.deleteVisitorText,
      t.common.delete,
    )
  ) {
    try {
      // The response is empty only for a user who cannot read clicks.
      const { deleted } = /** @type {Api.DeletedClicks} */ (
        await callJson('DELETE', 'clicks', { query: { visitor, day: date } })
      );
      forgetResults();
      toast(t.statistics.deleted(deleted));
      document.getElementById('single-clicks')?.focus();
      load();
      whenDeleted();
    } catch (error) {
      toastError(error);
    }
  }
}

/** @param {() => void} whenDeleted called after clicks were deleted */
export const clickLog = (whenDeleted) => html`<details class="card click-log" ?open=${isOpen} @toggle=${toggle}>
  <summary id="single-clicks">${t.statistics.clickLog}</summary>
  ${counted ? countedList(counted.value, whenDeleted) : (log?.show((page) => loadedList(page, whenDeleted)) ?? loading())}
</details>`;

/** @param {Api.ClickPage | 'refused'} page @param {() => void} whenDeleted */
const loadedList = (page, whenDeleted) =>
  page === 'refused'
    ? jobOffer(job, readInJob())
    : html`${list(page.clicks, whenDeleted)} ${moreButton(page, !!page.next, () => load(page))}`;

/** @param {Api.ClickPage} page @param {() => void} whenDeleted */
function countedList(page, whenDeleted) {
  const hasHidden = revealed < page.clicks.length;
  const reveal = () => {
    revealed += PAGE;
    redraw();
  };
  return html`${countedLine([counted], { job, task: readInJob() })} ${list(page.clicks.slice(0, revealed), whenDeleted)}
    ${page.next && !hasHidden ? jobControl(job, readInJob(page), t.statistics.older) : moreButton(page, hasHidden, reveal)}`;
}

/** @param {Api.ClickPage} page @param {boolean} hasMore @param {() => void} show */
const moreButton = (page, hasMore, show) =>
  hasMore || page.clicks.length > PAGE
    ? html`<button type="button" class="quiet" aria-disabled=${!hasMore} @click=${() => hasMore && show()}>${t.statistics.older}</button>`
    : nothing;

const list = (/** @type {Click[]} */ clicks, /** @type {() => void} */ whenDeleted) =>
  html`${clicks.length === 0 ? html`<p class="soft">${t.statistics.none}</p>` : nothing}
    <ol class="clicks">
      ${repeat(
        clicks,
        keyMaker(),
        (click) => html`<li>
          <time datetime=${click.time ?? ''}>${click.time ? moment(click.time) : t.statistics.unknown}</time>
          <span class="what">${what(click)}</span>
          <span class="soft">${about(click)}</span>
          ${
            click.visitor && click.time && may('deleteVisitor')
              ? html`<button type="button" class="bare" title=${t.statistics.deleteVisitor} aria-label=${t.statistics.deleteVisitor}
                @click=${() => deleteVisitor(click, whenDeleted)}>${icon('bin')}</button>`
              : nothing
          }
        </li>`,
      )}
    </ol>
    ${clicks.some(({ country }) => country) ? geoipAttribution() : nothing}`;

function what(/** @type {Click} */ { orphan, shortCode, domain, path }) {
  if (path) {
    return shortLinkText(domain, domain ? path : nameOf('path', path));
  }
  const name = orphan ? (t.statistics.orphans[orphan] ?? orphan) : nameOf('link', shortCode ?? '');
  return shortLinkText(domain, name);
}

function about(/** @type {Click} */ click) {
  const properties = /** @type {const} */ (['city', 'country', 'browser', 'system', 'device']);
  const known = properties.flatMap((property) => {
    const value = click[property];
    return value && value !== 'other' ? [nameOf(property, value)] : [];
  });
  const campaign = click.utmCampaign && t.common.labelled(t.statistics.of.utmCampaign, click.utmCampaign);
  return [click.bot && t.statistics.bot, ...known, origin(click), campaign].filter(Boolean).join(' · ');
}

/**
 * Describes the source, as in "from Facebook (l.facebook.com/l.php)". The page replaces a source that is only its host.
 */
function origin(/** @type {Click} */ { source, referrerPage, qr }) {
  if (!source) {
    return '';
  }
  const name = referrerPage?.startsWith(source) ? referrerPage : nameOf('source', source);
  const detail = qr ? t.statistics.qrCode : referrerPage;
  return t.statistics.from(detail && detail !== name ? `${name} (${detail})` : name);
}
