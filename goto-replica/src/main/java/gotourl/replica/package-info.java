/**
 * Continuous backup of a data directory to object storage or to another directory. The format is in
 * docs/internals/replica.md.
 *
 * <p>A replica has the files of a backup, cut into immutable objects, and one object with the
 * <i>state</i> that lists them. Replacing the state with a conditional write is the only commit. It
 * makes each state consistent, and lets only one server write. A download is an ordinary backup, so
 * verifying and restoring need no code of their own.
 *
 * <p>{@code ReplicaWriter} has the steps of an upload, and {@code Replicator} runs them in two
 * threads. {@code ReplicaHead} and {@code ReplicaMarker} decide who may write. {@code ReplicaStart}
 * decides what a starting server does, and {@code LocalFiles} updates its directory.
 */
@NullMarked
package gotourl.replica;

import org.jspecify.annotations.NullMarked;
