// The German texts. They have the same keys as the English texts, and address the user as "Sie".

import { common } from './de/common.js';
import { links } from './de/links.js';
import { problems } from './de/problems.js';

export const de = { ...common, ...links, problems };
