// The menu of a row in the link list.

import { keyed } from '../lib/directives/keyed.js';
import { menu, SEPARATOR } from '../ui/menu.js';
import { mayChange } from '../api/ownership.js';
import { may } from '../api/session.js';
import { shortLinkText } from '../ui/short-link.js';
import { t } from '../texts.js';
import { deletePermanently, restore, setArchived, setEnabled, trash } from './actions.js';
import { duplicate } from '../create-dialog/open.js';
import { keyOf } from './pages.js';
import { showQrDialog } from '../qr/open.js';
import { pageOf } from './query.js';

/** @typedef {Api.Link} Link */
/** @typedef {ReturnType<Parameters<typeof menu>[1]>} Items */

/** @returns {Items} */
const trashItems = (/** @type {Link} */ link) => [
  { label: t.common.restore, icon: 'undo', run: () => restore([link]) },
  { label: t.links.deletePermanently, icon: 'bin', isDestructive: true, run: () => deletePermanently([link]) },
];

/** @returns {Items} */
const items = (/** @type {Link} */ link) => [
  mayChange(link) && !link.movedTo && { label: t.common.edit, icon: 'edit', href: pageOf(link, 'edit') },
  { label: t.links.qrCode, icon: 'qr', run: () => showQrDialog(link) },
  may('create') && !link.movedTo && { label: t.links.duplicate, icon: 'duplicate', run: () => duplicate(link) },
  mayChange(link) && SEPARATOR,
  mayChange(link) && {
    label: link.enabled ? t.links.disable : t.links.enable,
    icon: link.enabled ? 'off' : 'check',
    run: () => setEnabled([link], !link.enabled),
  },
  mayChange(link) &&
    !link.movedTo && {
      label: link.archived ? t.links.unarchive : t.links.archive,
      icon: 'archive',
      run: () => setArchived([link], !link.archived),
    },
  mayChange(link) && { label: t.common.delete, icon: 'bin', isDestructive: true, run: () => trash([link]) },
];

export const hasMenu = (/** @type {Link} */ link) => may('read') && (link.state !== 'binned' || mayChange(link));

/** Renders the menu. If a reload puts another link into the row, an open menu closes instead of acting on that link. */
export function rowMenu(/** @type {Link} */ link, /** @type {number} */ index) {
  const label = t.links.actionsFor(shortLinkText(link.domain, link.shortCode));
  const button = { id: `row-menu-${index}`, label, classes: 'bare icon-only row-menu' };
  return keyed(
    keyOf(link),
    menu(button, () => (link.state === 'binned' ? trashItems(link) : items(link))),
  );
}
