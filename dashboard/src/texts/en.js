// The English texts. Every translation has the same keys. The labels of link fields are in link-fields.js.

import { common } from './en/common.js';
import { links } from './en/links.js';

export const en = { ...common, ...links };
