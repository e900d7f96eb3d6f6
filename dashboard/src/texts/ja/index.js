// The Japanese texts of the first page. All Japanese texts are machine-translated.
// Sentences use the polite form.

import { common } from './common.js';
import { links } from './links.js';
import { problems } from './problems.js';

export const texts = { ...common, ...links, ...problems };

export const loadViews = () => import('./views.js');
