package gotourl.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/** Allocates the receive buffers of a connection from those that its event loop shares. */
final class SharedReceiveAllocator extends DefaultMaxMessagesRecvByteBufAllocator {

  /** The buffer size, which fits a typical browser request. Larger requests take several reads. */
  static final int BYTES = 2048;

  /** The buffer size for an upload, whose cost is mostly the number of reads. */
  private static final int UPLOAD_BYTES = 32 << 10;

  private final ReusableBuffers spare;
  private boolean isUploading;

  SharedReceiveAllocator(ReusableBuffers spare) {
    this.spare = spare;
  }

  /** Switches a connection to large buffers of its own, or back to the shared ones. */
  static void setUploading(Channel channel, boolean isUploading) {
    if (channel.config().getRecvByteBufAllocator() instanceof SharedReceiveAllocator reads) {
      reads.isUploading = isUploading;
    }
  }

  @Override
  @SuppressWarnings("deprecation") // Netty offers no replacement for the deprecated Handle type.
  public Handle newHandle() {
    return new MaxMessageHandle() {
      @Override
      public int guess() {
        return isUploading ? UPLOAD_BYTES : BYTES;
      }

      @Override
      public ByteBuf allocate(ByteBufAllocator alloc) {
        return isUploading ? alloc.directBuffer(UPLOAD_BYTES) : spare.take(alloc);
      }
    };
  }
}
