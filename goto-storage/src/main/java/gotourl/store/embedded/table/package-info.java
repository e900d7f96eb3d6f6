/**
 * Keeps the store's state in memory, and rebuilds it from the checkpoint and the journal.
 *
 * <p>{@code StoreTables} holds all tables. {@code LinkTable} finds the newest frame of a link,
 * {@code LinkIndex} has the columns for searches, and {@code Recovery} replays the journal into
 * them.
 */
@NullMarked
package gotourl.store.embedded.table;

import org.jspecify.annotations.NullMarked;
