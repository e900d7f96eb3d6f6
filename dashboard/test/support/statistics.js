// Steps that several tests of the statistics share.

import { readFile } from 'node:fs/promises';

/** @typedef {import('playwright-core').Page} Page */

/** Selects the subject of the report. @param {Page} page @param {string} text @param {string} [name] of the offer */
export async function pick(page, text, name = text) {
  await page.getByLabel('Clicks on').fill(text);
  await page.getByRole('option', { name }).click();
}

/** Downloads a card's list as CSV, and returns the lines of the file. @param {Page} page @param {string} title */
export async function downloadRanking(page, title) {
  await page.getByRole('button', { name: `Show all: ${title}` }).click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download CSV' }).click(),
  ]);
  await page.keyboard.press('Escape');
  return (await readFile(await file.path(), 'utf8')).trim().split('\r\n');
}

/** Returns the numbers in a column of a ranking's file. It counts from the end, because names can have commas. */
export function columnOf(/** @type {string[]} */ lines, /** @type {string} */ heading) {
  const [header = [], ...rows] = lines.map((line) => line.split(','));
  return rows.map((row) => Number(row.at(header.indexOf(heading) - header.length)));
}
