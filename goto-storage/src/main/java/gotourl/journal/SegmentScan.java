package gotourl.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Scans the frames of one segment through a fixed-size buffer. */
final class SegmentScan {

  /** The read buffer size, large enough to make system call overhead negligible. */
  private static final int WINDOW_BYTES = 1 << 20;

  interface Visitor {
    void frame(ByteBuffer buffer, int at, int bytes, long offset);

    /** Reports that no valid frame starts at any offset from {@code from} to {@code to - 1}. */
    default void damage(long from, long to) throws IOException {}
  }

  private final Disk.Reader reader;
  private final long salt;
  private final long end;
  private final ByteBuffer window;
  private final CRC32C crc = new CRC32C();

  private long windowStart;

  /** Creates a scan that reads up to {@code end}, which must not be beyond the end of the file. */
  SegmentScan(Disk.Reader reader, long salt, long end) {
    this.reader = reader;
    this.salt = salt;
    this.end = end;
    // Limit the buffer to the segment's size, because zeroing a full-size buffer takes longer than
    // reading a small segment.
    this.window =
        ByteBuffer.allocate(Math.clamp(end, 0, WINDOW_BYTES + Frame.MAX_BYTES))
            .order(ByteOrder.LITTLE_ENDIAN)
            .limit(0);
  }

  void run(Visitor visitor) throws IOException {
    run(SegmentHeader.BYTES, visitor);
  }

  void run(long start, Visitor visitor) throws IOException {
    run(start, end - start, visitor);
  }

  /**
   * Scans the frames that start within this many bytes, and returns the offset to resume at.
   *
   * @param from the start of a frame, or the result of an earlier call
   */
  long run(long from, long bytes, Visitor visitor) throws IOException {
    long offset = from;
    long stop = Math.min(end, from + bytes);
    while (offset < stop) {
      int frameBytes = frameAt(offset);
      if (frameBytes == 0) {
        long damaged = offset;
        do {
          offset++;
        } while (offset < stop && (frameBytes = frameAt(offset)) == 0);
        visitor.damage(damaged, offset);
      }
      if (frameBytes != 0) {
        visitor.frame(window, at(offset), frameBytes, offset);
        offset += frameBytes;
      }
    }
    return offset;
  }

  private int frameAt(long offset) throws IOException {
    return Frame.validBytes(window, at(offset), Frame.mask(salt, offset), crc);
  }

  /**
   * Converts a file offset to an index in the read buffer. Refills the buffer first if a frame at
   * that offset might not fit entirely.
   */
  private int at(long offset) throws IOException {
    long wanted = Math.min(end, offset + Frame.MAX_BYTES);
    if (offset < windowStart || wanted > windowStart + window.limit()) {
      window.clear().limit((int) Math.min(window.capacity(), end - offset));
      reader.read(window, offset);
      window.flip();
      windowStart = offset;
      if (windowStart + window.limit() < wanted) {
        throw new IOException("the file was truncated while it was being read");
      }
    }
    return (int) (offset - windowStart);
  }

  /**
   * Finds where an incomplete final write (a torn tail) begins. This is the first damaged range
   * that is not followed by a frame with the {@link Frame#SYNCED_BEFORE} flag.
   */
  static final class TornTail implements SegmentScan.Visitor {

    /** The start of the torn tail, or -1 if none has been found. */
    long at = -1;

    /**
     * Whether the scan found a frame that proves that data after the segment's header was synced.
     */
    boolean provesSync;

    @Override
    public void frame(ByteBuffer buffer, int position, int bytes, long offset) {
      if (Frame.isSyncedBefore(buffer, position)) {
        at = -1;
        provesSync |= offset > SegmentHeader.BYTES;
      }
    }

    @Override
    public void damage(long from, long to) {
      if (at < 0) {
        at = from;
      }
    }

    /** Returns the end of the valid frames in a file that was scanned up to {@code size}. */
    long end(long size) {
      return at < 0 ? size : at;
    }
  }
}
