// The German texts of the API's errors. They are selected by problem type, error code and field name, and never by the
// server's English wording.

const RETRY = 'Versuchen Sie es gleich noch einmal.';

/** The texts by problem type. @type {Record<string, string>} */
const TYPES = {
  malformed: 'Der Server konnte die Anfrage nicht lesen.',
  invalid: 'Eine Angabe fehlt oder hat das falsche Format.',
  'secret-in-url': 'Ein API-Schlüssel darf nicht in der URL stehen.',
  unauthenticated: 'Bitte melden Sie sich an.',
  forbidden: 'Dazu fehlt Ihnen die Berechtigung.',
  'not-found': 'Der Eintrag existiert nicht oder wurde inzwischen gelöscht.',
  'method-not-allowed': 'Diese Aktion ist hier nicht möglich.',
  'too-slow': 'Die Übertragung hat zu lange gedauert. Prüfen Sie Ihre Verbindung.',
  'code-taken': 'Dieser Kurzcode ist bereits vergeben.',
  'external-id-taken': 'Diese externe ID ist bereits vergeben.',
  'in-bin': 'Der Link liegt im Papierkorb. Stellen Sie ihn zuerst wieder her.',
  moved: 'Der Link hat inzwischen einen neuen Kurzcode. Bearbeiten Sie ihn dort.',
  'domain-exists': 'Diese Domain ist bereits eingerichtet.',
  'too-many-domains': 'Die Höchstzahl an Domains ist erreicht. Entfernen Sie zuerst eine Domain.',
  'domain-in-use': 'Die Domain hat noch Links. Löschen Sie diese zuerst endgültig, auch die im Papierkorb.',
  'tag-taken': 'Es gibt bereits einen Tag mit diesem Namen.',
  'tag-in-use':
    'Ein API-Schlüssel ist auf den alten oder den neuen Namen beschränkt. Ein Admin muss ihn zuerst widerrufen oder durch einen Schlüssel für beide Namen ersetzen.',
  'too-many-secrets': 'Die Höchstzahl an API-Schlüsseln ist erreicht. Widerrufen Sie zuerst einen Schlüssel.',
  'email-taken': 'Ein anderer Benutzer hat bereits diese E-Mail-Adresse.',
  'user-disabled': 'Der Benutzer ist deaktiviert. Aktivieren Sie ihn zuerst.',
  'too-many-users':
    'Es ist kein Platz für weitere Benutzer, Sitzungen oder persönliche API-Schlüssel. Ein Administrator muss nicht mehr benötigte Benutzer löschen.',
  'code-required': 'Geben Sie einen Code aus Ihrer Authenticator-App oder einen Wiederherstellungscode ein.',
  'wrong-code': 'Der Code ist falsch oder wurde bereits verwendet.',
  'passkey-required':
    'Dieser Server verlangt einen zweiten Faktor. Melden Sie sich mit Ihrem Passkey an. Wenn Sie ihn verloren haben, bitten Sie Ihren Administrator, ihn zu entfernen.',
  'two-factor-setup-required':
    'Dieser Server verlangt Zwei-Faktor-Authentifizierung. Richten Sie sie ein, um sich anzumelden.',
  'sso-only': 'Passwörter und Passkeys sind auf diesem Server deaktiviert. Verwenden Sie Single Sign-on.',
  'password-required': 'Das Passwort fehlt oder ist falsch.',
  'last-admin':
    'Dieser Benutzer ist der einzige Admin, der sich anmelden kann. Machen Sie zuerst einen anderen Benutzer zum Admin. Ein eingeladener Admin zählt nach seiner ersten Anmeldung.',
  'last-factor':
    'Dieser Server verlangt eine Authenticator-App oder einen Passkey. Fügen Sie zuerst einen weiteren Faktor hinzu.',
  'too-many-passkeys': 'Die Höchstzahl an Passkeys ist erreicht. Entfernen Sie zuerst einen Passkey.',
  'too-many-webhooks': 'Die Höchstzahl an Webhooks ist erreicht. Löschen Sie zuerst einen Webhook.',
  'too-many-attempts':
    'Es wurden zu viele falsche Passwörter oder Codes eingegeben. Versuchen Sie es später noch einmal.',
  'no-room':
    'Es ist kein Platz für weitere Freigaben, UTM-Vorlagen und Webhooks. Löschen Sie zuerst nicht mehr benötigte.',
  'no-provider': 'Single Sign-on ist auf diesem Server nicht eingerichtet.',
  'provider-unavailable':
    'Der Identitätsanbieter ist nicht erreichbar oder falsch eingerichtet. Einzelheiten stehen im Serverprotokoll.',
  'retry-in-hand': `Dieselbe Anfrage wird noch bearbeitet. ${RETRY}`,
  'retry-gone': 'Der Link aus der ursprünglichen Anfrage wurde inzwischen gelöscht.',
  outdated: 'Der Link wurde inzwischen geändert. Laden Sie ihn neu und versuchen Sie es noch einmal.',
  'too-large': 'Die gesendeten Daten sind zu groß.',
  unsupported: 'Der Server unterstützt dieses Datenformat nicht.',
  'expectation-unknown': 'Der Server unterstützt diese Art der Anfrage nicht.',
  refused: 'Eine Angabe ist nicht erlaubt.',
  'no-backup-directory': 'Es ist kein Verzeichnis für Backups eingerichtet.',
  'not-undoable': 'Dieser Job lässt sich nicht rückgängig machen.',
  'not-finished': 'Der Job ist fehlgeschlagen.',
  'retry-key-reused': 'Die Anfrage wurde mit anderen Angaben wiederholt. Laden Sie die Seite neu.',
  'quota-used-up': 'Ihr Limit für neue Links pro Stunde ist erreicht. Versuchen Sie es später noch einmal.',
  failed: 'Auf dem Server ist ein Fehler aufgetreten. Einzelheiten stehen in seinem Protokoll.',
  'not-supported': 'Diese Abfrage ist in einem Cluster nicht möglich.',
  'not-saved': `Die Änderung konnte nicht gespeichert werden. ${RETRY}`,
  'outcome-unknown':
    'Die Änderung wurde möglicherweise gespeichert, aber die Datenbank hat nicht rechtzeitig geantwortet. Prüfen Sie das Ergebnis, bevor Sie sie wiederholen.',
  'no-free-code': 'Es wurde kein freier Kurzcode gefunden. Versuchen Sie es noch einmal oder wählen Sie selbst einen.',
  busy: `Der Server ist ausgelastet. ${RETRY}`,
};

function invalidCharacter(/** @type {string} */ character) {
  if (/^\s$/.test(character)) {
    return 'Ein Kurzcode darf keine Leerzeichen enthalten. Verwenden Sie Bindestriche, etwa „mein-link“.';
  }
  const name = /^[^\p{C}]$/u.test(character)
    ? `Das Zeichen „${character}“ ist`
    : 'Unsichtbare Zeichen und manche Satzzeichen sind';
  return `${name} in einem Kurzcode nicht erlaubt. Verwenden Sie Buchstaben, Ziffern, Emojis, Binde- und Schrägstriche.`;
}

/** The texts by the code of a field error. @type {Record<string, (value: string) => string>} */
const CODES = {
  'empty-code': () => 'Geben Sie einen Kurzcode ein.',
  'code-too-long': () => 'Der Kurzcode ist zu lang.',
  'invalid-character': invalidCharacter,
  'invalid-segment': () =>
    'Ein Kurzcode darf nicht mit / beginnen oder enden. Seine Abschnitte dürfen nicht leer, „.“ oder „..“ sein.',
  'trailing-plus': () => 'Ein Kurzcode darf nicht mit + enden.',
  'reserved-code': () => 'Dieser Kurzcode ist für den Server reserviert. Wählen Sie einen anderen.',
  'alias-taken': (code) => `Der Kurzcode „${code}“ ist bereits vergeben und kann kein Alias sein.`,
  'limited-admin': () =>
    'Ein Administrator kann nicht auf Domains beschränkt werden. Entfernen Sie die Domains, oder wählen Sie eine andere Rolle.',
  'invalid-owner': () => 'Wählen Sie einen Benutzer oder eine Gruppe.',
  'unknown-owner': (owner) => `Den Benutzer „${owner}“ gibt es nicht.`,
  'disabled-owner': () => 'Dieser Benutzer ist deaktiviert.',
  'unknown-group': (name) => `Die Gruppe „${name}“ gibt es nicht.`,
  'owner-required': () => 'Der Link braucht einen Eigentümer.',
  'foreign-owner': () => 'Ein neuer Link muss Ihnen oder einer Ihrer Gruppen gehören.',
  'foreign-short-url': () => 'Dieser Kurzlink gehört zu einer anderen Domain. Geben Sie nur den Kurzcode ein.',
  'invalid-length': (limit) => `Erlaubt sind 1 bis ${limit} Zeichen.`,
  'invalid-url': () => 'Die URL ist ungültig. Geben Sie eine vollständige URL ein, etwa https://example.com/seite.',
  'url-too-long': () => 'Die URL ist zu lang.',
  'blocked-host': () => 'Links zu dieser Website sind auf diesem Server gesperrt.',
  'forbidden-scheme': () =>
    'Diese Art von URL ist nicht erlaubt. Verwenden Sie eine URL, die mit https:// oder http:// beginnt.',
  'redirect-loop': () => 'Die URL zeigt auf diesen Server. Das würde zu einer endlosen Weiterleitung führen.',
};

const URL_TEXT =
  'Die URL ist ungültig oder auf diesem Server nicht erlaubt. Erwartet wird eine URL wie https://example.com/seite.';
const TEXT = 'Der Text ist zu lang oder enthält unzulässige Zeichen.';
const POSITIVE = 'Geben Sie eine ganze Zahl ab 1 ein, oder lassen Sie das Feld leer.';
const PASSWORD =
  'Das Passwort muss 12 bis 256 Zeichen lang sein und darf nicht leicht zu erraten sein. Vermeiden Sie gängige Passwörter, Zeichenfolgen, Ihren Namen und Ihre E-Mail-Adresse.';
const PERIOD = 'Der Zeitraum ist ungültig. Der Beginn muss vor dem Ende liegen.';

/**
 * The texts for errors without a code, by field name. Each covers all the reasons for which the server rejects that
 * field.
 * @type {Record<string, string>}
 */
const FIELDS = {
  longUrl: URL_TEXT,
  expiredUrl: URL_TEXT,
  'replacements.find':
    'Geben Sie passend zum Suchmodus einen Hostnamen ohne https://, eine vollständige URL oder einen Text ein, mit höchstens 1.000 Zeichen.',
  'replacements.replace': 'Geben Sie einen anderen Wert ein, der zum Suchmodus passt und höchstens 1.000 Zeichen hat.',
  baseUrlRedirect: URL_TEXT,
  unknownRedirect: `${URL_TEXT} Die Platzhalter {path} und {1} bis {9} sind nur nach dem Schrägstrich hinter dem Host erlaubt.`,
  appleAppSiteAssociation: 'Geben Sie ein gültiges JSON-Objekt mit höchstens 16 KiB ein.',
  assetLinks: 'Geben Sie ein gültiges JSON-Array von Objekten mit höchstens 16 KiB ein.',
  expiredRedirect: URL_TEXT,
  ogImage: 'Geben Sie die vollständige URL eines Bildes ein, etwa https://example.com/bild.png.',
  template:
    'Die Vorlage ist ungültig oder zu lang. Erwartet wird eine URL wie https://example.com/{1}, mit {1} bis {9} oder {path} nach dem Hostnamen und ohne andere geschweifte Klammern.',
  shortCode:
    'Dieser Kurzcode kann für den Link nicht verwendet werden. Mit Pfadweiterleitung sind höchstens fünf Abschnitte erlaubt.',
  aliases:
    'Ein Link kann zusammen höchstens zehn Aliasse und frühere Codes haben, die sich alle von seinem Kurzcode unterscheiden. Speichern Sie einen neuen Kurzcode getrennt von den Aliassen.',
  domain: 'Diese Domain existiert nicht oder ist für Ihren API-Schlüssel nicht freigegeben.',
  title: 'Der Titel ist zu lang oder enthält Zeilenumbrüche.',
  note: 'Die Notiz ist zu lang oder enthält unzulässige Zeichen.',
  tags: 'Diese Tags sind nicht erlaubt: Es sind zu viele, einer ist zu lang oder ungültig, oder Ihr API-Schlüssel verlangt einen bestimmten Tag.',
  validSince: 'Der Beginn muss vor dem Ende und zwischen 1970 und 9999 liegen.',
  validUntil: 'Das Ende muss nach dem Beginn und zwischen 1970 und 9999 liegen.',
  maxVisits: POSITIVE,
  cacheSeconds: 'Geben Sie eine ganze Zahl von Sekunden ein, höchstens ein Jahr.',
  rules: 'Die Regeln sind unvollständig, oder es sind zu viele.',
  conditions: 'Die Regel hat keine oder zu viele Bedingungen.',
  value: 'Der Wert einer Bedingung fehlt oder ist ungültig.',
  name: 'Der Name fehlt, ist zu lang oder enthält unzulässige Zeichen.',
  'domains.name':
    'Geben Sie einen Hostnamen ohne Port ein, etwa go.example.com. Die Standarddomain lässt sich nicht erneut hinzufügen.',
  scopes: 'Wählen Sie mindestens eine Berechtigung. Ein Admin-Schlüssel lässt sich nicht beschränken.',
  domains: 'Eine der Domains existiert nicht, oder es sind zu viele.',
  creationsPerHour: 'Diese Anzahl ist zu klein oder zu groß. Lassen Sie das Feld leer, wenn kein Limit gelten soll.',
  expiresAt: 'Das Datum muss in der Zukunft und vor dem Jahr 10000 liegen.',
  email: 'Geben Sie eine E-Mail-Adresse ein, etwa ada@example.org.',
  groups: 'Ein Benutzer kann höchstens 50 Gruppen haben, deren Namen höchstens 100 Zeichen lang sind.',
  currentPassword: 'Das Passwort ist falsch.',
  newPassword: PASSWORD,
  credential: 'Der Passkey wurde nicht akzeptiert. Versuchen Sie es noch einmal.',
  'account.code': 'Der Code ist falsch oder wurde bereits verwendet.',
  'session.code': 'Der Code ist falsch oder wurde bereits verwendet.',
  setupToken: 'Die Einrichtung ist abgelaufen. Beginnen Sie noch einmal.',
  'session.password': PASSWORD,
  'account.password': 'Das Passwort ist falsch.',
  'account.scopes': 'Wählen Sie mindestens eine Berechtigung, die Ihre Rolle erlaubt.',
  'secrets.value':
    'Der Schlüssel ist bereits registriert oder ungültig. Erwartet werden 10 bis 256 ASCII-Zeichen ohne Leerzeichen.',
  'secrets.valueSha256': 'Der Hash ist bereits registriert oder ungültig. Erwartet werden 64 Hexadezimalziffern.',
  'webhooks.url':
    'Geben Sie eine http- oder https-URL mit höchstens 1.024 Zeichen ein, ohne Benutzername und Passwort.',
  'webhooks.headerName':
    'Geben Sie einen Header-Namen wie Authorization ein. Header, die Goto oder HTTP selbst setzt, sind nicht erlaubt.',
  'webhooks.headerValue':
    'Geben Sie einen Wert aus höchstens 1.024 druckbaren ASCII-Zeichen ein. Ändert sich Schema, Host oder Port der URL, ist er erneut nötig.',
  'webhooks.description': TEXT,
  'webhooks.domains': 'Wählen Sie höchstens zehn Domains, die auf diesem Server eingerichtet sind.',
  'webhooks.tags': 'Es sind mehr als zehn Tags, oder einer ist zu lang oder ungültig.',
  from: PERIOD,
  to: PERIOD,
  interval: 'Für diesen Zeitraum ist das Intervall zu klein.',
  zone: 'Der Server kennt diese Zeitzone nicht.',
  ...Object.fromEntries(
    ['ogTitle', 'ogDescription', 'search', 'source', 'medium', 'campaign', 'term', 'content'].map((name) => [
      name,
      TEXT,
    ]),
  ),
};

export const problems = { problems: { details: 'Technische Details', types: TYPES, codes: CODES, fields: FIELDS } };
