package gotourl.http.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requested server name from a client's first TLS message (SNI, RFC 6066, section 3).
 * This handler precedes the TLS handler, and is used only when the choice of certificate depends on
 * that name.
 */
public final class ServerNameHandler extends AbstractSniHandler<Boolean> {

  /** Adds the TLS handler directly after this handler, and then removes this handler. */
  public interface Chooser {
    void choose(ChannelHandlerContext here, @Nullable String name);
  }

  /** The event loop's timer enforces the handshake timeout instead. */
  private static final long NO_TIMEOUT = 0;

  /**
   * The ClientHello size limit. Even with post-quantum keys, the message is only a few kilobytes.
   */
  private static final int MAX_HELLO_BYTES = 64 * 1024;

  private final Chooser chooser;

  public ServerNameHandler(Chooser chooser) {
    super(MAX_HELLO_BYTES, NO_TIMEOUT);
    this.chooser = chooser;
  }

  @Override
  protected Future<Boolean> lookup(ChannelHandlerContext ctx, @Nullable String name) {
    return ctx.executor().newSucceededFuture(true);
  }

  @Override
  protected void onLookupComplete(
      ChannelHandlerContext ctx, @Nullable String name, Future<Boolean> found) {
    chooser.choose(ctx, name);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof TooLongFrameException) {
      var _ = ctx.close();
      // This error is caused by the client, so it is not logged.
    } else {
      ctx.fireExceptionCaught(cause);
    }
  }
}
