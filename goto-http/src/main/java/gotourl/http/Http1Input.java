package gotourl.http;

import gotourl.http.Http1Encoder.After;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Request;
import gotourl.http.message.RequestHandler;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.proxy.Peer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the current request of an HTTP/1 connection from its decoded parts, and holds it until
 * its response. One instance serves all requests of the connection. Confined to its event loop.
 */
final class Http1Input {

  private final RequestHandler handler;

  private final Body body = new Body();
  private @Nullable Request request;
  private boolean isHttp11;
  private boolean isGet;
  private boolean isStreamed;

  Http1Input(RequestHandler handler) {
    this.handler = handler;
  }

  /** Returns the current request, or null between requests. */
  @Nullable Request request() {
    return request;
  }

  boolean isHttp11() {
    return isHttp11;
  }

  /** Returns whether the handler takes the body as it arrives, instead of through this class. */
  boolean isStreamed() {
    return isStreamed;
  }

  /** Returns whether interim responses may be sent to check that the client is still there. */
  boolean mayProbe() {
    return isHttp11 && isGet;
  }

  /**
   * Starts a request whose header has passed {@link RequestCheck}. Returns a refusal, or null to go
   * on reading.
   */
  @Nullable Response begin(
      ChannelHandlerContext ctx, HttpRequest head, Peer peer, Http1Output output) {
    request = Request.of(head, peer).relativeTo(handler.basePath());
    isHttp11 = head.protocolVersion().equals(HttpVersion.HTTP_1_1);
    isGet = head.method().equals(HttpMethod.GET);
    output.after(
        !HttpUtil.isKeepAlive(head) ? After.CLOSE : isHttp11 ? After.KEEP_OPEN : After.KEEP_ALIVE);
    body.begin();
    isStreamed = handler.isStreamed(request);
    if (!isStreamed && HttpUtil.getContentLength(head, 0L) > ConnectionLimits.MAX_BODY_BYTES) {
      return StandardResponses.BODY_TOO_LARGE;
    }
    String expected = isHttp11 ? head.headers().get(HttpHeaderNames.EXPECT) : null;
    if (expected != null) {
      if (!HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expected)) {
        return StandardResponses.EXPECTATION_UNKNOWN;
      }
      output.writeContinue(ctx);
    }
    return null;
  }

  /** Adds a part of the body. Returns a refusal, or null if the part is accepted. */
  @Nullable Response receive(ChannelHandlerContext ctx, HttpContent content) {
    if (content.decoderResult().isFailure()) {
      return RequestCheck.malformedBody(content.decoderResult().cause());
    }
    Request current = Objects.requireNonNull(request);
    ByteBuf bytes = content.content();
    boolean last = content instanceof LastHttpContent;
    if (bytes.isReadable()) {
      if (!body.count(bytes)) {
        return StandardResponses.BODY_TOO_LARGE;
      }
      if (handler.readsBody(current)) {
        body.keep(current, bytes, last, ctx.alloc());
      }
    }
    if (last) {
      body.end(current);
    }
    return null;
  }

  /** Returns whether the body is arriving too slowly, this long after the header. */
  boolean isSlow(long nanos, ConnectionLimits limits) {
    return body.isSlow(Duration.ofNanos(nanos), 0, limits);
  }

  long heldBytes() {
    return request == null ? 0 : request.footprint() + body.keptBytes();
  }

  /** Releases the buffered part of the body. */
  void release() {
    body.drop();
  }

  /** Ends the current request, because it has been answered. */
  void end() {
    request = null;
    release();
  }
}
