// The French texts of the two-factor setup, which a server can require during sign-in.

/** @type {Translation} */
export const settings = {
  settings: {
    createdApiKey: { done: 'Terminé' },
    twoFactor: {
      setUpTitle: 'Configurer l’authentification à deux facteurs',
      required: 'Ce serveur exige l’authentification à deux facteurs.',
      scan: 'Scannez ce code QR avec une application d’authentification ou un gestionnaire de mots de passe.',
      qrCode: 'Code QR pour votre application d’authentification',
      typeKey: 'Si vous ne pouvez pas le scanner, saisissez cette clé de configuration :',
      recoveryCodes: 'Codes de récupération',
      saveCodes: 'Enregistrez vos codes de récupération',
      saveCodesText:
        'Ces codes ne sont affichés qu’une fois. Conservez-les en lieu sûr. Si vous perdez votre application, chaque code vous permet de vous connecter une fois.',
      download: 'Télécharger',
    },
  },
};
