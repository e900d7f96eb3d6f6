// The Spanish texts of the API's common errors, by problem type, error code and field name.

/** @type {Translation} */
export const problems = {
  problems: {
    details: 'Detalles técnicos',
    types: {
      unauthenticated: 'Inicia sesión.',
      forbidden: 'No tienes permiso para hacer esto.',
      'not-found': 'El elemento no existe o se ha eliminado.',
      'code-taken': 'Este código corto ya está en uso.',
      'in-bin': 'El enlace está en la papelera. Restáuralo primero.',
      moved: 'El enlace tiene un nuevo código corto. Edítalo con ese código.',
      'code-required': 'Introduce un código de tu aplicación de autenticación o un código de recuperación.',
      'wrong-code': 'El código es incorrecto o ya se ha usado.',
      'passkey-required':
        'Este servidor exige un segundo factor. Inicia sesión con tu llave de acceso. Si la has perdido, pide a tu administrador que la elimine.',
      'two-factor-setup-required':
        'Este servidor exige la autenticación en dos pasos. Configúrala para iniciar sesión.',
      'sso-only':
        'Las contraseñas y las llaves de acceso están desactivadas en este servidor. Usa el inicio de sesión único.',
      'password-required': 'Falta la contraseña o es incorrecta.',
      'too-many-attempts': 'Demasiados intentos fallidos. Inténtalo más tarde.',
      outdated: 'El enlace ha cambiado mientras tanto. Vuelve a cargarlo e inténtalo de nuevo.',
      'quota-used-up': 'Has alcanzado tu límite de enlaces nuevos por hora. Inténtalo más tarde.',
      failed: 'Se ha producido un error en el servidor. Los detalles están en su registro.',
      'not-saved': 'No se ha podido guardar el cambio. Vuelve a intentarlo en un momento.',
      'outcome-unknown':
        'Puede que el cambio se haya guardado, pero la base de datos no respondió a tiempo. Comprueba el resultado antes de repetirlo.',
      busy: 'El servidor está ocupado. Vuelve a intentarlo en un momento.',
    },
    codes: {
      'empty-code': () => 'Introduce un código corto.',
      'code-too-long': () => 'El código corto es demasiado largo.',
      'invalid-character': (character) =>
        `Un código corto no puede contener «${character}». Usa letras, números o guiones.`,
      'invalid-segment': () =>
        'Un código corto no puede empezar ni terminar por /. Sus partes no pueden estar vacías ni ser «.» o «..».',
      'trailing-plus': () => 'Un código corto no puede terminar en «+».',
      'reserved-code': () => 'Este código corto está reservado para el servidor. Elige otro.',
      'alias-taken': (code) => `El código corto «${code}» ya está en uso y no puede ser un alias.`,
      'invalid-owner': () => 'Selecciona un usuario o un grupo.',
      'unknown-owner': (owner) => `El usuario «${owner}» no existe.`,
      'disabled-owner': () => 'Este usuario está desactivado.',
      'unknown-group': (name) => `El grupo «${name}» no existe.`,
      'owner-required': () => 'El enlace necesita un propietario.',
      'foreign-owner': () => 'Un enlace nuevo debe ser tuyo o de uno de tus grupos.',
      'foreign-short-url': () => 'Este enlace corto pertenece a otro dominio. Introduce solo el código corto.',
      'invalid-length': (limit) => `Usa entre 1 y ${limit} caracteres.`,
      'invalid-url': () => 'La URL no es válida. Introduce una URL completa, como https://example.com/pagina.',
      'url-too-long': () => 'La URL es demasiado larga.',
      'blocked-host': () => 'Los enlaces a este sitio están bloqueados en este servidor.',
      'forbidden-scheme': () => 'Este tipo de URL no está permitido. Usa una URL que empiece por https:// o http://.',
      'redirect-loop': () => 'La URL apunta a este servidor, lo que crearía un bucle de redirección.',
    },
    fields: {
      title: 'El título es demasiado largo o contiene saltos de línea.',
      note: 'La nota es demasiado larga o contiene caracteres no permitidos.',
      validSince: 'El inicio debe ser anterior a la caducidad y estar entre 1970 y 9999.',
      validUntil: 'La caducidad debe ser posterior al inicio y estar entre 1970 y 9999.',
      maxVisits: 'Introduce un número entero a partir de 1 o deja el campo vacío.',
      cacheSeconds: 'Introduce un número entero de segundos, como máximo un año.',
      ogImage: 'Introduce la URL completa de una imagen, como https://example.com/imagen.png.',
      'session.code': 'El código es incorrecto o ya se ha usado.',
      'session.password':
        'La contraseña debe tener entre 12 y 256 caracteres y ser difícil de adivinar. Evita contraseñas comunes, secuencias, tu nombre y tu correo electrónico.',
    },
  },
};
