package gotourl.http;

import gotourl.http.message.ConnectionLimits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The output side of an HTTP/1 or HTTP/2 connection. It batches responses into one flush and closes
 * the connection gracefully. To close, it shuts down the sending side and then discards the
 * client's remaining input, because closing with unread bytes would reset the connection and
 * destroy responses in transit. Confined to its event loop.
 */
class ConnectionOutput {

  private final EventLoopContext loop;
  private final ConnectionLimits limits;
  private final ConnectionCloser closer;
  private final StallDetector stall = new StallDetector();
  private @Nullable ByteBuf collected;
  private boolean inputEnded;
  private boolean closing;
  private long closingSinceNanos;

  ConnectionOutput(EventLoopContext loop, ConnectionLimits limits, ConnectionCloser closer) {
    this.loop = loop;
    this.limits = limits;
    this.closer = closer;
  }

  ByteBuf buffer(ChannelHandlerContext ctx) {
    ByteBuf buffer = collected;
    if (buffer == null) {
      buffer = loop.outBuffers().take(ctx.alloc());
      collected = buffer;
    }
    return buffer;
  }

  /** Returns whether enough output is buffered that it should be sent. */
  boolean isFull() {
    return collected != null && collected.readableBytes() >= ConnectionLimits.MAX_OUT_BYTES;
  }

  /** Removes and returns the buffered responses, or returns {@code null} if there are none. */
  @Nullable ByteBuf take() {
    ByteBuf buffer = collected;
    collected = null;
    return buffer;
  }

  /**
   * Writes the buffered responses straight to the socket, if it is native and nothing is queued
   * before them. What the socket does not accept stays buffered. This bypasses the pipeline, so the
   * connection must not use TLS.
   */
  void sendDirectly(Channel channel) throws IOException {
    ByteBuf buffer = collected;
    if (buffer != null
        && buffer.hasMemoryAddress()
        && channel instanceof UnixChannel unix
        && unix.fd() instanceof Socket socket
        && channel.isActive()
        && heldBytes(channel) == 0) {
      int sent =
          socket.sendAddress(buffer.memoryAddress(), buffer.readerIndex(), buffer.writerIndex());
      if (!buffer.skipBytes(sent).isReadable()) {
        release();
      }
    }
  }

  /** Returns the size of the buffers that are not completely sent. */
  static long heldBytes(Channel channel) {
    ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
    return buffer == null ? 0 : buffer.totalPendingWriteBytes();
  }

  /** Returns whether any output has not reached the socket yet. */
  boolean hasUnsent(ChannelHandlerContext ctx) {
    return collected != null || StallDetector.unsentBytes(ctx.channel()) > 0;
  }

  /** Drops the buffered responses. */
  void release() {
    if (collected != null) {
      collected.release();
      collected = null;
    }
  }

  /**
   * Handles the end of the client's input. A closing connection with nothing left to send is closed
   * immediately.
   */
  void endInput(ChannelHandlerContext ctx) {
    inputEnded = true;
    if (closing && StallDetector.unsentBytes(ctx.channel()) == 0) {
      closer.closeNow(ctx);
    }
  }

  boolean inputEnded() {
    return inputEnded;
  }

  /** Returns whether {@link #close} was called, after which nothing may be sent. */
  boolean isClosing() {
    return closing;
  }

  /**
   * Sends the buffered responses, shuts down the sending side, and keeps reading until the client
   * closes its side.
   */
  void close(ChannelHandlerContext ctx) {
    if (closing) {
      return;
    }
    closingSinceNanos = loop.nowNanos();
    closer.discardInput();
    var _ =
        writeLast(ctx)
            .addListener(
                (ChannelFutureListener)
                    written -> {
                      if (inputEnded || !written.isSuccess()) {
                        closer.closeNow(ctx);
                      } else {
                        // All output has been sent, so start the timeout for the client to close
                        // its side. Up to this point, the write stall timeout applied.
                        closingSinceNanos = loop.nowNanos();
                        var _ = ((DuplexChannel) written.channel()).shutdownOutput();
                        written.channel().config().setAutoRead(true);
                      }
                    });
  }

  /** Sends the buffered output and, over TLS, close_notify. Then closes without lingering. */
  void closeNow(ChannelHandlerContext ctx) {
    if (!closing) {
      var _ = writeLast(ctx);
    }
    closer.closeNow(ctx);
  }

  private ChannelFuture writeLast(ChannelHandlerContext ctx) {
    closing = true;
    ByteBuf rest = take();
    if (rest != null) {
      var _ = ctx.write(rest, ctx.voidPromise());
    }
    return closer.endOutput(ctx);
  }

  /** Returns whether the client has stopped reading for too long. Called on each timer tick. */
  boolean isStalled(ChannelHandlerContext ctx, long nowNanos) {
    return stall.isStalled(StallDetector.unsentBytes(ctx.channel()), nowNanos, limits.writeStall());
  }

  /** Returns whether the client has kept its side open too long after the last byte was sent. */
  boolean hasLingered(ChannelHandlerContext ctx, long nowNanos) {
    return closing
        && nowNanos - closingSinceNanos > limits.linger().toNanos()
        && StallDetector.unsentBytes(ctx.channel()) == 0;
  }
}
