package gotourl.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * A buffer that one event loop reuses. Usually each caller releases the buffer before the next
 * caller needs it. If the buffer is still in use, for example because a request is incomplete or a
 * client is not reading, the current caller keeps it and the next caller gets a new buffer.
 */
final class ReusableBuffer {

  /** A buffer that has grown beyond this size is not reused, because each event loop has many. */
  private static final int MAX_KEPT_BYTES = 16 << 10;

  private final int bytesFirst;

  /** This object holds one reference; a higher count means that the buffer is in use. */
  private @Nullable ByteBuf buffer;

  ReusableBuffer(int bytesFirst) {
    this.bytesFirst = bytesFirst;
  }

  /** Returns an empty buffer, which the caller must release. */
  ByteBuf take(ByteBufAllocator alloc) {
    ByteBuf mine = buffer;
    if (mine == null || mine.refCnt() != 1 || mine.capacity() > MAX_KEPT_BYTES) {
      release();
      mine = alloc.directBuffer(bytesFirst);
      buffer = mine;
    }
    return mine.clear().retain();
  }

  void release() {
    if (buffer != null) {
      buffer.release();
      buffer = null;
    }
  }
}
