// The Spanish texts of the home page.

/** @type {Translation} */
export const home = {
  home: {
    title: 'Buscar un enlace',
    search: 'Nombre, título o destino',
    mostUsed: 'Más usados',
    results: 'Resultados',
    similar: 'Enlaces similares',
    create: (code) => `Crear el enlace ${code}`,
  },
};
