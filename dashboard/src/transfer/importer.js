// The import workflow: the user selects a file, the server does a dry run, and the user starts the import. The import
// continues while other views are shown.

import { route, go, link, selectedDomain } from '../route.js';
import { allDomains, DEFAULT_DOMAIN, isPrivateDomain } from '../api/domains.js';
import { chosenDomain } from '../fields/choices.js';
import { focusOn } from '../ui/focus.js';
import { afterDrawing, redraw } from '../ui/redraw.js';
import { markStale } from '../api/stale.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { inZone } from '../api/zone.js';
import { changedText, isListable } from './jobs.js';
import { EMPTY_REPORT, readReport } from './report.js';
import { Upload } from './upload.js';
import { members } from './zip.js';

/** The largest file size for which the report lists every row, rather than only the rows that were not imported. */
const MAX_ALL_ROWS_BYTES = 5_000_000;

/** @typedef {Record<string, string>} Options the import parameters that the user has set */

/** The choice of domain that puts the rows of unknown hosts into the default domain. */
export const EXISTING_DOMAINS = '*';

const NOTHING = {
  /** @type {'none' | 'checking' | 'checked' | 'importing'} */
  step: 'none',
  /** @type {File | null} the selected file */
  file: null,
  /** @type {import('./zip.js').Member[]} the files in a zip archive */
  members: [],
  /** The index of the selected file in the archive. */
  member: 0,
  /** @type {Blob | null} the data to upload */
  content: null,
  /** @type {Options} */
  options: {},
  /** @type {Api.Job | null} the last dry run */
  dryRun: null,
  /** The report of the dry run. */
  report: EMPTY_REPORT,
  /** @type {unknown} */
  error: null,
  /** Whether the file has changed on disk, so that the browser refuses to read it. */
  isOutdated: false,
  /** @type {Upload | null} the current or last upload */
  upload: null,
  /** Whether the import options are expanded. */
  areOptionsOpen: false,
};

export let state = { ...NOTHING };

/** The state of the file that the user has left without importing it. */
let left = state;

/** @type {Api.Job | null} the response to the last import, whose reading the server does not keep */
export let lastImport = null;

/** Renders the current step. If the focused element has disappeared, the focus moves to the step's heading. */
export function showStep() {
  afterDrawing(() => {
    if (document.activeElement === document.body) {
      document.getElementById('step')?.focus({ preventScroll: true });
    }
  });
}

/**
 * Starts the preview of a dropped or selected file. A file that is selected again keeps its options.
 *
 * @param {FileList | null | undefined} files
 */
export async function take(files) {
  const file = files?.[0];
  if (!file) {
    return;
  }
  if (files.length > 1 || state.step === 'importing') {
    toast(state.step === 'importing' ? t.transfer.stillImporting : t.transfer.oneFile, { isError: true });
    return;
  }
  go(link('moving'));
  void state.upload?.cancel();
  const last = state.file ? state : left;
  const before = last.file?.name === file.name ? last : NOTHING;
  const { areOptionsOpen } = before;
  const { charset, ...options } = before.options;
  const mine = { ...NOTHING, file, options, areOptionsOpen, step: /** @type {const} */ ('checking') };
  state = mine;
  showStep();
  mine.members = await members(file).catch(() => []);
  const sizes = mine.members.map(({ size }) => size);
  const same = mine.members.findIndex(({ name }) => name === before.members[before.member]?.name);
  mine.member = same >= 0 ? same : Math.max(0, sizes.indexOf(Math.max(...sizes)));
  if (state === mine) {
    await open();
  }
  // The file may have been saved as UTF-8 since, which most other encodings would read without an error.
  if (
    state === mine &&
    charset &&
    [mine.dryRun, ...mine.report.rows].some((each) => each?.code === 'unknown-charset')
  ) {
    await setOption('charset', charset);
  }
  const mapping = options['columns'];
  if (
    state === mine &&
    mapping &&
    mine.options['columns'] === mapping &&
    haveColumnsMoved(before.dryRun, mine.dryRun)
  ) {
    await setOption('columns', '');
  }
}

/** The menus choose columns by their position, so they must not apply to other columns. */
function haveColumnsMoved(/** @type {Api.Job | null} */ before, /** @type {Api.Job | null} */ now) {
  const [old, current] = [before?.reading?.columns ?? [], now?.reading?.columns ?? []];
  return current.some(({ position, name }) => old.some((each) => each.position === position && each.name !== name));
}

/** Tells a changed file from a network error, because both make an upload fail in the same way. */
const isUnreadable = (/** @type {Blob} */ content) =>
  content
    .slice(0, 1)
    .arrayBuffer()
    .then(
      () => false,
      () => true,
    );

export async function chooseMember(/** @type {number} */ member) {
  state.member = member;
  state.options = { ...state.options, columns: '' };
  await open();
}

/** Unpacks the file if necessary, and starts a dry run. */
async function open() {
  const mine = state;
  try {
    const content = (await mine.members[mine.member]?.unpack()) ?? mine.file;
    await content?.slice(0, 1).arrayBuffer();
    mine.content = content;
  } catch {
    // Reading fails if the file is a directory, has been moved, or is a corrupt archive.
    if (state === mine) {
      toast(t.transfer.unreadable(mine.file?.name ?? ''), { isError: true });
      leaveFile();
    }
  }
  if (state === mine) {
    await check();
  }
}

/** Sets an import parameter and repeats the dry run. An empty value selects the default. */
export async function setOption(/** @type {string} */ name, /** @type {string} */ value) {
  // Another format has other columns.
  state.options = { ...state.options, ...(name === 'from' && { columns: '' }), [name]: value };
  await check();
}

/**
 * Unless the user has chosen otherwise, each row goes into the domain of its short URL, and dates are in the user's
 * time zone.
 */
const withDefaults = (/** @type {Options} */ options, /** @type {string} */ zone) => ({
  ...options,
  hosts: options['domain'] && options['domain'] !== 'own' ? '' : 'add',
  ...(options['domain'] === EXISTING_DOMAINS && { domain: '', hosts: 'match' }),
  zone: options['zone'] || zone,
});

const isSmall = (/** @type {Blob} */ content) => content.size <= MAX_ALL_ROWS_BYTES;

/** Returns the domain for rows that name no host: the selected one, or else the dashboard's own if it is private. */
function fallbackDomain() {
  const name = selectedDomain() || (isPrivateDomain(chosenDomain()) ? chosenDomain() : '');
  return name === DEFAULT_DOMAIN ? '' : name;
}

/** Repeats the dry run if another domain has been selected since. */
export function followDomain() {
  if (state.step !== 'importing' && state.options['fallbackDomain'] !== fallbackDomain()) {
    void check();
  }
}

export async function check() {
  state.options = { ...state.options, fallbackDomain: fallbackDomain() };
  const { content, upload: before, options } = state;
  if (!content) {
    return;
  }
  const upload = new Upload();
  Object.assign(state, { step: 'checking', error: null, upload });
  redraw();
  await before?.cancel();
  try {
    const dryRun = await inZone((zone) =>
      upload.run(content, {
        ...withDefaults(options, zone),
        dryRun: true,
        samples: 'words',
        allRows: isSmall(content),
      }),
    );
    const report = await readReport(dryRun.id);
    if (state.upload === upload) {
      Object.assign(state, { dryRun, report });
    }
  } catch (error) {
    const isOutdated = await isUnreadable(content);
    if (state.upload === upload) {
      Object.assign(state, { error, isOutdated });
    }
  }
  if (state.upload === upload) {
    state.step = 'checked';
    showStep();
  }
}

export async function startImport() {
  const { content, options, dryRun } = state;
  if (!content) {
    return;
  }
  const upload = new Upload();
  Object.assign(state, { step: 'importing', error: null, upload });
  showStep();
  addEventListener('beforeunload', askToStay);
  try {
    // Renamed links are always listed, so that the user can find their new codes.
    const hasUpdates = !!dryRun?.rows.replaced && isListable(dryRun);
    const allRows = isSmall(content) || hasUpdates || options['onConflict'] === 'rename';
    const job = await inZone((zone) => upload.run(content, { ...withDefaults(options, zone), allRows }));
    state = { ...NOTHING };
    left = state;
    lastImport = job;
    allDomains.refresh();
    const { name, query } = route();
    if (name === 'moving' && !query.has('job')) {
      go(link('moving', { job: job.id }), { replace: true });
      showStep();
    } else {
      toast(t.transfer.imported(changedText(job)));
      markStale();
    }
  } catch (error) {
    const isOutdated = await isUnreadable(content);
    Object.assign(state, { step: 'checked', error: upload.isCancelled ? null : error, isOutdated });
    showStep();
  } finally {
    removeEventListener('beforeunload', askToStay);
  }
}

/** Makes the browser ask for confirmation before closing the tab during an upload. */
const askToStay = (/** @type {BeforeUnloadEvent} */ event) => event.preventDefault();

export function leaveFile() {
  void state.upload?.cancel();
  left = state;
  state = { ...NOTHING };
  focusOn('#file');
}
