// Loads the parts of the dashboard that the first page does not need, with their texts and style sheets.

import { loadViewTexts, t } from './texts.js';

/** The server finds these files by their relative paths, as it finds imports. */
const STYLES = [
  './link-editor/style.css',
  './home.css',
  './link-page/style.css',
  './owners/style.css',
  './statistics/style.css',
  './transfer/style.css',
  './settings/style.css',
];

/** @type {Promise<unknown> | undefined} */
let prerequisites;

const loadStyle = (/** @type {string} */ file) =>
  new Promise((resolve, reject) => {
    const { href } = new URL(file, import.meta.url);
    if ([...document.styleSheets].some((sheet) => sheet.href === href)) {
      resolve(undefined);
      return;
    }
    const element = Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
    element.addEventListener('load', resolve);
    element.addEventListener('error', () => {
      element.remove();
      reject(new Error(`Could not load ${file}`));
    });
    document.head.append(element);
  });

/**
 * Loads a module. This fails if the server was upgraded after the page was opened, because the old files no longer
 * exist. Reloading the page fixes that.
 *
 * @template T
 * @param {() => Promise<T>} load a dynamic import
 * @returns {Promise<T>}
 */
export async function lazy(load) {
  try {
    prerequisites ??= Promise.all([loadViewTexts(), ...STYLES.map(loadStyle)]);
    await prerequisites;
    return await load();
  } catch (cause) {
    prerequisites = undefined;
    throw new Error(t.common.notLoaded, { cause });
  }
}
