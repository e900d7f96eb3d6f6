// The Spanish texts of the create dialog.

/** @type {Translation} */
export const createDialog = {
  createDialog: {
    clear: 'Vaciar formulario',
    codeAvailable: 'Este código corto está disponible.',
    codeEndsWithPlus: 'Un código corto no puede terminar en «+».',
    codeHint: 'Déjalo vacío para generar uno.',
    codesGenerated: 'Cada enlace recibe un código generado.',
    codeHasCharacter: (character) => `Un código corto no puede contener «${character}».`,
    codeHasEmptySegment: 'Las partes de un código corto entre barras no pueden estar vacías ni ser «.» o «..».',
    codeHasSpace: 'Un código corto no puede contener espacios.',
    codeInTrash: 'Este código corto pertenece a un enlace de la papelera. Elige otro.',
    codeReserved: (name) => `«${name}» está reservado para el servidor. Elige otro código corto.`,
    destinationHint: 'Para crear varios enlaces, pega una URL por línea.',
    duplicateTitle: 'Duplicar enlace',
    finalUrl: (url) => `Los visitantes van a ${url}`,
    incompleteDate: 'Introduce una fecha y una hora, o vacía el campo.',
    noUrl: 'Introduce la URL a la que debe redirigir el enlace corto.',
    passwordNotCopied: 'La contraseña no se copia. Introduce una para proteger el nuevo enlace.',
    pastDate: 'Esta fecha ya ha pasado. Elige una posterior o vacía el campo.',
    qrForEach: 'Cada enlace recibe su propio código QR.',
    qrNeedsCode: 'El código QR aparece cuando el enlace tiene un código corto.',
    qrOf: (url) => `Código QR de ${url}`,
    randomCode: 'Elegir un código aleatorio',
    restored: 'Se han restaurado los datos sin guardar.',
    titleFetched: 'Si está vacío, el de la página',
    useCode: (code) => `Usar ${code}`,
    utm: 'Parámetros UTM',
    utmForAll: 'Estos parámetros se añaden a todas las URL.',
  },
};
