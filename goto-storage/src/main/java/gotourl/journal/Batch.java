package gotourl.journal;

import gotourl.journal.ReplayStart.Mark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A group of frames that are written and synced together. The frames are encoded directly into the
 * active segment's buffer, and readers read them from that buffer until the file is memory-mapped.
 * Only the save loop uses this class.
 */
public final class Batch {

  private final byte[] frame = new byte[Frame.MAX_BYTES];
  private final CRC32C crc = new CRC32C();

  private ActiveSegment active;
  private ByteBuffer buffer;

  /** The batch's start position in the buffer. */
  private int start;

  /** The difference between an offset in the segment and a position in the buffer. */
  private long startOffset;

  /** The first frame's flag, which is {@link Frame#SYNCED_BEFORE} if earlier data is synced. */
  private int flag;

  private int lastCheck;

  /** Whether the batch must be synced regardless of the sync policy. */
  private boolean mustSync;

  private int markPosition;
  private int markCheck;
  private int markFlag;

  Batch(ActiveSegment active) {
    this.active = active;
    this.buffer = active.tail();
  }

  void begin(ActiveSegment segment) {
    mustSync = false;
    active = segment;
    buffer = segment.tail();
    start = buffer.position();
    startOffset = segment.end() - start;
    flag = segment.durableEnd() == segment.end() ? Frame.SYNCED_BEFORE : 0;
  }

  /** Returns the header of the batch's segment. Times and numbers in frames are relative to it. */
  public SegmentHeader segment() {
    return active.header();
  }

  /**
   * Adds a frame whose payload is the first {@code bytes} bytes of an array.
   *
   * @param kind 0 to 127
   * @return the frame's position, which is valid once the batch is published
   */
  public long append(int kind, byte[] payload, int bytes) {
    long offset = startOffset + buffer.position();
    int mask = Frame.mask(active.header().salt(), offset);
    int count = Frame.encode(frame, kind | flag, payload, bytes, mask, crc);
    buffer.put(frame, 0, count);
    lastCheck = (int) crc.getValue() ^ mask;
    flag = 0;
    return Position.of(active.ordinal(), offset);
  }

  /** Returns the position after everything appended so far, including this batch. */
  public Mark end() {
    int check = isEmpty() ? active.lastCheck() : lastCheck;
    return new Mark(active.header().number(), startOffset + buffer.position(), check);
  }

  /** Forces this batch to be synced before it is acknowledged, regardless of the sync policy. */
  public void mustSync() {
    mustSync = true;
  }

  boolean needsCommit() {
    return mustSync || !isEmpty();
  }

  boolean needsSync(SyncPolicy policy) {
    return mustSync || policy == SyncPolicy.ALWAYS;
  }

  /** Remembers the current end of the batch, for {@link #reset}. */
  void mark() {
    markPosition = buffer.position();
    markCheck = lastCheck;
    markFlag = flag;
  }

  /** Discards the frames appended since the last call to {@link #mark}. */
  void reset() {
    buffer.position(markPosition);
    lastCheck = markCheck;
    flag = markFlag;
  }

  boolean isEmpty() {
    return buffer.position() == start;
  }

  void write() throws IOException {
    if (!isEmpty()) {
      active.write(lastCheck);
    }
  }
}
