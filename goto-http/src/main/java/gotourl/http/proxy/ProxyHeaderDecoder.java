package gotourl.http.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;

/**
 * Reads the optional PROXY header at the start of a connection from a trusted peer. This decoder
 * stays first in the pipeline until it has finished. Other handlers never see the header, so the
 * header does not reset the timeout for a new connection.
 */
public final class ProxyHeaderDecoder extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = System.getLogger(ProxyHeaderDecoder.class.getName());

  private final Peer peer;
  private final Consumer<Peer> setPeer;
  private final ProxyHeader header = new ProxyHeader();

  /** Creates a decoder that calls {@code setPeer} once if the header names a client. */
  public ProxyHeaderDecoder(Peer peer, Consumer<Peer> setPeer) {
    this.peer = peer;
    this.setPeer = setPeer;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    switch (header.take(bytes)) {
      case UNDECIDED -> bytes.release();
      case ABSENT -> {
        ctx.pipeline().remove(this);
        ctx.fireChannelRead(restored(ctx, bytes));
      }
      case WHOLE -> {
        if (header.isForClient()) {
          setPeer.accept(peer.withAddress(header.source()));
        }
        ctx.pipeline().remove(this);
        if (bytes.isReadable()) {
          ctx.fireChannelRead(bytes);
        } else {
          bytes.release();
        }
      }
      case MALFORMED -> {
        bytes.release();
        LOG.log(
            Level.DEBUG,
            "closing a connection from a trusted peer that sent a malformed PROXY header");
        // Close without an error message, because the sender of a PROXY header does not expect an
        // HTTP response.
        var _ = ctx.close();
      }
    }
  }

  /** Joins the bytes consumed while looking for a PROXY header with the remaining input. */
  private ByteBuf restored(ChannelHandlerContext ctx, ByteBuf rest) {
    byte[] taken = header.taken();
    ByteBuf whole = ctx.alloc().directBuffer(taken.length + rest.readableBytes());
    whole.writeBytes(taken).writeBytes(rest);
    rest.release();
    return whole;
  }
}
