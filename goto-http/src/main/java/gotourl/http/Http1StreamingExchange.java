package gotourl.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Response;
import gotourl.http.message.StreamingExchange;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;

/**
 * Connects a {@link StreamingExchange} to an HTTP/1 connection. The response is chunked, except for
 * HTTP/1.0 clients, where closing the connection ends it.
 */
final class Http1StreamingExchange implements StreamingExchange.ConnectionSide {

  private static final byte[] CRLF = "\r\n".getBytes(US_ASCII);
  private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(US_ASCII);

  /** The bytes that chunked encoding adds to a chunk: its hexadecimal length and two CRLFs. */
  private static final int CHUNK_OVERHEAD = 12;

  private final Http1Connection connection;
  private final ChannelHandlerContext ctx;
  private final boolean chunked;
  private final StreamingExchange exchange;

  Http1StreamingExchange(
      Http1Connection connection, ChannelHandlerContext ctx, boolean chunked, long nowNanos) {
    this.connection = connection;
    this.ctx = ctx;
    this.chunked = chunked;
    this.exchange = new StreamingExchange(this, ctx.executor(), nowNanos);
  }

  StreamingExchange exchange() {
    return exchange;
  }

  @Override
  public void consumed(int bytes) {
    connection.resumeReading();
  }

  @Override
  public void answer(HandlerResult.Now whole) {
    connection.answerUnstreamed(whole);
  }

  @Override
  public void begin(Response head) {
    connection.beginStreaming(head, chunked);
  }

  @Override
  public void part(byte[] bytes) {
    ByteBuf out = ctx.alloc().directBuffer(bytes.length + CHUNK_OVERHEAD);
    if (chunked) {
      out.writeBytes(Integer.toHexString(bytes.length).getBytes(US_ASCII)).writeBytes(CRLF);
    }
    out.writeBytes(bytes);
    if (chunked) {
      out.writeBytes(CRLF);
    }
    var _ = ctx.writeAndFlush(out).addListener(_ -> exchange.sent(bytes.length));
  }

  @Override
  public void end() {
    if (chunked) {
      var _ = ctx.write(ctx.alloc().directBuffer(LAST_CHUNK.length).writeBytes(LAST_CHUNK));
    }
    connection.endStreaming();
  }

  @Override
  public void abort() {
    connection.abort();
  }
}
