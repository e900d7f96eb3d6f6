package gotourl.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Detects whether a data directory was copied since a server last used it. The name of a marker
 * file contains the file's own identity ({@link Disk#identity}). A copy of the file, made by any
 * program, has a different identity, so the name no longer matches.
 *
 * <p>The original and the copy diverge from that point on, and each is called a timeline. A new
 * timeline must not generate the same values, such as short codes, as the original.
 */
public final class CopyDetector {

  /** The prefix of the marker file's name, which is followed by {@link Disk#identity}. */
  static final String PREFIX = "timeline-";

  private static final String TEXT =
      """
      The name of this file records its identity. Goto uses it to detect a copy of this directory, and generates different short codes in the copy.
      """;

  private CopyDetector() {}

  /**
   * Returns whether the directory is a copy that no server has used yet. Earlier versions wrote no
   * marker file, so a directory without a marker is treated as a copy only if {@code goto backup}
   * created it.
   */
  public static boolean isNew(Disk disk) throws IOException {
    List<String> names = names(disk);
    if (names.isEmpty()) {
      return disk.list().contains(CopyRecord.FILE);
    }
    for (String name : names) {
      if (name.equals(PREFIX + disk.identity(name))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether {@code goto backup} created this directory and a server has since run on it.
   */
  public static boolean hasStartedInBackup(Disk disk) throws IOException {
    return disk.list().contains(CopyRecord.FILE) && !names(disk).isEmpty() && !isNew(disk);
  }

  /** Durably marks the directory as used by a server, so that it no longer counts as a copy. */
  public static void begin(Disk disk) throws IOException {
    if (!names(disk).isEmpty() && !isNew(disk)) {
      return;
    }
    ByteBuffer text = ByteBuffer.wrap(TEXT.getBytes(StandardCharsets.US_ASCII));
    String name =
        DiskFiles.write(
            disk,
            PREFIX + Journal.TEMPORARY_SUFFIX,
            temporary -> PREFIX + disk.identity(temporary),
            file -> file.append(text));
    deleteExcept(name, disk);
  }

  /** Durably marks the directory so that the next server to use it treats it as a copy. */
  public static void end(Disk disk) throws IOException {
    DiskFiles.write(disk, PREFIX, TEXT);
    deleteExcept(PREFIX, disk);
  }

  /**
   * Removes the marker file before {@code goto backup} fills the directory. The backup's own files
   * then identify the directory as a copy.
   */
  public static void forget(Disk disk) throws IOException {
    if (!names(disk).isEmpty()) {
      deleteExcept("", disk);
    }
  }

  private static void deleteExcept(String kept, Disk disk) throws IOException {
    for (String name : names(disk)) {
      if (!name.equals(kept)) {
        disk.delete(name);
      }
    }
    disk.sync();
  }

  private static List<String> names(Disk disk) throws IOException {
    return disk.list().stream()
        .filter(name -> name.startsWith(PREFIX) && !name.endsWith(Journal.TEMPORARY_SUFFIX))
        .toList();
  }
}
