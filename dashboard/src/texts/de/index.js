// The German texts of the first page. All German texts address the user as "Sie".

import { common } from './common.js';
import { links } from './links.js';
import { problems } from './problems.js';

export const texts = { ...common, ...links, ...problems };

export const loadViews = () => import('./views.js');
