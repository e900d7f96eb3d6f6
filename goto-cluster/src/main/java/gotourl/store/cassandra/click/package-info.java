/**
 * The click store of a cluster. The entry point is {@link
 * gotourl.store.cassandra.click.ClusterClicks}, which journals this server's clicks, uploads them
 * and runs queries. A {@code LinkBlock} holds the clicks of one link, and a {@code DaySum} holds
 * aggregates.
 */
@NullMarked
package gotourl.store.cassandra.click;

import org.jspecify.annotations.NullMarked;
