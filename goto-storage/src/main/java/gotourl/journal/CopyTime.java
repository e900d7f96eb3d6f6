package gotourl.journal;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The file that records when a backup was taken. The backup contains everything that was
 * acknowledged before that time. The file is optional, so a backup without it is still complete.
 */
public final class CopyTime {

  static final String FILE = "backup-time";

  /** The file that a server adds to a backup, because its clicks do not change the journal. */
  public static final String IN_SERVICE = "in-service";

  private CopyTime() {}

  static void write(Disk copy, Instant time) throws IOException {
    DiskFiles.write(copy, FILE, time.truncatedTo(ChronoUnit.MILLIS) + "\n");
  }

  /** Returns the backup time, or empty if it is unknown or this is not an unused backup. */
  public static Optional<Instant> read(Disk disk) throws IOException {
    return isInService(disk) ? Optional.empty() : ofJournal(disk);
  }

  /** Records that a server runs on the directory, if it is an unused backup. */
  public static void markInService(Disk disk) throws IOException {
    if (read(disk).isPresent()) {
      DiskFiles.write(disk, IN_SERVICE, String.valueOf(DiskFiles.read(disk, FILE)));
    }
  }

  /** The mark repeats the time, because earlier versions update a backup without deleting it. */
  public static boolean isInService(Disk disk) throws IOException {
    String mark = DiskFiles.read(disk, IN_SERVICE);
    return mark != null && mark.equals(DiskFiles.read(disk, FILE));
  }

  /** Returns the backup time for as long as no change has been saved in the journal. */
  public static Optional<Instant> ofJournal(Disk disk) throws IOException {
    String text = DiskFiles.read(disk, FILE);
    if (text == null || !isCopy(disk)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Instant.parse(text.strip()));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Returns whether the directory is a copy that no server has appended to. */
  private static boolean isCopy(Disk disk) throws IOException {
    CopyRecord record;
    try {
      record = CopyRecord.read(disk);
    } catch (CopyRefusedException e) {
      return false;
    }
    if (record == null) {
      return false;
    }
    for (SegmentName name : SegmentName.in(disk)) {
      if (CopyDirectory.isAppendedTo(disk, name, record)) {
        return false;
      }
    }
    return true;
  }
}
