// The Simplified Chinese texts of the views that load on demand.

import { fields } from './fields.js';
import { home } from './home.js';
import { limits } from './limits.js';
import { link } from './link.js';
import { owners } from './owners.js';
import { settings } from './settings.js';
import { statistics } from './statistics.js';

export const views = { ...fields, ...home, ...limits, ...link, ...owners, ...settings, ...statistics };
