package gotourl.journal;

import java.io.IOException;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file in a backup directory that identifies the source journal and the last segment copied
 * from that journal. The file is updated before a newer segment is copied. Any newer segment, or a
 * different segment with the same number, must therefore have been created by a server that ran on
 * the backup.
 *
 * @param number the number of the last segment that may have been copied
 * @param salt the salt of that segment
 */
record CopyRecord(UUID journal, long number, long salt) {

  static final String FILE = "backup";

  private static final Pattern TEXT =
      Pattern.compile(
          """
          This directory is kept by goto backup\\.
          journal ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})
          last ([0-9a-f]{16}) ([0-9a-f]{16})
          """);

  static CopyRecord of(SegmentHeader last) {
    return new CopyRecord(last.journal(), last.number(), last.salt());
  }

  /** Reads the record, or returns null if the directory has none. */
  static @Nullable CopyRecord read(Disk disk) throws IOException {
    String text = DiskFiles.read(disk, FILE);
    if (text == null) {
      return null;
    }
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw new CopyRefusedException(
          "the file \""
              + FILE
              + "\" is damaged or was not written by Goto; use a new or empty directory");
    }
    return new CopyRecord(
        UUID.fromString(matcher.group(1)),
        Long.parseUnsignedLong(matcher.group(2), 16),
        Long.parseUnsignedLong(matcher.group(3), 16));
  }

  void write(Disk disk) throws IOException {
    DiskFiles.write(
        disk,
        FILE,
        """
        This directory is kept by goto backup.
        journal %s
        last %016x %016x
        """
            .formatted(journal, number, salt));
  }

  /** Returns whether this segment may have been copied here, rather than created by a server. */
  boolean covers(long segmentNumber, @Nullable SegmentHeader header) {
    return segmentNumber < number
        || (segmentNumber == number && (header == null || header.salt() == salt));
  }
}
