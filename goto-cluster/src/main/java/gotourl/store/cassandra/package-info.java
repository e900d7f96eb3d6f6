/**
 * A {@link gotourl.link.LinkStore} on Apache Cassandra, for servers that share their links. The
 * entry point is {@link gotourl.store.cassandra.CassandraStore}, and the resource {@code
 * schema.cql} defines the tables.
 *
 * <p>Each operation runs on a virtual thread, so the driver never blocks an event loop. A link's
 * authoritative state is in one partition, and every write to it is a compare-and-set.
 */
@NullMarked
package gotourl.store.cassandra;

import org.jspecify.annotations.NullMarked;
