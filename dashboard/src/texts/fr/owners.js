// The French texts of the owner picker and of the dialogs that change owners.

import { count, linkCount } from './plurals.js';

/** @type {Translation} */
export const owners = {
  owners: {
    changeTitle: (n) => `Changer le propriétaire de ${linkCount(n)}`,
    currentOwner: 'Propriétaire actuel',
    givesAway: 'Avec ce propriétaire, vous ne pourrez plus faire de modifications.',
    group: 'Groupe',
    handedOver: (n) => `${count(n, 'lien transféré', 'liens transférés')}.`,
    handoverIntro:
      'Tous les liens de ce propriétaire passent au nouveau, y compris ceux de la corbeille. Il en va de même des statistiques partagées qui continuent de fonctionner. Aucune URL ne change.',
    handoverTitle: (name) => `Transférer les liens : ${name}`,
    matches: 'Résultats',
    newOwner: 'Nouveau propriétaire',
    noLinks: 'Il n’y avait aucun lien à transférer.',
    noMatches: 'Aucun résultat',
    ownedBy: (name) =>
      `Ce lien appartient à ${name}. Seuls son propriétaire, les éditeurs et les administrateurs peuvent le modifier.`,
    ownedByDeleted:
      'Ce lien appartient à un utilisateur supprimé. Seuls les éditeurs et les administrateurs peuvent le modifier.',
    ownedByGroup: (name) =>
      `Ce lien appartient au groupe ${name}. Seuls ses membres, les éditeurs et les administrateurs peuvent le modifier.`,
    required: 'Sélectionnez un utilisateur ou un groupe dans la liste.',
    sameOwner: 'C’est le propriétaire actuel. Sélectionnez-en un autre.',
    search: 'Rechercher par nom ou e-mail',
    sharesHandedOver: (n) => `${count(n, 'partage transféré', 'partages transférés')}.`,
    stillOwns: (name) =>
      `${name} possède encore des liens, qui continuent de fonctionner. Vous pouvez les transférer à un utilisateur ou à un groupe, maintenant ou plus tard.`,
    stillShares: (name) =>
      `${name} a encore des statistiques partagées, qui continuent de fonctionner. Vous pouvez les transférer à un utilisateur ou à un groupe, maintenant ou plus tard.`,
    stopped: (n) => `Le transfert a été interrompu après ${linkCount(n)}. Relancez-le pour les liens restants.`,
    unowned: 'Ce lien n’a pas de propriétaire. Seuls les éditeurs et les administrateurs peuvent le modifier.',
    you: 'Vous',
  },
};
