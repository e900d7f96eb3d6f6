// The English texts of the first page.

import { common } from './en/common.js';
import { links } from './en/links.js';

/** A translation fills these tables. English shows the server's own sentences, which are more detailed. */
const problems = {
  details: 'Technical details',
  types: /** @type {Record<string, string>} */ ({}),
  codes: /** @type {Record<string, (value: string) => string | undefined>} */ ({}),
  fields: /** @type {Record<string, string>} */ ({}),
};

export const en = { ...common, ...links, problems };
