// The German texts of the home page.

/** @type {Translation} */
export const home = {
  home: {
    title: 'Link finden',
    search: 'Nach Name, Titel oder Ziel suchen',
    mostUsed: 'Am häufigsten genutzt',
    results: 'Ergebnisse',
    similar: 'Ähnliche Links',
    create: (code) => `Link ${code} erstellen`,
  },
};
