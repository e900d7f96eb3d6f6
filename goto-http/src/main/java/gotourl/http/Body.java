package gotourl.http;

import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Collects the body of a request. It always counts the bytes, but buffers them only if a handler
 * needs them.
 */
final class Body {

  private int bytes;
  private @Nullable ByteBuf kept;

  void begin() {
    drop();
    bytes = 0;
  }

  /** Adds a received chunk to the body size. Returns false if the body now exceeds the limit. */
  boolean count(ByteBuf part) {
    bytes += part.readableBytes();
    return bytes <= ConnectionLimits.MAX_BODY_BYTES;
  }

  /**
   * Buffers a chunk of the body. Nearly all bodies arrive as a single chunk, which is copied only
   * once.
   */
  void keep(Request request, ByteBuf part, boolean last, ByteBufAllocator alloc) {
    if (kept == null && last) {
      request.body(ByteBufUtil.getBytes(part));
      return;
    }
    if (kept == null) {
      kept = alloc.buffer(part.readableBytes(), ConnectionLimits.MAX_BODY_BYTES);
    }
    kept.writeBytes(part);
  }

  int keptBytes() {
    return kept == null ? 0 : kept.readableBytes();
  }

  void end(Request request) {
    if (kept != null) {
      request.body(ByteBufUtil.getBytes(kept));
      drop();
    }
  }

  /**
   * Returns whether the body is arriving below the minimum rate.
   *
   * @param taken the time since the headers were received
   * @param partial the number of bytes that have been received but not counted yet
   */
  boolean isSlow(Duration taken, int partial, ConnectionLimits limits) {
    Duration counted = taken.minus(limits.bodyGrace());
    return counted.isPositive()
        && (bytes + partial) * 1000L < counted.toMillis() * limits.bodyBytesPerSecond();
  }

  void drop() {
    if (kept != null) {
      kept.release();
      kept = null;
    }
  }
}
