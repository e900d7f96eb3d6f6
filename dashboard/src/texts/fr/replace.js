// The French texts of find and replace.

import { count, linkCount } from './plurals.js';

/** @type {Translation} */
export const replace = {
  replace: {
    changed: (n) => `${count(n, 'lien modifié', 'liens modifiés')}.`,
    close: 'Fermer',
    continues: 'La tâche continue si vous fermez cette boîte de dialogue, mais s’arrête si vous vous déconnectez.',
    examples: 'Exemples',
    find: 'Rechercher',
    findInstead: (text) => `Rechercher ${text}`,
    hasWww: (n, text) =>
      `${count(n, 'lien utilise', 'liens utilisent')} ${text}, qui ne correspond pas. La liste masque « www. ».`,
    inexact: 'La recherche a pu omettre des liens anciens. Filtrez plutôt par tag ou par domaine.',
    intro:
      'Les règles de redirection et les modèles sont inclus, mais pas les liens de la corbeille. Vous pourrez annuler le remplacement.',
    mode: 'Mode de recherche',
    modes: {
      host: {
        name: 'Hôte',
        hint: 'Ne trouve que cet hôte exact, pas un nom similaire, un chemin ou un paramètre.',
        find: 'ancien.example.com',
        replace: 'nouveau.example.com',
      },
      prefix: {
        name: 'Préfixe d’URL',
        hint: 'Compare des parties entières du chemin : /docs ne correspond pas à /docs-old.',
        find: 'https://example.com/docs',
        replace: 'https://docs.example.com',
      },
      text: {
        name: 'Texte',
        hint: 'Trouve toutes les occurrences dans l’URL, en respectant la casse.',
        find: 'utm_source=twitter',
        replace: 'utm_source=x',
      },
    },
    notAllowed: 'URL non autorisée',
    ofAll: 'Change les destinations de tous les liens que vous pouvez modifier.',
    ofFiltered: 'Change les destinations des liens qui correspondent à la recherche et aux filtres actuels.',
    ofSelected: (n) => `Change les destinations de ${count(n, 'lien sélectionné', 'liens sélectionnés')}.`,
    preview: 'Aperçu',
    recent: 'Remplacements récents',
    replaceWith: 'Remplacer par',
    restored: (n) => `${count(n, 'lien restauré', 'liens restaurés')}.`,
    searched: (n) => `${count(n, 'lien parcouru', 'liens parcourus')}.`,
    searching: 'Recherche…',
    skipped: (n) => `${count(n, 'lien ignoré', 'liens ignorés')}.`,
    skippedLinks: 'Liens ignorés',
    start: 'Remplacer',
    subdomains: 'Inclure les sous-domaines',
    tooMany: (n) => `Sélectionnez au plus ${linkCount(n)}, ou effacez la sélection et utilisez des filtres.`,
    willChange: (n) => `${count(n, 'lien sera modifié', 'liens seront modifiés')}.`,
    willChangeAtLeast: (n) => `Au moins ${count(n, 'lien sera modifié', 'liens seront modifiés')}.`,
    willSkip: (n) => `${count(n, 'lien sera ignoré', 'liens seront ignorés')}.`,
  },
};
