/**
 * The store that a dry run imports into. {@link gotourl.transfer.dryrun.OverlayStore} reads through
 * to the real store and keeps its own writes in a temporary file. A dry run therefore executes the
 * same code as the import, and gets the same results for links.
 */
@NullMarked
package gotourl.transfer.dryrun;

import org.jspecify.annotations.NullMarked;
