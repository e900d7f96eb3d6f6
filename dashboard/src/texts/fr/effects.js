// The French texts about the effects of an action.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const effects = {
  effects: {
    title: 'Conséquences',
    types: {
      'share-revoked': 'Statistiques partagées qui seront définitivement révoquées',
      'share-loses-domain': 'Statistiques partagées qui perdront définitivement ce domaine',
      'share-stops': 'Statistiques partagées qui cesseront de fonctionner',
      'key-revoked': 'Clés API personnelles qui seront définitivement révoquées',
      'key-loses-links': 'Clés API qui perdront l’accès à ces liens',
      'webhook-loses-events': 'Webhooks qui ne recevront plus les événements de ces liens',
      'user-loses-domain': 'Utilisateurs qui perdront l’accès à ce domaine',
      'redirects-stop': 'Redirections et fichiers de liens d’application qui cesseront de fonctionner',
      'share-handed-over': 'Statistiques partagées qui passeront au nouveau propriétaire',
      'share-stays-public': 'Statistiques partagées qui resteront publiques',
      'key-stays-valid': 'Clés API créées par cet utilisateur, qui resteront valides',
      'webhook-stays-active': 'Webhooks créés par cet utilisateur, qui resteront actifs',
      'key-creator-unknown': 'Clés API de créateur inconnu, qui resteront valides',
      'webhook-creator-unknown': 'Webhooks de créateur inconnu, qui resteront actifs',
    },
    hidden: (count) => `Éléments non affichés : ${number(count)}`,
    changed: 'Les conséquences ont changé. Vérifiez-les avant de continuer.',
    createdBy: (name) => `Création par ${name}`,
    removeDomainTitle: (name) => `Supprimer ${name} ?`,
    removeDomainText: 'Le domaine et ses paramètres seront supprimés.',
    adminSecret:
      'Les commandes sur le serveur utilisent cette clé. Sans elle, « goto signin » et « goto users recover » échouent jusqu’à ce que vous arrêtiez le serveur et exécutiez « goto secrets reset ».',
  },
};
