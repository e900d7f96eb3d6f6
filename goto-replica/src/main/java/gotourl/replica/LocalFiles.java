package gotourl.replica;

import gotourl.io.AtomicFile;
import gotourl.journal.CopyDetector;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.IncompleteMarker;
import gotourl.journal.Journal;
import gotourl.journal.JournalFiles;
import gotourl.journal.TrustedClock;
import gotourl.replica.ReplicaFile.Extent;
import gotourl.store.clicks.ClickDisk;
import gotourl.store.embedded.DataFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares a locked data directory with its replica, and restores its files. */
record LocalFiles(Path data, Replica replica) {

  /** Without this file, webhooks are paused. */
  private static final String WEBHOOK_INSTALLATION = "webhooks/installation";

  /**
   * Downloads the extents of a state that the directory lacks, and returns the files that differ.
   * It replaces nothing, so a server may be running.
   *
   * @param staged the result of an earlier call, which is not downloaded again
   */
  List<ReplicaFile> stage(ReplicaState state, boolean onlyJournal, List<ReplicaFile> staged)
      throws IOException {
    List<ReplicaFile> changed = new ArrayList<>();
    List<ReplicaFile> missing = new ArrayList<>();
    Set<String> kept = new HashSet<>();
    for (ReplicaFile file : ReplicaDownload.requireComplete(state).files(onlyJournal)) {
      if (staged.contains(file)) {
        changed.add(file);
        kept.add(file.path());
      } else if (!has(file) || size(file) != file.size()) {
        changed.add(file);
        missing.add(file);
      }
    }
    ReplicaDownload.deleteFiles(staging(), path -> !kept.contains(path));
    try {
      ReplicaDownload.write(missing, this::fetch, staging());
    } catch (IOException e) {
      discardStaged();
      throw e;
    }
    return changed;
  }

  void discardStaged() throws IOException {
    ReplicaDownload.deleteFiles(staging(), _ -> true);
  }

  private Path staging() {
    return data.resolve(ReplicaMarker.DIRECTORY).resolve("download");
  }

  /** Makes the directory equal to a state. It replaces no file until it has staged all of them. */
  void restore(
      ReplicaState state, boolean onlyJournal, List<ReplicaFile> staged, ReplicaMarker marker)
      throws IOException {
    List<ReplicaFile> changed = stage(state, onlyJournal, staged);
    Set<String> paths = state.files().stream().map(ReplicaFile::path).collect(Collectors.toSet());
    Disk top = FileDisk.openExisting(data);
    IncompleteMarker.begin(top);
    Files.deleteIfExists(data.resolve(WEBHOOK_INSTALLATION));
    for (String path : DataFiles.OUTDATED_BY_RESTORE) {
      Files.deleteIfExists(data.resolve(path));
    }
    for (ReplicaFile file : changed) {
      Path target = data.resolve(file.path());
      ClickDisk.createDirectories(target.resolveSibling(""));
      AtomicFile.rename(staging().resolve(file.path()), target);
    }
    ReplicaDownload.deleteFiles(
        data, path -> !paths.contains(path) && (!onlyJournal || JournalFiles.isListed(path)));
    ReplicaDownload.sync(data);
    JournalFiles.markAsBackup(top, state.time());
    CopyDetector.forget(top);
    TrustedClock.resumeFrom(top, state.time());
    marker.confirm(state, true);
    IncompleteMarker.end(top);
  }

  private byte[] fetch(ReplicaFile file, Extent extent, long offset) throws IOException {
    byte[] local = read(file, offset, extent.size());
    return matches(file, extent, local) ? local : replica.read(extent, file.path());
  }

  /** Returns whether the replica's file starts with all bytes of the directory's. */
  boolean isStartOf(ReplicaFile file) throws IOException {
    try {
      for (Map.Entry<Long, Extent> each : file.extentsByOffset().entrySet()) {
        long at = each.getKey();
        if (at < size(file) && !agrees(file, at, fetch(file, each.getValue(), at))) {
          return false;
        }
      }
    } catch (DamagedObjectException lost) {
      return false;
    }
    return size(file) <= file.size() && agrees(file, file.storedBytes(), file.tailBytes());
  }

  private boolean agrees(ReplicaFile file, long offset, byte[] bytes) throws IOException {
    int common = Math.clamp(size(file) - offset, 0, bytes.length);
    return Arrays.equals(read(file, offset, common), Arrays.copyOf(bytes, common));
  }

  /** Returns whether the directory has every frame, click and audit event of a state. */
  boolean hasAll(ReplicaState state) throws IOException {
    for (ReplicaFile file : state.files().reversed()) {
      if (!isOnlyHeader(file) && !has(file)) {
        return false;
      }
    }
    return !state.files().isEmpty();
  }

  /** Returns whether the directory's file starts with all bytes of the replica's. */
  private boolean has(ReplicaFile file) throws IOException {
    for (Map.Entry<Long, Extent> each : file.extentsByOffset().entrySet()) {
      if (!matches(file, each.getValue(), read(file, each.getKey(), each.getValue().size()))) {
        return false;
      }
    }
    byte[] tail = file.tailBytes();
    return Arrays.equals(tail, read(file, file.storedBytes(), tail.length));
  }

  /** A segment's header ends with its own CRC-32C, so all headers have the same checksum. */
  private static boolean matches(ReplicaFile file, Extent extent, byte[] bytes) {
    return extent.matches(bytes) && !isOnlyHeader(file);
  }

  private static boolean isOnlyHeader(ReplicaFile file) {
    return Journal.isSegment(file.path()) && !JournalFiles.hasFrames(file.size());
  }

  private long size(ReplicaFile file) {
    return data.resolve(file.path()).toFile().length();
  }

  /** Returns a part of the directory's file, or no bytes if the file is too short. */
  private byte[] read(ReplicaFile file, long offset, int length) throws IOException {
    if (length == 0 || size(file) < offset + length) {
      return new byte[0];
    }
    try (Disk.Reader reader = FileDisk.openExisting(data).open(file.path())) {
      ByteBuffer bytes = ByteBuffer.allocate(length);
      reader.read(bytes, offset);
      return bytes.array();
    }
  }
}
