// The menu of a row in the link list.

import { keyed } from '../lib/directives/keyed.js';
import { menu, SEPARATOR } from '../ui/menu.js';
import { shortLinkText } from '../ui/short-link.js';
import { t } from '../texts.js';
import { deletePermanently, resetClicksItem, restore, trash } from './actions.js';
import { withEdits } from './bulk.js';
import { duplicate } from '../create-dialog/open.js';
import { keyOf } from './pages.js';
import { showQrDialog } from '../qr/open.js';
import { pageOf } from './query.js';
import { limitOf } from '../api/permissions.js';

/** @typedef {Api.Link} Link */
/** @typedef {ReturnType<Parameters<typeof menu>[1]>} Items */

/** @returns {Items} */
function items(/** @type {Link} */ link) {
  const limit = limitOf('change', link);
  if (link.state === 'binned') {
    return [
      { label: t.common.restore, icon: 'undo', run: () => restore([link]), limit },
      {
        label: t.links.deletePermanently,
        icon: 'bin',
        isDestructive: true,
        run: () => deletePermanently([link]),
        limit,
      },
    ];
  }
  return [
    !link.movedTo && { label: t.common.edit, icon: 'edit', href: pageOf(link, 'edit'), limit },
    { label: t.links.qrCode, icon: 'qr', run: () => showQrDialog(link) },
    !link.movedTo && {
      label: t.links.duplicate,
      icon: 'duplicate',
      run: () => duplicate(link),
      limit: limitOf('create'),
    },
    SEPARATOR,
    {
      label: link.enabled ? t.links.disable : t.links.enable,
      icon: link.enabled ? 'off' : 'check',
      run: () => withEdits((edits) => edits.setEnabled([link], !link.enabled)),
      limit,
    },
    !link.movedTo && {
      label: link.archived ? t.links.unarchive : t.links.archive,
      icon: 'archive',
      run: () => withEdits((edits) => edits.setArchived([link], !link.archived)),
      limit,
    },
    resetClicksItem(link),
    { label: t.common.delete, icon: 'bin', isDestructive: true, run: () => trash([link]), limit },
  ];
}

/** Renders the menu. If a reload puts another link into the row, an open menu closes instead of acting on that link. */
export function rowMenu(/** @type {Link} */ link, /** @type {number} */ index) {
  const label = t.links.actionsFor(shortLinkText(link.domain, link.shortCode));
  const button = { id: `row-menu-${index}`, label, classes: 'bare icon-only row-menu' };
  return keyed(
    keyOf(link),
    menu(button, () => items(link)),
  );
}
