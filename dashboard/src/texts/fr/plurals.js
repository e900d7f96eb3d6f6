// French plural forms. 0 and 1 are singular, and whole millions take "de", as in "1 000 000 de liens".

import { many } from '../../numbers.js';

/** @param {string} one @param {string} other */
export const forms = (one, other) => ({
  one: `# ${one}`,
  many: /^[aeiouéh]/.test(other) ? `# d’${other}` : `# de ${other}`,
  other: `# ${other}`,
});

/** @param {number} n @param {string} one @param {string} other */
export const count = (n, one, other) => many(n, forms(one, other));

export const linkCount = (/** @type {number} */ n) => count(n, 'lien', 'liens');
