// The German texts about the effects of an action.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const effects = {
  effects: {
    title: 'Auswirkungen',
    types: {
      'share-revoked': 'Geteilte Statistiken, die endgültig widerrufen werden',
      'share-loses-domain': 'Geteilte Statistiken, die diese Domain endgültig verlieren',
      'share-stops': 'Geteilte Statistiken, die nicht mehr funktionieren werden',
      'key-revoked': 'Persönliche API-Schlüssel, die endgültig widerrufen werden',
      'key-loses-links': 'API-Schlüssel, die den Zugriff auf diese Links verlieren',
      'webhook-loses-events': 'Webhooks, die keine Ereignisse dieser Links mehr erhalten',
      'user-loses-domain': 'Benutzer, die den Zugriff auf diese Domain verlieren',
      'redirects-stop': 'Weiterleitungen und App-Link-Dateien, die entfallen',
      'share-handed-over': 'Geteilte Statistiken, die an den neuen Eigentümer gehen',
      'share-stays-public': 'Geteilte Statistiken, die öffentlich bleiben',
      'key-stays-valid': 'Von diesem Benutzer erstellte API-Schlüssel, die gültig bleiben',
      'webhook-stays-active': 'Von diesem Benutzer erstellte Webhooks, die aktiv bleiben',
      'key-creator-unknown': 'API-Schlüssel mit unbekanntem Ersteller, die gültig bleiben',
      'webhook-creator-unknown': 'Webhooks mit unbekanntem Ersteller, die aktiv bleiben',
    },
    hidden: (count) => `${number(count)} nicht angezeigt`,
    changed: 'Die Auswirkungen haben sich geändert. Prüfen Sie sie, bevor Sie fortfahren.',
    createdBy: (name) => `Erstellt von ${name}`,
    removeDomainTitle: (name) => `${name} entfernen?`,
    removeDomainText: 'Die Domain und ihre Einstellungen werden gelöscht.',
    adminSecret:
      'Befehle auf dem Server verwenden diesen Schlüssel. Ohne ihn schlagen „goto signin“ und „goto users recover“ fehl, bis Sie den Server anhalten und „goto secrets reset“ ausführen.',
  },
};
