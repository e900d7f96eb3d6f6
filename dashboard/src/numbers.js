// Numbers and plural forms in the selected language.

let categories = new Intl.PluralRules('en');
let whole = new Intl.NumberFormat('en');

export function selectFormats(/** @type {string} */ language, /** @type {string} */ locale) {
  categories = new Intl.PluralRules(language);
  whole = new Intl.NumberFormat(locale);
}

export const number = (/** @type {number} */ value) => whole.format(value);

/**
 * Formats a count with its noun, such as "2 links".
 *
 * @param {number} count
 * @param {string[] | PluralForms} forms ['link', 'links'], or by plural category: {one: '# link', other: '# links'}
 * @param {string} [shown] the formatted count
 */
export const many = (count, forms, shown = number(count)) =>
  Array.isArray(forms)
    ? `${shown} ${forms[count === 1 ? 0 : 1]}`
    : (forms[categories.select(count)] ?? forms.other).replace('#', shown);
