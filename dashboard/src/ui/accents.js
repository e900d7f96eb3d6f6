// Matching of search texts in the browser.

/** @type {Record<string, string>} */
const SPELLED_OUT = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ð: 'd', þ: 'th', ħ: 'h', ı: 'i' };

/** Removes case and accents, as the server's search does. */
export const unaccented = (/** @type {string} */ text) =>
  text
    .toLowerCase()
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .replace(/./g, (letter) => SPELLED_OUT[letter] ?? letter);
