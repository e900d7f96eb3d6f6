package gotourl.journal;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads and verifies single frames by position, without a system call. Not thread-safe.
 *
 * <pre>
 * read(position) --true--> use kind, bytes, payload
 *               \--false--> no such frame: the position is stale, or the frame is damaged
 * </pre>
 *
 * <p>The frame is copied first, and then the copy is verified and read, so the bytes cannot change
 * in between, whatever happens to the segment. This is also faster, because the lifetime of the
 * mapping is checked once instead of for each byte.
 */
public final class FrameReader {

  private static final Logger LOG = System.getLogger(Journal.class.getName());

  /**
   * The memory page size. Each page of a frame is read once before the checksum is computed, so
   * that an unreadable page causes an exception instead of crashing the process.
   */
  private static final int PAGE_BYTES = 4096;

  /** The size of a frame with a short code and a target of typical length. */
  private static final int TYPICAL_FRAME_BYTES = 72;

  /** The initial size of the copy buffer, which grows to fit the largest frame read. */
  private static final int COPY_BYTES = 256;

  private final Segments segments;
  private final CRC32C crc = new CRC32C();

  /** The view is not kept, because an idle reader would keep its write buffer in memory. */
  private @Nullable SegmentHeader header;

  private byte[] copy = new byte[COPY_BYTES];
  private int lengthBytes;
  private int frameBytes;

  /** This write-only field keeps the JIT compiler from removing the reads in {@link #touch}. */
  @SuppressWarnings("UnusedVariable")
  private int touched;

  public FrameReader(Segments segments) {
    this.segments = segments;
  }

  /** Reads the frame at this position. Returns false if there is no valid frame. */
  public boolean read(long position) {
    try {
      int ordinal = Position.ordinal(position);
      SegmentView view = segments.view(ordinal);
      while (view != null && !readOnce(view, position)) {
        VarHandle.acquireFence(); // Finish reading the bytes before rechecking the view.
        SegmentView now = segments.view(ordinal);
        if (now == view) {
          return false;
        }
        // The buffer was reused during the read, so retry from the file or the other buffer.
        view = now;
      }
      return view != null;
    } catch (InternalError e) {
      LOG.log(Level.ERROR, "cannot read {0}: {1}", segments.describe(position), e.getMessage());
      return false;
    }
  }

  /** Loads the frames at these positions into the CPU's caches. Invalid positions are skipped. */
  public void prefetch(long[] positions, int count) {
    try {
      for (int i = 0; i < count; i++) {
        SegmentView segment =
            positions[i] == 0 ? null : segments.view(Position.ordinal(positions[i]));
        if (segment != null) {
          int offset = Position.offset(positions[i]);
          ByteBuffer bytes = segment.bufferOf(offset);
          int at = segment.indexOf(offset);
          if (at >= 0 && at < bytes.limit() - TYPICAL_FRAME_BYTES) {
            touched += bytes.get(at) + bytes.get(at + TYPICAL_FRAME_BYTES);
          }
        }
      }
    } catch (IllegalStateException | InternalError e) {
      LOG.log(Level.DEBUG, "a segment was dropped or truncated during a prefetch", e);
    }
  }

  private boolean readOnce(SegmentView view, long position) {
    try {
      return readMapped(view, position);
    } catch (IllegalStateException e) {
      LOG.log(Level.DEBUG, "a segment was dropped while it was being read", e);
      return false;
    }
  }

  private boolean readMapped(SegmentView view, long position) {
    header = view.header();
    int offset = Position.offset(position);
    ByteBuffer bytes = view.bufferOf(offset);
    int at = view.indexOf(offset);
    if (at >= bytes.limit()) {
      return false; // The position is past the last frame.
    }
    frameBytes = touch(bytes, at);
    if (frameBytes == 0) {
      return false;
    }
    if (frameBytes > copy.length) {
      copy = new byte[frameBytes];
    }
    bytes.get(at, copy, 0, frameBytes);
    lengthBytes = Frame.lengthBytes(copy);
    return Frame.isValid(copy, frameBytes, Frame.mask(view.header().salt(), offset), crc);
  }

  /**
   * Returns the size in the frame's length field, and loads all of the frame's pages into memory.
   */
  private int touch(ByteBuffer bytes, int at) {
    // Most frames extend into the next cache line, so prefetch that line.
    touched += bytes.get(Math.min(at + TYPICAL_FRAME_BYTES, bytes.limit() - 1));
    int claimed = Frame.claimedBytes(bytes, at);
    for (int i = PAGE_BYTES; i < claimed; i += PAGE_BYTES) {
      touched += bytes.get(at + i);
    }
    if (claimed > 0) {
      touched += bytes.get(at + claimed - 1);
    }
    return claimed;
  }

  public SegmentHeader segment() {
    SegmentHeader now = header;
    if (now == null) {
      throw new IllegalStateException("no frame has been read yet");
    }
    return now;
  }

  public int kind() {
    return copy[Frame.CHECK_BYTES + lengthBytes] & Frame.KIND_MASK;
  }

  /**
   * Returns a buffer that starts with the frame. The next {@link #read} overwrites it, and the
   * caller must not modify it.
   */
  public byte[] bytes() {
    return copy;
  }

  public int payloadAt() {
    return Frame.CHECK_BYTES + lengthBytes + 1;
  }

  public int payloadEnd() {
    return frameBytes;
  }

  /** Returns a little-endian view of the payload, which is valid until the next {@link #read}. */
  public ByteBuffer payload() {
    return ByteBuffer.wrap(copy, payloadAt(), payloadEnd() - payloadAt())
        .slice()
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  public int frameBytes() {
    return frameBytes;
  }
}
