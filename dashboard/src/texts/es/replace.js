// The Spanish texts of find and replace.

import { count, linkCount } from './plurals.js';

/** @type {Translation} */
export const replace = {
  replace: {
    changed: (n) => `${count(n, 'enlace modificado', 'enlaces modificados')}.`,
    close: 'Cerrar',
    continues: 'La tarea continúa si cierras este cuadro de diálogo, pero se detiene si cierras la sesión.',
    examples: 'Ejemplos',
    find: 'Buscar',
    findInstead: (text) => `Buscar ${text}`,
    hasWww: (n, text) => `${count(n, 'enlace usa', 'enlaces usan')} ${text}, que no coincide. La lista oculta «www.».`,
    inexact: 'Puede que la búsqueda haya omitido enlaces antiguos. Es mejor filtrar por etiqueta o dominio.',
    intro:
      'Se incluyen las reglas de redirección y las plantillas, pero no los enlaces de la papelera. Puedes deshacer el reemplazo.',
    mode: 'Coincidencia',
    modes: {
      host: {
        name: 'Host',
        hint: 'Solo coincide con este host exacto, no con nombres similares, rutas ni parámetros.',
        find: 'antiguo.example.com',
        replace: 'nuevo.example.com',
      },
      prefix: {
        name: 'Prefijo de URL',
        hint: 'Compara segmentos de ruta completos, así que /docs no coincide con /docs-antiguos.',
        find: 'https://example.com/docs',
        replace: 'https://docs.example.com',
      },
      text: {
        name: 'Texto',
        hint: 'Busca todas las apariciones en cualquier parte de la URL y distingue mayúsculas de minúsculas.',
        find: 'utm_source=twitter',
        replace: 'utm_source=x',
      },
    },
    notAllowed: 'URL no permitida',
    ofAll: 'Cambia los destinos de todos los enlaces que puedes editar.',
    ofFiltered: 'Cambia los destinos de los enlaces que coinciden con la búsqueda y los filtros actuales.',
    ofSelected: (n) => `Cambia los destinos de ${count(n, 'enlace seleccionado', 'enlaces seleccionados')}.`,
    preview: 'Vista previa',
    recent: 'Reemplazos recientes',
    replaceWith: 'Reemplazar por',
    restored: (n) => `${count(n, 'enlace restaurado', 'enlaces restaurados')}.`,
    searched: (n) => `Se ha buscado en ${linkCount(n)}.`,
    searching: 'Buscando…',
    skipped: (n) => `${count(n, 'enlace omitido', 'enlaces omitidos')}.`,
    skippedLinks: 'Enlaces omitidos',
    start: 'Reemplazar',
    subdomains: 'Incluir subdominios',
    tooMany: (n) => `Selecciona ${linkCount(n)} como máximo, o borra la selección y usa los filtros.`,
    willChange: (n) => `${count(n, 'enlace se modificará', 'enlaces se modificarán')}.`,
    willChangeAtLeast: (n) => `Al menos ${count(n, 'enlace se modificará', 'enlaces se modificarán')}.`,
    willSkip: (n) => `${count(n, 'enlace se omitirá', 'enlaces se omitirán')}.`,
  },
};
