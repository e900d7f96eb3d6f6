/**
 * Click storage. {@link gotourl.store.clicks.EmbeddedClicks} implements {@link
 * gotourl.click.ClickStore} on Parquet files that are read in place. A cluster reuses the recording
 * and parts of the queries.
 *
 * <p>The thread {@code goto-clicks} reads the clicks that the event loops have recorded, adds them
 * to the recent clicks and writes them to the click journal. A separate thread, {@code
 * goto-clicks-sync}, syncs the journal, so that the ring buffers do not overflow during a slow
 * sync. The thread {@code goto-clicks-flush} writes full blocks to delta files, and {@code
 * goto-clicks-files} merges them. Queries run on the caller's thread. Start reading here:
 *
 * <ul>
 *   <li>{@code ClickJournal}: the write-ahead log that makes recent clicks durable.
 *   <li>{@code ClickFiles}: the monthly files, and the delta files that have not been merged into
 *       them yet.
 *   <li>{@code ClickBlock}: columnar access to recent and stored clicks, for queries and merges.
 *   <li>{@code MonthSummary}: answers unfiltered queries without reading the clicks. It counts by
 *       15-minute interval, so it is exact in every time zone. It is a cache: if it is missing,
 *       stale or damaged, queries scan the month until it has been rebuilt.
 *   <li>{@code StatisticsScan}: queries, which are plain loops over the blocks of a {@code
 *       ClickSnapshot}.
 * </ul>
 */
@NullMarked
package gotourl.store.clicks;

import org.jspecify.annotations.NullMarked;
