package gotourl.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Copies {@link BackupFile}s into a directory, and keeps them up to date. The caller must hold the
 * directory's lock. Not thread-safe.
 *
 * <p>A file gets its final name only after it is synced, and each name is durable before the next.
 * Immutable files are hard-linked where possible. A changing file grows in place only if this
 * object created it. An earlier copy is replaced, because a crash may have torn it, and older
 * backups may link to it.
 */
public final class FileMirror implements Closeable {

  /** How many trailing bytes of two files are compared. This covers most of a Parquet footer. */
  private static final int TAIL_BYTES = 64 << 10;

  /** A copied file. Its appender stays open while the file is changing. */
  private record Copy(BackupFile file, Disk.@Nullable Appender appender) {}

  private final Function<String, Disk> directories;
  private final Map<String, Disk> disks = new HashMap<>();
  private final Map<String, Copy> copies = new HashMap<>();
  private long bytes;

  /** Creates a mirror. The function returns the target for a path such as {@code audit/}. */
  public FileMirror(Function<String, Disk> directories) {
    this.directories = directories;
  }

  /**
   * Brings the copy of a store up to date. New files appear only after all have been copied, and
   * expired files are deleted last. It is safe to retry after an exception.
   *
   * @return the number of bytes copied, not counting hard links
   */
  public long update(StoreFiles store) throws IOException {
    long before = bytes;
    return BackupFile.retrying(() -> {
      tryUpdate(store);
      return bytes - before;
    });
  }

  private void tryUpdate(StoreFiles store) throws IOException {
    Set<String> existing = new HashSet<>();
    Set<String> expired = new LinkedHashSet<>();
    for (String directory : store.directories()) {
      for (String name : disk(directory).list().stream().sorted().toList()) {
        existing.add(directory + name);
        if (name.endsWith(Journal.TEMPORARY_SUFFIX) || store.isCache(name)) {
          delete(directory + name);
        } else if (store.expires(directory, name)) {
          expired.add(directory + name);
        }
      }
    }
    List<BackupFile> pending = new ArrayList<>();
    try {
      for (BackupFile file : store.list()) {
        expired.remove(file.path());
        pending.add(file);
        if (!stageOrSkip(store, file, existing.contains(file.path()))) {
          pending.removeLast();
        }
      }
      for (BackupFile file : pending) {
        publish(file);
      }
    } catch (IOException | RuntimeException e) {
      try (Closeable _ = () -> forget(pending.stream().map(BackupFile::path).toList())) {
        throw e;
      }
    }
    for (String path : expired) {
      delete(path);
    }
  }

  private boolean stageOrSkip(StoreFiles store, BackupFile file, boolean exists)
      throws IOException {
    try {
      if (!exists) {
        forget(List.of(file.path()));
      } else if (!file.isChanging() && !hasStarted(file) && hasSameEnd(file)) {
        adopt(file);
      }
      return stage(file);
    } catch (DiskFiles.UnreadableException e) {
      forget(List.of(file.path()));
      deleteTemporary(file);
      store.skip(file, e);
      return false;
    }
  }

  private boolean hasSameEnd(BackupFile file) throws IOException {
    try (Disk.Reader source = file.opener().open();
        Disk.Reader copy = disk(file.path()).open(file.name())) {
      ByteBuffer expected = ByteBuffer.allocate((int) Math.min(TAIL_BYTES, file.size()));
      ByteBuffer actual = ByteBuffer.allocate(expected.capacity());
      DiskFiles.fill(source, file.path(), expected, file.size() - expected.capacity());
      copy.read(actual, Math.max(0, copy.size() - actual.capacity()));
      return copy.size() == file.size() && actual.flip().equals(expected.flip());
    }
  }

  /** Durably copies one file, or its new bytes. After a failed write, the mirror must be closed. */
  void copy(BackupFile file) throws IOException {
    if (stage(file)) {
      publish(file);
    }
  }

  /** Writes the missing bytes. Returns true if they are in a new file that must be published. */
  private boolean stage(BackupFile file) throws IOException {
    if (isCurrent(file)) {
      return false;
    }
    try (Disk.Reader source = file.opener().open()) {
      Copy copy = copies.get(file.path());
      if (copy != null && copy.appender != null && hasStarted(file)) {
        append(file, source, Math.min(copy.file.size(), file.size()), copy.appender);
        return false;
      }
      forget(List.of(file.path()));
      deleteTemporary(file);
      Disk disk = disk(file.path());
      if (file.opener().tryLink(disk, temporary(file))) {
        adopt(file);
      } else {
        append(file, source, 0, disk.create(temporary(file)));
      }
      return true;
    }
  }

  private void append(BackupFile file, Disk.Reader source, long start, Disk.Appender appender)
      throws IOException {
    copies.put(file.path(), new Copy(file, appender));
    DiskFiles.append(source, file.path(), start, file.size(), appender);
    appender.sync();
    bytes += file.size() - start;
    if (!file.isChanging()) {
      adopt(file);
    }
  }

  private void publish(BackupFile file) throws IOException {
    try {
      disk(file.path()).rename(temporary(file), file.name());
      disk(file.path()).sync();
    } catch (NoSuchFileException e) {
      // Callers would mistake this for a replaced source, and continue without the file.
      throw new IOException(file.path() + " has disappeared from the backup", e);
    }
  }

  /** Records that the directory has all of this file. */
  void adopt(BackupFile file) throws IOException {
    forget(List.of(file.path()));
    copies.put(file.path(), new Copy(file, null));
  }

  boolean hasStarted(BackupFile file) {
    Copy copy = copies.get(file.path());
    return copy != null && copy.file.identity().equals(file.identity());
  }

  private boolean isCurrent(BackupFile file) {
    Copy copy = copies.get(file.path());
    return copy != null
        && hasStarted(file)
        && copy.file.size() >= file.size()
        && (file.isChanging() || copy.appender == null);
  }

  long bytesCopied() {
    return bytes;
  }

  /** Deletes a file, without syncing its directory. */
  void delete(String path) throws IOException {
    forget(List.of(path));
    disk(path).delete(path.substring(path.lastIndexOf('/') + 1));
  }

  private void deleteTemporary(BackupFile file) throws IOException {
    try {
      disk(file.path()).delete(temporary(file));
    } catch (NoSuchFileException _) {
      // Only an interrupted copy leaves one.
    }
  }

  private static String temporary(BackupFile file) {
    return file.name() + Journal.TEMPORARY_SUFFIX;
  }

  private Disk disk(String path) {
    return disks.computeIfAbsent(path.substring(0, path.lastIndexOf('/') + 1), directories);
  }

  /** Removes all entries first, so that none stays if a file cannot be closed. */
  private void forget(List<String> paths) throws IOException {
    for (Copy copy : paths.stream().map(copies::remove).toList()) {
      if (copy != null && copy.appender != null) {
        copy.appender.close();
      }
    }
  }

  @Override
  public void close() throws IOException {
    forget(List.copyOf(copies.keySet()));
  }
}
