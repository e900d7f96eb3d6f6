package gotourl.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Buffers that one event loop reuses, enough for each connection of a {@link RequestBatch}. If a
 * connection holds its buffer for longer, for example because a request is incomplete or a client
 * is not reading, it keeps that buffer and a new one takes its place.
 */
final class ReusableBuffers {
  /** A buffer that has grown beyond this size is not reused. */
  private static final int MAX_KEPT_BYTES = 16 << 10;

  private final int initialBytes;

  /** This object holds one reference to each buffer. A higher count means that it is in use. */
  private final @Nullable ByteBuf[] buffers = new ByteBuf[RequestBatch.MAX_CONNECTIONS];

  /** The index of the buffer that was taken last. */
  private int last;

  ReusableBuffers(int initialBytes) {
    this.initialBytes = initialBytes;
  }

  /** Returns an empty buffer, which the caller must release. */
  ByteBuf take(ByteBufAllocator alloc) {
    // Starting over whenever possible keeps few buffers in the CPU's caches.
    last = isInUse(buffers[0]) ? (last + 1) % buffers.length : 0;
    ByteBuf buffer = buffers[last];
    if (buffer == null || isInUse(buffer) || buffer.capacity() > MAX_KEPT_BYTES) {
      release(last);
      buffer = alloc.directBuffer(initialBytes);
      buffers[last] = buffer;
    }
    return buffer.clear().retain();
  }

  private static boolean isInUse(@Nullable ByteBuf buffer) {
    return buffer != null && buffer.refCnt() != 1;
  }

  private void release(int index) {
    ByteBuf buffer = buffers[index];
    if (buffer != null) {
      buffer.release();
      buffers[index] = null;
    }
  }

  void release() {
    for (int i = 0; i < buffers.length; i++) {
      release(i);
    }
  }
}
