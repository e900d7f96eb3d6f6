// The Spanish texts that several views share.

import { forms } from './plurals.js';

/** @type {Translation} */
export const common = {
  common: {
    cancel: 'Cancelar',
    close: 'Cerrar',
    closeDialog: 'Cerrar el cuadro de diálogo',
    copied: (text) => `Copiado: ${text}`,
    copy: 'Copiar',
    delete: 'Eliminar',
    edit: 'Editar',
    failed: 'Se ha producido un error.',
    forbidden: 'No tienes permiso para hacer esto.',
    labelled: (label, value) => `${label}: ${value}`,
    language: 'Idioma',
    links: forms('enlace', 'enlaces'),
    loading: 'Cargando…',
    mainDomain: 'Dominio predeterminado',
    mayBeCreated:
      'Puede que el enlace se haya creado, pero la base de datos no respondió a tiempo. Si lo reintentas aquí, no se creará dos veces.',
    otherNetwork: 'El panel de control no está disponible desde tu red.',
    notFound: 'Página no encontrada',
    demoted: 'Tus permisos han cambiado y ya no permiten hacer esto. Pide acceso a un administrador.',
    notLoaded: 'No se ha podido cargar una parte del panel de control. Vuelve a cargar la página.',
    takeover: {
      title: (n) => (n === 1 ? '¿Ocupar una URL que ya está en uso?' : '¿Ocupar varias URL que ya están en uso?'),
      text: (url, other) => `${url} abre actualmente el enlace ${other}.`,
      consequence:
        'Si continúas, esos visitantes llegarán a tu destino, y puede que otras formas de escribirla dejen de funcionar.',
      action: 'Ocupar',
    },
    warnings: {
      'more-public': 'El enlace es ahora más accesible. Revisa su estado, sus fechas y su límite de visitas.',
      'needs-countries': 'Las reglas por país necesitan una base de datos GeoIP.',
      'several-places':
        'Una ciudad o región solo coincide como un nombre completo. Para varios lugares, añade una regla para cada uno.',
      'share-too-large':
        'Estas estadísticas abarcan más de 1000 enlaces, así que los lectores pueden recibir un error en lugar del informe. Para evitarlo, comparte menos enlaces.',
      'share-unchecked':
        'El servidor no ha podido comprobar si puede mostrar estas estadísticas. Abre la URL para comprobarlo.',
      'hides-default-link': 'Este enlace oculta ahora un enlace del dominio predeterminado.',
      'hides-similar-code': 'Este enlace recibe ahora los visitantes de un enlace con un código corto similar.',
      'spellings-unchecked':
        'El servidor acaba de iniciarse y no ha podido comprobar si algún enlace tiene un código corto similar.',
      'hides-forwarded-path': 'Este enlace recibe ahora una ruta que reenviaba otro enlace.',
      'drops-domain-redirects':
        'Las redirecciones y los archivos de enlaces de aplicaciones del dominio ya no se aplican en su host.',
      'keys-keep-tag': 'Las claves de API limitadas a esta etiqueta ya no pueden acceder a sus enlaces.',
      'owner-lacks-domain':
        'El nuevo propietario está limitado a otros dominios y no puede ver algunos de estos enlaces.',
      'webhooks-gain-tag':
        'Los webhooks limitados al nuevo nombre también reciben los eventos de los enlaces de esta etiqueta.',
      'webhooks-keep-tag': 'Los webhooks limitados a esta etiqueta ya no reciben los eventos de sus enlaces.',
    },
    notCopied: (text) => `No se ha podido copiar al portapapeles. Copia esto manualmente: ${text}`,
    notInserted: 'No se ha pegado nada, porque este campo solo admite una URL en una línea.',
    now: 'ahora mismo',
    offline: 'No se puede conectar con el servidor.',
    oneUrl: 'Introduce una sola URL. Si contiene un espacio, escríbelo como %20.',
    restore: 'Restaurar',
    retry: 'Reintentar',
    save: 'Guardar',
    sections: 'Secciones',
    showAll: 'Mostrar todo',
    unconfirmed: (n) => `El resultado de ${n === 1 ? 'este enlace' : 'estos enlaces'} no está confirmado:`,
    skip: 'Ir al contenido',
    undo: 'Deshacer',
  },
  sections: { links: 'Enlaces', statistics: 'Estadísticas', moving: 'Importar y exportar', settings: 'Configuración' },
  shortcuts: { title: 'Atajos de teclado', help: 'Mostrar los atajos de teclado' },
  passkeys: {
    signIn: 'Continuar con una llave de acceso',
    refused: 'No se ha aceptado la llave de acceso. Vuelve a intentarlo o inicia sesión con tu contraseña.',
    cancelled: 'La solicitud de la llave de acceso se ha cancelado o ha caducado.',
    exists: 'Este dispositivo ya tiene una llave de acceso para tu cuenta.',
    otherHost: (host) => `Las llaves de acceso solo funcionan en ${host}.`,
    failed: (reason) => `El navegador no ha podido usar una llave de acceso: ${reason}`,
  },
  twoFactor: {
    title: 'Autenticación en dos pasos',
    code: 'Código de autenticación',
    codeHint: 'Introduce el código de seis dígitos de tu aplicación de autenticación.',
    recoveryCode: 'Código de recuperación',
    recoveryHint:
      'Cada código de recuperación sirve una sola vez. Si no tienes ninguno, pide a tu administrador que restablezca la autenticación en dos pasos.',
    useRecoveryCode: 'Usar un código de recuperación',
    useApp: 'Usar la aplicación de autenticación',
    verify: 'Verificar',
  },
  singleSignOn: {
    only: 'Este servidor usa el inicio de sesión único (SSO). Si no tienes acceso, pide una invitación a tu administrador.',
    invitation: (email) =>
      `No necesitas contraseña en este servidor. Usa el inicio de sesión único con la cuenta de ${email}.`,
    newTab: 'Se abrirá una pestaña nueva. No cierres esta.',
    notInvited:
      'Existe una cuenta con tu correo electrónico, pero no está vinculada al inicio de sesión único. Pide una nueva invitación a tu administrador.',
    signIn: (provider) => `Continuar con ${provider}`,
    errors: {
      expired: 'Este inicio de sesión ha caducado o se empezó en otra pestaña. Vuelve a intentarlo.',
      denied: 'El inicio de sesión se ha cancelado o el proveedor de identidad lo ha rechazado.',
      unavailable: 'No se puede conectar con el proveedor de identidad. Inténtalo más tarde.',
      invalid:
        'La respuesta del proveedor de identidad no es válida. Tu administrador encontrará los detalles en el registro del servidor.',
      'not-allowed': 'No tienes acceso a este servidor. Ponte en contacto con tu administrador.',
      'email-taken':
        'Ya existe una cuenta con tu correo electrónico. Inicia sesión con su contraseña y vincúlala en Configuración, o pide una nueva invitación a tu administrador.',
      'identity-taken': 'Esta cuenta de inicio de sesión único ya está vinculada a otro usuario.',
      disabled: 'Tu cuenta está desactivada. Ponte en contacto con tu administrador.',
      busy: 'El servidor no puede iniciar tu sesión ahora. Vuelve a intentarlo en un minuto.',
    },
  },
  session: {
    account: 'Cuenta',
    manage: 'Cuenta y sesiones',
    linkUsed:
      'Este enlace de inicio de sesión ha caducado o ya se ha usado. Introduce una clave de API o crea un enlace nuevo.',
    noAccess:
      'Has iniciado sesión, pero aún no tienes acceso. Ponte en contacto con tu administrador o introduce una clave de API.',
    apiKey: 'Clave de API',
    email: 'Correo electrónico',
    password: 'Contraseña',
    remember: 'Mantener la sesión iniciada',
    withKey: 'Iniciar sesión con una clave de API',
    wrongPassword: 'El correo electrónico o la contraseña son incorrectos.',
    forgot: '¿Has olvidado tu contraseña?',
    forgotHelp: 'Pide a tu administrador un enlace para restablecerla.',
    forgotOperator:
      'Si administras este servidor, usa uno de los otros métodos de abajo y restablécela en Configuración > Usuarios.',
    signedOut: 'Tu sesión se ha cerrado. Inicia sesión para continuar.',
    signedOutWithChanges: 'Tu sesión se ha cerrado. Inicia sesión para guardar los cambios.',
    choosePassword: 'Elige una contraseña',
    newPassword: 'Nueva contraseña',
    passwordHint: (length) => `Usa entre ${length.min} y ${length.max} caracteres.`,
    setPassword: 'Establecer contraseña',
    invitationUsed: 'Este enlace ha caducado o ya se ha usado. Pide uno nuevo a tu administrador.',
    replacesSession: (name) =>
      `Has iniciado sesión como ${name}. Al establecer la contraseña, pasarás a la cuenta que aparece abajo.`,
    signIn: 'Iniciar sesión',
    signOut: 'Cerrar sesión',
    title: (site) => `Inicia sesión en ${site}`,
    server: (host) => `Enlaces cortos en ${host}`,
    toOpen: (url) => `Inicia sesión para abrir ${url}`,
    otherMethods: 'Otras formas de iniciar sesión',
    helpUser: 'Pide a tu administrador una invitación, un enlace para restablecer la contraseña o una clave de API.',
    helpFile: (file) =>
      `Si administras este servidor, la clave de administrador está en el archivo ${file} de su directorio de datos.`,
    helpCommand: 'También puedes obtener un enlace de inicio de sesión ejecutando este comando en el servidor:',
    invalidKey: 'Esta clave de API no es válida, se ha revocado o ha caducado.',
  },
  tags: {
    add: 'Añadir etiqueta',
    create: (tag) => `Crear «${tag}»`,
    selected: 'Etiquetas seleccionadas',
    suggestions: 'Etiquetas sugeridas',
    remove: (tag) => `Quitar ${tag}`,
  },
};
