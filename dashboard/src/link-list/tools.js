// The menu beside the page title, with the archive, the trash, find and replace, the handover of links, the export of
// all links, QR codes and the bookmarklet.

import { url } from '../api/client.js';
import { lazy } from '../lazy.js';
import { menu } from '../ui/menu.js';
import { link, route } from '../route.js';
import { t } from '../texts.js';
import { toastError } from '../ui/toasts.js';
import { handOver } from './people.js';
import { limitOf } from '../api/permissions.js';
import { usesOwners } from '../api/ownership.js';

const open = (/** @type {'findAndReplace' | 'downloadQrCodes' | 'showBookmarklet'} */ name) => () =>
  lazy(() => import('./tool-dialogs.js'))
    .then((dialogs) => dialogs[name]())
    .catch(toastError);

/** @returns {import('../ui/menu.js').MenuItem} */
export const qrCodesItem = () => ({
  label: t.links.downloadQrCodes,
  icon: 'qr',
  run: open('downloadQrCodes'),
  limit: limitOf('read'),
});

export function tools() {
  const [read, admin] = [limitOf('read'), limitOf('admin')];
  const state = route().query.get('state');
  return menu({ id: 'tools', label: t.links.more }, () => [
    {
      label: t.links.archivedLinks,
      icon: 'archive',
      href: link('links', { archived: 'true', state: state === 'binned' ? null : state }),
      limit: read,
    },
    { label: t.links.trash, icon: 'bin', href: link('links', { state: 'binned' }), limit: read },
    { label: t.links.replace, icon: 'search', run: open('findAndReplace'), limit: limitOf('replace') },
    usesOwners() && {
      label: t.links.handOver,
      icon: 'user',
      run: handOver,
      limit: limitOf('handOver'),
    },
    {
      label: t.links.exportAll('CSV'),
      icon: 'download',
      href: url('export', { form: 'csv' }),
      download: '',
      limit: limitOf('exportAll'),
    },
    qrCodesItem(),
    { label: t.sections.moving, icon: 'moving', href: link('moving'), limit: admin },
    { label: t.links.bookmarklet, icon: 'links', run: open('showBookmarklet'), limit: limitOf('create') },
  ]);
}
