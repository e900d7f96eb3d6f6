// The menu beside the page title, with the trash, the handover of links, the export of all links and the bookmarklet.

import { url } from '../api.js';
import { BASE_PATH } from '../base-path.js';
import { copy } from '../copy.js';
import { openDialog } from '../dialogs.js';
import { icon } from '../icons.js';
import { html } from '../lib/lit-html.js';
import { menu } from '../menu.js';
import { link } from '../route.js';
import { may } from '../session.js';
import { t } from '../texts.js';
import { handOver, mayHandOver } from './people.js';

/** Returns a bookmarklet that opens the dashboard with the URL and title of the current page. */
const bookmarklet = () =>
  `javascript:void open('${location.origin}${BASE_PATH}/-/#/links?url='+encodeURIComponent(location.href)+'&title='+encodeURIComponent(document.title),'_blank','noopener')`;

const showBookmarklet = () =>
  openDialog(t.links.bookmarklet, (close) => {
    // The dialog closes, because it would cover the toast that confirms the copy.
    const copyAndClose = (/** @type {Event} */ event) => {
      event.preventDefault();
      close(null);
      void copy(bookmarklet());
    };
    return html`<p>${t.links.bookmarkletHint}</p>
      <a class="button quiet" href=${bookmarklet()} @click=${copyAndClose}>${icon('links')}${t.links.shorten}</a>`;
  });

export const tools = () =>
  menu({ id: 'tools', label: t.links.more }, () => [
    may('read') && { label: t.links.trash, icon: 'bin', href: link('links', { state: 'binned' }) },
    mayHandOver() && { label: t.links.handOver, icon: 'user', run: handOver },
    may('admin') && { label: t.links.exportAll('CSV'), icon: 'download', href: url('export', { form: 'csv' }), download: '' },
    may('admin') && { label: t.links.exportAll('NDJSON'), icon: 'download', href: url('export'), download: '' },
    may('create') && { label: t.links.bookmarklet, icon: 'links', run: showBookmarklet },
  ]);
