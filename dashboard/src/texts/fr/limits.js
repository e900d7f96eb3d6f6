// The French texts that say why the user's role does not allow something.

/** @type {Translation} */
export const limits = {
  limits: {
    title: 'Non disponible',
    ok: 'OK',
    read: 'Votre clé API ne permet pas de consulter les liens. Demandez une clé adaptée à un administrateur.',
    create: 'Il faut le rôle Membre ou une clé API autorisée à créer des liens. Demandez l’accès à un administrateur.',
    write:
      'Il faut le rôle Membre ou une clé API autorisée à modifier des liens. Demandez l’accès à un administrateur.',
    admin: 'Il faut le rôle Admin ou une clé API d’administration. Demandez l’accès à un administrateur.',
    notOwner:
      'Les membres ne peuvent modifier que leurs liens et ceux de leurs groupes. Adressez-vous au propriétaire, à un éditeur ou à un administrateur.',
    handOver: 'Seuls les éditeurs et les administrateurs peuvent transférer tous les liens d’un propriétaire.',
    tags: 'Les tags sont communs à tous. Seuls les éditeurs et les administrateurs ayant accès à tous les liens peuvent les renommer ou les supprimer.',
    utmTemplates:
      'Les modèles UTM sont communs à tous. Seuls les éditeurs et les administrateurs ayant accès à tous les liens peuvent les modifier.',
    export:
      'Une clé API limitée à des domaines ou à des tags ne peut pas exporter tous les liens. Sélectionnez les liens à exporter.',
  },
};
