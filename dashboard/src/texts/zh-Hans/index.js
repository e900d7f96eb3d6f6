// The Simplified Chinese texts of the first page. All Simplified Chinese texts are machine-translated.
// They address the user as "您".

import { common } from './common.js';
import { links } from './links.js';
import { problems } from './problems.js';

export const texts = { ...common, ...links, ...problems };

export const loadViews = () => import('./views.js');
