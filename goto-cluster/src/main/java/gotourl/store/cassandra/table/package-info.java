/**
 * Reads and writes the tables that hold the authoritative data: links, visits, tags, domains,
 * documents and sequences.
 *
 * <p>{@code LinkPartition} has the statements for a link, and {@code LinkColumns} names its
 * columns. The parent package keeps the lists and counters in step with these tables.
 */
@NullMarked
package gotourl.store.cassandra.table;

import org.jspecify.annotations.NullMarked;
