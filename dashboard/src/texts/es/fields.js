// The Spanish texts of the link fields.

/** @type {Translation} */
export const fields = {
  fields: {
    shortCode: { label: 'Código corto' },
    newDomain: { label: 'Dominio' },
    longUrl: { label: 'URL de destino' },
    title: { label: 'Título', hint: 'El título aparece en las estadísticas compartidas.' },
    note: { label: 'Nota' },
    externalId: { label: 'ID externo' },
    tags: { label: 'Etiquetas' },
    enabled: { turnedOff: 'Desactivado', turnedOn: 'Activado' },
    validSince: { label: 'Inicio' },
    validUntil: { label: 'Caducidad' },
    forwardQuery: {
      label: 'Reenviar los parámetros de la URL',
      hint: 'Los parámetros del enlace corto, como ?color=rojo, se añaden a la URL de destino.',
      turnedOff: 'Reenvío de parámetros desactivado',
      turnedOn: 'Reenvío de parámetros activado',
    },
    redirectStatus: { label: 'Tipo de redirección' },
    cacheSeconds: {
      label: 'Caché del navegador (segundos)',
      hint: 'Las visitas en caché no se cuentan ni reflejan los cambios posteriores. Déjalo vacío para desactivar la caché.',
    },
    crawlable: {
      label: 'Permitir buscadores',
      hint: 'El código corto aparece en robots.txt, donde cualquiera puede leerlo.',
      turnedOff: 'Buscadores bloqueados',
      turnedOn: 'Buscadores permitidos',
    },
    maxVisits: { label: 'Límite de visitas' },
    rules: { label: 'Reglas' },
    labelsVariants: { label: 'Dar a cada variante su propio utm_content' },
    password: { label: 'Contraseña' },
    hasPassword: { turnedOff: 'Contraseña eliminada', turnedOn: 'Contraseña establecida' },
    ogTitle: { label: 'Título de la vista previa' },
    ogDescription: { label: 'Descripción de la vista previa' },
    ogImage: {
      label: 'URL de la imagen de vista previa',
      hint: 'La imagen debe ser pública. El tamaño recomendado es de 1200 × 630 píxeles.',
    },
    extraPath: { label: 'Reenvío de ruta' },
    template: {
      label: 'Plantilla de URL',
      hint: 'Usa de {1} a {9} para las partes de la ruta, o {path} para la ruta completa.',
    },
    owner: { label: 'Propietario' },
    private: {
      label: 'Privado: los visitantes deben iniciar sesión',
      turnedOff: 'Cambiado a público',
      turnedOn: 'Cambiado a privado',
    },
    archived: { turnedOff: 'Desarchivado', turnedOn: 'Archivado' },
    confirmVisit: {
      label: 'Pedir confirmación a los visitantes (frena los escáneres de correo)',
      turnedOff: 'Confirmación desactivada',
      turnedOn: 'Confirmación activada',
    },
    expiredUrl: { label: 'Destino al caducar o alcanzar el límite' },
  },
};
