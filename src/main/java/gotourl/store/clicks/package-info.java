/**
 * Click storage. {@link gotourl.store.clicks.EmbeddedClicks} implements {@link
 * gotourl.click.ClickStore} on Parquet files that are read in place, and {@link
 * gotourl.store.clicks.ClusterClicks} implements it for a cluster.
 *
 * <p>The thread {@code goto-clicks} reads the clicks that the event loops have recorded, adds them
 * to the recent clicks and writes them to the click journal. A separate thread, {@code
 * goto-clicks-sync}, syncs the journal, so that the ring buffers do not overflow during a slow
 * sync. The thread {@code goto-clicks-flush} writes full blocks to delta files, and {@code
 * goto-clicks-files} merges them. Queries run on the caller's thread.
 */
@NullMarked
package gotourl.store.clicks;

import org.jspecify.annotations.NullMarked;
