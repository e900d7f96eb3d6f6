package gotourl.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/**
 * Allocates the receive buffers of an event loop: its connections share {@link ReusableBuffers}.
 */
final class SharedReceiveAllocator extends DefaultMaxMessagesRecvByteBufAllocator {

  /** The buffer size, which fits a typical browser request. Larger requests take several reads. */
  static final int BYTES = 2048;

  private final ReusableBuffers spare = new ReusableBuffers(BYTES);

  @Override
  @SuppressWarnings("deprecation") // Netty offers no replacement for the deprecated Handle type.
  public Handle newHandle() {
    return new MaxMessageHandle() {
      @Override
      public int guess() {
        return BYTES;
      }

      @Override
      public ByteBuf allocate(ByteBufAllocator alloc) {
        return spare.take(alloc);
      }
    };
  }

  void release() {
    spare.release();
  }
}
