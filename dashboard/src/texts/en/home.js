// The English texts of the home page.

export const home = {
  home: {
    title: 'Find a link',
    search: 'Search by name, title or destination',
    mostUsed: 'Most used',
    results: 'Results',
    similar: 'Similar links',
    create: (/** @type {string} */ code) => `Create link ${code}`,
  },
};
