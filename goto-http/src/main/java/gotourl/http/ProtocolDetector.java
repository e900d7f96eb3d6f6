package gotourl.http;

import gotourl.http.proxy.Peer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.List;
import java.util.function.Supplier;

/**
 * Detects HTTP/2 on plain connections by its preface, which is not a valid HTTP/1 request. This
 * handler is first in the pipeline and removes itself once the protocol is known. For HTTP/2 it
 * also replaces the HTTP/1 handlers.
 */
final class ProtocolDetector extends ChannelInboundHandlerAdapter {

  private static final ByteBuf BYTES = Http2CodecUtil.connectionPrefaceBuf();
  private static final int LENGTH = BYTES.readableBytes();

  private final Http2 http2;
  private final EventLoopContext loop;
  private final Supplier<Peer> peer;
  private final List<ChannelHandler> http1;

  /** Bytes that may start the HTTP/2 preface, copied because the receive buffer is shared. */
  private ByteBuf held = Unpooled.EMPTY_BUFFER;

  /**
   * Creates a detector. {@code peer} is a supplier because a PROXY header may still change the
   * peer.
   */
  ProtocolDetector(
      Http2 http2, EventLoopContext loop, Supplier<Peer> peer, ChannelHandler... http1) {
    this.peer = peer;
    this.http2 = http2;
    this.loop = loop;
    this.http1 = List.of(http1);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = joined((ByteBuf) message);
    int known = Math.min(bytes.readableBytes(), LENGTH);
    boolean begins = ByteBufUtil.equals(bytes, bytes.readerIndex(), BYTES, 0, known);
    if (begins && known < LENGTH) {
      held = Unpooled.copiedBuffer(bytes);
      bytes.release();
      return;
    }
    if (begins) {
      http1.forEach(ctx.pipeline()::remove);
      var _ = http2.install(ctx.pipeline(), loop, ConnectionCloser.PLAIN, peer.get());
    }
    ctx.fireChannelRead(bytes);
    ctx.pipeline().remove(this);
  }

  private ByteBuf joined(ByteBuf more) {
    if (!held.isReadable()) {
      return more;
    }
    ByteBuf all = Unpooled.copiedBuffer(held, more);
    more.release();
    return all;
  }
}
