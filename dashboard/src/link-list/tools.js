// The menu beside the page title, with the archive, the trash, find and replace, the handover of links, the export of
// all links and the bookmarklet.

import { url } from '../api/client.js';
import { BASE_PATH } from '../base-path.js';
import { copy } from '../ui/copy.js';
import { openDialog } from '../ui/dialogs.js';
import { icon } from '../ui/icons.js';
import { lazy } from '../lazy.js';
import { html } from '../lib/lit-html.js';
import { menu } from '../ui/menu.js';
import { link, route } from '../route.js';
import { may } from '../api/session.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { handOver, mayHandOver } from './people.js';
import { listQuery } from './query.js';
import { selectedLinks } from './selection.js';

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

async function findAndReplace() {
  const filters = listQuery(route().query);
  filters.delete('order');
  // Archived links still redirect, so they are included unless the user has filtered them out.
  if (!route().query.get('archived')) {
    filters.delete('archived');
  }
  const { showReplace } = await lazy(() => import('../replace/dialog.js'));
  await showReplace(
    filters,
    selectedLinks().map(({ shortUrl }) => shortUrl),
  );
}

export const tools = () =>
  menu({ id: 'tools', label: t.links.more }, () => [
    may('read') && { label: t.links.archivedLinks, icon: 'archive', href: link('links', { archived: 'true' }) },
    may('read') && { label: t.links.trash, icon: 'bin', href: link('links', { state: 'binned' }) },
    may('read') &&
      may('write') && { label: t.links.replace, icon: 'search', run: () => findAndReplace().catch(toastError) },
    mayHandOver() && { label: t.links.handOver, icon: 'user', run: handOver },
    may('admin') && {
      label: t.links.exportAll('CSV'),
      icon: 'download',
      href: url('export', { form: 'csv' }),
      download: '',
    },
    may('admin') && { label: t.sections.moving, icon: 'moving', href: link('moving') },
    may('create') && { label: t.links.bookmarklet, icon: 'links', run: showBookmarklet },
  ]);
