package gotourl.replica;

import gotourl.replica.ReplicaMarker.Phase;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the current state of a replica with conditional writes, as long as this data directory
 * has written that state. Thread-safe.
 */
final class ReplicaHead {

  /** How often a restore tries to write between two writes of a server that is still running. */
  private static final int MAX_TAKEOVER_ATTEMPTS = 20;

  private final Replica replica;
  private final ReplicaMarker marker;
  private final boolean keepsDays;
  private @Nullable ReplicaState state;
  private String version = ObjectStorage.ABSENT;

  /** Whether the stored state may differ from {@link #state}, such as after a timeout. */
  private boolean isUncertain = true;

  ReplicaHead(Replica replica, ReplicaMarker marker, boolean keepsDays) {
    this.replica = replica;
    this.marker = marker;
    this.keepsDays = keepsDays;
  }

  /** Makes this directory the writer in place of any other, and returns the state to restore. */
  synchronized ReplicaState takeOver() throws IOException {
    for (int attempt = 0; attempt < MAX_TAKEOVER_ATTEMPTS; attempt++) {
      Replica.Versioned found = replica.head().orElseThrow(ReplicaHead::missing);
      ReplicaState last = found.state();
      state = last;
      version = found.version();
      if (tryWrite(
          new ReplicaState(replica.newName(), last.journal(), last.time(), last.files()))) {
        marker.enter(Phase.RESTORED);
        return last;
      }
    }
    throw new IOException("another server keeps writing to it; stop that server first");
  }

  /**
   * Returns the current state, or empty if the replica is new.
   *
   * @throws ReplicaException if this directory, whose journal has the given ID, did not write it
   */
  synchronized Optional<ReplicaState> current(UUID journal) throws IOException {
    if (isUncertain) {
      Optional<Replica.Versioned> found = replica.head();
      if (found.isPresent()) {
        requireOwn(found.get().state(), journal);
        confirmed(found.get().state(), found.get().version());
      } else if (marker.phase() != Phase.NEW) {
        throw missing();
      }
      isUncertain = false;
    }
    return Optional.ofNullable(state);
  }

  /** Works like {@link #current}, but always asks the storage. */
  synchronized Optional<ReplicaState> latest(UUID journal) throws IOException {
    if (!isUncertain) {
      isUncertain = true; // It stays so if the request fails.
      isUncertain = !replica.headVersion().equals(version);
    }
    return current(journal);
  }

  private static IOException missing() {
    return new IOException(
        "it has disappeared; check the bucket or the mount, or stop the server and delete \""
            + ReplicaMarker.DIRECTORY
            + "\" in the data directory to upload everything again");
  }

  private void requireOwn(ReplicaState found, UUID journal) throws ReplicaException {
    if (marker.hasWritten(found)) {
      return;
    }
    if (!found.journal().equals(journal)) {
      throw ReplicaException.refused(
          "it belongs to another installation; use a new URL, or an empty data directory to restore it");
    }
    throw marker.phase() == Phase.NEW
        ? ReplicaException.refused(
            "it was written from another copy of this data directory; use a new URL to continue with this copy, or an empty data directory to restore the replica")
        : ReplicaException.superseded();
  }

  /** Makes these files the current state. The first change of a day keeps the previous state. */
  synchronized void commit(UUID journal, Instant time, List<ReplicaFile> files) throws IOException {
    ReplicaState last = current(journal).orElse(null);
    if (keepsDays
        && last != null
        && !last.files().isEmpty()
        && day(last.time()).isBefore(day(time))) {
      // A server that has been superseded must not store its outdated state for this day.
      replica.keep(day(time), latest(journal).orElse(last));
    }
    ReplicaState next = new ReplicaState(replica.newName(), journal, time, files);
    if (!tryWrite(next)
        && current(journal).filter(found -> found.id().equals(next.id())).isEmpty()) {
      throw new IOException("a conditional write was rejected");
    }
  }

  static LocalDate day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC);
  }

  private boolean tryWrite(ReplicaState next) throws IOException {
    marker.beforeWriting(next, state);
    isUncertain = true;
    Optional<String> written = replica.replaceHead(next, version);
    if (written.isPresent()) {
      confirmed(next, written.get());
      isUncertain = false;
    }
    return written.isPresent();
  }

  private void confirmed(ReplicaState found, String foundVersion) throws IOException {
    state = found;
    version = foundVersion;
    if (marker.phase() == Phase.NEW) {
      marker.enter(Phase.WRITING);
    }
  }
}
