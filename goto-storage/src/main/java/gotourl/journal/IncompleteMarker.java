package gotourl.journal;

import java.io.IOException;

/**
 * Marks a directory that a backup or a repair is still writing to. The files may already form a
 * valid journal that lacks most of the links, so the directory must not be treated as complete.
 */
public final class IncompleteMarker {

  static final String FILE = "unfinished";

  private IncompleteMarker() {}

  /** Creates the marker durably. Called before the first segment is written. */
  public static void begin(Disk disk) throws IOException {
    DiskFiles.write(
        disk, FILE, "This directory is incomplete: Goto did not finish writing to it.\n");
  }

  /** Removes the marker durably. Called after the last segment was written and synced. */
  public static void end(Disk disk) throws IOException {
    disk.delete(FILE);
    disk.sync();
  }

  public static boolean exists(Disk disk) throws IOException {
    return disk.list().contains(FILE);
  }

  public static void requireAbsent(Disk disk) throws IOException {
    if (exists(disk)) {
      throw new BrokenJournalException(
          "the directory is an unfinished copy; rerun the command that started it, or use"
              + " another directory");
    }
  }
}
