package gotourl.journal;

import java.io.IOException;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The parsed file name of a segment, which is enough to order segments without reading them.
 *
 * @param number the segment number, or the last number that a compacted segment replaces
 * @param generation 0 for an original segment, or higher for a compacted one
 */
record SegmentName(long number, long generation) implements Comparable<SegmentName> {

  private static final int NUMBER_DIGITS = 16;
  private static final int GENERATION_DIGITS = 8;

  /** Sorts segments chronologically. A compacted segment follows the segments it replaces. */
  private static final Comparator<SegmentName> ORDER =
      Comparator.<SegmentName>comparingLong(SegmentName::number)
          .thenComparingLong(SegmentName::generation);

  /** Parses a file name. Returns {@code null} if it is not the name of a segment. */
  static @Nullable SegmentName parse(String file) {
    if (!SegmentHeader.FILE_NAME.matcher(file).matches()) {
      return null;
    }
    long number = Long.parseUnsignedLong(file, 0, NUMBER_DIGITS, 16);
    boolean compacted = file.charAt(NUMBER_DIGITS + 1) != 's';
    int at = NUMBER_DIGITS + 1;
    return new SegmentName(
        number, compacted ? Long.parseLong(file, at, at + GENERATION_DIGITS, 16) : 0);
  }

  static NavigableSet<SegmentName> in(Disk disk) throws IOException {
    NavigableSet<SegmentName> names = new TreeSet<>();
    for (String file : disk.list()) {
      SegmentName name = parse(file);
      if (name != null) {
        names.add(name);
      }
    }
    return names;
  }

  String file() {
    return generation == 0
        ? SegmentHeader.fileName(number)
        : SegmentHeader.fileName(number, generation);
  }

  @Override
  public int compareTo(SegmentName other) {
    return ORDER.compare(this, other);
  }
}
