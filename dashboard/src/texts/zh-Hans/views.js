// The Simplified Chinese texts of the views that load on demand.

import { audit } from './audit.js';
import { editor } from './editor.js';
import { effects } from './effects.js';
import { fields } from './fields.js';
import { home } from './home.js';
import { limits } from './limits.js';
import { link } from './link.js';
import { owners } from './owners.js';
import { replace } from './replace.js';
import { settings } from './settings.js';
import { statistics } from './statistics.js';
import { transfer } from './transfer.js';
import { webhooks } from './webhooks.js';

export const views = {
  ...audit,
  ...editor,
  ...effects,
  ...fields,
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
