// Converts between the value of a time condition, such as "mon-fri 11:00-14:30,sat", and the rows of its picker.

/** @typedef {{days: number[], from: string, until: string}} Hours Monday is 0, and a whole day has no times */

export const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

/** Stands for the days of an incomplete row. */
const NO_DAYS = 'none';

/** The server requires these hours for a whole day before other hours, which could otherwise apply to it too. */
const ALL_DAY = ' 00:00-24:00';

/**
 * Returns one row for consecutive windows with the same hours. A space after a comma, which the server ignores, keeps
 * two rows apart while they are edited.
 */
export function readHours(/** @type {string | null | undefined} */ value) {
  /** @type {Hours[]} */
  const rows = [];
  for (const window of (value ?? '').split(',')) {
    const [first = 0, last = first] = (window.match(/[a-z]+/g) ?? ['mon', 'sun']).map((name) => DAYS.indexOf(name));
    const days = [...DAYS.keys()].filter((day) => first >= 0 && (day - first + 7) % 7 <= (last - first + 7) % 7);
    const [, from = '', until = ''] =
      /([\d:]*)-([\d:]*)$/.exec(window.replace(ALL_DAY, '').replace('24:00', '00:00')) ?? [];
    const previous = rows.at(-1);
    if (previous?.from === from && previous.until === until && !window.startsWith(' ')) {
      previous.days.push(...days);
    } else {
      rows.push({ days, from, until });
    }
  }
  return rows;
}

/** Returns each run of consecutive days as its only day, or as its first and last one. */
export const runsOf = (/** @type {number[]} */ days) =>
  [...DAYS.keys()]
    .filter((day) => days.includes(day) && !days.includes(day - 1))
    .map((first) => [...new Set([first, DAYS.findIndex((_, day) => day >= first && !days.includes(day + 1))])]);

/** @param {Hours} row @param {number} index @param {Hours[]} rows */
function writeRow({ days, from, until }, index, rows) {
  const runs = days.length > 0 ? runsOf(days).map((run) => run.map((day) => DAYS[day]).join('-')) : [NO_DAYS];
  const allDay = rows.slice(index).some((row) => row.from) ? ALL_DAY : '';
  return runs.map((run) => run + (from || until ? ` ${from}-${until}` : allDay)).join(',');
}

export const writeHours = (/** @type {Hours[]} */ rows) => rows.map(writeRow).join(', ');

export const areComplete = (/** @type {Hours} */ { days, from, until }) =>
  days.length > 0 && (from ? !!until && until !== from : !until);
