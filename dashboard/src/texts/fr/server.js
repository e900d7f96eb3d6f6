// The French texts of the server's health checks and settings. They are selected by name and state.

/** The texts for a check that passes and for one that does not. @type {Record<string, [ok: string, failed: string]>} */
const CHECKS = {
  saving: [
    'Les modifications sont enregistrées normalement.',
    'L’enregistrement des modifications est actuellement impossible ou peu fiable.',
  ],
  sync: [
    'Aucun ralentissement des écritures n’a été détecté.',
    'Le disque est lent. L’enregistrement prend plus de temps que d’habitude.',
  ],
  disk: ['L’espace disque est suffisant.', 'L’espace disque est faible ou ne peut pas être déterminé.'],
  damage: ['Aucune donnée endommagée n’a été trouvée.', 'Une partie des données est endommagée.'],
  audit: [
    'Le journal d’audit fonctionne.',
    'Impossible d’écrire dans le journal d’audit. Les nouveaux événements ne figurent que dans le journal du serveur.',
  ],
  webhooks: [
    'Les webhooks fonctionnent.',
    'Au moins un webhook n’est pas transmis. Les détails figurent dans « Webhooks ».',
  ],
  clicks: [
    'Les clics sont enregistrés.',
    'Les clics ne peuvent pas être enregistrés et seraient perdus en cas de redémarrage.',
  ],
  backup: ['La sauvegarde est à jour.', 'Il n’y a pas de sauvegarde récente.'],
  standby: ['Le serveur de secours est à jour.', 'Le serveur de secours n’est pas à jour.'],
  replica: ['La réplique a au plus une minute de retard.', 'La réplique est en retard, injoignable ou endommagée.'],
  'replica-disk': [
    '',
    'La réplique est sur le même disque que les données. Une seule panne peut donc détruire les deux.',
  ],
  geoip: ['', 'La base GeoIP n’a pas pu être téléchargée.'],
  nodes: ['Tous les nœuds du cluster répondent.', 'Certains nœuds du cluster ne répondent pas.'],
  clock: [
    'L’horloge de ce serveur concorde avec celle du cluster.',
    'L’horloge de ce serveur diffère de plus de 250 ms de celle du cluster.',
  ],
  durability: [
    'Les liens confirmés résistent à une panne ou à une coupure de courant de tous les nœuds.',
    'Des liens confirmés peuvent être perdus, ou les paramètres des nœuds sont illisibles. Les détails figurent dans le journal.',
  ],
  certificates: ['Tous les certificats sont valides.', 'Un certificat est manquant, expire bientôt ou a expiré.'],
  host: [
    'Toutes les URL courtes mènent à leur lien.',
    'Certains codes courts existent à la fois dans le domaine par défaut et dans celui de -host. Renommez les liens du domaine par défaut.',
  ],
  reload: [
    'Tous les fichiers ont été chargés.',
    'Un fichier n’a pas pu être rechargé ou ouvert. Les détails figurent dans le journal.',
  ],
  proxy: [
    'Le proxy inverse est correctement configuré.',
    'Les paramètres du proxy inverse ne correspondent pas aux requêtes reçues.',
  ],
};

export const server = {
  check(/** @type {string} */ name, /** @type {string} */ state, /** @type {boolean} */ recordsClicks) {
    if (name === 'clicks' && !recordsClicks) {
      return 'Les clics ne sont pas enregistrés.';
    }
    if (name === 'replica' && state === 'error') {
      return 'Un autre serveur a repris la réplique. Ce serveur redirige, mais n’accepte aucune modification.';
    }
    const [ok, failed] = CHECKS[name] ?? [];
    return state === 'ok' ? ok : failed;
  },

  /** A setting that is missing here is described in English. @type {Record<string, string>} */
  settings: {
    host: 'Base publique des liens courts.',
    name: 'Nom affiché sur les pages du serveur.',
    logo: 'Logo affiché sur les pages du serveur.',
    config: 'Fichier de paramètres.',
    http: 'Adresse pour le HTTP non chiffré.',
    'trust-proxy': 'Proxys de confiance pour l’adresse IP et le protocole du client.',
    'client-ip-header': 'En-tête dans lequel le proxy transmet l’adresse IP du client.',
    loops: 'Nombre de boucles d’événements pour les redirections.',
    https: 'Adresse pour le HTTPS.',
    'https-redirect': 'Adresse sur laquelle le HTTP est redirigé vers le HTTPS.',
    acme: 'Adresse de contact pour les certificats obtenus automatiquement.',
    'acme-directory': 'URL du répertoire ACME de l’autorité de certification.',
    'acme-eab-file': 'Fichier des identifiants auprès de l’autorité de certification.',
    'acme-http': 'Adresse pour les défis ACME.',
    'acme-profile': 'Profil des certificats demandés.',
    'acme-webroot': 'Racine web d’un autre client ACME.',
    'tls-cert': 'Fichier du certificat.',
    'tls-key': 'Fichier de la clé privée du certificat.',
    hsts: 'Durée de l’en-tête HSTS en secondes. 0 le désactive.',
    redirect: 'Code HTTP des redirections.',
    'unknown-redirect': 'URL vers laquelle les codes courts inconnus sont redirigés.',
    blocklist: 'Fichier des hôtes de destination bloqués.',
    allowlist: 'Fichier des seuls hôtes de destination autorisés.',
    'abuse-contact': 'Contact pour signaler un abus, affiché sur la page d’aperçu.',
    schemes: 'Schémas d’URL autorisés en plus de http et https.',
    'preview-robots': 'Autorise tous les liens aux robots d’aperçu dans robots.txt.',
    'qr-robots': 'Autorise les images des codes QR dans robots.txt.',
    'history-days': 'Durée de conservation des anciennes versions d’un lien, en jours.',
    'history-versions': 'Nombre d’anciennes versions conservées par lien.',
    'bin-days': 'Nombre de jours qu’un lien supprimé passe dans la corbeille. 0 signifie sans limite.',
    'expired-days':
      'Nombre de jours avant qu’un lien expiré soit placé dans la corbeille. 0 signifie jamais. Les liens ayant une destination après expiration sont conservés. Un domaine peut définir sa propre valeur.',
    'key-length': 'Longueur initiale des codes courts générés.',
    'code-alphabet': 'Caractères des codes courts générés. « unambiguous » exclut I, l, 1, O et 0.',
    sequential: 'Génère des codes courts séquentiels, faciles à deviner.',
    'case-insensitive': 'Traite /AbC et /abc comme le même lien.',
    'reuse-index': 'Permet à l’API de réutiliser un lien existant qui a la même destination.',
    add: 'Qui peut créer des liens sur /add.',
    'add-limit': 'Nombre maximal de liens anonymes par client et par période.',
    'management-allow': 'Seules plages d’adresses IP ayant accès au tableau de bord, à /add et aux API.',
    'member-access':
      'Liens visibles par les membres : tous (all), ou seulement les leurs et ceux de leurs groupes (own).',
    'require-2fa':
      'Impose une application d’authentification ou une clé d’accès aux utilisateurs qui ont un mot de passe.',
    'sso-only': 'Désactive les mots de passe et les clés d’accès au profit de l’authentification unique.',
    'shlink-api': 'Sert l’API REST de Shlink sur /rest.',
    'yourls-api': 'Sert l’API de YOURLS sur /yourls-api.php.',
    cors: 'Origines dont les pages peuvent appeler l’API avec une clé API.',
    'admin-secret': 'Clé d’administration donnant un accès complet.',
    'trust-user-header': 'En-tête dans lequel le proxy transmet l’utilisateur connecté.',
    'trust-groups-header': 'En-tête dans lequel le proxy transmet les groupes de l’utilisateur.',
    'trust-groups-separator': 'Séparateur dans l’en-tête des groupes.',
    'user-scopes': 'Fichier des autorisations des utilisateurs proxy.',
    'oidc-issuer': 'URL d’émetteur du fournisseur OpenID Connect.',
    'oidc-client-id': 'ID client de ce serveur chez le fournisseur.',
    'oidc-client-secret': 'Secret client de ce serveur chez le fournisseur.',
    'oidc-scopes': 'Portées (scopes) demandées au fournisseur.',
    'oidc-groups-claim': 'Revendication (claim) qui liste les groupes d’un utilisateur.',
    'oidc-userinfo': 'Lit les revendications du point de terminaison UserInfo en plus de celles du jeton d’identité.',
    'oidc-trust-email': 'Considère toutes les adresses e-mail du fournisseur comme vérifiées.',
    'oidc-logout': 'Déconnecte aussi les utilisateurs du fournisseur lorsqu’ils se déconnectent de Goto.',
    'oidc-label': 'Nom du fournisseur sur le bouton de connexion.',
    'oidc-allowed-domains':
      'Seuls domaines de messagerie autorisés à se connecter par le fournisseur. Aucune invitation n’est requise.',
    'oidc-allowed-groups':
      'Seuls groupes autorisés à se connecter par le fournisseur. Aucune invitation n’est requise.',
    'oidc-roles': 'Correspondance entre les groupes et les rôles.',
    'oidc-default-role': 'Rôle des utilisateurs auxquels -oidc-roles n’en attribue aucun.',
    'unknown-limit': 'Nombre maximal de codes courts inconnus par client et par période.',
    'audit-days': 'Durée de conservation des événements d’audit, en jours. 0 signifie sans limite.',
    geoip: 'Base GeoIP pour les règles par pays et les statistiques.',
    'geoip-cities': 'Enregistre aussi la région et la ville de chaque clic.',
    'country-header': 'En-tête dans lequel le proxy transmet le pays du visiteur.',
    clicks: 'Enregistre les clics sur les liens.',
    'click-exclude': 'Adresses IP dont les clics ne sont pas enregistrés.',
    'click-days': 'Durée de conservation de tous les détails d’un clic, en jours.',
    outbound:
      'Autorise les requêtes vers d’autres sites, par exemple pour les titres, les icônes et la vérification des liens.',
    'outbound-allow': 'Adresses IP privées auxquelles les webhooks et -outbound peuvent se connecter.',
    'fetch-titles': 'Avec -outbound, récupère les titres des pages et les icônes des sites.',
    'check-links': 'Avec -outbound, vérifie les destinations et signale les liens rompus.',
    'check-exempt': 'Fichier des hôtes dont les liens ne sont jamais signalés comme rompus.',
    'geoip-url': 'URL de téléchargement et de mise à jour de la base GeoIP.',
    file: 'Répertoire de données.',
    sync: 'Moment où les écritures sont synchronisées sur le disque.',
    'save-queue': 'Nombre maximal d’écritures en attente.',
    'accept-loss': 'Démarre même s’il manque des données, qui sont alors définitivement perdues.',
    'backup-dir': 'Répertoire des sauvegardes.',
    replica: 'Bucket ou répertoire de la sauvegarde continue.',
    'replica-endpoint': 'URL du service compatible S3.',
    'replica-key': 'Fichier de la clé qui chiffre la réplique.',
    'replica-days': 'Nombre de jours pendant lesquels la réplique conserve l’état de chaque début de journée.',
    store: 'Emplacement des liens : le répertoire de données ou un cluster Cassandra.',
    'cache-ttl': 'Durée pendant laquelle un lien modifié par un autre serveur peut encore être servi depuis le cache.',
    'cache-size': 'Taille du cache des liens.',
    'visit-lease': 'Nombre de visites qu’un serveur réserve à la fois pour un lien avec limite de visites.',
    'redirect-only': 'Se limite à rediriger et à enregistrer les clics, sans API, tableau de bord ni /add.',
    admin: 'Adresse distincte pour les métriques et les vérifications d’état.',
    'access-log': 'Fichier du journal des accès.',
    'access-log-format': 'Format du journal des accès.',
    log: 'Format du journal du serveur.',
    'log-level': 'Niveau minimal de journalisation.',
    follow: 'Laisse « goto backup » et « goto import -from-data » s’exécuter en continu.',
    repair: 'Répertoire dans lequel « goto verify » écrit une copie saine de toutes les données lisibles.',
    server: 'Serveur auquel les commandes se connectent.',
    secret: 'Clé API que les commandes envoient au serveur.',
    'import-key': 'Clé API du serveur lu par « goto import ».',
  },
};
