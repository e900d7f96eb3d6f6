// The available languages and the selected one. This module also works without a browser.

import { selectFormats } from './numbers.js';

/**
 * The languages by BCP 47 tag, each with its native name. See dashboard/TRANSLATING.md.
 * @type {Record<string, {name: string, load?: () => Promise<TranslationModule>}>}
 */
export const languages = {
  en: { name: 'English' },
  de: { name: 'Deutsch (maschinell übersetzt)', load: () => import('./texts/de/index.js') },
  es: { name: 'Español (traducción automática)', load: () => import('./texts/es/index.js') },
  fr: { name: 'Français (traduction automatique)', load: () => import('./texts/fr/index.js') },
  ja: { name: '日本語（機械翻訳）', load: () => import('./texts/ja/index.js') },
  'zh-Hans': { name: '简体中文（机器翻译）', load: () => import('./texts/zh-Hans/index.js') },
};

export let language = 'en';

/** The regional form of the language that the browser prefers, such as en-GB. It selects the formats. */
export let locale = 'en';

/** Returns the language and script of a tag, such as zh-Hant for zh-TW. */
function writingOf(/** @type {string} */ tag) {
  try {
    const full = new Intl.Locale(tag).maximize();
    return `${full.language}-${full.script}`;
  } catch {
    return ''; // The tag is malformed.
  }
}

const match = (/** @type {string} */ tag) =>
  Object.hasOwn(languages, tag) ? tag : Object.keys(languages).find((each) => writingOf(each) === writingOf(tag));

/**
 * Selects the user's choice, or else the first available language that the browser prefers, or else English.
 *
 * @param {string | null} chosen
 * @param {readonly string[]} preferred
 */
export function selectLanguage(chosen, preferred) {
  // Browsers add "zh" after "zh-TW", where it does not mean Simplified Chinese.
  const wanted = preferred.filter((tag, at) => !preferred.slice(0, at).some((each) => each.startsWith(`${tag}-`)));
  language = [chosen ?? '', ...wanted].map(match).find(Boolean) ?? 'en';
  locale = wanted.find((tag) => match(tag) === language) ?? language;
  selectFormats(language, locale);
}
