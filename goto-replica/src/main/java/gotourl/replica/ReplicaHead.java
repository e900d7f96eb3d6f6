package gotourl.replica;

import gotourl.replica.ReplicaMarker.Phase;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
  private final Path data;
  private String writer;
  private @Nullable ReplicaState state;
  private String version = ObjectStorage.ABSENT;

  /** Whether the stored state may differ from {@link #state}, such as after a timeout. */
  private boolean isUncertain = true;

  ReplicaHead(Path data, Replica replica, ReplicaMarker marker, boolean keepsDays)
      throws IOException {
    this.data = data;
    this.writer = ReplicaState.writerOf(data);
    this.replica = replica;
    this.marker = marker;
    this.keepsDays = keepsDays;
  }

  /**
   * Makes this directory the writer, unless the state has changed. If the storage fails, such as a
   * full bucket, the server can still serve, and its first commit is the takeover.
   */
  synchronized boolean tryTakeOver(ReplicaState expected, Phase next) throws IOException {
    Replica.Versioned found = replica.head().orElseThrow(ReplicaHead::missing);
    if (!found.state().equals(expected)) {
      return false;
    }
    try {
      replica.checkWritable();
      if (!tryRewrite(found)) {
        return false;
      }
    } catch (ReplicaException e) {
      throw e;
    } catch (IOException e) {
      System.getLogger(Replicator.class.getName())
          .log(
              Level.WARNING,
              "cannot take over " + replica.location() + " yet: " + Replica.reason(e));
      marker.adopt(expected);
    }
    marker.enter(next);
    return true;
  }

  /** Takes over from a busy server, after checking what it has added to the downloaded state. */
  synchronized void takeOverLatest(ReplicaState downloaded) throws IOException {
    Set<String> checked = new HashSet<>(downloaded.objects().toList());
    for (int attempt = 0; attempt < MAX_TAKEOVER_ATTEMPTS; attempt++) {
      Replica.Versioned found = replica.head().orElseThrow(ReplicaHead::missing);
      for (ReplicaFile file : found.state().files()) {
        for (ReplicaFile.Extent extent : file.extents()) {
          if (checked.add(extent.object())) {
            var _ = replica.read(extent, file.path());
          }
        }
      }
      if (tryRewrite(found)) {
        return;
      }
    }
    throw new IOException("another server keeps writing to it; stop that server first");
  }

  private boolean tryRewrite(Replica.Versioned found) throws IOException {
    ReplicaState last = found.state();
    state = last;
    version = found.version();
    return tryWrite(next(last.journal(), last.time(), last.files()));
  }

  private ReplicaState next(UUID journal, Instant time, List<ReplicaFile> files) {
    String origin = state == null ? "" : state.origin();
    return new ReplicaState(origin + replica.newName(), journal, time, files, writer);
  }

  /** Makes the next state say that no server is writing. */
  synchronized void release() {
    writer = ReplicaState.STOPPED;
  }

  /** Returns whether a commit is needed, even if no file has changed. */
  synchronized boolean hasOtherWriter() {
    return state != null && !state.writer().equals(writer);
  }

  /** Returns whether the next commit supersedes a server that is not known to have stopped. */
  synchronized boolean replacesWriter() {
    return state != null && !List.of(writer, ReplicaState.STOPPED, "").contains(state.writer());
  }

  Optional<Instant> copyTime() {
    return marker.copyTime();
  }

  /**
   * Returns the current state, or empty if the replica is new.
   *
   * @throws ReplicaException if this directory did not write it
   */
  synchronized Optional<ReplicaState> current() throws IOException {
    if (isUncertain) {
      Optional<Replica.Versioned> found = replica.head();
      if (found.isPresent()) {
        requireOwn(found.get().state());
        confirmed(found.get().state(), found.get().version());
      } else if (marker.phase() != Phase.NEW) {
        throw missing();
      }
      isUncertain = false;
    }
    return Optional.ofNullable(state);
  }

  /** Works like {@link #current}, but always asks the storage. */
  synchronized Optional<ReplicaState> latest() throws IOException {
    if (!isUncertain) {
      isUncertain = true; // It stays so if the request fails.
      isUncertain = !replica.headVersion().equals(version);
    }
    return current();
  }

  static IOException missing() {
    return new IOException(
        "it has disappeared; check the bucket or the mount, or stop the server and delete \""
            + ReplicaMarker.DIRECTORY
            + "\" in the data directory to upload everything again");
  }

  private void requireOwn(ReplicaState found) throws ReplicaException {
    if (!marker.hasWritten(found)) {
      throw marker.phase() == Phase.NEW
          ? ReplicaException.refused(
              "it was written from another data directory; "
                  + ReplicaStart.Contents.DIVERGED.advice(data))
          : ReplicaException.superseded();
    }
  }

  /** Makes these files the current state. The first change of a day keeps the previous state. */
  synchronized void commit(UUID journal, Instant time, List<ReplicaFile> files) throws IOException {
    ReplicaState last = current().orElse(null);
    if (keepsDays
        && last != null
        && !last.files().isEmpty()
        && day(last.time()).isBefore(day(time))) {
      // A server that has been superseded must not store its outdated state for this day.
      replica.keep(day(time), latest().orElse(last));
    }
    ReplicaState next = next(journal, time, files);
    if (!tryWrite(next) && current().filter(found -> found.id().equals(next.id())).isEmpty()) {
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
    marker.confirm(found, false);
  }
}
