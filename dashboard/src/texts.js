// The texts in the user's language, such as t.links.title. English is always loaded, and fills the gaps of a translation.

import { language, languages, selectLanguage } from './language.js';
import { en } from './texts/en.js';

export { language, locale } from './language.js';
export { many } from './numbers.js';

const CHOSEN = 'goto-language';

selectLanguage(localStorage.getItem(CHOSEN), navigator.languages);

const { load } = languages[language] ?? {};
const [translation, fallback] = load ? await Promise.all([load(), import('./texts/fallback.js')]).catch(() => []) : [];
if (!translation) {
  selectLanguage('en', navigator.languages);
}

export const isTranslated = language !== 'en';

/** At first, this has only the common texts and those of the link list. lazy.js adds the others. */
export const t = /** @type {typeof en & typeof import('./texts/en-views.js').views} */ (
  fallback?.withFallback(en, translation?.texts) ?? en
);

export async function loadViewTexts() {
  const [{ views }, translated] = await Promise.all([
    import('./texts/en-views.js'),
    translation?.loadViews?.().catch(() => undefined),
  ]);
  Object.assign(t, fallback?.withFallback(views, translated?.views) ?? views);
}

/** Stores the user's language and reloads the page. */
export function choose(/** @type {string} */ tag) {
  localStorage.setItem(CHOSEN, tag);
  location.reload();
}

/**
 * Renders a text with markup as its argument, wherever the language puts it.
 *
 * @param {(argument: string) => string} text
 * @param {unknown} markup
 */
export const withMarkup = (text, markup) =>
  text('\0')
    .split(/(\0)/)
    .map((part) => (part === '\0' ? markup : part));
