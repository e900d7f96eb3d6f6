// The French texts of the API's errors, by problem type, error code and field name.

const URL_TEXT =
  'L’URL n’est pas valide ou n’est pas autorisée sur ce serveur. Saisissez une URL comme https://example.com/page.';
const TEXT = 'Le texte est trop long ou contient des caractères non autorisés.';
const PERIOD = 'La période n’est pas valide. Le début doit précéder la fin.';
const PASSWORD =
  'Le mot de passe doit compter entre 12 et 256 caractères et être difficile à deviner. Évitez les mots de passe courants, les suites, votre nom et votre adresse e-mail.';

/** @type {Translation} */
export const problems = {
  problems: {
    details: 'Détails techniques',
    types: {
      unauthenticated: 'Veuillez vous connecter.',
      forbidden: 'Vous n’avez pas l’autorisation d’effectuer cette action.',
      'not-found': 'Cet élément n’existe pas ou a été supprimé.',
      'code-taken': 'Ce code court est déjà utilisé.',
      'external-id-taken': 'Cet ID externe est déjà utilisé.',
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
      malformed: 'Le serveur n’a pas pu lire la requête.',
      invalid: 'Une valeur est manquante ou n’a pas le bon format.',
      'secret-in-url': 'Une clé API ne doit pas figurer dans l’URL.',
      'method-not-allowed': 'Cette action n’est pas possible ici.',
      'too-slow': 'L’envoi a pris trop de temps. Vérifiez votre connexion.',
      'domain-exists': 'Ce domaine est déjà configuré.',
      'too-many-domains': 'Le nombre maximal de domaines est atteint. Supprimez-en d’abord un.',
      'domain-in-use':
        'Le domaine contient encore des liens. Supprimez-les d’abord définitivement, y compris ceux de la corbeille.',
      'tag-taken': 'Un tag porte déjà ce nom.',
      'tag-in-use':
        'Une clé API est limitée à l’ancien ou au nouveau nom. Un administrateur doit d’abord la révoquer ou la remplacer par une clé pour les deux noms.',
      'too-many-secrets': 'Le nombre maximal de clés API est atteint. Révoquez-en d’abord une.',
      'no-room':
        'Il n’y a plus de place pour d’autres partages, modèles UTM ou webhooks. Supprimez ceux qui ne servent plus.',
      'email-taken': 'Un autre utilisateur a déjà cette adresse e-mail.',
      'user-disabled': 'L’utilisateur est désactivé. Activez-le d’abord.',
      'too-many-users':
        'Il n’y a plus de place pour d’autres utilisateurs, sessions ou clés API personnelles. Un administrateur doit supprimer les comptes inutilisés.',
      'too-many-passkeys': 'Le nombre maximal de clés d’accès est atteint. Supprimez-en d’abord une.',
      'last-admin':
        'Cet utilisateur est le seul administrateur qui peut se connecter. Nommez d’abord un autre administrateur. Un administrateur invité compte après sa première connexion.',
      'last-factor':
        'Ce serveur exige une application d’authentification ou une clé d’accès. Ajoutez d’abord un autre facteur.',
      'too-many-webhooks': 'Le nombre maximal de webhooks est atteint. Supprimez-en d’abord un.',
      'no-provider': 'L’authentification unique n’est pas configurée sur ce serveur.',
      'retry-in-hand': 'La même requête est encore en cours de traitement. Réessayez dans un instant.',
      'retry-gone': 'Le lien de la requête initiale a été supprimé entre-temps.',
      'too-large': 'Les données envoyées sont trop volumineuses.',
      unsupported: 'Le serveur ne prend pas en charge ce format de données.',
      'expectation-unknown': 'Le serveur ne prend pas en charge ce type de requête.',
      refused: 'Une valeur n’est pas autorisée.',
      'no-backup-directory': 'Aucun répertoire de sauvegarde n’est configuré.',
      'not-undoable': 'Cette tâche ne peut pas être annulée.',
      'not-finished': 'La tâche a échoué.',
      'retry-key-reused': 'La requête a été répétée avec d’autres valeurs. Actualisez la page.',
      'not-supported': 'Cette requête n’est pas possible dans un cluster.',
      'provider-unavailable':
        'Le fournisseur d’identité est injoignable ou mal configuré. Les détails figurent dans le journal du serveur.',
      'no-free-code': 'Aucun code court disponible n’a été trouvé. Réessayez ou choisissez-en un vous-même.',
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
      'limited-admin': () =>
        'Un administrateur ne peut pas être limité à des domaines. Retirez les domaines ou choisissez un autre rôle.',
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
      'session.password': PASSWORD,
      newPassword: PASSWORD,
      longUrl: URL_TEXT,
      expiredUrl: URL_TEXT,
      baseUrlRedirect: URL_TEXT,
      expiredRedirect: URL_TEXT,
      unknownRedirect: `${URL_TEXT} Les variables {path} et {1} à {9} ne sont autorisées qu’après la barre oblique qui suit l’hôte.`,
      'replacements.find':
        'Selon le mode de recherche, saisissez un nom d’hôte sans https://, une URL complète ou un texte, de 1 000 caractères au plus.',
      'replacements.replace':
        'Saisissez une valeur différente, adaptée au mode de recherche, de 1 000 caractères au plus.',
      appleAppSiteAssociation: 'Saisissez un objet JSON valide de 16 Kio au plus.',
      assetLinks: 'Saisissez un tableau d’objets JSON valide de 16 Kio au plus.',
      template:
        'Le modèle est invalide ou trop long. Saisissez une URL comme https://example.com/{1}, avec {1} à {9} ou {path} après le nom d’hôte et sans autres accolades.',
      shortCode:
        'Ce code court ne peut pas être utilisé pour ce lien. Avec la transmission du chemin, il est limité à cinq parties.',
      aliases:
        'Un lien peut avoir au plus dix alias et anciens codes, tous différents de son code court. Enregistrez un nouveau code court séparément des alias.',
      domain: 'Ce domaine n’existe pas ou n’est pas autorisé pour votre clé API.',
      tags: 'Ces tags sont refusés : ils sont trop nombreux, l’un d’eux est trop long ou invalide, ou votre clé API exige un tag précis.',
      rules: 'Les règles sont incomplètes ou trop nombreuses.',
      conditions: 'La règle n’a aucune condition ou en a trop.',
      value: 'La valeur d’une condition est manquante ou invalide.',
      name: 'Le nom est manquant, trop long ou contient des caractères non autorisés.',
      'domains.name':
        'Saisissez un nom d’hôte sans port, comme go.example.com. Le domaine par défaut ne peut pas être ajouté à nouveau.',
      scopes: 'Sélectionnez au moins une autorisation. Une clé d’administration ne peut pas être limitée.',
      domains: 'L’un des domaines n’existe pas, ou ils sont trop nombreux.',
      creationsPerHour: 'Ce nombre est trop petit ou trop grand. Laissez le champ vide pour ne pas limiter.',
      expiresAt: 'La date doit se situer dans le futur et avant l’an 10000.',
      email: 'Saisissez une adresse e-mail, par exemple ada@example.org.',
      groups: 'Un utilisateur peut avoir jusqu’à 50 groupes, dont le nom compte 100 caractères au plus.',
      currentPassword: 'Le mot de passe est incorrect.',
      credential: 'La clé d’accès a été refusée. Réessayez.',
      setupToken: 'La configuration a expiré. Recommencez.',
      'account.code': 'Le code est incorrect ou a déjà été utilisé.',
      'account.password': 'Le mot de passe est incorrect.',
      'account.scopes': 'Sélectionnez au moins une autorisation permise par votre rôle.',
      'secrets.value':
        'La clé est déjà enregistrée ou invalide. Elle doit compter de 10 à 256 caractères ASCII, sans espace.',
      'secrets.valueSha256':
        'L’empreinte est déjà enregistrée ou invalide. Elle doit compter 64 chiffres hexadécimaux.',
      'webhooks.url':
        'Saisissez une URL http ou https de 1 024 caractères au plus, sans nom d’utilisateur ni mot de passe.',
      'webhooks.headerName':
        'Saisissez un nom d’en-tête comme Authorization. Les en-têtes définis par Goto ou par HTTP ne sont pas autorisés.',
      'webhooks.headerValue':
        'Saisissez au plus 1 024 caractères ASCII imprimables. La valeur doit être ressaisie si le schéma, l’hôte ou le port de l’URL change.',
      'webhooks.description': TEXT,
      'webhooks.domains': 'Sélectionnez au plus dix domaines configurés sur ce serveur.',
      'webhooks.tags': 'Il y a plus de dix tags, ou l’un d’eux est trop long ou invalide.',
      from: PERIOD,
      to: PERIOD,
      interval: 'L’intervalle est trop court pour cette période.',
      zone: 'Le serveur ne connaît pas ce fuseau horaire.',
      ogTitle: TEXT,
      ogDescription: TEXT,
      search: TEXT,
      source: TEXT,
      medium: TEXT,
      campaign: TEXT,
      term: TEXT,
      content: TEXT,
    },
  },
};
