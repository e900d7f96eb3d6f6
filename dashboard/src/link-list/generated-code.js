// Guesses whether a short code is random. The server cannot know if an import or the create dialog has supplied it.

const WORDS = /^([a-z]\d)?([a-z]+|[A-Z]+|([A-Z]?[a-z]{2,}){2}|[A-Z][a-z]+)?\d*$/;

export const looksGenerated = (/** @type {string} */ code) =>
  /^[a-z\d]{4,10}$/i.test(code) && (!WORDS.test(code) || /[^aeiouy\d]{5}/i.test(code));
