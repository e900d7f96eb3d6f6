// The German texts of the create dialog.

/** @type {Translation} */
export const createDialog = {
  createDialog: {
    clear: 'Formular leeren',
    codeAvailable: 'Dieser Kurzcode ist verfügbar.',
    codeEndsWithPlus: 'Ein Kurzcode darf nicht auf „+“ enden.',
    codeHint: 'Leer lassen, um einen zu generieren.',
    codesGenerated: 'Jeder Link erhält einen generierten Code.',
    codeHasCharacter: (character) => `Ein Kurzcode darf kein „${character}“ enthalten.`,
    codeHasEmptySegment: 'Die Teile eines Kurzcodes zwischen Schrägstrichen dürfen nicht leer, „.“ oder „..“ sein.',
    codeHasSpace: 'Ein Kurzcode darf keine Leerzeichen enthalten.',
    codeInTrash: 'Dieser Kurzcode gehört zu einem Link im Papierkorb. Wählen Sie einen anderen.',
    codeReserved: (name) => `„${name}“ ist für den Server reserviert. Wählen Sie einen anderen Kurzcode.`,
    destinationHint: 'Für mehrere Links fügen Sie eine URL pro Zeile ein.',
    duplicateTitle: 'Link duplizieren',
    finalUrl: (url) => `Besucher gelangen zu ${url}`,
    incompleteDate: 'Geben Sie Datum und Uhrzeit ein, oder leeren Sie das Feld.',
    noUrl: 'Geben Sie die URL ein, zu der der Kurzlink weiterleiten soll.',
    passwordNotCopied: 'Das Passwort wird nicht übernommen. Geben Sie eines ein, um den neuen Link zu schützen.',
    pastDate: 'Dieser Zeitpunkt liegt in der Vergangenheit. Wählen Sie einen späteren, oder leeren Sie das Feld.',
    qrForEach: 'Jeder Link erhält einen eigenen QR-Code.',
    qrNeedsCode: 'Der QR-Code erscheint, sobald der Link einen Kurzcode hat.',
    qrOf: (url) => `QR-Code für ${url}`,
    randomCode: 'Zufälligen Code wählen',
    restored: 'Ihre nicht gespeicherten Eingaben wurden wiederhergestellt.',
    titleFetched: 'Wird sonst von der Seite übernommen',
    useCode: (code) => `${code} verwenden`,
    utm: 'UTM-Parameter',
    utmForAll: 'Diese Parameter werden an jede URL angehängt.',
  },
};
