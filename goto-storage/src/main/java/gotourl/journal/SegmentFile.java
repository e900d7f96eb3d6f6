package gotourl.journal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A segment file with its header and size.
 *
 * @param name the actual file name, which may differ from the one that the header implies
 * @param damagedAt the offset of the damaged copy of the header, or -1
 */
record SegmentFile(String name, SegmentHeader header, long bytes, int damagedAt) {

  /**
   * Reads a segment file's header. Returns null if both copies of the header are damaged.
   *
   * @throws BrokenJournalException if the segment has a newer format or a different content type
   */
  static @Nullable SegmentFile read(Disk disk, String name, int content) throws IOException {
    long size;
    SegmentHeader.Decoded decoded;
    try (Disk.Reader reader = disk.open(name)) {
      size = reader.size();
      decoded = SegmentHeader.read(reader);
    }
    return switch (decoded) {
      case SegmentHeader.Decoded.Damaged() -> null;
      case SegmentHeader.Decoded.Newer(int format) ->
          throw new BrokenJournalException(
              ("%s has format %d, but this version of Goto supports formats up to %d; run the newer"
                      + " version, or restore a backup from before the upgrade")
                  .formatted(name, format, SegmentHeader.FORMAT));
      case SegmentHeader.Decoded.Valid(SegmentHeader header, int damagedAt, _) -> {
        if (header.content() != content) {
          throw new BrokenJournalException(
              "%s has content type %d instead of %d".formatted(name, header.content(), content));
        }
        yield new SegmentFile(name, header, size, damagedAt);
      }
    };
  }

  boolean isMisnamed() {
    return !name.equals(header.fileName());
  }

  long first() {
    return header.first();
  }

  long number() {
    return header.number();
  }

  /** Returns whether both files have the same range and generation, and are thus duplicates. */
  boolean isSameAs(SegmentFile other) {
    return header.fileName().equals(other.header.fileName());
  }

  boolean overlaps(long firstOfOther, long numberOfOther) {
    return first() <= numberOfOther && firstOfOther <= number();
  }

  boolean covers(SegmentFile other) {
    return first() <= other.first() && other.number() <= number();
  }
}
