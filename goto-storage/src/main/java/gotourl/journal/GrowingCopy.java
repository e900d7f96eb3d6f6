package gotourl.journal;

import gotourl.journal.SegmentScan.TornTail;
import java.io.Closeable;
import java.io.IOException;

/**
 * Copies the active segment in whole frames while the segment grows, syncing after each step. After
 * any exception, the only valid operation is {@link #close}.
 *
 * <p>Frames that are written but not yet synced are copied too, so the copy is always a prefix of
 * what was appended. If the source disk later rejects or loses those frames, the next segment's
 * header marks them as discarded, both in the copy and in the original.
 */
final class GrowingCopy implements Closeable {

  private final SegmentName name;
  private final SegmentHeader header;
  private final Disk.Appender file;

  /** The frame boundary up to which the segment has been copied and synced. */
  private long end;

  private GrowingCopy(SegmentName name, SegmentHeader header, Disk.Appender file) {
    this.name = name;
    this.header = header;
    this.file = file;
  }

  /** Starts a copy that contains all complete frames of the segment, replacing any earlier copy. */
  static GrowingCopy begin(SegmentName name, SegmentHeader header, Disk.Reader segment, Disk target)
      throws IOException {
    String temporary = name.file() + Journal.TEMPORARY_SUFFIX;
    GrowingCopy copy = new GrowingCopy(name, header, target.create(temporary));
    try {
      copy.copy(segment, SegmentHeader.BYTES);
      copy.growByWholeFrames(segment);
      copy.file.sync();
      target.rename(temporary, name.file());
      target.sync();
      return copy;
    } catch (IOException | RuntimeException e) {
      try {
        copy.close();
      } catch (IOException closing) {
        e.addSuppressed(closing);
      }
      throw e;
    }
  }

  SegmentName name() {
    return name;
  }

  long end() {
    return end;
  }

  boolean isOf(SegmentHeader other) {
    return header.equals(other);
  }

  /** Copies all newly appended complete frames, and returns the number of bytes copied. */
  long growByWholeFrames(Disk.Reader segment) throws IOException {
    return copy(segment, endOfFrames(segment, header, end, segment.size()));
  }

  /**
   * Returns where the complete frames end, given the end of an earlier frame and the file's size.
   */
  static long endOfFrames(Disk.Reader segment, SegmentHeader header, long from, long size)
      throws IOException {
    if (size <= from) {
      return from;
    }
    TornTail torn = new TornTail();
    new SegmentScan(segment, header.salt(), size).run(from, torn);
    return torn.end(size);
  }

  /** Copies the rest of a segment that has stopped growing. Returns the number of bytes. */
  long complete(Disk.Reader segment) throws IOException {
    return copy(segment, segment.size());
  }

  private long copy(Disk.Reader segment, long to) throws IOException {
    long from = end;
    if (to <= from) {
      return 0;
    }
    DiskFiles.append(segment, "a file", from, to, file);
    file.sync();
    end = to;
    return to - from;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
