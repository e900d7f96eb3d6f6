package gotourl.journal;

import gotourl.journal.MappedPages.Mapping;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * The readable bytes of a segment. They consist of the memory-mapped part of the file and, for the
 * active segment, the remaining bytes in the write buffer. When more of the file is mapped, a new
 * view replaces this one and the buffer is reused. Readers must therefore verify each frame's
 * checksum, which also depends on the frame's position.
 */
final class SegmentView {

  static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

  private final SegmentHeader header;
  private final Mapping mapping;
  private final ByteBuffer mapped;

  /**
   * The end of the mapped range, which is also the segment offset at which the write buffer starts.
   */
  private final int mappedEnd;

  private final ByteBuffer tail;
  private final boolean isSealed;

  /**
   * Creates a view of a segment.
   *
   * @param mapped the first {@code mappedEnd} bytes of the segment
   * @param tail the remaining bytes, or null once the segment is sealed
   */
  SegmentView(
      SegmentHeader header,
      Mapping mapping,
      ByteBuffer mapped,
      int mappedEnd,
      @Nullable ByteBuffer tail) {
    this.header = header;
    this.mapping = mapping;
    this.mapped = mapped.order(ByteOrder.LITTLE_ENDIAN);
    this.mappedEnd = mappedEnd;
    this.isSealed = tail == null;
    this.tail = tail == null ? EMPTY : tail.duplicate().clear().order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Returns whether the whole segment is mapped, with no bytes left in a write buffer. */
  boolean isSealed() {
    return isSealed;
  }

  SegmentHeader header() {
    return header;
  }

  Mapping mapping() {
    return mapping;
  }

  ByteBuffer bufferOf(int offset) {
    return offset < mappedEnd ? mapped : tail;
  }

  int indexOf(int offset) {
    return offset < mappedEnd ? offset : offset - mappedEnd;
  }

  /** Returns the end offset of the mapped part. All earlier bytes have been written. */
  int mappedEnd() {
    return mappedEnd;
  }

  /** Returns the mapped bytes. A sealed segment is mapped in full. */
  ByteBuffer mapped() {
    return mapped;
  }
}
