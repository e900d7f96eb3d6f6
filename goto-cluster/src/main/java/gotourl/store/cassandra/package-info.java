/**
 * A {@link gotourl.link.LinkStore} on Apache Cassandra, for servers that share their links. The
 * entry point is {@link gotourl.store.cassandra.CassandraStore}, and the resource {@code
 * schema.cql} defines the tables. The package {@code table} reads and writes the authoritative
 * ones, and {@code list} finds the links of a list.
 *
 * <p>Each operation runs on a virtual thread, so the driver never blocks an event loop. A link's
 * authoritative state is in one partition, and every write to it is a compare-and-set.
 *
 * <p>Goto implements no consensus or sharding. It only has to make each decision within one
 * partition, because only there can several things change atomically. No link is therefore lost
 * when a custom code equals a generated one, when two edits race, or when a clock is wrong. Mixing
 * in plain writes would lose edits when clocks differ.
 *
 * <p>A failed write has an unknown outcome, unless no compare-and-set was in flight. If only the
 * response is lost, the same statement is run again, and the claim shows whether the first attempt
 * was applied. Settling a write replaces the head that it expected, so that it can no longer apply,
 * and then looks for its claim. Imports, undos and bulk requests settle a write before they report
 * or repeat it.
 *
 * <p>Lists are in the table {@code numbers}, which the compare-and-set does not cover. It is
 * partitioned by link number, which limits a partition's size however fast links are created.
 * Partitioning by time would not. All labels of a row (tag, domain, author, owner, state, code
 * prefix and words) share one storage-attached index. That index cannot match prefixes, so words
 * are indexed by their first 3 and 6 characters. Links without an owner have no such label, and are
 * found by scanning. If a filter has several labels, a sample of the newest links decides which are
 * looked up.
 *
 * <p>Recurring work never asks every node. It uses {@code LinkHints}, or a directory in a single
 * partition. Compare-and-sets always use {@code SERIAL}, and only the first read of a link on a
 * redirect-only server is local to its datacenter.
 */
@NullMarked
package gotourl.store.cassandra;

import org.jspecify.annotations.NullMarked;
