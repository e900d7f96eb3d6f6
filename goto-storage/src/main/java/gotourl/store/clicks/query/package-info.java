/**
 * Answers queries with loops over the blocks of a snapshot. {@code StatisticsScan} computes a
 * report, {@code LinkCountScan} ranks links, and {@code NewestScan} reads the click log.
 */
@NullMarked
package gotourl.store.clicks.query;

import org.jspecify.annotations.NullMarked;
