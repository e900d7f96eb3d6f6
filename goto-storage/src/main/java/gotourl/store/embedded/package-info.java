/**
 * A {@link gotourl.link.LinkStore} for a single server, backed by the journal.
 *
 * <p>The entry point is {@link gotourl.store.embedded.EmbeddedStore}. Every write passes through
 * the save loop in this order: decide, encode, write, sync, publish, acknowledge. {@code peek} is
 * thread-safe, takes no lock and never reads from disk. {@code list} is thread-safe and does not
 * block, because filtered searches run on the scan thread.
 *
 * <p>The parts share the store's tables and byte layouts, which no other package can see. Start
 * reading here:
 *
 * <ul>
 *   <li>{@code StoreSave}: the writes that run on the save loop, such as adding and editing links.
 *   <li>{@code RecordCodec}: the byte layouts of records (docs/format.md).
 *   <li>{@code StoreTables}: the in-memory tables, their recovery from the journal, and
 *       checkpoints.
 *   <li>{@code LinkSearches}: searches for links and earlier versions, which one thread runs in
 *       turn.
 *   <li>{@code StoreMaintenance}: checkpoints, compaction, purges and preloading, on a low-priority
 *       thread.
 *   <li>{@code StoreBackup}, {@code StoreStandby}, {@code Repair}, {@code Verification} and {@code
 *       SegmentDump}: tools that copy or check a data directory, with or without a running server.
 * </ul>
 */
@NullMarked
package gotourl.store.embedded;

import org.jspecify.annotations.NullMarked;
