// The texts in the user's language, such as t.links.title. English is always loaded; translations load on demand.

import { language } from './language.js';
import { en } from './texts/en.js';

export { choose, language, languages, locale, many } from './language.js';

/** At first, this has only the common texts and those of the link list. lazy.js adds the others. */
export const t = /** @type {typeof en & typeof import('./texts/en-views.js').views} */ (
  language === 'de' ? (await import('./texts/de.js')).de : en
);

export async function loadViewTexts() {
  const { views } = await (language === 'de' ? import('./texts/de-views.js') : import('./texts/en-views.js'));
  Object.assign(t, views);
}
