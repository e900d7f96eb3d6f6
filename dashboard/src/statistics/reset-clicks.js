// Deletes all clicks of a link, after a confirmation.

import { callJson } from '../api/client.js';
import { markStale } from '../api/stale.js';
import { t } from '../texts.js';
import { confirm } from '../ui/dialogs.js';
import { shortLinkText } from '../ui/short-link.js';
import { toast } from '../ui/toasts.js';
import { statisticsPanel } from './panel.js';

export async function resetClicks(/** @type {Api.Link} */ { shortCode, domain, maxVisits, importedVisits }) {
  const texts = t.statistics.reset;
  const name = shortLinkText(domain, shortCode);
  const sentences = [texts.text, importedVisits && texts.keepsImported, maxVisits && texts.keepsVisits];
  if (await confirm(texts.title(name), sentences.filter(Boolean).join(' '), t.links.resetClicks)) {
    await callJson('DELETE', 'clicks', { query: { code: shortCode, domain } });
    toast(texts.done(name));
    statisticsPanel.forgetClicks();
    markStale();
  }
}
