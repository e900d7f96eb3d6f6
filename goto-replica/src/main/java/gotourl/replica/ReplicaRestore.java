package gotourl.replica;

import gotourl.io.EmptyDirectory;
import gotourl.journal.DirectoryLock;
import gotourl.journal.FileDisk;
import gotourl.journal.IncompleteMarker;
import gotourl.journal.JournalCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Restores an empty data directory from its replica, before a server opens it. */
public final class ReplicaRestore {

  /** Goto's files that a data directory may have although it is empty. */
  private static final Set<String> OWN_FILES =
      Set.of(DirectoryLock.NAME, ReplicaMarker.DIRECTORY, "unfinished.tmp");

  private ReplicaRestore() {}

  /**
   * Restores the directory, unless it has links or the replica is new. The directory becomes the
   * replica's writer first, so that no earlier server can change what is being downloaded.
   *
   * @param onBegin called before the download
   * @throws IOException if the directory is empty and the replica cannot be read
   */
  public static void ifEmpty(Path data, Replica replica, Runnable onBegin) throws IOException {
    if (hasLinks(data)) {
      try (ReplicaMarker marker = ReplicaMarker.open(data, replica.location())) {
        marker.requireLastSegment(data);
      }
      return;
    }
    Optional<Replica.Versioned> head = replica.head();
    replica.checkWritable();
    if (head.isEmpty()) {
      return;
    }
    // A restore that is bound to fail must not stop a server that could still repair the replica.
    ReplicaInspection.requireObjects(
        ReplicaDownload.requireComplete(head.get().state()), replica.objects());
    requireEmpty(data);
    FileDisk.open(data).close();
    try (DirectoryLock _ = DirectoryLock.acquire(data);
        ReplicaMarker marker = ReplicaMarker.open(data, replica.location())) {
      if (!hasLinks(data)) { // Another process may have restored it meanwhile.
        onBegin.run();
        ReplicaDownload.write(new ReplicaHead(replica, marker, false).takeOver(), replica, data);
      }
    }
  }

  private static boolean hasLinks(Path data) throws IOException {
    return Files.isDirectory(data)
        && JournalCopy.hasSegments(FileDisk.openExisting(data))
        && !isInterrupted(data);
  }

  /** Only a restore leaves a directory that is unfinished and has a replica. */
  private static boolean isInterrupted(Path data) throws IOException {
    return Files.isDirectory(data.resolve(ReplicaMarker.DIRECTORY))
        && IncompleteMarker.exists(FileDisk.openExisting(data));
  }

  private static void requireEmpty(Path data) throws IOException {
    if (Files.isDirectory(data) && !isInterrupted(data)) {
      Optional<String> other =
          EmptyDirectory.firstOther(EmptyDirectory.names(data), OWN_FILES::contains);
      if (other.isPresent()) {
        throw ReplicaException.refused(
            data
                + " has no links, but contains other files, such as \""
                + other.get()
                + "\"; restore into a new or empty directory");
      }
    }
  }
}
