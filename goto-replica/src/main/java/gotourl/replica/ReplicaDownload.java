package gotourl.replica;

import gotourl.journal.DamagedCopy;
import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.IncompleteMarker;
import gotourl.journal.Journal;
import gotourl.journal.JournalFiles;
import gotourl.replica.ReplicaFile.Extent;
import gotourl.store.clicks.ClickDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Turns a state of a replica into an ordinary backup directory. */
public final class ReplicaDownload {

  /** The number of objects that are requested at once. They take up to 48 MiB of heap. */
  private static final int MAX_PENDING = 8;

  private static final List<String> SUBDIRECTORIES =
      List.of("", "audit", "clicks", "clicks/orphans", "clicks/new", "clicks/journal");

  /** Provides the bytes of an extent that starts at this offset of a file. Thread-safe. */
  interface Source {
    byte[] read(ReplicaFile file, Extent extent, long offset) throws IOException;
  }

  private ReplicaDownload() {}

  /**
   * Downloads all that is readable into a new or empty directory, without changing the replica.
   *
   * @param day selects the state at the start of this day in UTC, instead of the current one
   * @param onlyJournal whether to leave out the clicks and the audit log
   * @return a message for each gap, which the backup has as a damaged range
   */
  public static List<String> to(
      Path directory, Replica replica, Optional<LocalDate> day, boolean onlyJournal)
      throws IOException {
    ReplicaState state = day.isPresent() ? at(replica, day.get()) : current(replica);
    Set<String> gaps = new ConcurrentSkipListSet<>();
    try (FileDisk top = FileDisk.open(directory);
        DirectoryLock _ = DirectoryLock.acquire(directory)) {
      IncompleteMarker.begin(top);
      try {
        write(state.files(onlyJournal), rescuing(replica, gaps), directory);
      } catch (IOException e) {
        deleteFiles(directory, _ -> true);
        IncompleteMarker.end(top);
        throw e;
      }
      if (gaps.isEmpty()) {
        JournalFiles.markAsBackup(top, state.time());
      } else {
        DamagedCopy.finish(top);
      }
      IncompleteMarker.end(top);
    }
    return List.copyOf(gaps);
  }

  private static Source rescuing(Replica replica, Set<String> gaps) {
    return (file, extent, offset) -> {
      try {
        return replica.read(extent, file.path());
      } catch (DamagedObjectException e) {
        gaps.add("%s (%d bytes from offset %d)".formatted(e.getMessage(), extent.size(), offset));
        byte[] bytes = replica.remains(extent);
        byte[] start = Base64.getDecoder().decode(offset == 0 ? file.start() : "");
        System.arraycopy(start, 0, bytes, 0, Math.min(start.length, bytes.length));
        if (file.path().startsWith("audit/") && bytes[bytes.length - 1] == 0) {
          bytes[bytes.length - 1] = '\n'; // Keeps the next event on a line of its own.
        }
        return bytes;
      }
    };
  }

  private static ReplicaState current(Replica replica) throws IOException {
    return requireComplete(
        replica
            .head()
            .orElseThrow(() -> new IOException("there is no replica at this location"))
            .state());
  }

  static ReplicaState requireComplete(ReplicaState state) throws ReplicaException {
    if (state.files().stream().map(ReplicaFile::path).noneMatch(Journal::isSegment)) {
      throw ReplicaException.refused("its first upload has not finished, so it has no links yet");
    }
    return state;
  }

  /** A day without changes has no state of its own, because it equals the next one. */
  private static ReplicaState at(Replica replica, LocalDate day) throws IOException {
    NavigableSet<LocalDate> days = replica.days();
    LocalDate next = days.ceiling(day);
    ReplicaState state = next == null ? current(replica) : requireComplete(replica.state(next));
    if (!ReplicaHead.day(state.time()).isBefore(day)) {
      throw new IOException(
          "it has no state from the start of "
              + day
              + (days.isEmpty()
                  ? ""
                  : "; it has states for "
                      + days.stream().map(LocalDate::toString).collect(Collectors.joining(", "))));
    }
    return state;
  }

  /** Writes the files durably. */
  static void write(List<ReplicaFile> files, Source source, Path directory) throws IOException {
    Deque<Callable<byte[]>> remaining = new ArrayDeque<>();
    for (ReplicaFile file : files) {
      file.extentsByOffset()
          .forEach((at, extent) -> remaining.add(() -> source.read(file, extent, at)));
    }
    Deque<Future<byte[]>> pending = new ArrayDeque<>();
    try (ExecutorService readers =
        Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("goto-replica-download").factory())) {
      for (ReplicaFile file : files) {
        Path path = directory.resolve(file.path());
        try (Disk.Appender out =
            new ClickDisk(directory, path.resolveSibling(""), false)
                .create(path.getFileName().toString())) {
          for (int i = 0; i < file.extents().size(); i++) {
            while (pending.size() < MAX_PENDING && !remaining.isEmpty()) {
              pending.add(readers.submit(remaining.remove()));
            }
            append(out, await(pending.remove()), path);
          }
          append(out, file.tailBytes(), path);
          out.sync();
        }
      }
    }
    sync(directory);
  }

  /** Names the file in an error, so that a full disk is not mistaken for a full bucket. */
  private static void append(Disk.Appender out, byte[] bytes, Path path) throws IOException {
    try {
      out.append(ByteBuffer.wrap(bytes));
    } catch (IOException e) {
      throw new IOException("cannot write " + path + ": " + Replica.reason(e), e);
    }
  }

  static void sync(Path directory) throws IOException {
    for (String name : SUBDIRECTORIES) {
      new ClickDisk(directory, directory.resolve(name), false).sync();
    }
  }

  private static byte[] await(Future<byte[]> download) throws IOException {
    try {
      return download.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Deletes the matching files among those that a replica could have. */
  static void deleteFiles(Path directory, Predicate<String> matches) throws IOException {
    for (String subdirectory : SUBDIRECTORIES) {
      Disk disk = new ClickDisk(directory, directory.resolve(subdirectory), false);
      for (String name : disk.list()) {
        String path = subdirectory.isEmpty() ? name : subdirectory + "/" + name;
        if (ReplicaFile.isPath(path) && matches.test(path)) {
          disk.delete(name);
        }
      }
    }
  }
}
