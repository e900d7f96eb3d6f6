// Finds the errors of the link form, by field name.

import { Problem } from '../api/client.js';
import { ruleName } from '../fields/names.js';
import { t } from '../texts.js';
import { hasSeveralUrls } from '../urls/parse.js';
import { syntaxError } from './code-check.js';
import { incompleteError, incompleteInputs } from './field.js';
import { placeholderError } from './path-forwarding.js';

/** @typedef {import('./draft.js').Draft} Draft */

/** Selects the first field with an error. */
export const INVALID = ':is([aria-invalid="true"], .invalid)';

const severalUrls = (/** @type {string | null | undefined} */ text) => hasSeveralUrls(text ?? '') && t.common.oneUrl;

/**
 * Sets the errors that are known without the server, and returns whether there are none. The server would read several
 * URLs as one with encoded spaces, a placeholder in a destination as ordinary text, and an empty template as none.
 *
 * @param {Draft} draft
 * @param {Record<string, string | false | null | undefined>} more
 */
export function validate(draft, more) {
  const { longUrl = '', list, ogImage, expiredUrl, template, rules = [] } = draft.isNew ? draft.values : draft.changes;
  const ruleErrors = rules.map((rule, index) => {
    const error = rule.longUrl.trim() ? severalUrls(rule.longUrl) : t.rules.missing.target;
    return error && t.common.labelled(ruleName(rules, index), error);
  });
  const errors = [
    ...Object.entries({
      longUrl: draft.urls.length === 0 ? t.editor.noUrl : severalUrls(longUrl) || placeholderError(list || longUrl),
      shortCode: draft.isNew && !draft.isBatch && syntaxError(draft.values.shortCode)?.error,
      template: template?.trim() === '' ? t.paths.noTemplate : severalUrls(template),
      ogImage: severalUrls(ogImage),
      expiredUrl: severalUrls(expiredUrl),
      rules: ruleErrors.find(Boolean),
    }),
    ...Object.entries(more),
    ...incompleteInputs(draft).map((input) => [input.name || 'rules', incompleteError(input)]),
  ].filter(([, error]) => error);
  draft.errors = Object.fromEntries(errors);
  return errors.length === 0;
}

/** Assigns the messages of an API error to the fields. @returns {Record<string, string>} */
export function errorsOf(/** @type {unknown} */ error, /** @type {Draft} */ { values }) {
  if (!(error instanceof Problem)) {
    return { '': String(error) };
  }
  if (error.type === 'code-taken' && !('aliases' in error.errors)) {
    return { shortCode: t.editor.codeTaken };
  }
  /** @type {Record<string, string>} */
  const errors = {};
  for (const [place, reason] of Object.entries(error.errors)) {
    const [, field = '', rule] = /^(\w+)(?:\[(\d+)\])?/.exec(place) ?? [];
    const name =
      { aliases: 'newCodes', domain: 'shortCode', newDomain: 'shortCode' }[field] ?? (field in values ? field : '');
    const text = name === 'rules' && rule ? t.common.labelled(ruleName(values.rules, Number(rule)), reason) : reason;
    errors[name] = errors[name] ? `${errors[name]} ${text}` : text;
  }
  return Object.keys(errors).length > 0 ? errors : { '': error.message };
}
