/**
 * A {@link gotourl.link.LinkStore} for a single server, backed by the journal.
 *
 * <p>The entry point is {@link gotourl.store.embedded.EmbeddedStore}. Every write passes through
 * the save loop in this order: decide, encode, write, sync, publish, acknowledge. {@code peek} is
 * thread-safe, takes no lock and never reads from disk. {@code list} is thread-safe and does not
 * block, because filtered searches run on the scan thread.
 *
 * <p>This package opens the store, implements its interfaces and makes backups. {@code
 * StoreMaintenance} runs checkpoints, compaction, purges and preloading on a low-priority thread.
 * The subpackages are internal, apart from {@code index} and {@code repair}:
 *
 * <ul>
 *   <li>{@code record}: the byte layouts of records.
 *   <li>{@code index}: the data structures outside the heap.
 *   <li>{@code table}: the in-memory tables, and their recovery from the checkpoint and the
 *       journal.
 *   <li>{@code write}: the writes that run on the save loop, such as adding and editing links.
 *   <li>{@code search}: searches for links and earlier versions, which one thread runs in turn.
 *   <li>{@code repair}: tools that check or repair a data directory.
 * </ul>
 *
 * <p><b>One journal.</b> API keys, users, tags, domains and visits are frames in the same journal
 * as the links, each with a small table in memory. Backup and recovery therefore see a single order
 * of all changes. A new kind of frame needs a record, a table, a codec, and one line each in {@code
 * AuxiliaryTables} and {@code AuxiliaryCodec}. Recovery, compaction, checkpoints and repair then
 * handle it like the others.
 *
 * <p><b>Checkpoints.</b> If the checkpoint and the journal disagree in any way, the server logs the
 * reason and reads the whole journal. It also does so at every start while the journal has damage,
 * because no checkpoint is written then. Later damage to a sealed segment is detected when the link
 * is read, during preloading, or by {@code goto verify}. A memory-mapped index file would open
 * instantly, but a flipped bit in it could hide a link.
 *
 * <p><b>Compaction.</b> Live frames are not moved to the active segment, where they would compete
 * with new links for the sync. While both the old files and the new one are readable, a history is
 * read from the new one, because its frames refer to each other by the last segment number of the
 * run. A tombstone is dropped once the index counts no older frames of its link. That count may be
 * too high. It must never be too low, because the link would then reappear.
 *
 * <p><b>Search.</b> Lists, counts, rankings and selections all find their links with {@code
 * BlockScan}. {@code LinkFilter} alone defines what matches, and {@code LinkIndex} has the columns
 * that decide most of its conditions. Columns take less memory than a set of numbers for each tag
 * and owner, and also give a link's tags and visits to a ranking. The checkpoint keeps them, and a
 * large store builds the missing ones in the background. Words are looked for in {@code
 * SearchTexts}, a file with the folded texts of all links, because a trigram index would take more
 * memory than everything else combined. Purges and sweeps erase its outdated texts.
 *
 * <p><b>Reuse.</b> The save loop decides whether an identical link exists, so that only one of many
 * identical requests creates a link. An idempotency key is stored in the link's own frame, so the
 * two become durable together. With {@code -history-days 0}, compaction can drop the key of a
 * deleted link in less than a day.
 *
 * <p><b>Domains.</b> The hash of a code includes the number of its domain. A separate journal for
 * each domain would need its own threads and syncs. Before a domain is deleted, it is closed to new
 * links and searched for existing ones, because a link counter per domain would have to be correct
 * after every crash.
 */
@NullMarked
package gotourl.store.embedded;

import org.jspecify.annotations.NullMarked;
