package gotourl.http;

import gotourl.http.EventLoopContext.TimedConnection;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.ConnectionMemory;
import gotourl.http.proxy.Peer;
import gotourl.http.tls.ServerNameHandler;
import gotourl.http.tls.Tls.Protocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Handles a new connection on a TLS listener until the handshake has selected HTTP/1.1 or HTTP/2.
 * TLS is set up only after the first byte has shown that the client uses it, so a client that sends
 * nothing costs very little. A client that takes too long is disconnected.
 */
public final class TlsProtocolSelector extends ChannelInboundHandlerAdapter
    implements TimedConnection {

  private static final Logger LOG = System.getLogger(TlsProtocolSelector.class.getName());

  /** The first byte of every TLS handshake; no HTTP method begins with it. */
  private static final int HANDSHAKE_RECORD = 22;

  /** The fatal TLS alert unrecognized_name (RFC 8446, section 6). */
  private static final byte[] NO_CERTIFICATE = {21, 3, 3, 0, 2, 2, 112};

  private final PipelineInitializer pipelines;
  private final EventLoopContext loop;
  private final IdleConnections.Entry idle;
  private final long sinceNanos;
  private final ConnectionLimits limits;
  private Peer peer;
  private @Nullable ChannelHandlerContext channel;
  private @Nullable TlsConnectionCloser closer;
  private @Nullable SslHandler tls;
  private @Nullable TlsMemoryLimiter limiter;

  TlsProtocolSelector(
      PipelineInitializer pipelines, EventLoopContext loop, ConnectionLimits limits, Peer peer) {
    this.peer = peer;
    this.pipelines = pipelines;
    this.loop = loop;
    this.idle = loop.idle().track(this::closeSilent);
    this.sinceNanos = loop.nowNanos();
    this.limits = limits;
  }

  /** Updates the peer with the real client address from a PROXY protocol header. */
  void peer(Peer source) {
    peer = source;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    channel = ctx;
    loop.opened(this);
    idle.idle(IdleConnections.Use.NONE, false, sinceNanos);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    loop.closed(this);
    idle.close();
  }

  /** Receives only the first bytes of the connection; later ones go to the handlers added here. */
  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (!bytes.isReadable()) {
      bytes.release();
      return;
    }
    idle.busy();
    if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD) {
      loop.idle().makeRoom();
      ConnectionMemory.Account account = loop.memory().open();
      var _ = ctx.channel().closeFuture().addListener(_ -> account.close());
      if (!account.tryHold(TlsMemoryLimiter.FOOTPRINT)) {
        bytes.release();
        abort();
        return;
      }
      if (pipelines.selectsCertificateByName()) {
        ctx.pipeline().addFirst(new ServerNameHandler(this::startTls));
      } else {
        SslHandler only = Objects.requireNonNull(pipelines.tls(ctx.channel(), null));
        ctx.pipeline().addFirst(closerOf(only), only);
      }
      limiter = new TlsMemoryLimiter(account);
      ctx.pipeline().addFirst(limiter);
    } else {
      pipelines.refusePlain(ctx.channel(), loop, peer);
      ctx.pipeline().remove(this);
    }
    var _ = ctx.pipeline().fireChannelRead(bytes);
  }

  private TlsConnectionCloser closerOf(SslHandler made) {
    tls = made;
    closer = new TlsConnectionCloser(made);
    return closer;
  }

  /**
   * Sets up TLS once the client's server name (SNI) is known; the bytes received so far are passed
   * on.
   */
  private void startTls(ChannelHandlerContext here, @Nullable String name) {
    SslHandler chosen = pipelines.tls(here.channel(), name);
    if (chosen == null) {
      var _ =
          here.writeAndFlush(Unpooled.wrappedBuffer(NO_CERTIFICATE))
              .addListener(ChannelFutureListener.CLOSE);
      return;
    }
    here.pipeline()
        .addAfter(here.name(), null, chosen)
        .addAfter(here.name(), null, closerOf(chosen))
        .remove(here.handler());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent completion && completion.isSuccess()) {
      pipelines.serve(
          ctx.channel(),
          loop,
          Protocol.of(Objects.requireNonNull(tls).applicationProtocol()),
          Objects.requireNonNull(closer),
          Objects.requireNonNull(limiter),
          peer);
      ctx.pipeline().remove(this);
    } else if (event == io.netty.channel.socket.ChannelInputShutdownEvent.INSTANCE) {
      abort();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (!ClientFaults.isClientFault(cause)) {
      LOG.log(Level.ERROR, "a TLS handshake failed", cause);
    }
    abort();
  }

  @Override
  public void tick(long nowNanos) {
    boolean isSilent = limiter == null;
    Duration timeout = isSilent ? limits.firstRequest(loop.draining()) : limits.header();
    if (nowNanos - sinceNanos > timeout.toNanos()) {
      abort();
    }
  }

  @Override
  public boolean awaitsFirstRequest() {
    return true;
  }

  private boolean closeSilent() {
    loop.stats().closed(RequestStats.CloseReason.DISPLACED);
    abort();
    return true;
  }

  @Override
  public void abort() {
    ChannelHandlerContext ctx = Objects.requireNonNull(channel, "not yet in a pipeline");
    if (closer != null) {
      closer.closeNow(ctx);
    } else {
      var _ = ctx.close();
    }
  }
}
