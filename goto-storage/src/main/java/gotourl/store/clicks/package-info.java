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
 *   <li>{@code column.ClickBlock}: columnar access to recent and stored clicks, for queries and
 *       merges.
 *   <li>{@code column.MonthSummary}: answers unfiltered queries without reading the clicks. It
 *       counts by 15-minute interval, so it is exact in every time zone. It is a cache: if it is
 *       missing, stale or damaged, queries scan the month until it has been rebuilt.
 *   <li>{@code query.StatisticsScan}: queries, which are plain loops over the blocks of a {@code
 *       ClickSnapshot}.
 * </ul>
 *
 * <p><b>There is no analytics engine.</b> Plain loops over mapped columns take a fraction of the
 * CPU time of DuckDB, whose native code alone would be larger than the server. Precomputed sums by
 * link, day and value would outnumber the clicks four to one, because most links have one click on
 * most days. They also could not serve unforeseen queries.
 *
 * <p><b>The files are Parquet</b>, so SQL queries need no export. A scan passes over the columns
 * once, a block at a time, in loops without branches. Reduced clicks keep the quarter hour, because
 * all time zone offsets are multiples of it. docs/internals/clicks-and-webhooks.md specifies the
 * files, and calls a delta file a piece.
 *
 * <p><b>A click is written three times.</b> Under full load, the journal and the delta files each
 * take 2 % of the server's CPU time, so removing either pass would gain little.
 *
 * <p><b>Summaries have two exceptions.</b> A month is scanned instead if a period starts between
 * two 15-minute marks, or if an import has added clicks that are not merged yet. {@code
 * ClickSummaryTest} checks that both paths agree.
 *
 * <p><b>Every query has a memory budget.</b> Dictionaries stay in the mapped files, and the tables
 * of values and visitors cover one range of keys per pass, so results stay exact. Scans check for
 * cancellation before each block.
 *
 * <p><b>Merges work on columns, not on clicks.</b> Their pages, flags and table of visitors are
 * kept off the heap and freed afterwards, so a merge does not fill the old generation. Each loop is
 * a small method over arrays, because in a new process the JIT compiler costs almost as much as the
 * work itself.
 */
@NullMarked
package gotourl.store.clicks;

import org.jspecify.annotations.NullMarked;
