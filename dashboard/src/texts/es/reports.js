// The Spanish texts of import reports and failed jobs, by the server's codes.

import { count } from './plurals.js';

const quoted = (/** @type {string[]} */ values) => values.map((value) => `«${value}»`).join(', ');

/** @type {Record<string, string>} */
const RESTRICTIONS = {
  private: 'privado',
  password: 'contraseña',
  disabled: 'desactivado',
  trash: 'en la papelera',
  validSince: 'fecha de inicio',
  validUntil: 'fecha de caducidad',
  maxVisits: 'límite de visitas',
};

const restrictions = (/** @type {string[]} */ names) => names.map((name) => RESTRICTIONS[name] ?? name).join(', ');

/** The texts by the code of a row, a warning or a job. @type {Record<string, (values: string[]) => string>} */
export const CODES = {
  'missing-code': () => 'Falta el código corto.',
  'repeated-url': (url) =>
    `Otra fila ya tiene el código corto que se genera para ${quoted(url)}. Asigna a esta fila un código corto propio.`,
  'missing-url': () => 'Falta la URL de destino.',
  'invalid-code': () =>
    'El código corto está reservado, es demasiado largo o contiene caracteres no permitidos, como espacios.',
  'invalid-url': (url) => `El destino ${quoted(url)} no es una URL válida o no está permitido en este servidor.`,
  'invalid-tag': (tag) => `La etiqueta ${quoted(tag)} no es válida.`,
  'invalid-value': (value) => `El valor ${quoted(value)} no es válido.`,
  'text-too-long': ([limit]) => `El título o la nota tiene más de ${limit} caracteres.`,
  'date-order': () => 'La fecha de caducidad debe ser posterior a la de inicio.',
  'extra-cells': () => 'La fila tiene más celdas que el encabezado. Probablemente a un texto le faltan las comillas.',
  'password-missing': () =>
    'El enlace tiene una contraseña que no se puede importar desde este archivo. Vuelve a crear el enlace.',
  'rules-missing': () =>
    'El enlace tiene reglas de redirección que no están en este archivo. Usa la exportación «Enlaces (Goto)».',
  inactive: () => 'El enlace se omite porque no está activo.',
  'unknown-link': ([n]) =>
    `${count(Number(n), 'clic se omite', 'clics se omiten')} porque el enlace o su dominio no existe aquí.`,
  'relative-url': (url) => `El destino ${quoted(url)} es solo una ruta. Introduce el sitio web al que pertenece.`,
  'unsupported-pattern': (source) =>
    `El patrón ${quoted(source)} no se puede importar. Los comodines y las variables deben ser segmentos completos al final de la ruta.`,
  'unsupported-template': (url) => `Las variables del destino ${quoted(url)} no se pueden importar.`,
  'unsupported-rule': (what) => `La regla usa ${quoted(what)}, que no se puede importar.`,
  'source-query': (source) =>
    `${quoted(source)} tiene parámetros o un fragmento, pero un código corto es solo una ruta.`,
  'root-rule': (source) =>
    `${quoted(source)} es la página de inicio o todo el sitio. Define esta redirección en la configuración del dominio.`,
  'conditional-rule': (condition) => `La regla depende de la condición ${quoted(condition)}, que no se puede importar.`,
  'not-a-redirect': (what) => `La regla es una reescritura o una página de error (${what.join()}), no una redirección.`,

  'code-taken': ([url]) => `El código corto tiene otro destino en este servidor${url ? `: ${url}` : '.'}`,
  'duplicate-code': ([row]) =>
    row
      ? `El código corto aparece antes en el archivo (${position(row)}) con otro destino. Cámbialo en una de las dos filas.`
      : 'El código corto aparece antes en el archivo con otro destino.',
  'mismatched-row': ([column]) =>
    `La celda de «${column}» no corresponde a la «shortUrl» de la fila. Para añadir un enlace, vacía «shortUrl» y «exportedAs». Para renombrar o mover un enlace, edítalo en Goto.`,
  'missing-link': () =>
    'El enlace exportado se eliminó definitivamente o está en otro servidor. Si su código corto está libre, selecciona «Omitir» para crearlo.',
  'existing-link': (fields) =>
    `Este código corto ya existe con otros valores (${fields.join(', ')}). Usa otro código corto o exporta ese enlace para editarlo.`,
  'deleted-link': () =>
    'Este enlace o alias se eliminó aquí. Para recuperar un enlace, impórtalo sin actualizar los existentes. Para recuperar un alias, vuelve a añadirlo a su enlace.',
  renamed: (code) => `El código corto ya está en uso. El enlace recibe el código corto ${quoted(code)}.`,

  'second-code': (urls) => `Estos enlaces cortos adicionales no se importan: ${urls.join(', ')}`,
  'more-public': ([code, ...lost]) =>
    `«${code}» pasa a ser más accesible. Se quitan o cambian estas restricciones: ${restrictions(lost)}`,
  'stays-public': ([code, ...missing]) =>
    `«${code}» sigue siendo más accesible que en el archivo. No se aplican estas restricciones: ${restrictions(missing)}`,
  'stays-private': (code) =>
    `${quoted(code)} sigue siendo privado porque la fila no es de su versión actual. Edita el enlace para hacerlo público.`,
  'ends-earlier': ([code, ...limits]) =>
    `«${code}» finaliza antes que en el archivo (${restrictions(limits)}). Edita el enlace o selecciona «Actualizar».`,
  'other-creation-time': ([code]) => `«${code}» conserva sus valores porque se importó con otra fecha de creación.`,
  'not-in-source': ([total, ...codes]) =>
    `Se conservan los enlaces importados que no están en este origen (${total} en total): ${quoted(codes)}`,
  'update-conflict': ([code, ...fields]) =>
    `«${code}» está en conflicto con un cambio hecho aquí. Estos campos conservan su valor: ${fields.join(', ')}`,
  'outdated-row': ([code]) =>
    `«${code}» conserva su contraseña porque la fila es anterior a su último cambio. Edita el enlace para quitar la contraseña.`,
  'in-trash': ([code]) => `«${code}» sigue en la papelera. Restaura el enlace para que redirija.`,
  'alias-kept': ([code, ...aliases]) =>
    `«${code}» conserva estos alias porque una importación nunca elimina un enlace corto: ${quoted(aliases)}`,
  'domain-stays-public': (name) =>
    `El dominio ${quoted(name)} es privado en el archivo, pero aquí sigue siendo público. Solo serán privados los enlaces que guarde la importación.`,
  'domain-added': ([host]) =>
    `Tus enlaces cortos de ${host} llegarán a Goto cuando ${host} apunte a este servidor. Cambia su registro DNS después de la importación.`,
  'unknown-host': ([host]) =>
    `Los enlaces de ${host} se importan en el dominio predeterminado. Sus enlaces cortos actuales llegarán a Goto cuando ${host} apunte a este servidor.`,
  'provider-host': ([host, provider]) =>
    `Los enlaces cortos de ${host} siguen yendo a ${provider}, porque no puedes apuntar ese dominio a este servidor. Las copias importadas tienen aquí los mismos códigos cortos.`,
  'other-domain': ([host]) =>
    `Los enlaces de ${host} se importan en otro dominio, así que sus enlaces cortos actuales no llevarán a ellos.`,
  'hides-default-links': ([host]) =>
    `Si ${host} ya apunta a este servidor, los enlaces del dominio predeterminado dejarán de funcionar allí, salvo que el nuevo dominio también los sirva.`,
  'hides-parent-links': ([host]) =>
    `Como ${host} pasa a ser un dominio independiente, los enlaces del dominio sin «www.» dejarán de funcionar allí.`,
  'hides-default-link': ([code, host]) =>
    `«${code}» en ${host} oculta el enlace del dominio predeterminado con ese código corto, que tiene otro destino.`,
  'hides-similar-code': ([code]) =>
    `«${code}» oculta un enlace con ese código corto escrito de otra forma, que tiene otro destino.`,
  'hides-forwarded-path': ([code]) => `«${code}» oculta una ruta que otro enlace reenvía a un destino distinto.`,
  'lacks-default-links': ([host]) =>
    `En el origen, los enlaces del dominio predeterminado también funcionan en ${host}. Para que sigan funcionando, activa «Servir los enlaces del dominio predeterminado» en la configuración de ${host}.`,
  'read-only-cell': ([code, column]) =>
    `«${code}» conserva «${column}» porque esa columna no se puede cambiar en una hoja de cálculo.`,
  'admin-added': ([name]) => `La importación añade al administrador «${name}».`,
  'key-added': ([name, scopes, user]) =>
    `La importación añade la clave de API «${name}»${user ? ` de «${user}»` : ''} (${scopes}).`,
  'shared-again': ([code]) =>
    `Las estadísticas compartidas de «${code}» vuelven a ser públicas. Puedes revocarlas en la configuración.`,
  'outcome-unknown': (code) =>
    `Puede que el enlace ${quoted(code)} se haya guardado. Vuelve a importarlo para asegurarte.`,
  'separate-link': (code) =>
    `El código corto adicional ${quoted(code)} no puede ser un alias y se trata como un enlace independiente.`,
  'combined-rules': (code) => `Varias reglas de ${quoted(code)} se combinan en un enlace.`,
  'combined-settings': (code) =>
    `Varias reglas de ${quoted(code)} se combinan en un enlace, que tiene el código de estado y el reenvío de parámetros de solo una de ellas.`,
  'derived-url': ([code, url]) => `Si no le sigue una ruta, «${code}» redirige a ${url}`,
  'hidden-rule': ([code, prefix]) =>
    `La regla anterior de «${prefix}» tenía prioridad sobre «${code}». En Goto prevalece el código más largo.`,
  'narrowed-rule': (source) => `El enlace de ${quoted(source)} coincide con menos URL que la regla original.`,
  'literal-pattern': (text) => `${quoted(text)} se importa como texto, no como comodín ni como variable.`,
  'dropped-rule': (value) =>
    `La segmentación ${quoted(value)} no se importa, así que todos los visitantes van al mismo destino.`,
  'changed-status': ([before, now]) =>
    `El origen redirigía con el estado ${before}, pero el predeterminado de este servidor es ${now}. Para conservarlo, inicia el servidor con -redirect ${before}.`,
  'needs-countries': () =>
    'Las reglas por país solo coinciden si el servidor tiene -geoip, -geoip-url o -country-header.',
  'needs-cities': () =>
    'Las reglas por ciudad o región solo coinciden si el servidor tiene una base de datos de ciudades en -geoip o -geoip-url.',
  'several-places': () =>
    'Una ciudad o región solo coincide como un nombre completo. Para varios lugares, añade una regla para cada uno.',
  'default-status': () => 'Las reglas sin código de estado usan el predeterminado de este servidor.',
  'assumed-utc': (time) => `Las horas sin zona horaria, como ${quoted(time)}, se interpretan como UTC.`,
  'ignored-directives': (names) => `Estas directivas se ignoran porque no redirigen: ${quoted(names)}`,
  'ignored-columns': (names) => `Estas columnas se ignoran: ${quoted(names)}`,
  'doubtful-column': (name) =>
    `Los valores de la columna ${quoted(name)} no son los esperados. Comprueba qué columnas contienen el código corto y la URL de destino.`,
  'no-links': () => 'Se ha reconocido el formato, pero el archivo no contiene enlaces completos.',
  'ignored-hosts': (hosts) =>
    `No se importan enlaces de ${quoted(hosts)}. Sus URL dejarán de funcionar salvo que las sirva el dominio predeterminado.`,
  'overridden-rule': (source) =>
    `La regla de ${quoted(source)} nunca se aplicaba, porque antes se ejecutaba una RewriteRule.`,
  'ignored-keys': (keys) =>
    `Las claves como ${quoted(keys)} se ignoran porque sus enlaces tienen códigos cortos propios.`,
  'unknown-owners': (owners) =>
    `Los propietarios como ${quoted(owners)} se ignoran porque ningún usuario tiene ese correo electrónico.`,
  'disabled-rule': () => 'La regla está desactivada, así que su enlace también lo está.',
  'path-before-query': () =>
    'La ruta se añade antes de los parámetros o del fragmento del destino. golink la añade al final.',
  'trailing-slash': () => 'Los enlaces con reenvío de ruta ignoran una barra final justo después del código.',
  'slashes-kept': () => 'Las barras de una ruta se conservan. golink las codifica como %2F.',
  'ignored-value': (value) => `El valor ${quoted(value)} no se puede usar y se ignora.`,
  'utm-conflict': ([name, value]) =>
    `Las columnas UTM no se añaden porque el destino tiene un valor de ${name} distinto de «${value}». Corrige la celda o el destino.`,
  'ignored-tag': (tag) =>
    `La etiqueta ${quoted(tag)} se ignora porque no es válida o el enlace tiene demasiadas etiquetas.`,
  'ignored-row': (cell) => `La fila ${quoted(cell)} se omite por ser un encabezado.`,
  'ignored-sheets': (name) => `Solo se lee la hoja ${quoted(name)}.`,
  'text-truncated': ([limit]) => `El título o la nota se recorta a ${limit} caracteres.`,
  'ignored-setting': ([field, links]) =>
    `El campo ${quoted([field ?? ''])} no se importa, por lo que algunos enlaces pueden redirigir de otra forma. Enlaces afectados: ${links}.`,
  'ignored-flags': (names) =>
    `Estos campos están activados en algunos enlaces, pero no se importan: ${quoted(names)}. Es posible que restrinjan el acceso o cambien una redirección.`,
  'partial-list': () =>
    'El archivo solo contiene parte de una lista más larga. Todas las páginas deben estar en un archivo.',
  'file-truncated': () => 'El archivo está incompleto. Puede que falten enlaces.',
  'target-column': (name) => `Las URL de destino se leen de la columna ${quoted(name)}.`,
  'bare-code': (code) => `${quoted(code)} no es una URL, así que se lee como código corto.`,
  'other-spelling': ([row, link]) => `La fila con «${row}» modifica el enlace «${link}», que se escribe de otra forma.`,
  'possible-reading': ([, , source, target]) => `${source} → ${target}`,
  'possible-redirects-file': () =>
    'Si es un archivo _redirects, selecciona ese formato en las opciones para que sus enlaces reenvíen los parámetros de la URL.',
  'generated-codes': () => 'El archivo no tiene una columna de códigos cortos. Cada enlace recibe uno nuevo.',
  'unknown-charset': () =>
    'El texto no es válido en esta codificación de caracteres. Selecciona la codificación del archivo.',
  'charset-sample': (text) => `Revisa los caracteres de ${quoted(text)}.`,

  'unsupported-file': () =>
    'Este formato de archivo no es compatible o no se han reconocido sus campos. Guarda los enlaces como CSV o como libro de Excel (.xlsx).',
  'own-sheet': () =>
    'Este archivo se exportó de este servidor, así que no hay un servicio anterior con el que sincronizar. Selecciona «Actualizar» para aplicar tus cambios.',
  'incomplete-sheet': () =>
    'Falta la columna «shortUrl» o «exportedAs», así que Goto no puede saber qué celdas has editado. Vuelve a exportar los enlaces y repite los cambios, o selecciona «Omitir» para añadir solo los enlaces que faltan.',
  'unknown-columns': () =>
    'No se han reconocido las columnas. Indica cuál contiene el código corto y cuál la URL de destino.',
  'ambiguous-columns': () => 'Las columnas se pueden leer de dos formas. Selecciona una.',
  'ambiguous-date': () => 'Hay una fecha ambigua. Indica si va primero el día o el mes.',
};

/** The texts for rows of an import that have no code. */
const OUTCOMES = {
  new: 'El enlace es nuevo.',
  same: 'El enlace ya existe con el mismo destino.',
  replaced: 'El enlace existente se actualiza. Su historial se conserva.',
  renamed: 'El enlace recibe un código corto nuevo.',
  taken: 'El código corto ya está en uso.',
  refused: 'La fila es ilegible, contiene datos no válidos o no se puede importar en este servidor.',
};

/** The texts for failed jobs that have no code. */
const FAILURES = {
  import: 'No se ha podido leer o guardar el archivo completo.',
  export: 'No se ha podido generar el archivo completo.',
  backup: 'No se ha podido crear la copia de seguridad. Comprueba el directorio y el espacio libre.',
  replace: 'No se han podido modificar todos los enlaces.',
  report: 'No se ha podido generar el informe.',
  undo: 'No se han podido deshacer todos los cambios.',
};

/** @type {Record<string, string>} */
const UNITS = { line: 'línea', link: 'enlace', domain: 'dominio' };

/** Translates a position, which consists of a unit and a number. */
export const position = (/** @type {string} */ text) => text.replace(/^\w+/, (unit) => UNITS[unit] ?? unit);

export function rowMessage(/** @type {Api.JobRow} */ { row, outcome, code, values = [], words }) {
  const general = outcome ? OUTCOMES[outcome] : 'Consulta «Detalles técnicos».';
  const text = code ? CODES[code]?.(values) : general;
  return text && row && !outcome ? `${position(row)}: ${text}` : (text ?? words);
}

export const failure = (/** @type {Api.Job} */ { kind, state, code = '' }) =>
  state === 'failed'
    ? (CODES[code]?.([]) ?? FAILURES[kind])
    : 'La tarea no se ha completado. Puedes volver a iniciarla.';
