package gotourl.replica;

import gotourl.crypto.Sha256;
import gotourl.io.FileOwner;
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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NoSuchElementException;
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

  private final Disk disk;
  private final DirectoryLock lock;
  private Phase phase = Phase.NEW;
  private List<String> ids = List.of();

  /** The name and identity of the last segment with frames that was sent, or an empty string. */
  private String segment = "";

  private ReplicaMarker(Disk disk, DirectoryLock lock) {
    this.disk = disk;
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
      marker = new ReplicaMarker(disk, DirectoryLock.acquire(directory));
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
        marker.ids = lines.subList(2, lines.size());
      }
      return marker;
    } catch (IOException
        | IllegalArgumentException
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
    write(
        phase,
        next.files().stream()
            .filter(file -> Journal.isSegment(file.path()) && JournalFiles.hasFrames(file.size()))
            .reduce((_, later) -> later)
            .map(file -> file.path() + " " + file.identity())
            .orElse(""),
        kept);
  }

  /**
   * Checks that the directory has not lost its last segments, which a store cannot notice. Call it
   * before the store is opened, since that replaces a segment that a power failure has emptied.
   */
  synchronized void requireLastSegment(Path data) throws IOException {
    if (segment.isEmpty()) {
      return;
    }
    String name = segment.substring(0, segment.indexOf(' '));
    if (!JournalFiles.hasSegment(
        FileDisk.openExisting(data), name, segment.substring(name.length() + 1))) {
      throw ReplicaException.refused(
          "it has the segment "
              + name
              + ", which "
              + data
              + " has lost; move that directory aside to restore the replica, or use a new URL to give up the lost data");
    }
  }

  synchronized void enter(Phase next) throws IOException {
    if (next != phase) {
      write(next, segment, ids);
    }
  }

  private void write(Phase nextPhase, String nextSegment, List<String> nextIds) throws IOException {
    DiskFiles.write(
        disk, FILE, nextPhase + "\n" + nextSegment + "\n" + String.join("\n", nextIds) + "\n");
    phase = nextPhase;
    segment = nextSegment;
    ids = nextIds;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
