package gotourl.http;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one unanswered HTTP/2 request and its stream. Confined to its connection's event
 * loop.
 */
final class Exchange {

  private final Http2Stream stream;
  private final Request request;
  private final long sinceNanos;
  private final Body body = new Body();
  private boolean received;
  private int footprint;
  private @Nullable Http2StreamingExchange streaming;
  private HandlerResult.@Nullable Later<?> pendingResult;

  Exchange(Http2Stream stream, Request request, long nowNanos, boolean received) {
    this.stream = stream;
    this.request = request;
    this.sinceNanos = nowNanos;
    this.received = received;
  }

  Http2Stream stream() {
    return stream;
  }

  Request request() {
    return request;
  }

  Body body() {
    return body;
  }

  int footprint() {
    return footprint;
  }

  /** Recomputes the request's heap usage, and returns the increase in bytes. */
  int measure() {
    int before = footprint;
    footprint = request.footprint();
    return footprint - before;
  }

  long sinceNanos() {
    return sinceNanos;
  }

  boolean isReceived() {
    return received;
  }

  void received() {
    received = true;
    body.end(request);
  }

  /** Marks the exchange as streamed: its response may begin before its body is complete. */
  void beginStreaming(Http2StreamingExchange exchange) {
    streaming = exchange;
  }

  @Nullable Http2StreamingExchange streaming() {
    return streaming;
  }

  void await(HandlerResult.Later<?> later) {
    pendingResult = later;
  }

  void completed() {
    pendingResult = null;
  }

  /** Called when the client has stopped waiting for the response. */
  void cancel() {
    if (streaming != null) {
      streaming.exchange().disconnected();
    }
    if (pendingResult != null) {
      pendingResult.cancel().run();
    }
  }

  /**
   * Returns whether a response can still be sent, which means that no response has started and the
   * client has not reset the stream.
   */
  boolean isWanted() {
    return stream.state().localSideOpen() && !stream.isHeadersSent();
  }
}
