// The English texts of the views that load on demand.

import { audit } from './en/audit.js';
import { editor } from './en/editor.js';
import { effects } from './en/effects.js';
import { fields } from './en/fields.js';
import { home } from './en/home.js';
import { limits } from './en/limits.js';
import { link } from './en/link.js';
import { owners } from './en/owners.js';
import { replace } from './en/replace.js';
import { settings } from './en/settings.js';
import { statistics } from './en/statistics.js';
import { transfer } from './en/transfer.js';
import { webhooks } from './en/webhooks.js';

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
