// The French texts of import reports and failed jobs, by code.

import { count } from './plurals.js';

const quoted = (/** @type {string[]} */ values) => values.map((value) => `« ${value} »`).join(', ');

/** @type {Record<string, string>} */
const RESTRICTIONS = {
  private: 'privé',
  password: 'mot de passe',
  disabled: 'désactivé',
  trash: 'dans la corbeille',
  validSince: 'date de début',
  validUntil: 'date d’expiration',
  maxVisits: 'limite de visites',
};

const restrictions = (/** @type {string[]} */ names) => names.map((name) => RESTRICTIONS[name] ?? name).join(', ');

/** The texts by the code of a row, a warning or a job. @type {Record<string, (values: string[]) => string>} */
export const CODES = {
  'missing-code': () => 'Le code court est manquant.',
  'repeated-url': (url) =>
    `Une autre ligne a déjà le code court généré pour ${quoted(url)}. Donnez à cette ligne son propre code court.`,
  'missing-url': () => 'L’URL de destination est manquante.',
  'invalid-code': () =>
    'Le code court est réservé, trop long ou contient des caractères non autorisés, comme des espaces.',
  'invalid-url': (url) =>
    `La destination ${quoted(url)} n’est pas une URL valide ou n’est pas autorisée sur ce serveur.`,
  'invalid-tag': (tag) => `Le tag ${quoted(tag)} n’est pas valide.`,
  'invalid-value': (value) => `La valeur ${quoted(value)} n’est pas valide.`,
  'text-too-long': ([limit]) => `Le titre ou la note dépasse ${limit} caractères.`,
  'date-order': () => 'La date d’expiration doit suivre la date de début.',
  'extra-cells': () =>
    'La ligne a plus de cellules que l’en-tête. Il manque probablement des guillemets autour d’un texte.',
  'password-missing': () => 'Le mot de passe du lien ne peut pas être importé depuis ce fichier. Recréez le lien.',
  'rules-missing': () =>
    'Les règles de redirection du lien ne figurent pas dans ce fichier. Exportez plutôt « Liens (Goto) ».',
  inactive: () => 'Le lien est ignoré, car il n’est pas actif.',
  'unknown-link': ([n]) =>
    `${count(Number(n), 'clic est ignoré', 'clics sont ignorés')}, car le lien ou son domaine n’existe pas ici.`,
  'relative-url': (url) => `La destination ${quoted(url)} n’est qu’un chemin. Indiquez le site auquel elle appartient.`,
  'unsupported-pattern': (source) =>
    `Le motif ${quoted(source)} ne peut pas être importé. Les jokers et les variables doivent former des parties entières à la fin du chemin.`,
  'unsupported-template': (url) => `Les variables de la destination ${quoted(url)} ne peuvent pas être importées.`,
  'unsupported-rule': (what) => `La règle utilise ${quoted(what)}, qui ne peut pas être importé.`,
  'source-query': (source) =>
    `${quoted(source)} contient des paramètres d’URL ou un fragment, alors qu’un code court n’est qu’un chemin.`,
  'root-rule': (source) =>
    `${quoted(source)} désigne la page d’accueil ou tout le site. Définissez cette redirection dans les paramètres du domaine.`,
  'conditional-rule': (condition) =>
    `La règle dépend de la condition ${quoted(condition)}, qui ne peut pas être importée.`,
  'not-a-redirect': (what) => `La règle est une réécriture ou une page d’erreur (${what.join()}), pas une redirection.`,

  'code-taken': ([url]) => `Le code court a une autre destination sur ce serveur${url ? ` : ${url}` : '.'}`,
  'duplicate-code': ([row]) =>
    row
      ? `Le code court figure plus haut dans le fichier (${position(row)}) avec une autre destination. Modifiez-le dans l’une des deux lignes.`
      : 'Le code court figure plus haut dans le fichier avec une autre destination.',
  'mismatched-row': ([column]) =>
    `La cellule de « ${column} » ne correspond pas à la « shortUrl » de la ligne. Pour ajouter un lien, videz « shortUrl » et « exportedAs ». Pour renommer ou déplacer un lien, modifiez-le dans Goto.`,
  'missing-link': () =>
    'Le lien exporté a été supprimé définitivement ou se trouve sur un autre serveur. Si son code court est libre, créez-le en sélectionnant « Ignorer ».',
  'existing-link': (fields) =>
    `Ce code court existe déjà avec d’autres valeurs (${fields.join(', ')}). Utilisez un autre code court, ou exportez ce lien pour le modifier.`,
  'deleted-link': () =>
    'Ce lien ou cet alias a été supprimé ici. Pour récupérer un lien, importez-le sans mettre à jour les liens existants. Pour récupérer un alias, ajoutez-le de nouveau à son lien.',
  renamed: (code) => `Le code court est déjà utilisé. Le lien reçoit le code court ${quoted(code)}.`,

  'second-code': (urls) => `Les liens courts supplémentaires ne sont pas importés : ${urls.join(', ')}`,
  'more-public': ([code, ...lost]) =>
    `« ${code} » devient plus accessible. Ces restrictions sont supprimées ou modifiées : ${restrictions(lost)}`,
  'stays-public': ([code, ...missing]) =>
    `« ${code} » reste plus accessible que dans le fichier. Ces restrictions ne sont pas appliquées : ${restrictions(missing)}`,
  'stays-private': (code) =>
    `${quoted(code)} reste privé, car la ligne ne provient pas de sa version actuelle. Modifiez le lien pour le rendre public.`,
  'ends-earlier': ([code, ...limits]) =>
    `« ${code} » prend fin plus tôt que dans le fichier (${restrictions(limits)}). Modifiez le lien ou sélectionnez « Mettre à jour ».`,
  'other-creation-time': ([code]) =>
    `« ${code} » conserve ses valeurs, car il a été importé avec une autre date de création.`,
  'not-in-source': ([total, ...codes]) =>
    `Les liens importés absents de cette source sont conservés (${total} au total) : ${quoted(codes)}`,
  'update-conflict': ([code, ...fields]) =>
    `« ${code} » est en conflit avec une modification faite ici. Ces champs gardent leur valeur : ${fields.join(', ')}`,
  'outdated-row': ([code]) =>
    `« ${code} » conserve son mot de passe, car la ligne est antérieure à sa dernière modification. Modifiez le lien pour retirer le mot de passe.`,
  'in-trash': ([code]) => `« ${code} » reste dans la corbeille. Restaurez le lien pour qu’il redirige.`,
  'alias-kept': ([code, ...aliases]) =>
    `« ${code} » garde ces alias, car un import ne supprime jamais un lien court : ${quoted(aliases)}`,
  'domain-stays-public': (name) =>
    `Le domaine ${quoted(name)} est privé dans le fichier, mais reste public ici. Seuls les liens enregistrés par l’import deviennent privés.`,
  'domain-added': ([host]) =>
    `Vos liens courts existants sur ${host} arriveront sur Goto dès que ${host} pointera vers ce serveur. Modifiez son enregistrement DNS après l’import.`,
  'unknown-host': ([host]) =>
    `Les liens de ${host} sont placés dans le domaine par défaut. Leurs liens courts existants arriveront sur Goto dès que ${host} pointera vers ce serveur.`,
  'provider-host': ([host, provider]) =>
    `Les liens courts de ${host} continuent de passer par ${provider}, car vous ne pouvez pas faire pointer ce domaine vers ce serveur. Les copies importées ont ici les mêmes codes courts.`,
  'other-domain': ([host]) =>
    `Les liens de ${host} sont placés dans un autre domaine. Leurs liens courts existants n’y mèneront donc pas.`,
  'hides-default-links': ([host]) =>
    `Si ${host} pointe déjà vers ce serveur, les liens du domaine par défaut cessent d’y fonctionner, sauf si le nouveau domaine les sert aussi.`,
  'hides-parent-links': ([host]) =>
    `Comme ${host} devient un domaine à part entière, les liens du domaine sans « www. » cessent d’y fonctionner.`,
  'hides-default-link': ([code, host]) =>
    `« ${code} » sur ${host} masque le lien du domaine par défaut qui a le même code court et une autre destination.`,
  'hides-similar-code': ([code]) =>
    `« ${code} » masque un lien qui a une autre orthographe de ce code court et une autre destination.`,
  'hides-forwarded-path': ([code]) =>
    `« ${code} » masque un chemin qu’un autre lien transmet à une destination différente.`,
  'lacks-default-links': ([host]) =>
    `Dans la source, les liens du domaine par défaut fonctionnent aussi sur ${host}. Pour que cela reste le cas, activez « Servir les liens du domaine par défaut » dans les paramètres de ${host}.`,
  'read-only-cell': ([code, column]) =>
    `« ${code} » conserve « ${column} », car cette colonne ne peut pas être modifiée dans un tableur.`,
  'admin-added': ([name]) => `L’import ajoute l’administrateur « ${name} ».`,
  'key-added': ([name, scopes, user]) =>
    `L’import ajoute la clé API « ${name} »${user ? ` de « ${user} »` : ''} (${scopes}).`,
  'shared-again': ([code]) =>
    `Les statistiques partagées de « ${code} » redeviennent publiques. Vous pouvez les révoquer dans les paramètres.`,
  'outcome-unknown': (code) =>
    `Le lien ${quoted(code)} a peut-être été enregistré. Réimportez-le pour vous en assurer.`,
  'separate-link': (code) =>
    `Le code court supplémentaire ${quoted(code)} ne peut pas être un alias et est traité comme un lien distinct.`,
  'combined-rules': (code) => `Plusieurs règles pour ${quoted(code)} sont réunies en un seul lien.`,
  'combined-settings': (code) =>
    `Plusieurs règles pour ${quoted(code)} sont réunies en un lien, qui reprend le code HTTP et la transmission des paramètres d’une seule d’entre elles.`,
  'derived-url': ([code, url]) => `Sans chemin à sa suite, « ${code} » redirige vers ${url}`,
  'hidden-rule': ([code, prefix]) =>
    `La règle précédente pour « ${prefix} » avait priorité sur « ${code} ». Dans Goto, le code court le plus long l’emporte.`,
  'narrowed-rule': (source) => `Le lien pour ${quoted(source)} correspond à moins d’URL que la règle d’origine.`,
  'literal-pattern': (text) => `${quoted(text)} est importé comme texte, et non comme joker ou variable.`,
  'dropped-rule': (value) =>
    `Le ciblage ${quoted(value)} n’est pas importé. Tous les visiteurs obtiennent donc la même destination.`,
  'changed-status': ([before, now]) =>
    `La source redirigeait avec le code HTTP ${before}, mais ce serveur utilise ${now} par défaut. Pour garder ce code, démarrez le serveur avec -redirect ${before}.`,
  'needs-countries': () =>
    'Les règles par pays ne s’appliquent que si le serveur a -geoip, -geoip-url ou -country-header.',
  'needs-cities': () =>
    'Les règles par ville ou région ne s’appliquent que si le serveur a une base de données de villes dans -geoip ou -geoip-url.',
  'several-places': () =>
    'Une ville ou une région ne correspond que par son nom entier. Pour plusieurs lieux, ajoutez une règle par lieu.',
  'default-status': () => 'Les règles sans code HTTP utilisent le code de redirection par défaut de ce serveur.',
  'assumed-utc': (time) => `Les heures sans fuseau horaire, comme ${quoted(time)}, sont interprétées en UTC.`,
  'ignored-directives': (names) => `Ces directives sont ignorées, car elles ne redirigent pas : ${quoted(names)}`,
  'ignored-columns': (names) => `Ces colonnes sont ignorées : ${quoted(names)}`,
  'doubtful-column': (name) =>
    `Les valeurs de la colonne ${quoted(name)} ne conviennent pas. Vérifiez quelles colonnes contiennent le code court et l’URL de destination.`,
  'no-links': () => 'Le format a été reconnu, mais le fichier ne contient aucun lien complet.',
  'ignored-hosts': (hosts) =>
    `Aucun lien n’est importé pour ${quoted(hosts)}. Ces URL cesseront de fonctionner, sauf si le domaine par défaut les sert.`,
  'overridden-rule': (source) =>
    `La règle pour ${quoted(source)} ne s’appliquait jamais, car une RewriteRule passait avant.`,
  'ignored-keys': (keys) => `Les clés comme ${quoted(keys)} sont ignorées, car leurs liens ont leur propre code court.`,
  'unknown-owners': (owners) =>
    `Les propriétaires comme ${quoted(owners)} sont ignorés, car aucun utilisateur n’a cette adresse e-mail.`,
  'disabled-rule': () => 'La règle est désactivée, son lien l’est donc aussi.',
  'path-before-query': () =>
    'Le chemin est ajouté avant les paramètres d’URL ou le fragment de la destination. golink l’ajoute à la fin.',
  'trailing-slash': () => 'Les liens qui transmettent le chemin ignorent une barre oblique finale juste après le code.',
  'slashes-kept': () => 'Les barres obliques d’un chemin sont conservées. golink les encode en %2F.',
  'ignored-value': (value) => `La valeur ${quoted(value)} est inutilisable et est ignorée.`,
  'utm-conflict': ([name, value]) =>
    `Les colonnes UTM ne sont pas ajoutées, car la destination a pour ${name} une autre valeur que « ${value} ». Corrigez la cellule ou la destination.`,
  'ignored-tag': (tag) => `Le tag ${quoted(tag)} est ignoré, car il n’est pas valide ou le lien a trop de tags.`,
  'ignored-row': (cell) => `La ligne ${quoted(cell)} est considérée comme un titre et ignorée.`,
  'ignored-sheets': (name) => `Seule la feuille ${quoted(name)} est lue.`,
  'text-truncated': ([limit]) => `Le titre ou la note est tronqué à ${limit} caractères.`,
  'ignored-setting': ([field, links]) =>
    `Le champ ${quoted([field ?? ''])} n’est pas importé. Certains liens peuvent rediriger différemment. Liens concernés : ${links}.`,
  'ignored-flags': (names) =>
    `Ces champs sont activés pour certains liens, mais ne sont pas importés : ${quoted(names)}. Vérifiez s’ils limitent l’accès ou modifient une redirection.`,
  'partial-list': () =>
    'Le fichier ne contient qu’une partie de la liste. Regroupez toutes les pages dans un seul fichier.',
  'file-truncated': () => 'Le fichier se termine prématurément. Il peut manquer des liens.',
  'target-column': (name) => `Les URL de destination sont lues dans la colonne ${quoted(name)}.`,
  'bare-code': (code) => `La valeur ${quoted(code)} n’est pas une URL. Elle est lue comme un code court.`,
  'other-spelling': ([row, link]) => `La ligne avec « ${row} » modifie le lien « ${link} », qui s’écrit différemment.`,
  'possible-reading': ([, , source, target]) => `${source} → ${target}`,
  'possible-redirects-file': () =>
    'S’il s’agit d’un fichier _redirects, sélectionnez ce format dans les options pour que ses liens transmettent les paramètres d’URL.',
  'generated-codes': () => 'Le fichier n’a pas de colonne de codes courts. Chaque lien reçoit un nouveau code court.',
  'unknown-charset': () => 'Le texte n’est pas valide dans cet encodage. Sélectionnez l’encodage du fichier.',
  'charset-sample': (text) => `Vérifiez les caractères de ${quoted(text)}.`,

  'unsupported-file': () =>
    'Ce format de fichier n’est pas pris en charge, ou ses champs n’ont pas été reconnus. Enregistrez les liens en CSV ou dans un classeur Excel (.xlsx).',
  'own-sheet': () =>
    'Ce fichier a été exporté depuis ce serveur, il n’y a donc pas d’ancien service à synchroniser. Sélectionnez « Mettre à jour » pour appliquer vos modifications.',
  'incomplete-sheet': () =>
    'La colonne « shortUrl » ou « exportedAs » est absente, Goto ne peut donc pas savoir quelles cellules vous avez modifiées. Exportez de nouveau les liens et refaites vos modifications, ou sélectionnez « Ignorer » pour ajouter seulement les liens manquants.',
  'unknown-columns': () =>
    'Les colonnes n’ont pas été reconnues. Indiquez celles du code court et de l’URL de destination.',
  'ambiguous-columns': () => 'Les colonnes peuvent être lues de deux façons. Sélectionnez-en une.',
  'ambiguous-date': () => 'Une date est ambiguë. Indiquez si le jour ou le mois vient en premier.',
};

/** The texts for rows of an import that have no code. */
const OUTCOMES = {
  new: 'Le lien est nouveau.',
  same: 'Le lien existe déjà avec la même destination.',
  replaced: 'Le lien existant est mis à jour. Son historique est conservé.',
  renamed: 'Le lien reçoit un nouveau code court.',
  taken: 'Le code court est déjà utilisé.',
  refused: 'La ligne est illisible, contient des valeurs invalides ou ne peut pas être importée sur ce serveur.',
};

/** The texts for failed jobs that have no code. */
const FAILURES = {
  import: 'Le fichier n’a pas pu être lu ou enregistré en entier.',
  export: 'Le fichier n’a pas pu être écrit en entier.',
  backup: 'La sauvegarde n’a pas pu être écrite. Vérifiez le répertoire et l’espace disque disponible.',
  replace: 'Certains liens n’ont pas pu être modifiés.',
  report: 'Le rapport n’a pas pu être généré.',
  undo: 'Certaines modifications n’ont pas pu être annulées.',
};

/** @type {Record<string, string>} */
const UNITS = { line: 'Ligne', byte: 'Octet', link: 'Lien', domain: 'Domaine' };

/** Translates a position, which consists of a unit and a number. */
const position = (/** @type {string} */ text) => text.replace(/^\w+/, (unit) => UNITS[unit] ?? unit);

export const reports = {
  position,

  message(/** @type {Api.JobRow} */ { row, outcome, code = '', values = [] }) {
    const text = CODES[code]?.(values);
    if (code && !text) {
      return undefined; // The English text is shown.
    }
    if (row && outcome) {
      return text ?? OUTCOMES[outcome];
    }
    const warning = text ?? 'Consultez « Détails techniques ».';
    return row ? `${position(row)} : ${warning}` : warning;
  },

  failure: (/** @type {Api.Job} */ { kind, state, code = '' }) =>
    state === 'failed'
      ? (CODES[code]?.([]) ?? FAILURES[kind])
      : 'La tâche n’a pas été terminée. Vous pouvez la relancer.',
};
