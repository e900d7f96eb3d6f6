// Lays a translation over the English texts. English defines which texts exist and what shape each has, so a missing,
// obsolete or malformed translation cannot break the page.

/** @typedef {Record<string, unknown>} Group */

/**
 * The tables that translate the server's messages by their code, and the type of their entries. They may have keys
 * that English lacks, because English shows the server's own sentence.
 * @type {Record<string, string>}
 */
export const SERVER_TABLES = {
  'problems.types': 'string',
  'problems.codes': 'function',
  'problems.fields': 'string',
  'rules.obstacles': 'string',
  'settings.server.translation.settings': 'string',
};

/** @returns {value is Group} */
export const isGroup = (/** @type {unknown} */ value) =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const areStrings = (/** @type {object} */ values) => Object.values(values).every((each) => typeof each === 'string');

/** Returns whether a translated text can take the place of an English one. */
export function fits(/** @type {unknown} */ english, /** @type {unknown} */ translated) {
  if (typeof english === 'function') {
    return typeof translated === 'function' && translated.length === english.length;
  }
  if (!Array.isArray(english)) {
    return typeof english === 'string' && typeof translated === 'string';
  }
  // A pair is a singular and a plural, which a translation may replace with its own plural categories.
  return Array.isArray(translated)
    ? translated.length === english.length && areStrings(translated)
    : english.length === 2 && isGroup(translated) && 'other' in translated && areStrings(translated);
}

/** Makes a function fall back to English if it throws or returns no string. */
function guarded(/** @type {unknown} */ english, /** @type {unknown} */ translated) {
  if (typeof translated !== 'function') {
    return translated;
  }
  return (/** @type {unknown[]} */ ...values) => {
    try {
      const text = translated(...values);
      if (typeof text === 'string') {
        return text;
      }
    } catch {
      // The English text follows.
    }
    return typeof english === 'function' ? english(...values) : undefined;
  };
}

/**
 * Returns the English texts, with each one replaced that has a translation of the same shape.
 *
 * @template {Group} T
 * @param {T} english
 * @param {unknown} translation
 * @param {string} [path] the key of the group, such as links.checklist
 * @returns {T}
 */
export function withFallback(english, translation, path = '') {
  const given = isGroup(translation) ? translation : {};
  /** @type {Group} */
  const texts = {};
  for (const key of Object.keys({ ...english, ...given })) {
    const [original, translated] = [english[key], given[key]];
    if (isGroup(original)) {
      texts[key] = withFallback(original, translated, path ? `${path}.${key}` : key);
    } else if (fits(original, translated) || typeof translated === SERVER_TABLES[path]) {
      texts[key] = guarded(original, translated);
    } else if (original !== undefined) {
      texts[key] = original;
    }
  }
  return /** @type {T} */ (texts);
}
