// The German texts of find and replace.

import { many } from '../../numbers.js';

const links = (/** @type {number} */ count) => many(count, ['Link', 'Links']);
const linksWill = (/** @type {number} */ count) => many(count, ['Link wird', 'Links werden']);

/** @type {Translation} */
export const replace = {
  replace: {
    changed: (count) => `${links(count)} geändert.`,
    close: 'Schließen',
    continues: 'Der Job läuft weiter, wenn Sie diesen Dialog schließen. Er endet, wenn Sie sich abmelden.',
    examples: 'Beispiele',
    find: 'Suchen nach',
    findInstead: (text) => `Nach ${text} suchen`,
    hasWww: (count, text) =>
      `${many(count, ['Link verwendet', 'Links verwenden'])} ${text}, was nicht zur Suche passt. Die Liste blendet „www.“ aus.`,
    inexact: 'Die Suche hat ältere Links möglicherweise nicht gefunden. Filtern Sie stattdessen nach Tag oder Domain.',
    intro:
      'Das gilt auch für Weiterleitungsregeln und Vorlagen, aber nicht für Links im Papierkorb. Sie können die Ersetzung rückgängig machen.',
    mode: 'Suchmodus',
    modes: {
      host: {
        name: 'Hostname',
        hint: 'Findet nur genau diesen Host, keine ähnlichen Namen, Pfade oder Parameter.',
        find: 'alt.example.com',
        replace: 'neu.example.com',
      },
      prefix: {
        name: 'URL-Präfix',
        hint: 'Findet ganze Pfadsegmente, also mit /hilfe nicht auch /hilfe-alt.',
        find: 'https://example.com/hilfe',
        replace: 'https://hilfe.example.com',
      },
      text: {
        name: 'Beliebiger Text',
        hint: 'Findet jedes Vorkommen in der URL und beachtet die Groß- und Kleinschreibung.',
        find: 'utm_campaign=sommer',
        replace: 'utm_campaign=herbst',
      },
    },
    notAllowed: 'URL nicht erlaubt',
    ofAll: 'Ändert die Ziele aller Links, die Sie bearbeiten können.',
    ofFiltered: 'Ändert die Ziele der Links, die zur aktuellen Suche und zu den Filtern passen.',
    ofSelected: (count) => `Ändert die Ziele von ${many(count, ['ausgewähltem Link', 'ausgewählten Links'])}.`,
    preview: 'Vorschau',
    recent: 'Letzte Ersetzungen',
    replaceWith: 'Ersetzen durch',
    restored: (count) => `${links(count)} wiederhergestellt.`,
    searched: (count) => `${links(count)} durchsucht.`,
    searching: 'Suche läuft …',
    skipped: (count) => `${links(count)} übersprungen.`,
    skippedLinks: 'Übersprungene Links',
    start: 'Ersetzen',
    subdomains: 'Subdomains einschließen',
    tooMany: (count) =>
      `Wählen Sie höchstens ${links(count)} aus, oder heben Sie die Auswahl auf und verwenden Sie Filter.`,
    willChange: (count) => `${linksWill(count)} geändert.`,
    willChangeAtLeast: (count) => `Mindestens ${linksWill(count)} geändert.`,
    willSkip: (count) => `${linksWill(count)} übersprungen.`,
  },
};
