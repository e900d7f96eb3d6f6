// The French texts that several views share.

import { forms } from './plurals.js';

/** @type {Translation} */
export const common = {
  common: {
    cancel: 'Annuler',
    close: 'Fermer',
    closeDialog: 'Fermer la boîte de dialogue',
    copied: (text) => `Copié : ${text}`,
    copy: 'Copier',
    delete: 'Supprimer',
    edit: 'Modifier',
    failed: 'Une erreur s’est produite.',
    forbidden: 'Vous n’avez pas l’autorisation d’effectuer cette action.',
    labelled: (label, value) => `${label} : ${value}`,
    language: 'Langue',
    links: forms('lien', 'liens'),
    loading: 'Chargement…',
    mainDomain: 'Domaine par défaut',
    mayBeCreated:
      'Le lien a peut-être été créé, mais la base de données n’a pas répondu à temps. Réessayer ici ne le créera pas en double.',
    otherNetwork: 'Le tableau de bord n’est pas accessible depuis votre réseau.',
    notFound: 'Page introuvable',
    demoted: 'Vos autorisations ont changé et ne permettent plus cette action. Demandez l’accès à un administrateur.',
    notLoaded: 'Une partie du tableau de bord n’a pas pu être chargée. Actualisez la page.',
    takeover: {
      title: (n) => (n === 1 ? 'Reprendre une URL déjà utilisée ?' : 'Reprendre des URL déjà utilisées ?'),
      text: (url, other) => `${url} ouvre actuellement le lien ${other}.`,
      consequence:
        'Si vous continuez, ces visiteurs arriveront sur votre destination, et d’autres orthographes pourraient ne plus fonctionner.',
      action: 'Reprendre',
    },
    warnings: {
      'more-public': 'Le lien est désormais plus accessible. Vérifiez son statut, ses dates et sa limite de visites.',
      'needs-countries': 'Les règles par pays nécessitent une base de données GeoIP.',
      'several-places':
        'Une ville ou une région ne correspond que par son nom entier. Pour plusieurs lieux, ajoutez une règle par lieu.',
      'share-too-large':
        'Ce partage couvre plus de 1 000 liens. Les lecteurs peuvent donc recevoir une erreur au lieu du rapport. Pour l’éviter, partagez moins de liens.',
      'share-unchecked': 'Le serveur n’a pas pu vérifier s’il peut afficher ce partage. Ouvrez l’URL pour le vérifier.',
      'hides-default-link': 'Ce lien masque désormais un lien du domaine par défaut.',
      'hides-similar-code': 'Ce lien reçoit désormais les visiteurs d’un lien au code court similaire.',
      'spellings-unchecked':
        'Le serveur vient de démarrer et n’a pas pu vérifier si un lien a un code court similaire.',
      'hides-forwarded-path': 'Ce lien reçoit désormais un chemin qu’un autre lien transmettait.',
      'drops-domain-redirects':
        'Les redirections et les fichiers de liens d’application du domaine ne s’appliquent plus sur son hôte.',
      'keys-keep-tag': 'Les clés API limitées à ce tag n’ont plus accès à ses liens.',
      'owner-lacks-domain':
        'Le nouveau propriétaire est limité à d’autres domaines et ne peut pas voir certains de ces liens.',
      'webhooks-gain-tag': 'Les webhooks limités au nouveau nom reçoivent aussi les événements des liens de ce tag.',
      'webhooks-keep-tag': 'Les webhooks limités à ce tag ne reçoivent plus les événements de ses liens.',
    },
    notCopied: (text) => `Impossible de copier dans le presse-papiers. Copiez ceci manuellement : ${text}`,
    notInserted: 'Rien n’a été collé, car ce champ n’accepte qu’une URL sur une seule ligne.',
    now: 'à l’instant',
    offline: 'Le serveur est injoignable.',
    oneUrl: 'Saisissez une seule URL. Si elle contient un espace, écrivez-le %20.',
    restore: 'Restaurer',
    retry: 'Réessayer',
    save: 'Enregistrer',
    sections: 'Sections',
    showAll: 'Tout afficher',
    unconfirmed: (n) => `Le résultat n’est pas confirmé pour ${n === 1 ? 'ce lien' : 'ces liens'} :`,
    skip: 'Aller au contenu',
    undo: 'Annuler',
  },
  sections: { links: 'Liens', statistics: 'Statistiques', moving: 'Import et export', settings: 'Paramètres' },
  shortcuts: { title: 'Raccourcis clavier', help: 'Afficher les raccourcis clavier' },
  passkeys: {
    signIn: 'Continuer avec une clé d’accès',
    refused: 'La clé d’accès a été refusée. Réessayez ou connectez-vous avec votre mot de passe.',
    cancelled: 'La demande de clé d’accès a été annulée ou a expiré.',
    exists: 'Cet appareil possède déjà une clé d’accès pour votre compte.',
    otherHost: (host) => `Les clés d’accès ne fonctionnent que sur ${host}.`,
    failed: (reason) => `Le navigateur n’a pas pu utiliser de clé d’accès : ${reason}`,
  },
  twoFactor: {
    title: 'Authentification à deux facteurs',
    code: 'Code d’authentification',
    codeHint: 'Saisissez le code à six chiffres de votre application d’authentification.',
    recoveryCode: 'Code de récupération',
    recoveryHint:
      'Chaque code de récupération ne sert qu’une fois. Si vous n’en avez pas, demandez à votre administrateur de réinitialiser l’authentification à deux facteurs.',
    useRecoveryCode: 'Utiliser un code de récupération',
    useApp: 'Utiliser l’application d’authentification',
    verify: 'Vérifier',
  },
  singleSignOn: {
    only: 'Ce serveur utilise l’authentification unique (SSO). Si vous n’avez pas accès, demandez une invitation à votre administrateur.',
    invitation: (email) =>
      `Aucun mot de passe n’est nécessaire sur ce serveur. Utilisez l’authentification unique avec le compte ${email}.`,
    newTab: 'Un nouvel onglet va s’ouvrir. Gardez celui-ci ouvert.',
    notInvited:
      'Un compte existe avec votre adresse e-mail, mais il n’est pas associé à l’authentification unique. Demandez une nouvelle invitation à votre administrateur.',
    signIn: (provider) => `Continuer avec ${provider}`,
    errors: {
      expired: 'Cette connexion a expiré ou a été lancée dans un autre onglet. Veuillez réessayer.',
      denied: 'La connexion a été annulée ou refusée par le fournisseur d’identité.',
      unavailable: 'Le fournisseur d’identité est injoignable. Réessayez plus tard.',
      invalid:
        'La réponse du fournisseur d’identité n’est pas valide. Votre administrateur trouvera les détails dans le journal du serveur.',
      'not-allowed': 'Vous n’avez pas accès à ce serveur. Contactez votre administrateur.',
      'email-taken':
        'Un compte existe déjà avec votre adresse e-mail. Connectez-vous avec son mot de passe et associez-le dans les paramètres, ou demandez une nouvelle invitation à votre administrateur.',
      'identity-taken': 'Ce compte d’authentification unique est déjà associé à un autre utilisateur.',
      disabled: 'Votre compte est désactivé. Contactez votre administrateur.',
      busy: 'Le serveur ne peut pas vous connecter pour le moment. Réessayez dans une minute.',
    },
  },
  session: {
    account: 'Compte',
    manage: 'Compte et sessions',
    linkUsed: 'Ce lien de connexion a expiré ou a déjà été utilisé. Saisissez une clé API ou créez un nouveau lien.',
    noAccess:
      'La connexion a réussi, mais vous n’avez pas encore accès. Contactez votre administrateur ou saisissez une clé API.',
    apiKey: 'Clé API',
    email: 'E-mail',
    password: 'Mot de passe',
    remember: 'Rester connecté',
    withKey: 'Se connecter avec une clé API',
    wrongPassword: 'L’adresse e-mail ou le mot de passe est incorrect.',
    forgot: 'Mot de passe oublié ?',
    forgotHelp: 'Demandez un lien de réinitialisation à votre administrateur.',
    forgotOperator:
      'Si vous gérez ce serveur, utilisez l’une des autres méthodes ci-dessous, puis réinitialisez-le dans Paramètres > Utilisateurs.',
    signedOut: 'Votre session a pris fin. Connectez-vous pour continuer.',
    signedOutWithChanges: 'Votre session a pris fin. Connectez-vous pour enregistrer vos modifications.',
    choosePassword: 'Choisissez un mot de passe',
    newPassword: 'Nouveau mot de passe',
    passwordHint: (length) => `Utilisez entre ${length.min} et ${length.max} caractères.`,
    setPassword: 'Définir le mot de passe',
    invitationUsed: 'Ce lien a expiré ou a déjà été utilisé. Demandez-en un nouveau à votre administrateur.',
    replacesSession: (name) =>
      `Vous utilisez le compte ${name}. Définir le mot de passe vous connectera au compte ci-dessous à la place.`,
    signIn: 'Se connecter',
    signOut: 'Se déconnecter',
    title: (site) => `Connexion à ${site}`,
    server: (host) => `Liens courts sur ${host}`,
    toOpen: (url) => `Connectez-vous pour ouvrir ${url}`,
    otherMethods: 'Autres méthodes de connexion',
    helpUser:
      'Demandez à votre administrateur une invitation, un lien de réinitialisation du mot de passe ou une clé API.',
    helpFile: (file) =>
      `Si vous gérez ce serveur, la clé d’administration se trouve dans le fichier ${file} de son répertoire de données.`,
    helpCommand: 'Vous pouvez aussi obtenir un lien de connexion en exécutant cette commande sur le serveur :',
    invalidKey: 'Cette clé API est invalide, révoquée ou expirée.',
  },
  tags: {
    add: 'Ajouter un tag',
    create: (tag) => `Créer « ${tag} »`,
    selected: 'Tags sélectionnés',
    suggestions: 'Tags suggérés',
    remove: (tag) => `Retirer ${tag}`,
  },
};
