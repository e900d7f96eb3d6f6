/**
 * Decides each change on the save loop, and appends its records to the journal.
 *
 * <p>Each kind of change is a {@code StoreSave}, which updates the tables once its frames are
 * durable. The record writers know what the earlier saves of the same batch have changed.
 */
@NullMarked
package gotourl.store.embedded.write;

import org.jspecify.annotations.NullMarked;
