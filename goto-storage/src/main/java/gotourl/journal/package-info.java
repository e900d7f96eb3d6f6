/**
 * An append-only, durable sequence of opaque frames, stored in segment files.
 *
 * <p>The entry point is {@link gotourl.journal.Journal}. All file I/O goes through {@link
 * gotourl.journal.Disk}, so that tests can simulate lost unsynced data, torn writes and disk
 * failures.
 *
 * <p>Only one thread, the save loop, appends to the journal. Recovery runs on the thread that opens
 * the journal. This package never interrupts a thread during file I/O, never writes or syncs a file
 * again after a failure, and never reports bytes as saved before the {@link
 * gotourl.journal.SyncPolicy} is satisfied.
 */
@NullMarked
package gotourl.journal;

import org.jspecify.annotations.NullMarked;
