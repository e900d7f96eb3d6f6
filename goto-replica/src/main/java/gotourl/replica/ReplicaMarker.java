package gotourl.replica;

import gotourl.crypto.Sha256;
import gotourl.io.FileOwner;
import gotourl.journal.BackupFile;
import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import gotourl.journal.JournalFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record in a data directory of the states that it has written to one replica. The directory
 * may write the next state only while the current one is among them. A copy of the directory thus
 * loses that right as soon as the original has written again, and the reverse.
 *
 * <p>It holds a lock, so that only one process replicates a directory to a location.
 */
public final class ReplicaMarker implements Closeable {

  static final String DIRECTORY = "replicas";

  private static final String FILE = "states";

  /** How many writes of unknown outcome are remembered, because each could still arrive. */
  private static final int MAX_ATTEMPTS = 32;

  /** What a server has to know at its next start. */
  enum Phase {
    /** No write has been confirmed yet. */
    NEW,
    /** The directory has been restored, and the operator has not been told yet. */
    RESTORED,
    WRITING,
    SUPERSEDED
  }

  /** Starts the line for {@link #copied}, which version 0.5.0 takes for the ID of a state. */
  private static final String COPIED = "copied ";

  /** The position in the journal before which the replica is known to have had every frame. */
  private record Copied(String origin, long position, Instant time) {}

  private final Path data;
  private final ReservedFile states;
  private final DirectoryLock lock;
  private Phase phase = Phase.NEW;
  private List<String> ids = List.of();

  /** The name and identity of the last segment with frames that was sent, or an empty string. */
  private String segment = "";

  private @Nullable Copied copied;

  private ReplicaMarker(Path data, Path directory, DirectoryLock lock) {
    this.data = data;
    this.states = new ReservedFile(directory, FILE);
    this.lock = lock;
  }

  static ReplicaMarker open(Path data, ReplicaLocation location) throws IOException {
    String name = HexFormat.of().toHexDigits(Sha256.prefixOf(location.toString()));
    Path directory = data.resolve(DIRECTORY).resolve(name);
    for (Path each : List.of(data.resolve(DIRECTORY), directory)) {
      if (!Files.isDirectory(each)) {
        FileDisk.open(each).close();
        FileOwner.inherit(each);
      }
    }
    Disk disk = FileDisk.openExisting(directory);
    ReplicaMarker marker;
    try {
      marker = new ReplicaMarker(data, directory, DirectoryLock.acquire(directory));
    } catch (DirectoryLock.HeldException e) {
      throw new IOException(
          "process " + e.pid() + " is already copying this data directory to it", e);
    }
    try {
      String text = DiskFiles.read(disk, FILE);
      if (text != null) {
        List<String> lines = text.lines().toList();
        marker.phase = Phase.valueOf(lines.getFirst());
        marker.segment = lines.get(1);
        if (!marker.segment.isEmpty() && !Journal.isSegment(marker.segment.split(" ", -1)[0])) {
          throw new IOException("invalid segment \"" + marker.segment + "\"");
        }
        marker.ids = lines.stream().skip(2).filter(line -> !line.startsWith(COPIED)).toList();
        if (lines.getLast().startsWith(COPIED)) {
          String[] words = lines.getLast().split(" ", -1);
          marker.copied = new Copied(words[1], Long.parseLong(words[2]), Instant.parse(words[3]));
        }
      }
      return marker;
    } catch (IOException
        | IllegalArgumentException
        | DateTimeException
        | NoSuchElementException
        | IndexOutOfBoundsException e) {
      marker.close();
      throw new IOException("cannot read " + directory.resolve(FILE) + ": " + e.getMessage(), e);
    }
  }

  /** Gives up the right to write to all replicas, which have data that the directory has lost. */
  public static void forgetAll(Path data) throws IOException {
    if (Files.isDirectory(data.resolve(DIRECTORY))) {
      try (DirectoryStream<Path> markers =
          Files.newDirectoryStream(data.resolve(DIRECTORY), Files::isDirectory)) {
        for (Path marker : markers) {
          Files.deleteIfExists(marker.resolve(FILE));
          FileDisk.openExisting(marker).sync();
        }
      }
    }
  }

  synchronized Phase phase() {
    return phase;
  }

  synchronized boolean hasWritten(ReplicaState state) {
    return ids.contains(state.id());
  }

  /**
   * Durably records a state before it is sent. The states before {@code current} are forgotten,
   * because a conditional write can no longer bring them back.
   */
  synchronized void beforeWriting(ReplicaState next, @Nullable ReplicaState current)
      throws IOException {
    int from = current == null ? 0 : ids.indexOf(current.id());
    List<String> kept = new ArrayList<>(from < 0 ? List.of() : ids.subList(from, ids.size()));
    if (kept.size() > MAX_ATTEMPTS) {
      kept.remove(1);
    }
    kept.add(next.id());
    write(phase, lastSegment(next), kept);
  }

  /** Lets this directory continue a state that another has written. */
  synchronized void adopt(ReplicaState state) throws IOException {
    write(phase, lastSegment(state), Stream.concat(Stream.of(state.id()), ids.stream()).toList());
  }

  private static String lastSegment(ReplicaState state) {
    return state
        .lastSegmentWithFrames()
        .map(file -> file.path() + " " + file.identity())
        .orElse("");
  }

  /**
   * Durably records that both the directory and the replica have this state.
   *
   * @param isSealed whether the directory's copy of the last segment will never grow
   */
  synchronized void confirm(ReplicaState state, boolean isSealed) throws IOException {
    copied = new Copied(state.origin(), end(state, isSealed), state.time());
    write(phase, lastSegment(state), ids);
  }

  private static long end(ReplicaState state, boolean isSealed) {
    long position = 0;
    for (ReplicaFile file : state.files()) {
      if (Journal.isSegment(file.path())) {
        boolean isWhole = isSealed && JournalFiles.hasFrames(file.size());
        position = position(file.path(), isWhole ? 1L << Integer.SIZE : file.size());
      }
    }
    return position;
  }

  /** Every frame of a compacted segment counts as being at the end of the run that it replaces. */
  private static long position(String segment, long offset) {
    String[] parts = segment.split("\\.", -1);
    return (Long.parseUnsignedLong(parts[0], 16) << Integer.SIZE)
        + (parts.length > 2 ? Integer.MAX_VALUE : offset);
  }

  /** Returns whether this state continues one that had this byte of a segment. */
  synchronized boolean hasCopied(String name, long offset, ReplicaState state) throws IOException {
    return copied != null
        && copied.origin.equals(state.origin())
        && position(name, offset) < Math.min(copied.position, end(state, true))
        && hasLastSegment();
  }

  /** Returns whether the replica is known to have all frames of a segment. */
  synchronized boolean hasCopiedAll(BackupFile segment) {
    return !JournalFiles.hasFrames(segment.size())
        || (copied != null && position(segment.path(), segment.size()) <= copied.position);
  }

  /** Returns whether the replica is known to have no files yet. */
  synchronized boolean isUnfinished() {
    return copied != null && copied.position == 0;
  }

  /** Returns the time of the last state that was uploaded or downloaded. */
  synchronized Optional<Instant> copyTime() {
    return Optional.ofNullable(copied).map(Copied::time);
  }

  /**
   * Checks that the directory has not lost its last segments, which a store cannot notice. Call it
   * before the store is opened, since that replaces a segment that a power failure has emptied.
   */
  synchronized void requireLastSegment() throws IOException {
    if (!hasLastSegment()) {
      throw ReplicaException.refused(
          "it has the segment %s, which this data directory has lost in whole or part; start the server once the replica is reachable, which restores it"
              .formatted(segment.split(" ", -1)[0]));
    }
  }

  private boolean hasLastSegment() throws IOException {
    String[] parts = segment.split(" ", -1);
    if (parts.length < 2) {
      return true;
    }
    long size = copied == null ? 0 : copied.position - position(parts[0], 0);
    return JournalFiles.hasSegment(
        FileDisk.openExisting(data), parts[0], parts[1], size > Integer.MAX_VALUE ? 0 : size);
  }

  synchronized void enter(Phase next) throws IOException {
    if (next != phase) {
      write(next, segment, ids);
    }
  }

  private void write(Phase nextPhase, String nextSegment, List<String> nextIds) throws IOException {
    List<String> lines = new ArrayList<>(List.of(nextPhase.name(), nextSegment));
    lines.addAll(nextIds);
    if (copied != null) {
      lines.add(COPIED + copied.origin + " " + copied.position + " " + copied.time);
    }
    try {
      states.write(String.join("\n", lines) + "\n");
    } catch (IOException e) {
      throw unwritable(data, e);
    }
    phase = nextPhase;
    segment = nextSegment;
    ids = nextIds;
  }

  /** Returns an error that cannot be mistaken for one of the replica's storage. */
  static IOException unwritable(Path data, IOException cause) {
    return new IOException(
        "cannot write to the data directory " + data + ": " + Replica.reason(cause), cause);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
