// The German texts of the views that load on demand.

import { audit } from './de/audit.js';
import { home } from './de/home.js';
import { limits } from './de/limits.js';
import { link } from './de/link.js';
import { owners } from './de/owners.js';
import { replace } from './de/replace.js';
import { settings } from './de/settings.js';
import { statistics } from './de/statistics.js';
import { transfer } from './de/transfer.js';
import { webhooks } from './de/webhooks.js';

export const views = {
  ...audit,
  ...home,
  ...limits,
  ...link,
  ...owners,
  ...replace,
  ...settings,
  ...statistics,
  ...transfer,
  ...webhooks,
};
