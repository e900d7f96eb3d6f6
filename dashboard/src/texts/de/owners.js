// The German texts of the owner picker and of the dialogs that change owners.

import { many } from '../../numbers.js';

/** @type {Translation} */
export const owners = {
  owners: {
    changeTitle: (count) => `Eigentümer von ${many(count, ['Link', 'Links'])} ändern`,
    currentOwner: 'Bisheriger Eigentümer',
    givesAway: 'Mit diesem Eigentümer können Sie keine Änderungen mehr vornehmen.',
    group: 'Gruppe',
    handedOver: (count) => `${many(count, ['Link', 'Links'])} übertragen.`,
    handoverIntro:
      'Alle Links dieses Eigentümers gehen an den neuen Eigentümer, auch die im Papierkorb. Das gilt auch für geteilte Statistiken, die weiter funktionieren. Keine URL ändert sich.',
    handoverTitle: (name) => `Links übertragen: ${name}`,
    matches: 'Treffer',
    newOwner: 'Neuer Eigentümer',
    noLinks: 'Es gab keine Links zum Übertragen.',
    noMatches: 'Keine Treffer',
    ownedBy: (name) =>
      `Dieser Link gehört ${name}. Nur der Eigentümer, Bearbeiter und Administratoren können ihn ändern.`,
    ownedByDeleted:
      'Dieser Link gehört einem gelöschten Benutzer. Nur Bearbeiter und Administratoren können ihn ändern.',
    ownedByGroup: (name) =>
      `Dieser Link gehört der Gruppe ${name}. Nur ihre Mitglieder, Bearbeiter und Administratoren können ihn ändern.`,
    required: 'Wählen Sie einen Benutzer oder eine Gruppe aus der Liste.',
    sameOwner: 'Das ist der bisherige Eigentümer. Wählen Sie einen anderen.',
    search: 'Name oder E-Mail suchen',
    sharesHandedOver: (count) => `${many(count, ['geteilte Statistik', 'geteilte Statistiken'])} übertragen.`,
    stillOwns: (name) =>
      `${name} besitzt noch Links, die weiter funktionieren. Sie können sie jetzt oder später an einen Benutzer oder eine Gruppe übertragen.`,
    stillShares: (name) =>
      `${name} hat noch geteilte Statistiken, die weiter funktionieren. Sie können sie jetzt oder später an einen Benutzer oder eine Gruppe übertragen.`,
    stopped: (count) =>
      `Die Übertragung wurde nach ${many(count, ['Link', 'Links'])} abgebrochen. Starten Sie sie für die übrigen erneut.`,
    unowned: 'Dieser Link hat keinen Eigentümer. Nur Bearbeiter und Administratoren können ihn ändern.',
    you: 'Sie',
  },
};
