// The French texts of the create dialog.

/** @type {Translation} */
export const createDialog = {
  createDialog: {
    clear: 'Vider le formulaire',
    codeAvailable: 'Ce code court est disponible.',
    codeEndsWithPlus: 'Un code court ne peut pas se terminer par « + ».',
    codeHint: 'Laissez vide pour en générer un.',
    codesGenerated: 'Chaque lien reçoit un code généré.',
    codeHasCharacter: (character) => `Un code court ne peut pas contenir « ${character} ».`,
    codeHasEmptySegment:
      'Les parties d’un code court entre les barres obliques ne peuvent pas être vides, ni valoir « . » ou « .. ».',
    codeHasSpace: 'Un code court ne peut pas contenir d’espaces.',
    codeInTrash: 'Ce code court appartient à un lien de la corbeille. Choisissez-en un autre.',
    codeReserved: (name) => `« ${name} » est réservé au serveur. Choisissez un autre code court.`,
    destinationHint: 'Pour créer plusieurs liens, collez une URL par ligne.',
    duplicateTitle: 'Dupliquer le lien',
    finalUrl: (url) => `Les visiteurs arrivent sur ${url}`,
    incompleteDate: 'Saisissez une date et une heure, ou videz le champ.',
    noUrl: 'Saisissez l’URL vers laquelle le lien court doit rediriger.',
    passwordNotCopied: 'Le mot de passe n’est pas copié. Saisissez-en un pour protéger le nouveau lien.',
    pastDate: 'Cette date est passée. Choisissez-en une ultérieure ou videz le champ.',
    qrForEach: 'Chaque lien reçoit son propre code QR.',
    qrNeedsCode: 'Le code QR apparaît dès que le lien a un code court.',
    qrOf: (url) => `Code QR de ${url}`,
    randomCode: 'Choisir un code aléatoire',
    restored: 'Votre saisie non enregistrée a été restaurée.',
    titleFetched: 'Par défaut, celui de la page',
    useCode: (code) => `Utiliser ${code}`,
    utm: 'Paramètres UTM',
    utmForAll: 'Ces paramètres sont ajoutés à chaque URL.',
  },
};
