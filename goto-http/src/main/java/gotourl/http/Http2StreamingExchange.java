package gotourl.http;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Response;
import gotourl.http.message.StreamingExchange;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;

/**
 * Connects a {@link StreamingExchange} to an HTTP/2 stream. Only the part of the body that has been
 * read is returned to the stream's flow-control window, so that a slow reader does not hold up
 * other streams.
 */
final class Http2StreamingExchange implements StreamingExchange.ConnectionSide {

  private final Http2RequestListener requests;
  private final ChannelHandlerContext ctx;
  private final Http2Connection streams;
  private final Exchange owner;
  private final Http2ResponseWriter writer;
  private final StreamingExchange exchange;

  Http2StreamingExchange(
      Http2RequestListener requests,
      ChannelHandlerContext ctx,
      Http2Connection streams,
      Exchange owner,
      Http2ResponseWriter writer) {
    this.requests = requests;
    this.ctx = ctx;
    this.streams = streams;
    this.owner = owner;
    this.writer = writer;
    this.exchange = new StreamingExchange(this, ctx.executor(), owner.sinceNanos());
  }

  StreamingExchange exchange() {
    return exchange;
  }

  void receive(ByteBuf data) {
    exchange.receive(ByteBufUtil.getBytes(data));
  }

  @Override
  public void consumed(int bytes) {
    Http2Stream stream = owner.stream();
    try {
      // For a closed stream Netty has already returned all bytes to the window.
      if (stream.state() != Http2Stream.State.CLOSED
          && streams.local().flowController().consumeBytes(stream, bytes)) {
        requests.flushSoon(ctx);
      }
    } catch (Http2Exception e) {
      ctx.fireExceptionCaught(e);
    }
  }

  @Override
  public void answer(HandlerResult.Now whole) {
    if (isOpen()) {
      requests.send(owner, whole);
    }
    requests.flushSoon(ctx);
  }

  @Override
  public void begin(Response head) {
    if (isOpen()) {
      requests.begin(owner, head);
    }
    requests.flushSoon(ctx);
  }

  @Override
  public void part(byte[] bytes) {
    if (isOpen()) {
      writer.part(owner.stream(), bytes, () -> exchange.sent(bytes.length));
    } else {
      exchange.sent(bytes.length);
    }
    requests.flushSoon(ctx);
  }

  @Override
  public void end() {
    if (isOpen()) {
      writer.end(owner.stream(), exchange::isBodyComplete);
    }
    requests.flushSoon(ctx);
  }

  @Override
  public void abort() {
    if (isOpen()) {
      writer.reset(owner.stream());
    }
    requests.flushSoon(ctx);
  }

  private boolean isOpen() {
    return owner.stream().state().localSideOpen();
  }
}
