package gotourl.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the frames of one segment, for searches that may read every frame. The cursor
 * verifies frames and skips damaged ranges. It reads the file directly, so it can finish reading a
 * segment that is compacted in the meantime. This class is not thread-safe.
 */
public final class SegmentFrames implements Closeable {

  public interface Visitor {

    /** Receives a frame. The little-endian payload is only valid during the call. */
    void frame(SegmentHeader segment, int kind, ByteBuffer payload);
  }

  /** An offset in one segment file. A compacted segment has another header. */
  public record Position(SegmentHeader segment, long offset) {}

  private final SegmentHeader header;
  private final Disk.Reader file;
  private final SegmentScan scan;
  private final long end;
  private long at;

  private SegmentFrames(SegmentHeader header, Disk.Reader file, long end, long at) {
    this.header = header;
    this.file = file;
    this.scan = new SegmentScan(file, header.salt(), end);
    this.end = end;
    this.at = at;
  }

  /**
   * Opens the segment with this number, or the compacted segment that replaced it. Returns {@code
   * null} if neither exists.
   *
   * @param earlier a previous cursor; if it reads the same file, the new cursor starts where it
   *     stopped
   */
  public static @Nullable SegmentFrames open(
      Segments segments, Disk disk, long number, @Nullable SegmentFrames earlier)
      throws IOException {
    Segments.OpenSegment segment = segments.covering(number);
    while (segment != null) {
      SegmentHeader header = segment.header();
      try {
        return open(
            segment,
            disk,
            earlier != null && earlier.header.equals(header) ? earlier.at : SegmentHeader.BYTES);
      } catch (IOException e) {
        Segments.OpenSegment now = segments.covering(number);
        if (now != null && now.header().equals(header)) {
          throw e;
        }
        segment = now; // The segment was just compacted, so its file is gone.
      }
    }
    return null;
  }

  private static SegmentFrames open(Segments.OpenSegment segment, Disk disk, long at)
      throws IOException {
    Disk.Reader file = disk.open(segment.header().fileName());
    try {
      long end = end(file, segment.isSealed(), segment.mappedEnd());
      return new SegmentFrames(segment.header(), file, end, at);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /**
   * Returns where a segment's frames end. The active segment is written before it is mapped, and
   * bytes after the end of a sealed one come from a failed write.
   */
  private static long end(Disk.Reader file, boolean isSealed, long mappedEnd) throws IOException {
    return isSealed ? mappedEnd : file.size();
  }

  /** Visits roughly the next {@code bytes} bytes of frames. Returns false at the segment's end. */
  public boolean read(int bytes, Visitor visitor) throws IOException {
    at =
        scan.run(
            at,
            bytes,
            (buffer, frameAt, frameBytes, _) ->
                visitor.frame(
                    header,
                    Frame.kind(buffer, frameAt),
                    Frame.payload(buffer, frameAt, frameBytes)));
    return at < end;
  }

  public Position position() {
    return new Position(header, at);
  }

  /** Skips to an offset at which an earlier {@link #read} of the same file stopped. */
  public void skipTo(long offset) {
    at = offset;
  }

  /** Returns whether the last {@link #read} may have met a frame that was still being written. */
  public boolean isNearEnd() {
    return end - at < Frame.MAX_BYTES;
  }

  /** Returns whether this cursor reads the given segment, or the compacted one that replaced it. */
  public boolean covers(long number) {
    return header.first() <= number && number <= header.number();
  }

  /** Returns whether this cursor resumed where the other one stopped. */
  public boolean continues(SegmentFrames earlier) {
    return header.equals(earlier.header);
  }

  /** Closes the file. Until then, a deleted segment still occupies disk space. */
  @Override
  public void close() throws IOException {
    file.close();
  }
}
