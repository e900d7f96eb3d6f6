// The French texts of the link fields.

/** @type {Translation} */
export const fields = {
  fields: {
    shortCode: { label: 'Code court' },
    newDomain: { label: 'Domaine' },
    longUrl: { label: 'URL de destination' },
    title: { label: 'Titre', hint: 'Le titre apparaît dans les statistiques partagées.' },
    note: { label: 'Note' },
    externalId: { label: 'ID externe' },
    tags: { label: 'Tags' },
    enabled: { turnedOff: 'Désactivé', turnedOn: 'Activé' },
    validSince: { label: 'Début' },
    validUntil: { label: 'Expiration' },
    forwardQuery: {
      label: 'Transmettre les paramètres d’URL',
      hint: 'Les paramètres du lien court, comme ?couleur=rouge, sont ajoutés à l’URL de destination.',
      turnedOff: 'Transmission des paramètres désactivée',
      turnedOn: 'Transmission des paramètres activée',
    },
    redirectStatus: {
      label: 'Type de redirection',
    },
    cacheSeconds: {
      label: 'Cache du navigateur (secondes)',
      hint: 'Les visites en cache ne sont pas comptées et ignorent les modifications ultérieures. Laissez vide pour désactiver le cache.',
    },
    crawlable: {
      label: 'Autoriser les moteurs de recherche',
      hint: 'Le code court figure dans robots.txt, que tout le monde peut lire.',
      turnedOff: 'Moteurs de recherche bloqués',
      turnedOn: 'Moteurs de recherche autorisés',
    },
    maxVisits: {
      label: 'Limite de visites',
    },
    rules: { label: 'Règles' },
    labelsVariants: { label: 'Donner à chaque variante son propre utm_content' },
    password: { label: 'Mot de passe' },
    hasPassword: { turnedOff: 'Mot de passe supprimé', turnedOn: 'Mot de passe défini' },
    ogTitle: { label: 'Titre de l’aperçu' },
    ogDescription: { label: 'Description de l’aperçu' },
    ogImage: {
      label: 'URL de l’image d’aperçu',
      hint: 'L’image doit être publique. La taille recommandée est de 1200 × 630 pixels.',
    },
    extraPath: { label: 'Transmission du chemin' },
    template: {
      label: 'Modèle d’URL',
      hint: 'Utilisez {1} à {9} pour les parties du chemin, ou {path} pour le chemin entier.',
    },
    owner: { label: 'Propriétaire' },
    private: {
      label: 'Privé : les visiteurs doivent se connecter',
      turnedOff: 'Rendu public',
      turnedOn: 'Rendu privé',
    },
    archived: { turnedOff: 'Désarchivé', turnedOn: 'Archivé' },
    confirmVisit: {
      label: 'Demander une confirmation aux visiteurs (bloque les scanners d’e-mails)',
      turnedOff: 'Confirmation désactivée',
      turnedOn: 'Confirmation activée',
    },
    expiredUrl: { label: 'Destination après expiration ou limite' },
  },
};
