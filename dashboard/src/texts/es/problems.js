// The Spanish texts of the API's errors, by problem type, error code and field name.

const URL_TEXT =
  'La URL no es válida o no está permitida en este servidor. Introduce una URL como https://example.com/pagina.';
const TEXT = 'El texto es demasiado largo o contiene caracteres no permitidos.';
const PASSWORD =
  'La contraseña debe tener entre 12 y 256 caracteres y ser difícil de adivinar. Evita contraseñas comunes, secuencias, tu nombre y tu correo electrónico.';
const PERIOD = 'El periodo no es válido. El inicio debe ser anterior al fin.';

/** @type {Translation} */
export const problems = {
  problems: {
    details: 'Detalles técnicos',
    types: {
      unauthenticated: 'Inicia sesión.',
      forbidden: 'No tienes permiso para hacer esto.',
      'not-found': 'El elemento no existe o se ha eliminado.',
      'code-taken': 'Este código corto ya está en uso.',
      'external-id-taken': 'Este ID externo ya está en uso.',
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
      malformed: 'El servidor no ha podido leer la solicitud.',
      invalid: 'Falta un dato o su formato es incorrecto.',
      'secret-in-url': 'Una clave de API no puede ir en la URL.',
      'method-not-allowed': 'Esta acción no es posible aquí.',
      'too-slow': 'La transferencia ha tardado demasiado. Comprueba tu conexión.',
      'domain-exists': 'Este dominio ya está configurado.',
      'too-many-domains': 'Se ha alcanzado el máximo de dominios. Elimina uno primero.',
      'domain-in-use':
        'El dominio aún tiene enlaces. Primero elimínalos definitivamente, incluidos los de la papelera.',
      'tag-taken': 'Ya existe una etiqueta con este nombre.',
      'tag-in-use':
        'Hay una clave de API limitada al nombre antiguo o al nuevo. Un administrador debe revocarla primero o sustituirla por una clave para ambos nombres.',
      'too-many-secrets': 'Se ha alcanzado el máximo de claves de API. Revoca una primero.',
      'email-taken': 'Otro usuario ya tiene este correo electrónico.',
      'user-disabled': 'El usuario está desactivado. Actívalo primero.',
      'too-many-users':
        'No hay espacio para más usuarios, sesiones ni claves de API personales. Un administrador debe eliminar los usuarios que ya no se necesiten.',
      'last-admin':
        'Este usuario es el único administrador que puede iniciar sesión. Nombra primero a otro administrador. Un administrador invitado cuenta cuando ha iniciado sesión.',
      'last-factor':
        'Este servidor exige una aplicación de autenticación o una llave de acceso. Añade primero otro factor.',
      'too-many-passkeys': 'Se ha alcanzado el máximo de llaves de acceso. Elimina una primero.',
      'too-many-webhooks': 'Se ha alcanzado el máximo de webhooks. Elimina uno primero.',
      'no-room':
        'No hay espacio para más estadísticas compartidas, plantillas UTM ni webhooks. Elimina lo que ya no necesites.',
      'no-provider': 'El inicio de sesión único no está configurado en este servidor.',
      'provider-unavailable':
        'El proveedor de identidad no responde o está mal configurado. Los detalles están en el registro del servidor.',
      'retry-in-hand': 'La misma solicitud aún se está procesando. Vuelve a intentarlo en un momento.',
      'retry-gone': 'El enlace de la solicitud original se ha eliminado.',
      'too-large': 'Los datos enviados superan el tamaño máximo.',
      unsupported: 'El servidor no admite este formato de datos.',
      'expectation-unknown': 'El servidor no admite este tipo de solicitud.',
      refused: 'Uno de los valores no está permitido.',
      'no-backup-directory': 'No se ha configurado un directorio para las copias de seguridad.',
      'not-undoable': 'Esta tarea no se puede deshacer.',
      'not-finished': 'La tarea ha fallado.',
      'retry-key-reused': 'La solicitud se ha repetido con otros datos. Vuelve a cargar la página.',
      'not-supported': 'Esta consulta no está disponible en un clúster.',
      'no-free-code': 'No se ha encontrado un código corto libre. Vuelve a intentarlo o elige uno.',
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
      'limited-admin': () =>
        'No se puede limitar a un administrador a ciertos dominios. Quita los dominios o elige otro rol.',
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
      'session.password': PASSWORD,
      longUrl: URL_TEXT,
      expiredUrl: URL_TEXT,
      baseUrlRedirect: URL_TEXT,
      expiredRedirect: URL_TEXT,
      unknownRedirect: `${URL_TEXT} Las variables {path} y de {1} a {9} solo se permiten tras la barra que sigue al host.`,
      'replacements.find':
        'Según el tipo de coincidencia, introduce un host sin https://, una URL completa o un texto, de hasta 1000 caracteres.',
      'replacements.replace':
        'Introduce un valor distinto, adecuado al tipo de coincidencia y de hasta 1000 caracteres.',
      appleAppSiteAssociation: 'Introduce un objeto JSON válido de hasta 16 KiB.',
      assetLinks: 'Introduce un array JSON válido de objetos, de hasta 16 KiB.',
      template:
        'La plantilla no es válida o es demasiado larga. Introduce una URL como https://example.com/{1}, con {1} a {9} o {path} después del host y sin otras llaves.',
      shortCode:
        'Este código corto no se puede usar para el enlace. Con reenvío de ruta se permiten hasta cinco segmentos.',
      aliases:
        'Un enlace puede tener hasta diez códigos cortos adicionales, todos distintos del principal. Guarda el cambio del código principal por separado.',
      domain: 'Este dominio no existe o no tienes acceso a él.',
      tags: 'Hay demasiadas etiquetas, alguna es demasiado larga o no es válida, o tu clave de API exige una etiqueta concreta.',
      rules: 'Las reglas están incompletas o son demasiadas.',
      conditions: 'La regla no tiene condiciones o tiene demasiadas.',
      value: 'Falta el valor de una condición o no es válido.',
      name: 'Falta el nombre, es demasiado largo o contiene caracteres no permitidos.',
      'domains.name':
        'Introduce un nombre de host sin puerto, como go.example.com. El dominio predeterminado no se puede volver a añadir.',
      scopes: 'Selecciona al menos un permiso. Una clave con el permiso «Administración» no se puede limitar.',
      domains: 'Uno de los dominios no existe o hay demasiados.',
      creationsPerHour: 'Este número es demasiado bajo o demasiado alto. Deja el campo vacío para no poner límite.',
      expiresAt: 'La fecha debe ser futura y anterior al año 10000.',
      email: 'Introduce un correo electrónico, como ana@example.org.',
      groups: 'Un usuario puede tener hasta 50 grupos, con nombres de hasta 100 caracteres.',
      currentPassword: 'La contraseña es incorrecta.',
      newPassword: PASSWORD,
      credential: 'No se ha aceptado la llave de acceso. Vuelve a intentarlo.',
      setupToken: 'La configuración ha caducado. Vuelve a empezar.',
      'account.code': 'El código es incorrecto o ya se ha usado.',
      'account.password': 'La contraseña es incorrecta.',
      'account.scopes': 'Selecciona al menos un permiso que tenga tu rol.',
      'secrets.value':
        'La clave ya está registrada o no es válida. Debe tener entre 10 y 256 caracteres ASCII, sin espacios.',
      'secrets.valueSha256': 'El hash ya está registrado o no es válido. Debe tener 64 dígitos hexadecimales.',
      'webhooks.url': 'Introduce una URL http o https de hasta 1024 caracteres, sin nombre de usuario ni contraseña.',
      'webhooks.headerName':
        'Introduce un nombre de cabecera, como Authorization. No se permiten las cabeceras propias de Goto o de HTTP.',
      'webhooks.headerValue':
        'Introduce hasta 1024 caracteres ASCII imprimibles. Si cambias el esquema, el host o el puerto de la URL, debes volver a introducir el valor.',
      'webhooks.description': TEXT,
      'webhooks.domains': 'Selecciona hasta diez dominios configurados en este servidor.',
      'webhooks.tags': 'Hay más de diez etiquetas, o alguna es demasiado larga o no es válida.',
      from: PERIOD,
      to: PERIOD,
      interval: 'El intervalo es demasiado corto para este periodo.',
      zone: 'El servidor no reconoce esta zona horaria.',
      ogTitle: TEXT,
      ogDescription: TEXT,
      search: TEXT,
      source: TEXT,
      medium: TEXT,
      campaign: TEXT,
      term: TEXT,
      content: TEXT,
    },
  },
};
