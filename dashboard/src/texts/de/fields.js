// The German texts of the link fields.

/** @type {Translation} */
export const fields = {
  fields: {
    shortCode: { label: 'Kurzcode' },
    newDomain: { label: 'Domain' },
    longUrl: { label: 'Ziel-URL' },
    title: { label: 'Titel', hint: 'Geteilte Statistiken zeigen den Titel.' },
    note: { label: 'Notiz' },
    externalId: { label: 'Externe ID' },
    tags: { label: 'Tags' },
    enabled: { turnedOff: 'Deaktiviert', turnedOn: 'Aktiviert' },
    validSince: { label: 'Gültig ab' },
    validUntil: { label: 'Gültig bis' },
    forwardQuery: {
      label: 'URL-Parameter weitergeben',
      hint: 'Parameter am Kurzlink, etwa ?farbe=rot, werden an die Ziel-URL angehängt.',
      turnedOff: 'Weitergabe von URL-Parametern deaktiviert',
      turnedOn: 'Weitergabe von URL-Parametern aktiviert',
    },
    redirectStatus: {
      label: 'Weiterleitungstyp',
    },
    cacheSeconds: {
      label: 'Browser-Cache (Sekunden)',
      hint: 'Besuche aus dem Cache werden nicht gezählt, und Änderungen wirken später. Leer lassen für keinen Cache.',
    },
    crawlable: {
      label: 'Suchmaschinen zulassen',
      hint: 'Der Kurzcode steht dann öffentlich in der robots.txt.',
      turnedOff: 'Suchmaschinen gesperrt',
      turnedOn: 'Suchmaschinen zugelassen',
    },
    maxVisits: {
      label: 'Besuchslimit',
    },
    rules: { label: 'Regeln' },
    labelsVariants: { label: 'Eigenen utm_content für jede Variante setzen' },
    password: { label: 'Passwort' },
    hasPassword: { turnedOff: 'Passwort entfernt', turnedOn: 'Passwort gesetzt' },
    ogTitle: { label: 'Vorschautitel' },
    ogDescription: { label: 'Vorschautext' },
    ogImage: {
      label: 'URL des Vorschaubilds',
      hint: 'Das Bild muss öffentlich erreichbar sein. Empfohlen sind 1200 × 630 Pixel.',
    },
    extraPath: { label: 'Pfadweiterleitung' },
    template: {
      label: 'URL-Vorlage',
      hint: 'Verwenden Sie {1} bis {9} für die Teile des Pfads oder {path} für den ganzen Pfad.',
    },
    owner: { label: 'Eigentümer' },
    private: {
      label: 'Privat: Besucher müssen sich anmelden',
      turnedOff: 'Auf öffentlich gesetzt',
      turnedOn: 'Auf privat gesetzt',
    },
    archived: { turnedOff: 'Aus dem Archiv geholt', turnedOn: 'Archiviert' },
    confirmVisit: {
      label: 'Besucher um Bestätigung bitten (stoppt E-Mail-Scanner)',
      turnedOff: 'Bestätigung deaktiviert',
      turnedOn: 'Bestätigung aktiviert',
    },
    expiredUrl: { label: 'Ziel nach Ablauf oder Limit' },
  },
};
