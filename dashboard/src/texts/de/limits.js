// The German texts that say why the user's role does not allow something.

/** @type {Translation} */
export const limits = {
  limits: {
    title: 'Nicht verfügbar',
    ok: 'OK',
    read: 'Ihrem API-Schlüssel fehlt die Berechtigung „Links ansehen“. Bitten Sie einen Administrator um einen passenden Schlüssel.',
    create:
      'Dazu brauchen Sie die Rolle Mitglied oder einen API-Schlüssel mit der Berechtigung „Links erstellen“. Wenden Sie sich an einen Administrator.',
    write:
      'Dazu brauchen Sie die Rolle Mitglied oder einen API-Schlüssel mit der Berechtigung „Links bearbeiten“. Wenden Sie sich an einen Administrator.',
    admin:
      'Dazu brauchen Sie die Rolle Admin oder einen API-Schlüssel mit der Berechtigung „Admin“. Wenden Sie sich an einen Administrator.',
    notOwner:
      'Mitglieder können nur eigene Links und die ihrer Gruppen ändern. Fragen Sie den Eigentümer, einen Bearbeiter oder einen Administrator.',
    handOver: 'Nur Bearbeiter und Administratoren können alle Links eines Eigentümers übergeben.',
    tags: 'Die Tags gelten für alle Benutzer. Deshalb können nur Bearbeiter und Administratoren mit Zugriff auf alle Links sie umbenennen oder löschen.',
    utmTemplates:
      'Die UTM-Vorlagen gelten für alle Benutzer. Deshalb können nur Bearbeiter und Administratoren mit Zugriff auf alle Links sie ändern.',
    export:
      'Ein auf Domains oder Tags beschränkter API-Schlüssel kann nicht alle Links exportieren. Wählen Sie Links aus, um sie zu exportieren.',
  },
};
