// The French texts of the API's common errors, by problem type, error code and field name.

/** @type {Translation} */
export const problems = {
  problems: {
    details: 'Détails techniques',
    types: {
      unauthenticated: 'Veuillez vous connecter.',
      forbidden: 'Vous n’avez pas l’autorisation d’effectuer cette action.',
      'not-found': 'Cet élément n’existe pas ou a été supprimé.',
      'code-taken': 'Ce code court est déjà utilisé.',
      'in-bin': 'Le lien est dans la corbeille. Restaurez-le d’abord.',
      moved: 'Le lien a un nouveau code court. Modifiez-le sous ce code.',
      'code-required': 'Saisissez un code de votre application d’authentification ou un code de récupération.',
      'wrong-code': 'Le code est incorrect ou a déjà été utilisé.',
      'passkey-required':
        'Ce serveur exige un second facteur. Connectez-vous avec votre clé d’accès. Si vous l’avez perdue, demandez à votre administrateur de la supprimer.',
      'two-factor-setup-required':
        'Ce serveur exige l’authentification à deux facteurs. Configurez-la pour vous connecter.',
      'sso-only':
        'Les mots de passe et les clés d’accès sont désactivés sur ce serveur. Utilisez l’authentification unique.',
      'password-required': 'Le mot de passe est manquant ou incorrect.',
      'too-many-attempts': 'Trop de mots de passe ou de codes incorrects. Réessayez plus tard.',
      outdated: 'Le lien a été modifié entre-temps. Rechargez-le et réessayez.',
      'quota-used-up': 'Vous avez atteint votre limite de nouveaux liens par heure. Réessayez plus tard.',
      failed: 'Une erreur s’est produite sur le serveur. Les détails figurent dans son journal.',
      'not-saved': 'La modification n’a pas pu être enregistrée. Réessayez dans un instant.',
      'outcome-unknown':
        'La modification a peut-être été enregistrée, mais la base de données n’a pas répondu à temps. Vérifiez le résultat avant de recommencer.',
      busy: 'Le serveur est occupé. Réessayez dans un instant.',
    },
    codes: {
      'empty-code': () => 'Saisissez un code court.',
      'code-too-long': () => 'Le code court est trop long.',
      'invalid-character': (character) =>
        `Un code court ne peut pas contenir « ${character} ». Utilisez des lettres, des chiffres ou des tirets.`,
      'invalid-segment': () =>
        'Un code court ne peut ni commencer ni finir par /. Ses parties ne peuvent pas être vides, ni valoir « . » ou « .. ».',
      'trailing-plus': () => 'Un code court ne peut pas se terminer par « + ».',
      'reserved-code': () => 'Ce code court est réservé au serveur. Choisissez-en un autre.',
      'alias-taken': (code) => `Le code court « ${code} » est déjà utilisé et ne peut pas servir d’alias.`,
      'invalid-owner': () => 'Sélectionnez un utilisateur ou un groupe.',
      'unknown-owner': (owner) => `L’utilisateur « ${owner} » n’existe pas.`,
      'disabled-owner': () => 'Cet utilisateur est désactivé.',
      'unknown-group': (name) => `Le groupe « ${name} » n’existe pas.`,
      'owner-required': () => 'Le lien doit avoir un propriétaire.',
      'foreign-owner': () => 'Un nouveau lien doit appartenir à vous-même ou à l’un de vos groupes.',
      'foreign-short-url': () => 'Ce lien court appartient à un autre domaine. Saisissez seulement le code court.',
      'invalid-length': (limit) => `Utilisez entre 1 et ${limit} caractères.`,
      'invalid-url': () => 'L’URL n’est pas valide. Saisissez une URL complète, par exemple https://example.com/page.',
      'url-too-long': () => 'L’URL est trop longue.',
      'blocked-host': () => 'Les liens vers ce site sont bloqués sur ce serveur.',
      'forbidden-scheme': () =>
        'Ce type d’URL n’est pas autorisé. Utilisez une URL commençant par https:// ou http://.',
      'redirect-loop': () => 'L’URL pointe vers ce serveur, ce qui créerait une boucle de redirection.',
    },
    fields: {
      title: 'Le titre est trop long ou contient des sauts de ligne.',
      note: 'La note est trop longue ou contient des caractères non autorisés.',
      validSince: 'Le début doit précéder l’expiration et se situer entre 1970 et 9999.',
      validUntil: 'L’expiration doit suivre le début et se situer entre 1970 et 9999.',
      maxVisits: 'Saisissez un nombre entier supérieur ou égal à 1, ou laissez le champ vide.',
      cacheSeconds: 'Saisissez un nombre entier de secondes, d’un an au maximum.',
      ogImage: 'Saisissez l’URL complète d’une image, par exemple https://example.com/image.png.',
      'session.code': 'Le code est incorrect ou a déjà été utilisé.',
      'session.password':
        'Le mot de passe doit compter entre 12 et 256 caractères et être difficile à deviner. Évitez les mots de passe courants, les suites, votre nom et votre adresse e-mail.',
    },
  },
};
