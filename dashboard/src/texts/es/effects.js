// The Spanish texts about the effects of an action.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const effects = {
  effects: {
    title: 'Efectos',
    types: {
      'share-revoked': 'Estadísticas compartidas que se revocarán definitivamente',
      'share-loses-domain': 'Estadísticas compartidas que perderán este dominio definitivamente',
      'share-stops': 'Estadísticas compartidas que dejarán de funcionar',
      'key-revoked': 'Claves de API personales que se revocarán definitivamente',
      'key-loses-links': 'Claves de API que perderán el acceso a estos enlaces',
      'webhook-loses-events': 'Webhooks que dejarán de recibir los eventos de estos enlaces',
      'user-loses-domain': 'Usuarios que perderán el acceso a este dominio',
      'redirects-stop': 'Redirecciones y archivos de enlaces de aplicaciones que dejarán de funcionar',
      'share-handed-over': 'Estadísticas compartidas que pasarán al nuevo propietario',
      'share-stays-public': 'Estadísticas compartidas que seguirán siendo públicas',
      'key-stays-valid': 'Claves de API creadas por este usuario que seguirán siendo válidas',
      'webhook-stays-active': 'Webhooks creados por este usuario que seguirán activos',
      'key-creator-unknown': 'Claves de API de creador desconocido que seguirán siendo válidas',
      'webhook-creator-unknown': 'Webhooks de creador desconocido que seguirán activos',
    },
    hidden: (count) => `${number(count)} sin mostrar`,
    changed: 'Los efectos han cambiado. Revísalos antes de continuar.',
    createdBy: (name) => `Creación: ${name}`,
    removeDomainTitle: (name) => `¿Eliminar ${name}?`,
    removeDomainText: 'Se eliminarán el dominio y su configuración.',
    adminSecret:
      'Los comandos del servidor usan esta clave. Sin ella, «goto signin» y «goto users recover» fallarán hasta que detengas el servidor y ejecutes «goto secrets reset».',
  },
};
