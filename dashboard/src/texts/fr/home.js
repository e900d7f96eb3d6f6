// The French texts of the home page.

/** @type {Translation} */
export const home = {
  home: {
    title: 'Trouver un lien',
    search: 'Nom, titre ou destination',
    mostUsed: 'Les plus utilisés',
    results: 'Résultats',
    similar: 'Liens similaires',
    create: (code) => `Créer le lien ${code}`,
  },
};
