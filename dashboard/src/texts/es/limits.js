// The Spanish texts that say why the user's role does not allow something.

/** @type {Translation} */
export const limits = {
  limits: {
    title: 'No disponible',
    ok: 'Aceptar',
    read: 'Tu clave de API no tiene el permiso «Ver enlaces». Pide a un administrador una que lo tenga.',
    create:
      'Necesitas el rol Miembro o una clave de API con el permiso «Crear enlaces». Pide acceso a un administrador.',
    write:
      'Necesitas el rol Miembro o una clave de API con el permiso «Editar enlaces». Pide acceso a un administrador.',
    admin:
      'Necesitas el rol Administrador o una clave de API con el permiso «Administración». Pide acceso a un administrador.',
    notOwner:
      'Los miembros solo pueden cambiar sus enlaces y los de sus grupos. Consulta al propietario, a un editor o a un administrador.',
    handOver: 'Solo los editores y los administradores pueden transferir todos los enlaces de un propietario.',
    tags: 'Las etiquetas son comunes a todos, por lo que solo pueden renombrarlas o eliminarlas los editores y administradores con acceso a todos los enlaces.',
    utmTemplates:
      'Las plantillas UTM son comunes a todos, por lo que solo pueden cambiarlas los editores y administradores con acceso a todos los enlaces.',
    export:
      'Una clave de API limitada a dominios o etiquetas no puede exportar todos los enlaces. Selecciona los enlaces que quieras exportar.',
  },
};
