package gotourl.server;

import gotourl.console.CommandException;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.KeyspaceUsage;
import gotourl.store.cassandra.KeyspaceUsage.Note;
import gotourl.store.cassandra.webhook.InstallationId;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Detects that the keyspace was restored from a snapshot, by comparing its state with the state
 * recorded in the data directory. A restored keyspace lacks the short codes that were published
 * after the snapshot, and those codes must not be reused for other links. It also has webhook
 * events that were already delivered.
 */
final class RestoreGuard {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

  private final ClusterDirectory directory;
  private final String keyspace;
  private final CassandraStore store;
  private final KeyspaceUsage use;
  private Optional<Note> last;
  private long checkedNanos;
  private boolean isFailing;

  RestoreGuard(ClusterDirectory directory, String keyspace, CassandraStore store)
      throws CommandException {
    this.directory = directory;
    this.keyspace = keyspace;
    this.store = store;
    this.use = new KeyspaceUsage(store.session());
    this.last = directory.lastUse();
  }

  /**
   * Checks whether the keyspace was restored from a snapshot, and if so, switches code generation
   * to an unused range and pauses the webhooks. Then records the keyspace's current state in the
   * data directory. This method blocks until the cluster responds.
   */
  void check() {
    if (last.filter(use::isOlderThan).isPresent()) {
      LOG.log(
          Level.WARNING,
          "the keyspace was restored from a snapshot; new short codes will be generated "
              + "from an unused range, so that no published code is reused, and any webhooks "
              + "are paused until an admin enables them");
      store.forkCodes();
      InstallationId.replace(store.session()); // This pauses all webhooks.
    }
    Note now = use.recordUse(last.map(Note::server).orElseGet(UUID::randomUUID));
    last = Optional.of(now);
    checkedNanos = System.nanoTime();
    try {
      directory.recordUse(keyspace, now);
      isFailing = false;
    } catch (IOException e) {
      // Only warn, because the server must be able to start on a full disk.
      if (!isFailing) {
        isFailing = true;
        LOG.log(Level.WARNING, "cannot record the state of the keyspace in the data directory", e);
      }
    }
  }

  /** Runs {@link #check} if the last check was more than a minute ago. */
  void checkIfDue() {
    if (System.nanoTime() - checkedNanos > INTERVAL_NANOS) {
      check();
    }
  }
}
