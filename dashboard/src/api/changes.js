// Finds the fields that a form has changed. Sending only those keeps what someone else has changed in the meantime.

/** Ignores what a form alters without the user's input: empty values, white space, line endings and list order. */
function comparable(/** @type {unknown} */ value) {
  const text = typeof value === 'string' ? value.trim().replace(/\r\n?/g, '\n') : value;
  return JSON.stringify(Array.isArray(text) ? text.toSorted() : text === 0 ? 0 : text || null);
}

/**
 * Returns the form's values that differ from the object with which it was opened.
 *
 * @template {object} T
 * @param {object} before
 * @param {T} values
 */
export const changedFields = (before, values) =>
  /** @type {Partial<T>} */ (
    Object.fromEntries(
      Object.entries(values).filter(([field, value]) => comparable(value) !== comparable(Reflect.get(before, field))),
    )
  );

/** Returns the changes that undo these changes, and nothing else. */
export const inverseOf = (/** @type {object} */ before, /** @type {object} */ changes) =>
  Object.fromEntries(Object.keys(changes).map((field) => [field, Reflect.get(before, field) ?? null]));
