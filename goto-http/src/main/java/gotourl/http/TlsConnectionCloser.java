package gotourl.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds TCP-style half-close to TLS connections. Sits between the socket and Netty's {@code
 * SslHandler}, which ends both directions at once.
 *
 * <p><b>When the client closes first.</b> Once the {@code SslHandler} has read close_notify from
 * the client, nothing more can be sent, although the client may still be waiting for responses (RFC
 * 8446, section 6.1). This handler therefore examines TLS records before they are decrypted:
 *
 * <pre>
 * type 1 | version 2 | length 2 | encrypted: length bytes
 *
 * an alert   has type 21, or, since TLS 1.3, the application data type and a length of 19;
 *            the JDK pads it to 35
 * a request  of HTTP/1.1 is never shorter than 43 bytes
 * </pre>
 *
 * A record that may be an alert is held until all earlier requests are answered. Other records are
 * passed on immediately, even if incomplete. Nothing is held for HTTP/2: its frames can be as short
 * as alerts and must not be delayed, and a half-closed client gets no more responses.
 *
 * <p><b>When the server closes first.</b> After the server's close_notify, the socket's sending
 * side is shut down, and any further input is read and dropped without being decrypted.
 *
 * <p>All records that one read causes leave in one packet. A new HTTP/2 connection would otherwise
 * need three, for its settings, their acknowledgement and the response.
 */
final class TlsConnectionCloser extends ChannelDuplexHandler implements ConnectionCloser {

  private static final int HEADER_BYTES = 5;
  private static final int ALERT = 21;

  /**
   * The maximum length of a TLS record that is treated as a possible alert. Mistaking request data
   * for an alert costs at most one extra write.
   */
  private static final int MAX_ALERT_BYTES = 40;

  private final SslHandler tls;
  private @Nullable ChannelHandlerContext socket;

  /** Reports whether a request is waiting for its response. */
  private BooleanSupplier hasPendingRequests = () -> false;

  private Runnable beforeAlert = () -> {};

  /** The delayed input, which starts with a possible TLS alert and is at most one socket read. */
  private @Nullable ByteBuf held;

  /** The remaining bytes of the record that is being forwarded. */
  private int recordLeft;

  private boolean forwarding;
  private boolean forwardsAll;
  private boolean acceptsInput = true;
  private boolean delaysFlush;
  private boolean isFlushDue;

  TlsConnectionCloser(SslHandler tls) {
    this.tls = tls;
  }

  /**
   * Delays the client's TLS alerts while a response is pending, as needed for HTTP/1.1.
   *
   * @param respond handles the requests that are decrypted but still wait for their batch
   */
  void holdAlertsWhile(BooleanSupplier pending, Runnable respond) {
    hasPendingRequests = pending;
    beforeAlert = respond;
  }

  /** Stops delaying possible TLS alerts, because short HTTP/2 frames look like alerts. */
  void forwardAll() {
    forwardsAll = true;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    socket = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (!acceptsInput) {
      bytes.release();
      return;
    }
    delaysFlush = true;
    if (forwardsAll && held == null) {
      ctx.fireChannelRead(bytes);
      return;
    }
    held =
        held == null
            ? bytes
            : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), held, bytes);
    forward(ctx);
  }

  /**
   * While alerts are held back, {@link #forward} signals the end of each read itself, so that the
   * requests before an alert are handled separately from it.
   */
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    if (forwardsAll) {
      ctx.fireChannelReadComplete();
    }
    flushIfDue();
  }

  @Override
  public void flush(ChannelHandlerContext ctx) {
    isFlushDue = true;
    // Waiting for the end of the read must not make the connection look like a slow client.
    if (!delaysFlush || !ctx.channel().isWritable()) {
      flushIfDue();
    }
  }

  private void flushIfDue() {
    delaysFlush = false;
    if (isFlushDue) {
      isFlushDue = false;
      socket().flush();
    }
  }

  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    flushIfDue();
    var _ = ctx.close(promise);
  }

  private void forward(ChannelHandlerContext ctx) {
    if (forwarding) {
      return;
    }
    forwarding = true;
    for (ByteBuf next = next(); next != null; next = next()) {
      ctx.fireChannelRead(next);
      ctx.fireChannelReadComplete();
    }
    forwarding = false;
    if (held != null && held.readableBytes() >= HEADER_BYTES) {
      // A response is pending; the connection resumes reading once it is written.
      ctx.channel().config().setAutoRead(false);
    }
  }

  /**
   * Returns the held bytes up to the next TLS record that may be an alert. If such a record comes
   * first, returns that record.
   */
  private @Nullable ByteBuf next() {
    ByteBuf bytes = held;
    if (bytes == null) {
      return null;
    }
    int length = forwardsAll ? bytes.readableBytes() : forwardable(bytes);
    if (length == 0) {
      return null;
    }
    if (length == bytes.readableBytes()) {
      held = null;
      return bytes;
    }
    return bytes.readRetainedSlice(length);
  }

  private int forwardable(ByteBuf bytes) {
    int start = bytes.readerIndex();
    int end = bytes.writerIndex();
    int at = Math.min(end, start + recordLeft);
    recordLeft -= at - start;
    while (recordLeft == 0 && end - at >= HEADER_BYTES) {
      int length = bytes.getUnsignedShort(at + 3);
      if (bytes.getByte(at) == ALERT || length <= MAX_ALERT_BYTES) {
        if (at > start) {
          break;
        }
        beforeAlert.run();
        if (held == null || hasPendingRequests.getAsBoolean()) {
          break; // A response can close the connection, which discards the held bytes.
        }
      }
      int next = Math.min(end, at + HEADER_BYTES + length);
      recordLeft = at + HEADER_BYTES + length - next;
      at = next;
      if (length <= MAX_ALERT_BYTES) {
        break;
      }
    }
    return at - start;
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    discardInput();
    ctx.fireChannelInactive();
  }

  @Override
  public void allAnswered() {
    forward(socket());
  }

  @Override
  public void discardInput() {
    acceptsInput = false;
    if (held != null) {
      held.release();
      held = null;
    }
  }

  @Override
  public ChannelFuture endOutput(ChannelHandlerContext from) {
    delaysFlush = true;
    from.flush();
    var _ = tls.closeOutbound();
    delaysFlush = false;
    isFlushDue = false;
    return socket().writeAndFlush(Unpooled.EMPTY_BUFFER);
  }

  @Override
  public void closeNow(ChannelHandlerContext from) {
    flushIfDue();
    Transport.close(socket());
  }

  private ChannelHandlerContext socket() {
    return Objects.requireNonNull(socket, "not yet in a pipeline");
  }
}
