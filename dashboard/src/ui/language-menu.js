// The choice of the dashboard's language.

import { html } from '../lib/lit-html.js';
import { languages } from '../language.js';
import { choose, language, t } from '../texts.js';
import { icon } from './icons.js';
import { menu } from './menu.js';

/** @param {() => void} [beforeReload] */
export const languageItems = (beforeReload) =>
  Object.entries(languages).map(([lang, { name }]) => ({
    label: name,
    lang,
    isChecked: lang === language,
    run() {
      beforeReload?.();
      choose(lang);
    },
  }));

/** Renders the menu for pages that have no account menu. @param {() => void} [beforeReload] */
export function languageMenu(beforeReload) {
  const label = t.common.language;
  const content = html`${icon('globe')}<span>${label}</span>`;
  return menu({ id: 'language-menu', label, content, classes: 'bare soft language' }, () =>
    languageItems(beforeReload),
  );
}
