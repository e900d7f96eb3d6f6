// The user's language, which selects the translations and the number and date formats.

const CHOSEN = 'goto-language';

/** The available languages, each with its native name. */
export const languages = { en: 'English', de: 'Deutsch' };

export const language = preferred();

/** The regional form of the language that the browser prefers, such as en-GB. */
export const locale = navigator.languages.find((each) => each.startsWith(language)) ?? language;

function preferred() {
  const wanted = [localStorage.getItem(CHOSEN) ?? '', ...navigator.languages];
  return wanted.map((each) => each.slice(0, 2)).find((each) => each in languages) ?? 'en';
}

const plural = new Intl.PluralRules(language);
const whole = new Intl.NumberFormat(locale);

/**
 * Formats a count with its noun. For example, many(2, ['link', 'links']) returns "2 links".
 *
 * @param {number} count
 * @param {string[]} forms the singular and the plural
 * @returns {string}
 */
export const many = (count, forms) => `${whole.format(count)} ${forms[plural.select(count) === 'one' ? 0 : 1]}`;

/**
 * Stores the user's language and reloads the page.
 *
 * @param {string} code
 */
export function choose(code) {
  localStorage.setItem(CHOSEN, code);
  location.reload();
}
