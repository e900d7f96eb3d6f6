// The Spanish texts of the owner picker and of the dialogs that change owners.

import { count, linkCount } from './plurals.js';

/** @type {Translation} */
export const owners = {
  owners: {
    changeTitle: (n) => `Cambiar el propietario de ${linkCount(n)}`,
    currentOwner: 'Propietario actual',
    givesAway: 'Con este propietario, ya no podrás hacer cambios.',
    group: 'Grupo',
    handedOver: (n) => `${count(n, 'enlace transferido', 'enlaces transferidos')}.`,
    handoverIntro:
      'Todos los enlaces de este propietario pasan al nuevo, incluidos los de la papelera. También pasan las estadísticas compartidas que siguen funcionando. Ninguna URL cambia.',
    handoverTitle: (name) => `Transferir enlaces: ${name}`,
    matches: 'Resultados',
    newOwner: 'Nuevo propietario',
    noLinks: 'No había enlaces que transferir.',
    noMatches: 'Sin resultados',
    ownedBy: (name) =>
      `Este enlace pertenece a ${name}. Solo pueden cambiarlo su propietario, los editores y los administradores.`,
    ownedByDeleted:
      'Este enlace pertenece a un usuario eliminado. Solo pueden cambiarlo los editores y los administradores.',
    ownedByGroup: (name) =>
      `Este enlace pertenece al grupo ${name}. Solo pueden cambiarlo sus miembros, los editores y los administradores.`,
    required: 'Selecciona un usuario o un grupo de la lista.',
    sameOwner: 'Es el propietario actual. Selecciona otro.',
    search: 'Buscar por nombre o correo',
    sharesHandedOver: (n) =>
      `${count(n, 'estadística compartida transferida', 'estadísticas compartidas transferidas')}.`,
    stillOwns: (name) =>
      `${name} aún tiene enlaces, que siguen funcionando. Puedes transferirlos a un usuario o a un grupo ahora o más tarde.`,
    stillShares: (name) =>
      `${name} aún tiene estadísticas compartidas, que siguen funcionando. Puedes transferirlas a un usuario o a un grupo ahora o más tarde.`,
    stopped: (n) => `La transferencia se detuvo tras ${linkCount(n)}. Vuelve a iniciarla para los restantes.`,
    unowned: 'Este enlace no tiene propietario. Solo pueden cambiarlo los editores y los administradores.',
    you: 'Tú',
  },
};
