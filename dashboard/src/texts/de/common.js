// The German texts that several views share.

/** @type {Translation} */
export const common = {
  common: {
    cancel: 'Abbrechen',
    close: 'Schließen',
    closeDialog: 'Dialog schließen',
    copied: (text) => `Kopiert: ${text}`,
    copy: 'Kopieren',
    delete: 'Löschen',
    edit: 'Bearbeiten',
    failed: 'Etwas ist schiefgelaufen.',
    forbidden: 'Dazu fehlt Ihnen die Berechtigung.',
    labelled: (label, value) => `${label}: ${value}`,
    language: 'Sprache',
    links: ['Link', 'Links'],
    loading: 'Wird geladen …',
    mainDomain: 'Standarddomain',
    mayBeCreated:
      'Der Link wurde möglicherweise erstellt, aber die Datenbank hat nicht rechtzeitig geantwortet. Ein erneuter Versuch erstellt ihn nicht doppelt.',
    otherNetwork: 'Das Dashboard ist aus Ihrem Netzwerk nicht erreichbar.',
    notFound: 'Seite nicht gefunden',
    demoted: 'Ihre Berechtigungen wurden geändert und erlauben das nicht mehr. Wenden Sie sich an einen Administrator.',
    notLoaded: 'Ein Teil des Dashboards konnte nicht geladen werden. Laden Sie die Seite neu.',
    takeover: {
      title: (count) => (count === 1 ? 'Bereits genutzte URL übernehmen?' : 'Bereits genutzte URLs übernehmen?'),
      text: (url, other) => `${url} öffnet derzeit den Link ${other}.`,
      consequence:
        'Wenn Sie fortfahren, erreichen diese Besucher stattdessen Ihr Ziel. Andere Schreibweisen funktionieren dann möglicherweise nicht mehr.',
      action: 'Übernehmen',
    },
    warnings: {
      'more-public': 'Der Link ist jetzt für mehr Besucher zugänglich. Prüfen Sie Status, Zeitraum und Besuchslimit.',
      'needs-countries': 'Regeln nach Land benötigen eine GeoIP-Datenbank.',
      'several-places':
        'Eine Stadt oder Region trifft nur als ganzer Name zu. Fügen Sie für mehrere Orte je eine eigene Regel hinzu.',
      'share-too-large':
        'Diese Freigabe umfasst mehr als 1.000 Links, daher können Leser statt des Berichts einen Fehler erhalten. Teilen Sie weniger Links, um das zu vermeiden.',
      'share-unchecked':
        'Der Server konnte nicht prüfen, ob er diese Statistik liefern kann. Öffnen Sie die URL, um das zu prüfen.',
      'hides-default-link': 'Dieser Link verdeckt jetzt einen Link der Standarddomain.',
      'hides-similar-code': 'Dieser Link erhält jetzt Besucher eines Links mit ähnlichem Kurzcode.',
      'spellings-unchecked':
        'Der Server wurde gerade gestartet und konnte nicht prüfen, ob ein Link einen ähnlichen Kurzcode hat.',
      'hides-forwarded-path': 'Dieser Link erhält jetzt einen Pfad, den ein anderer Link weitergeleitet hat.',
      'drops-domain-redirects': 'Die Weiterleitungen und App-Link-Dateien der Domain gelten auf ihrem Host nicht mehr.',
      'keys-keep-tag': 'API-Schlüssel, die auf diesen Tag beschränkt sind, haben keinen Zugriff mehr auf seine Links.',
      'owner-lacks-domain':
        'Der neue Eigentümer ist auf andere Domains beschränkt und kann einige dieser Links nicht sehen.',
      'webhooks-gain-tag':
        'Webhooks, die auf den neuen Namen beschränkt sind, erhalten auch die Ereignisse der Links dieses Tags.',
      'webhooks-keep-tag':
        'Webhooks, die auf diesen Tag beschränkt sind, erhalten die Ereignisse seiner Links nicht mehr.',
    },
    notCopied: (text) => `Das Kopieren ist fehlgeschlagen. Bitte manuell kopieren: ${text}`,
    notInserted: 'Es wurde nichts eingefügt, weil dieses Feld nur eine URL in einer Zeile erlaubt.',
    now: 'gerade eben',
    offline: 'Der Server ist nicht erreichbar.',
    oneUrl: 'Geben Sie nur eine URL ein. Wenn ein Leerzeichen zur URL gehört, schreiben Sie es als %20.',
    restore: 'Wiederherstellen',
    retry: 'Erneut versuchen',
    save: 'Speichern',
    sections: 'Bereiche',
    showAll: 'Alle anzeigen',
    unconfirmed: (count) => `Das Ergebnis für ${count === 1 ? 'diesen Link' : 'diese Links'} ist nicht bestätigt:`,
    skip: 'Zum Inhalt springen',
    undo: 'Rückgängig',
  },
  sections: { links: 'Links', statistics: 'Statistik', moving: 'Import & Export', settings: 'Einstellungen' },
  shortcuts: { title: 'Tastenkürzel', help: 'Tastenkürzel anzeigen' },
  passkeys: {
    signIn: 'Mit Passkey anmelden',
    refused:
      'Der Passkey wurde nicht akzeptiert. Versuchen Sie es noch einmal, oder melden Sie sich mit Ihrem Passwort an.',
    cancelled: 'Die Passkey-Anfrage wurde abgebrochen oder ist abgelaufen.',
    exists: 'Dieses Gerät hat bereits einen Passkey für Ihr Konto.',
    otherHost: (host) => `Passkeys funktionieren nur unter ${host}.`,
    failed: (reason) => `Der Browser konnte keinen Passkey verwenden: ${reason}`,
  },
  twoFactor: {
    title: 'Zwei-Faktor-Authentifizierung',
    code: 'Bestätigungscode',
    codeHint: 'Geben Sie den sechsstelligen Code aus Ihrer Authenticator-App ein.',
    recoveryCode: 'Wiederherstellungscode',
    recoveryHint:
      'Jeder Wiederherstellungscode gilt einmal. Wenn Sie keinen haben, kann Ihr Administrator die Zwei-Faktor-Authentifizierung zurücksetzen.',
    useRecoveryCode: 'Wiederherstellungscode verwenden',
    useApp: 'Authenticator-App verwenden',
    verify: 'Bestätigen',
  },
  singleSignOn: {
    only: 'Dieser Server verwendet Single Sign-on. Wenn Sie keinen Zugriff haben, bitten Sie Ihren Administrator um eine Einladung.',
    invitation: (email) =>
      `Auf diesem Server brauchen Sie kein Passwort. Melden Sie sich per Single Sign-on mit dem Konto für ${email} an.`,
    newTab: 'Ein neuer Tab wird geöffnet. Lassen Sie diesen geöffnet.',
    notInvited:
      'Es gibt ein Konto mit Ihrer E-Mail-Adresse, das nicht mit Single Sign-on verknüpft ist. Bitten Sie Ihren Administrator um eine neue Einladung.',
    signIn: (provider) => `Mit ${provider} anmelden`,
    errors: {
      expired: 'Diese Anmeldung ist abgelaufen oder wurde in einem anderen Tab begonnen. Versuchen Sie es noch einmal.',
      denied: 'Die Anmeldung wurde abgebrochen oder vom Identitätsanbieter abgelehnt.',
      unavailable: 'Der Identitätsanbieter ist nicht erreichbar. Versuchen Sie es später noch einmal.',
      invalid:
        'Die Antwort des Identitätsanbieters ist ungültig. Ihr Administrator findet die Einzelheiten im Serverprotokoll.',
      'not-allowed': 'Sie haben keinen Zugriff auf diesen Server. Wenden Sie sich an Ihren Administrator.',
      'email-taken':
        'Es gibt bereits ein Konto mit Ihrer E-Mail-Adresse. Melden Sie sich mit dessen Passwort an und verknüpfen Sie es in den Einstellungen, oder bitten Sie Ihren Administrator um eine neue Einladung.',
      'identity-taken': 'Dieses Single-Sign-on-Konto ist bereits mit einem anderen Benutzer verknüpft.',
      disabled: 'Ihr Konto ist deaktiviert. Wenden Sie sich an Ihren Administrator.',
      busy: 'Der Server kann Sie gerade nicht anmelden. Versuchen Sie es in einer Minute noch einmal.',
    },
  },
  session: {
    account: 'Konto',
    manage: 'Konto und Sitzungen',
    linkUsed:
      'Dieser Anmeldelink ist abgelaufen oder wurde bereits verwendet. Geben Sie einen API-Schlüssel ein oder erstellen Sie einen neuen Link.',
    noAccess:
      'Sie sind angemeldet, haben aber noch keinen Zugriff. Wenden Sie sich an Ihren Administrator oder geben Sie einen API-Schlüssel ein.',
    apiKey: 'API-Schlüssel',
    email: 'E-Mail-Adresse',
    password: 'Passwort',
    remember: 'Angemeldet bleiben',
    withKey: 'Mit API-Schlüssel anmelden',
    wrongPassword: 'Die E-Mail-Adresse oder das Passwort ist falsch.',
    forgot: 'Passwort vergessen?',
    forgotHelp: 'Bitten Sie Ihren Administrator um einen Link zum Zurücksetzen des Passworts.',
    forgotOperator:
      'Wenn Sie diesen Server betreiben, nutzen Sie unten eine andere Methode und setzen Sie es unter Einstellungen > Benutzer zurück.',
    signedOut: 'Sie wurden abgemeldet. Melden Sie sich an, um fortzufahren.',
    signedOutWithChanges: 'Sie wurden abgemeldet. Melden Sie sich an, um Ihre Änderungen zu speichern.',
    choosePassword: 'Passwort festlegen',
    newPassword: 'Neues Passwort',
    passwordHint: (length) => `Verwenden Sie ${length.min} bis ${length.max} Zeichen.`,
    setPassword: 'Passwort speichern',
    invitationUsed:
      'Dieser Link ist abgelaufen oder wurde bereits verwendet. Bitten Sie Ihren Administrator um einen neuen.',
    replacesSession: (name) =>
      `Sie sind als ${name} angemeldet. Wenn Sie das Passwort speichern, werden Sie stattdessen mit dem folgenden Konto angemeldet.`,
    signIn: 'Anmelden',
    signOut: 'Abmelden',
    title: (site) => `Bei ${site} anmelden`,
    server: (host) => `Kurzlinks auf ${host}`,
    toOpen: (url) => `Anmelden, um ${url} zu öffnen`,
    otherMethods: 'Andere Anmeldemöglichkeiten',
    helpUser:
      'Bitten Sie Ihren Administrator um eine Einladung, einen Link zum Zurücksetzen des Passworts oder einen API-Schlüssel.',
    helpFile: (file) =>
      `Wenn Sie diesen Server betreiben, finden Sie den Admin-Schlüssel im Datenverzeichnis in der Datei ${file}.`,
    helpCommand: 'Sie können auch mit diesem Befehl auf dem Server einen Anmeldelink erstellen:',
    invalidKey: 'Dieser API-Schlüssel ist ungültig, widerrufen oder abgelaufen.',
  },
  tags: {
    add: 'Tag hinzufügen',
    create: (tag) => `„${tag}“ erstellen`,
    selected: 'Ausgewählte Tags',
    suggestions: 'Vorgeschlagene Tags',
    remove: (tag) => `${tag} entfernen`,
  },
};
