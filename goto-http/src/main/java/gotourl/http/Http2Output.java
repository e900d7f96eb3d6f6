package gotourl.http;

import gotourl.http.message.ConnectionLimits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the buffered responses of an HTTP/2 connection ({@link ConnectionOutput}) in order with the
 * frames that Netty's codec writes itself. Drops all traffic once the connection is closing.
 */
final class Http2Output extends ChannelDuplexHandler {

  private final ConnectionCloser closer;
  private final ConnectionOutput output;
  private @Nullable ChannelHandlerContext channel;

  /** Whether output waits for the client's preface, which saves a packet. A tick ends the wait. */
  private boolean awaitsPreface = true;

  /**
   * Whether anything was written since the last flush. TLS does much work even for an empty one.
   */
  private boolean isFlushDue;

  Http2Output(EventLoopContext loop, ConnectionLimits limits, ConnectionCloser closer) {
    this.closer = closer;
    this.output = new ConnectionOutput(loop, limits, closer);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    channel = ctx;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    output.release();
  }

  /** Returns the buffer to write a response to. Call {@link #flushIfFull} afterwards. */
  ByteBuf buffer() {
    return output.buffer(context());
  }

  void flushIfFull() {
    if (output.isFull()) {
      flush(context());
    }
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (output.isClosing()) {
      ReferenceCountUtil.release(message);
      promise.trySuccess();
      return;
    }
    if (awaitsPreface) {
      buffer().writeBytes((ByteBuf) message);
      ReferenceCountUtil.release(message);
      promise.trySuccess();
      return;
    }
    writeCollected(ctx);
    isFlushDue = true;
    var _ = ctx.write(message, promise);
  }

  @Override
  public void flush(ChannelHandlerContext ctx) {
    if (!awaitsPreface && !output.isClosing()) {
      writeCollected(ctx);
    }
    if (isFlushDue) {
      isFlushDue = false;
      ctx.flush();
    }
  }

  private void writeCollected(ChannelHandlerContext ctx) {
    ByteBuf buffer = output.take();
    if (buffer != null) {
      isFlushDue = true;
      var _ = ctx.write(buffer, ctx.voidPromise());
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (output.isClosing()) {
      ReferenceCountUtil.release(message);
    } else {
      awaitsPreface = false;
      ctx.fireChannelRead(message);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event == ChannelInputShutdownEvent.INSTANCE || event == SslCloseCompletionEvent.SUCCESS) {
      output.endInput(ctx);
    }
    ctx.fireUserEventTriggered(event);
  }

  boolean hasUnsent() {
    return !awaitsPreface && output.hasUnsent(context());
  }

  boolean inputEnded() {
    return output.inputEnded();
  }

  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    ctx.channel().closeFuture().addListener(_ -> promise.trySuccess());
    close();
  }

  void close() {
    output.close(context());
  }

  void closeNow() {
    output.closeNow(context());
  }

  void abort() {
    closer.closeNow(context());
  }

  void tick(long nowNanos) {
    awaitsPreface = false;
    if (output.hasLingered(context(), nowNanos) || output.isStalled(context(), nowNanos)) {
      abort();
    }
  }

  private ChannelHandlerContext context() {
    return Objects.requireNonNull(channel, "not yet in a pipeline");
  }
}
