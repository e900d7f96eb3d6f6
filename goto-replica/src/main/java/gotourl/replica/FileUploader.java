package gotourl.replica;

import gotourl.journal.BackupFile;
import gotourl.journal.Disk;
import gotourl.journal.Journal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Uploads the bytes of files that a replica does not have yet. An upload that has failed continues
 * after its last extent. Thread-safe.
 */
final class FileUploader {

  /** The size of most objects. It limits the heap that an upload or a download needs. */
  static final int MAX_EXTENT_BYTES = 2 << 20;

  /** The bytes of a changing file stay in the state until they exceed this size. */
  static final int MAX_TAIL_BYTES = 32 << 10;

  /**
   * A file that has stopped growing is uploaded again if that saves more than this many objects.
   */
  private static final int MAX_EXTRA_EXTENTS = 16;

  private final Replica replica;
  private final Consumer<String> beforeWriting;
  private final Map<String, ReplicaFile> uploaded = new ConcurrentHashMap<>();

  private final AtomicLong bytes = new AtomicLong();
  private final AtomicInteger segments = new AtomicInteger();

  /** The objects that have disappeared from the storage. */
  private volatile Set<String> lost = Set.of();

  /** Creates an uploader that announces the name of each new object to {@code beforeWriting}. */
  FileUploader(Replica replica, Consumer<String> beforeWriting) {
    this.replica = replica;
    this.beforeWriting = beforeWriting;
  }

  long bytes() {
    return bytes.get();
  }

  /** Returns the number of segments whose upload has been started. */
  int segments() {
    return segments.get();
  }

  /** Registers the files that an earlier process has uploaded. */
  void continueFrom(List<ReplicaFile> files) {
    files.forEach(file -> uploaded.put(file.path(), file));
  }

  /** Forgets the files that match, except for those that still exist. */
  void forget(Predicate<ReplicaFile> matches, List<BackupFile> existing) {
    Set<String> paths = existing.stream().map(BackupFile::path).collect(Collectors.toSet());
    uploaded.values().removeIf(file -> matches.test(file) && !paths.contains(file.path()));
  }

  /** Makes the files with any of these objects count as not uploaded. */
  void setLost(Set<String> objects) {
    lost = objects;
  }

  /** Returns the objects of all complete and partial uploads. */
  Stream<String> objects() {
    return uploaded.values().stream().flatMap(ReplicaFile::objects);
  }

  boolean isComplete(BackupFile source) {
    return isComplete(known(source), source);
  }

  private static boolean isComplete(ReplicaFile file, BackupFile source) {
    return file.size() == source.size() && (source.isChanging() || file.tail().isEmpty());
  }

  private ReplicaFile known(BackupFile source) {
    ReplicaFile file = uploaded.get(source.path());
    Set<String> missing = lost;
    // A power failure can leave a file shorter than its copy.
    return file != null
            && file.identity().equals(source.identity())
            && file.size() <= source.size()
            && (missing.isEmpty() || file.objects().noneMatch(missing::contains))
        ? file
        : ReplicaFile.empty(source);
  }

  List<ReplicaFile> upload(List<BackupFile> sources) throws IOException {
    List<ReplicaFile> files = new ArrayList<>();
    for (BackupFile source : sources) {
      files.add(upload(source, () -> false));
    }
    return files;
  }

  /** Uploads a file, or a part of it if {@code isCancelled} becomes true. */
  ReplicaFile upload(BackupFile source, BooleanSupplier isCancelled) throws IOException {
    return extend(known(source), source, isCancelled, part -> uploaded.put(part.path(), part));
  }

  /** Returns whether a file that has stopped growing has many small extents. */
  boolean isFragmented(BackupFile source) {
    return !source.isChanging()
        && isComplete(source)
        && known(source).extents().size() > source.size() / MAX_EXTENT_BYTES + MAX_EXTRA_EXTENTS;
  }

  /** Uploads a file again in large extents, which keeps the state small and a restore fast. */
  void defragment(BackupFile source, BooleanSupplier isCancelled) throws IOException {
    ReplicaFile file = extend(ReplicaFile.empty(source), source, isCancelled, _ -> {});
    if (isComplete(file, source)) {
      uploaded.put(source.path(), file);
    }
  }

  private ReplicaFile extend(
      ReplicaFile start,
      BackupFile source,
      BooleanSupplier isCancelled,
      Consumer<ReplicaFile> progress)
      throws IOException {
    if (isComplete(start, source) && !start.lacksStart()) {
      return start;
    }
    bytes.addAndGet(source.size() - start.size());
    segments.addAndGet(start.size() == 0 && Journal.isSegment(source.path()) ? 1 : 0);
    ReplicaFile file = start;
    try (Disk.Reader reader = source.opener().open()) {
      while (!isComplete(file, source) && !isCancelled.getAsBoolean()) {
        long at = file.storedBytes();
        ByteBuffer chunk =
            ByteBuffer.allocate((int) Math.min(MAX_EXTENT_BYTES, source.size() - at));
        reader.read(chunk, at);
        if (chunk.hasRemaining()) {
          throw new IOException(source.path() + " was truncated while it was being read");
        }
        if (source.isChanging() && chunk.capacity() <= MAX_TAIL_BYTES) {
          file = file.withTail(chunk.array());
        } else {
          String object = replica.newName();
          beforeWriting.accept(object);
          file = file.with(replica.write(object, chunk.array()));
        }
        progress.accept(file);
      }
      if (file.lacksStart()) {
        ByteBuffer first =
            ByteBuffer.allocate((int) Math.min(ReplicaFile.START_BYTES, file.size()));
        reader.read(first, 0);
        file = file.withStart(first.array());
        progress.accept(file);
      }
    }
    return file;
  }
}
