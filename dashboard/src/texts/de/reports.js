// The German texts of import reports and failed jobs. They are selected by code, and never by the server's English
// wording.

import { many } from '../../numbers.js';

const quoted = (/** @type {string[]} */ values) => values.map((value) => `„${value}“`).join(', ');

/** @type {Record<string, string>} */
const RESTRICTIONS = {
  private: 'privat',
  password: 'Passwort',
  disabled: 'deaktiviert',
  trash: 'im Papierkorb',
  validSince: 'Startdatum',
  validUntil: 'Ablaufdatum',
  maxVisits: 'Besuchslimit',
};

const restrictions = (/** @type {string[]} */ names) => names.map((name) => RESTRICTIONS[name] ?? name).join(', ');

/** The texts by the code of a row, a warning or a job. @type {Record<string, (values: string[]) => string>} */
export const CODES = {
  'missing-code': () => 'Der Kurzcode fehlt.',
  'repeated-url': (url) =>
    `Eine andere Zeile hat bereits den Kurzcode, der für ${quoted(url)} erzeugt wird. Geben Sie dieser Zeile einen eigenen Kurzcode.`,
  'missing-url': () => 'Die Ziel-URL fehlt.',
  'invalid-code': () => 'Der Kurzcode ist reserviert, zu lang oder enthält unzulässige Zeichen, etwa Leerzeichen.',
  'invalid-url': (url) => `Die Ziel-URL ${quoted(url)} ist ungültig oder auf diesem Server nicht erlaubt.`,
  'invalid-tag': (tag) => `Der Tag ${quoted(tag)} ist ungültig.`,
  'invalid-value': (value) => `Der Wert ${quoted(value)} ist ungültig.`,
  'text-too-long': ([limit]) => `Titel oder Notiz ist länger als ${limit} Zeichen.`,
  'date-order': () => 'Das Ablaufdatum muss nach dem Startdatum liegen.',
  'extra-cells': () =>
    'Die Zeile hat mehr Zellen als die Kopfzeile. Vermutlich fehlen Anführungszeichen um einen Text.',
  'password-missing': () =>
    'Der Link hat ein Passwort, das sich aus dieser Datei nicht übernehmen lässt. Erstellen Sie ihn neu.',
  'rules-missing': () =>
    'Der Link hat Weiterleitungsregeln, die in dieser Datei fehlen. Exportieren Sie „Links (Goto)“.',
  inactive: () => 'Der Link wurde übersprungen, weil er nicht aktiv ist.',
  'unknown-link': ([count]) =>
    `${many(Number(count), ['Klick', 'Klicks'])} übersprungen, weil der Link oder seine Domain hier nicht existiert.`,
  'relative-url': (url) => `Das Ziel ${quoted(url)} ist nur ein Pfad. Geben Sie die zugehörige Website an.`,
  'unsupported-pattern': (source) =>
    `Das Muster ${quoted(source)} lässt sich nicht importieren. Platzhalter müssen ganze Segmente am Ende des Pfads sein.`,
  'unsupported-template': (url) => `Die Platzhalter in der Ziel-URL ${quoted(url)} lassen sich nicht importieren.`,
  'unsupported-rule': (what) => `Die Regel verwendet ${quoted(what)} und lässt sich deshalb nicht importieren.`,
  'source-query': (source) =>
    `${quoted(source)} enthält URL-Parameter oder ein Fragment. Ein Kurzcode ist aber nur ein Pfad.`,
  'root-rule': (source) =>
    `${quoted(source)} steht für die Startseite oder die ganze Website. Legen Sie diese Weiterleitung in den Einstellungen der Domain fest.`,
  'conditional-rule': (condition) =>
    `Die Regel hängt von der Bedingung ${quoted(condition)} ab, die sich nicht importieren lässt.`,
  'not-a-redirect': (what) =>
    `Die Regel ist keine Weiterleitung, sondern ein Rewrite oder eine Fehlerseite (${what.join()}).`,

  'code-taken': ([url]) => `Der Kurzcode hat auf diesem Server ein anderes Ziel${url ? `: ${url}` : '.'}`,
  'duplicate-code': ([row]) =>
    row
      ? `Der Kurzcode steht weiter oben in der Datei (${position(row)}) mit einem anderen Ziel. Ändern Sie ihn in einer der beiden Zeilen.`
      : 'Der Kurzcode steht weiter oben in der Datei mit einem anderen Ziel.',
  'mismatched-row': ([column]) =>
    `Die Zelle in „${column}“ passt nicht zur „shortUrl“ der Zeile. Um einen Link hinzuzufügen, leeren Sie „shortUrl“ und „exportedAs“. Um einen Link umzubenennen oder zu verschieben, bearbeiten Sie ihn in Goto.`,
  'missing-link': () =>
    'Der exportierte Link wurde endgültig gelöscht oder liegt auf einem anderen Server. Wenn sein Kurzcode frei ist, wählen Sie „Überspringen“, um ihn zu erstellen.',
  'existing-link': (fields) =>
    `Dieser Kurzcode ist bereits mit anderen Werten vorhanden (${fields.join(', ')}). Verwenden Sie einen anderen Kurzcode, oder exportieren Sie den Link, um ihn zu bearbeiten.`,
  'deleted-link': () =>
    'Dieser Link oder Alias wurde hier gelöscht. Importieren Sie einen Link erneut, ohne vorhandene Links zu aktualisieren. Einen Alias fügen Sie seinem Link wieder hinzu.',
  renamed: (code) => `Der Kurzcode ist bereits vergeben. Der Link erhält den Kurzcode ${quoted(code)}.`,

  'separate-link': (code) =>
    `Der zusätzliche Kurzcode ${quoted(code)} kann kein Alias sein und wird als eigener Link behandelt.`,
  'second-code': (urls) => `Zusätzliche Kurzlinks werden nicht übernommen: ${urls.join(', ')}`,
  'more-public': ([code, ...lost]) =>
    `„${code}“ wird für mehr Besucher zugänglich. Diese Beschränkungen entfallen oder ändern sich: ${restrictions(lost)}`,
  'stays-public': ([code, ...missing]) =>
    `„${code}“ bleibt für mehr Besucher zugänglich als in der Datei. Diese Beschränkungen werden nicht übernommen: ${restrictions(missing)}`,
  'stays-private': (code) =>
    `${quoted(code)} bleibt privat, weil die Zeile nicht von der aktuellen Version stammt. Bearbeiten Sie den Link, um ihn zu veröffentlichen.`,
  'ends-earlier': ([code, ...limits]) =>
    `„${code}“ endet früher als in der Datei (${restrictions(limits)}). Bearbeiten Sie den Link, oder wählen Sie „Aktualisieren“.`,
  'other-creation-time': ([code]) =>
    `„${code}“ behält seine Werte, weil der Link mit einem anderen Erstellungsdatum importiert wurde.`,
  'not-in-source': ([count, ...codes]) =>
    `Importierte Links, die in dieser Quelle fehlen, bleiben erhalten (insgesamt ${count}): ${quoted(codes)}`,
  'update-conflict': ([code, ...fields]) =>
    `„${code}“ steht im Konflikt mit einer Änderung in Goto. Diese Felder behalten ihre Werte: ${fields.join(', ')}`,
  'outdated-row': ([code]) =>
    `„${code}“ behält sein Passwort, weil die Zeile älter als die letzte Änderung ist. Bearbeiten Sie den Link, um das Passwort zu entfernen.`,
  'in-trash': ([code]) => `„${code}“ bleibt im Papierkorb. Stellen Sie den Link wieder her, damit er weiterleitet.`,
  'alias-kept': ([code, ...aliases]) =>
    `„${code}“ behält diese Aliasse, weil ein Import nie einen Kurzlink löscht: ${quoted(aliases)}`,
  'domain-stays-public': (name) =>
    `Die Domain ${quoted(name)} ist in der Datei privat, bleibt hier aber öffentlich. Nur die Links, die der Import speichert, werden privat.`,
  'domain-added': ([host]) =>
    `Ihre bisherigen Kurzlinks auf ${host} erreichen Goto, sobald ${host} auf diesen Server zeigt. Ändern Sie den DNS-Eintrag nach dem Import.`,
  'unknown-host': ([host]) =>
    `Die Links von ${host} kommen in die Standarddomain. Ihre bisherigen Kurzlinks erreichen Goto, sobald ${host} auf diesen Server zeigt.`,
  'provider-host': ([host, provider]) =>
    `Kurzlinks auf ${host} führen weiterhin zu ${provider}, weil Sie diese Domain nicht auf Ihren Server umstellen können. Die importierten Kopien haben auf diesem Server dieselben Kurzcodes.`,
  'other-domain': ([host]) =>
    `Die Links von ${host} kommen in eine andere Domain und sind daher über ihre bisherigen Kurzlinks nicht erreichbar.`,
  'hides-default-links': ([host]) =>
    `Falls ${host} bereits auf diesen Server zeigt, funktionieren die Links der Standarddomain dort nur weiter, wenn die neue Domain sie ebenfalls bereitstellt.`,
  'hides-parent-links': ([host]) =>
    `Weil ${host} eine eigene Domain wird, funktionieren die Links der Domain ohne „www.“ dort nicht mehr.`,
  'hides-default-link': ([code, host]) =>
    `„${code}“ auf ${host} verdeckt den Link der Standarddomain mit diesem Kurzcode, der ein anderes Ziel hat.`,
  'hides-similar-code': ([code]) =>
    `„${code}“ verdeckt einen Link mit einer anderen Schreibweise dieses Kurzcodes, der ein anderes Ziel hat.`,
  'hides-forwarded-path': ([code]) =>
    `„${code}“ verdeckt einen Pfad, den ein anderer Link an ein anderes Ziel weiterleitet.`,
  'lacks-default-links': ([host]) =>
    `In der Quelle funktionieren die Links der Standarddomain auch auf ${host}. Aktivieren Sie in den Einstellungen von ${host} „Links der Standarddomain bereitstellen“, damit das so bleibt.`,
  'read-only-cell': ([code, column]) =>
    `„${code}“ behält „${column}“, weil sich diese Spalte nicht in einer Tabelle ändern lässt.`,
  'admin-added': ([name]) => `Der Import fügt den Admin „${name}“ hinzu.`,
  'key-added': ([name, scopes, user]) =>
    `Der Import fügt den API-Schlüssel „${name}“${user ? ` von „${user}“` : ''} hinzu (${scopes}).`,
  'shared-again': ([code]) =>
    `Die geteilte Statistik von „${code}“ wird wieder öffentlich. Sie können sie in den Einstellungen widerrufen.`,
  'outcome-unknown': (code) =>
    `Der Link ${quoted(code)} wurde möglicherweise gespeichert. Importieren Sie ihn sicherheitshalber erneut.`,
  'combined-rules': (code) => `Mehrere Regeln für ${quoted(code)} werden zu einem Link zusammengefasst.`,
  'combined-settings': (code) =>
    `Mehrere Regeln für ${quoted(code)} werden zu einem Link zusammengefasst. Statuscode und Weitergabe der URL-Parameter stammen nur von einer Regel.`,
  'derived-url': ([code, url]) => `Ohne weiteren Pfad leitet „${code}“ hierhin weiter: ${url}`,
  'hidden-rule': ([code, prefix]) =>
    `Bisher hatte die frühere Regel für „${prefix}“ Vorrang vor „${code}“. In Goto hat der längere Kurzcode Vorrang.`,
  'narrowed-rule': (source) => `Der Link für ${quoted(source)} gilt für weniger URLs als die bisherige Regel.`,
  'literal-pattern': (text) => `${quoted(text)} wird als Text importiert, nicht als Platzhalter.`,
  'dropped-rule': (value) =>
    `Das Targeting ${quoted(value)} wird nicht importiert. Alle Besucher erhalten dasselbe Ziel.`,
  'changed-status': ([before, now]) =>
    `Die Quelle hat mit dem Statuscode ${before} weitergeleitet, dieser Server verwendet standardmäßig ${now}. Starten Sie ihn mit -redirect ${before}, um das beizubehalten.`,
  'needs-countries': () =>
    'Regeln nach Land treffen nur zu, wenn der Server mit -geoip, -geoip-url oder -country-header läuft.',
  'needs-cities': () =>
    'Regeln nach Stadt oder Region treffen nur zu, wenn der Server in -geoip oder -geoip-url eine Städtedatenbank hat.',
  'several-places': () =>
    'Eine Stadt oder Region trifft nur als ganzer Name zu. Fügen Sie für mehrere Orte je eine eigene Regel hinzu.',
  'default-status': () => 'Regeln ohne Statuscode verwenden den Standard-Statuscode dieses Servers.',
  'assumed-utc': (time) => `Zeitangaben ohne Zeitzone, etwa ${quoted(time)}, werden als UTC gelesen.`,
  'ignored-directives': (names) => `Diese Direktiven werden ignoriert, weil sie nicht weiterleiten: ${quoted(names)}`,
  'ignored-columns': (names) => `Diese Spalten werden ignoriert: ${quoted(names)}`,
  'doubtful-column': (name) =>
    `Die Werte in der Spalte ${quoted(name)} passen nicht. Prüfen Sie, welche Spalten den Kurzcode und die Ziel-URL enthalten.`,
  'no-links': () => 'Das Format wurde erkannt, aber die Datei enthält keine vollständigen Links.',
  'ignored-hosts': (hosts) =>
    `Für ${quoted(hosts)} werden keine Links importiert. Diese URLs funktionieren nur weiter, wenn die Standarddomain sie ausliefert.`,
  'overridden-rule': (source) => `Die Regel für ${quoted(source)} griff nie, weil eine RewriteRule Vorrang hatte.`,
  'ignored-keys': (keys) => `Schlüssel wie ${quoted(keys)} werden ignoriert, weil ihre Links eigene Kurzcodes haben.`,
  'unknown-owners': (owners) =>
    `Eigentümer wie ${quoted(owners)} werden ignoriert, weil kein Benutzer diese E-Mail-Adresse hat.`,
  'disabled-rule': () => 'Die Regel ist deaktiviert, deshalb ist auch ihr Link deaktiviert.',
  'path-before-query': () =>
    'Ein Pfad wird vor den URL-Parametern oder dem Fragment des Ziels eingefügt. golink hängt ihn am Ende an.',
  'trailing-slash': () => 'Links mit Pfadweiterleitung ignorieren einen Schrägstrich direkt nach dem Code.',
  'slashes-kept': () => 'Schrägstriche im Pfad bleiben erhalten. golink kodiert sie als %2F.',
  'ignored-value': (value) => `Der Wert ${quoted(value)} ist nicht verwendbar und wird ignoriert.`,
  'utm-conflict': ([name, value]) =>
    `Die UTM-Spalten werden nicht hinzugefügt, weil das Ziel für ${name} einen anderen Wert als „${value}“ hat. Korrigieren Sie die Zelle oder das Ziel.`,
  'ignored-tag': (tag) =>
    `Der Tag ${quoted(tag)} wird ignoriert, weil er ungültig ist oder der Link zu viele Tags hat.`,
  'ignored-row': (cell) => `Die Zeile ${quoted(cell)} wird als Überschrift übersprungen.`,
  'ignored-sheets': (name) => `Nur das Tabellenblatt ${quoted(name)} wird gelesen.`,
  'text-truncated': ([limit]) => `Titel oder Notiz wird auf ${limit} Zeichen gekürzt.`,
  'ignored-setting': ([field, links]) =>
    `Das Feld ${quoted([field ?? ''])} wird nicht importiert. Einige Links leiten möglicherweise anders weiter. Betroffene Links: ${links}.`,
  'ignored-flags': (names) =>
    `Diese Felder sind bei einigen Links aktiviert, werden aber nicht importiert: ${quoted(names)}. Möglicherweise beschränken sie den Zugriff oder ändern eine Weiterleitung.`,
  'partial-list': () =>
    'Die Datei enthält nur einen Teil einer längeren Liste. Alle Seiten müssen in einer Datei stehen.',
  'file-truncated': () => 'Die Datei endet zu früh. Möglicherweise fehlen Links.',
  'target-column': (name) => `Die Ziel-URLs werden aus der Spalte ${quoted(name)} gelesen.`,
  'bare-code': (code) => `${quoted(code)} ist keine URL und wird als Kurzcode gelesen.`,
  'other-spelling': ([row, link]) => `Die Zeile mit „${row}“ ändert den Link „${link}“, der anders geschrieben wird.`,
  'possible-reading': ([, , source, target]) => `${source} → ${target}`,
  'possible-redirects-file': () =>
    'Falls dies eine _redirects-Datei ist, wählen Sie dieses Dateiformat in den Optionen aus, damit die Links ihre URL-Parameter weitergeben.',
  'generated-codes': () => 'Die Datei hat keine Spalte mit Kurzcodes. Jeder Link erhält einen neuen Kurzcode.',
  'unknown-charset': () => 'Der Text ist in dieser Zeichenkodierung ungültig. Wählen Sie die Kodierung der Datei aus.',
  'charset-sample': (text) => `Prüfen Sie die Zeichen in ${quoted(text)}.`,

  'unsupported-file': () =>
    'Dieses Dateiformat wird nicht unterstützt, oder seine Felder wurden nicht erkannt. Speichern Sie die Links als CSV oder Excel-Arbeitsmappe (.xlsx).',
  'own-sheet': () =>
    'Diese Datei wurde von diesem Server exportiert, daher gibt es keinen alten Dienst zum Synchronisieren. Wählen Sie „Aktualisieren“, um Ihre Änderungen zu übernehmen.',
  'incomplete-sheet': () =>
    'Die Spalte „shortUrl“ oder „exportedAs“ fehlt, daher kann Goto nicht erkennen, welche Zellen Sie bearbeitet haben. Exportieren Sie die Links erneut und wiederholen Sie Ihre Änderungen, oder wählen Sie „Überspringen“, um nur die fehlenden Links hinzuzufügen.',
  'unknown-columns': () =>
    'Die Spalten wurden nicht erkannt. Geben Sie an, welche den Kurzcode und welche die Ziel-URL enthält.',
  'ambiguous-columns': () => 'Die Spalten lassen sich auf zwei Arten lesen. Wählen Sie eine davon aus.',
  'ambiguous-date': () => 'Ein Datum ist mehrdeutig. Wählen Sie aus, ob der Tag oder der Monat zuerst steht.',
};

/** The texts for rows of an import that have no code. */
const OUTCOMES = {
  new: 'Der Link ist neu.',
  same: 'Der Link ist bereits mit demselben Ziel vorhanden.',
  replaced: 'Der vorhandene Link wird aktualisiert. Sein Verlauf bleibt erhalten.',
  renamed: 'Der Link erhält einen neuen Kurzcode.',
  taken: 'Der Kurzcode ist bereits vergeben.',
  refused: 'Die Zeile ist nicht lesbar, enthält ungültige Angaben oder lässt sich auf diesem Server nicht übernehmen.',
};

/** @type {Record<string, string>} */
const UNITS = { line: 'Zeile', byte: 'Byte', link: 'Link', domain: 'Domain' };

/** Translates a position, which consists of a unit and a number. */
const position = (/** @type {string} */ text) => text.replace(/^\w+/, (unit) => UNITS[unit] ?? unit);

export const reports = {
  position,

  message(/** @type {Api.JobRow} */ { row, outcome, code = '', values = [] }) {
    const text = CODES[code]?.(values);
    if (code && !text) {
      return undefined; // The English text is shown.
    }
    if (!row) {
      return text ?? 'Siehe „Technische Details“.';
    }
    return outcome
      ? (text ?? OUTCOMES[outcome])
      : `${position(row)}: ${text ?? 'Hierzu gibt es einen Hinweis unter „Technische Details“.'}`;
  },

  failure(/** @type {Api.Job} */ { kind, state, code = '' }) {
    if (state !== 'failed') {
      return 'Der Job wurde nicht abgeschlossen. Sie können ihn erneut starten.';
    }
    const fallback = {
      import: 'Die Datei konnte nicht vollständig gelesen oder gespeichert werden.',
      export: 'Die Datei konnte nicht vollständig geschrieben werden.',
      backup: 'Das Backup konnte nicht geschrieben werden. Prüfen Sie das Verzeichnis und den freien Speicherplatz.',
      replace: 'Es konnten nicht alle Links geändert werden.',
      report: 'Der Bericht konnte nicht erstellt werden.',
      undo: 'Es konnten nicht alle Änderungen rückgängig gemacht werden.',
    };
    return CODES[code]?.([]) ?? fallback[kind];
  },
};
