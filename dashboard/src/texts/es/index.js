// The Spanish texts of the first page. All Spanish texts are machine-translated.
// They address the user as "tú".

import { common } from './common.js';
import { links } from './links.js';
import { problems } from './problems.js';

export const texts = { ...common, ...links, ...problems };

export const loadViews = () => import('./views.js');
