package gotourl.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import gotourl.http.handler.Router;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DuplexChannel;
import java.time.Duration;

/**
 * An HTTP/1 server connection that runs in memory, without a network. It can run with or without
 * the fast path, which serves simple redirects without the HTTP decoder.
 */
public final class InMemoryConnection implements AutoCloseable {

  private final EventLoopContext loop;
  private final Http1Connection connection;
  private final Channel channel;
  private final StringBuilder output = new StringBuilder();
  private int decodedBytes;

  public InMemoryConnection(
      Router router, Http1Encoder encoder, EventLoopContext loop, boolean fastPath) {
    this(router, encoder, loop, fastPath, Peer.of(null, false, TrustedProxies.NONE));
  }

  public InMemoryConnection(
      Router router, Http1Encoder encoder, EventLoopContext loop, boolean fastPath, Peer peer) {
    this.loop = loop;
    connection =
        new Http1Connection(
            router,
            encoder,
            loop,
            ConnectionLimits.STANDARD,
            ConnectionCloser.PLAIN,
            peer,
            loop.stats(),
            loop.idle());
    channel = new Channel();
    if (fastPath) {
      channel.pipeline().addLast(new FastPathHandler(connection, router, loop));
    }
    channel.pipeline().addLast(new Counter(), connection.decoder(), connection);
  }

  /**
   * Counts the bytes that reach the HTTP decoder, which are those that the fast path did not
   * handle.
   */
  private final class Counter extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
      decodedBytes += ((ByteBuf) bytes).readableBytes();
      ctx.fireChannelRead(bytes);
    }
  }

  /** Delivers each piece as a separate read, and then collects the server's output. */
  public void receive(String... pieces) {
    Object[] read = new Object[pieces.length];
    for (int i = 0; i < pieces.length; i++) {
      read[i] = Unpooled.copiedBuffer(pieces[i], ISO_8859_1);
    }
    channel.writeInbound(read);
    collectOutput();
  }

  /** Runs the connection's timer as if this much time had passed. */
  public void advance(Duration time) {
    connection.tick(loop.nowNanos() + time.toNanos());
    collectOutput();
  }

  private void collectOutput() {
    channel.runPendingTasks();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      output.append(out.toString(ISO_8859_1));
      out.release();
    }
  }

  public int decodedBytes() {
    return decodedBytes;
  }

  /**
   * Returns all output so far, followed by {@code <end>} or {@code <open>} for the connection's
   * state.
   */
  public String output() {
    return output + (channel.shut || !channel.isOpen() ? "<end>" : "<open>");
  }

  @Override
  public void close() {
    channel.finishAndReleaseAll();
  }

  /** An embedded channel that, like a socket, can shut down its output while it stays open. */
  static final class Channel extends EmbeddedChannel implements DuplexChannel {

    private boolean shut;

    @Override
    public boolean isInputShutdown() {
      return false;
    }

    @Override
    public boolean isOutputShutdown() {
      return shut;
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public ChannelFuture shutdownInput() {
      return newSucceededFuture();
    }

    @Override
    public ChannelFuture shutdownInput(ChannelPromise promise) {
      return promise.setSuccess();
    }

    @Override
    public ChannelFuture shutdownOutput() {
      return shutdownOutput(newPromise());
    }

    @Override
    public ChannelFuture shutdownOutput(ChannelPromise promise) {
      shut = true;
      return promise.setSuccess();
    }

    @Override
    public ChannelFuture shutdown() {
      return shutdownOutput();
    }

    @Override
    public ChannelFuture shutdown(ChannelPromise promise) {
      return shutdownOutput(promise);
    }
  }
}
