package gotourl.replica;

import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.IncompleteMarker;
import gotourl.journal.JournalFiles;
import gotourl.replica.ReplicaFile.Extent;
import gotourl.store.clicks.ClickDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** Turns a state of a replica into an ordinary backup directory. */
public final class ReplicaDownload {

  /** The number of objects that are requested at once. They take up to 48 MiB of heap. */
  private static final int MAX_PENDING = 8;

  private static final List<String> SUBDIRECTORIES =
      List.of("", "audit", "clicks", "clicks/orphans", "clicks/new", "clicks/journal");

  private ReplicaDownload() {}

  /**
   * Downloads a replica into a new or empty directory, without changing the replica.
   *
   * @param day selects the state at the start of this day in UTC, instead of the current one
   */
  public static void to(Path directory, Replica replica, Optional<LocalDate> day)
      throws IOException {
    ReplicaState state = day.isPresent() ? at(replica, day.get()) : current(replica);
    FileDisk.open(directory).close();
    try (DirectoryLock _ = DirectoryLock.acquire(directory)) {
      try {
        write(state, replica, directory);
      } catch (IOException e) {
        deleteFiles(directory);
        IncompleteMarker.end(FileDisk.openExisting(directory));
        throw e;
      }
    }
  }

  private static ReplicaState current(Replica replica) throws IOException {
    return requireComplete(
        replica
            .head()
            .orElseThrow(() -> new IOException("there is no replica at this location"))
            .state());
  }

  static ReplicaState requireComplete(ReplicaState state) throws ReplicaException {
    if (state.files().isEmpty()) {
      throw ReplicaException.refused("its first upload has not finished, so it has no links yet");
    }
    return state;
  }

  /** A day without changes has no state of its own, because it equals the next one. */
  private static ReplicaState at(Replica replica, LocalDate day) throws IOException {
    NavigableSet<LocalDate> days = replica.days();
    LocalDate next = days.ceiling(day);
    ReplicaState state = next == null ? current(replica) : replica.state(next);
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

  /** Writes all files. Until it returns, the directory is marked as unfinished. */
  static void write(ReplicaState state, Replica replica, Path directory) throws IOException {
    Disk top = FileDisk.openExisting(directory);
    IncompleteMarker.begin(top);
    deleteFiles(directory);
    Deque<Callable<byte[]>> remaining = new ArrayDeque<>();
    for (ReplicaFile file : state.files()) {
      for (Extent extent : file.extents()) {
        remaining.add(() -> replica.read(extent, file.path()));
      }
    }
    Deque<Future<byte[]>> pending = new ArrayDeque<>();
    try (ExecutorService readers =
        Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("goto-replica-download").factory())) {
      for (ReplicaFile file : state.files()) {
        Path path = directory.resolve(file.path());
        try (Disk.Appender out =
            new ClickDisk(directory, path.resolveSibling(""), false)
                .create(path.getFileName().toString())) {
          for (int i = 0; i < file.extents().size(); i++) {
            while (pending.size() < MAX_PENDING && !remaining.isEmpty()) {
              pending.add(readers.submit(remaining.remove()));
            }
            out.append(ByteBuffer.wrap(await(pending.remove())));
          }
          out.append(ByteBuffer.wrap(file.tailBytes()));
          out.sync();
        }
      }
    }
    for (String name : SUBDIRECTORIES) {
      new ClickDisk(directory, directory.resolve(name), false).sync();
    }
    JournalFiles.markAsBackup(top, state.time());
    IncompleteMarker.end(top);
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

  /** Deletes what an unfinished download has written. */
  private static void deleteFiles(Path directory) throws IOException {
    for (String subdirectory : SUBDIRECTORIES) {
      Disk disk = new ClickDisk(directory, directory.resolve(subdirectory), false);
      for (String name : disk.list()) {
        if (ReplicaFile.isPath(subdirectory.isEmpty() ? name : subdirectory + "/" + name)) {
          disk.delete(name);
        }
      }
    }
  }
}
