package gotourl.http;

import gotourl.accesslog.RequestRing;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes the requests of one event loop to the access log, if that is enabled. */
final class RequestLog {

  private static final String NO_REQUEST = "";

  private final @Nullable RequestRing ring;
  private final int redirectStatus;
  private final Function<Request, String> target;

  /** Creates a log. {@code target} returns the request target with any secrets removed. */
  RequestLog(@Nullable RequestRing ring, Status redirect, Function<Request, String> target) {
    this.ring = ring;
    this.redirectStatus = redirect.code();
    this.target = target;
  }

  boolean isOn() {
    return ring != null;
  }

  /**
   * Logs a request from the HTTP decoder. The request is {@code null} if it could not be decoded.
   */
  void log(@Nullable Request request, HandlerResult.Now result) {
    RequestRing log = ring;
    if (log == null) {
      return;
    }
    log.begin(System.currentTimeMillis(), code(result), bodyBytes(request, result));
    if (request == null) {
      log.field(NO_REQUEST);
      log.field(NO_REQUEST);
      log.field(NO_REQUEST);
    } else {
      log.field(request.line(target.apply(request)));
      log.field(request.header(HttpHeaderNames.REFERER));
      log.field(request.header(HttpHeaderNames.USER_AGENT));
    }
    log.end();
  }

  void logFastPath(FastPathRequest request, HandlerResult.Now result) {
    RequestRing log = ring;
    if (log == null) {
      return;
    }
    log.begin(System.currentTimeMillis(), code(result), bodyBytes(null, result));
    request.logFields(log);
    log.end();
  }

  private int code(HandlerResult.Now result) {
    return switch (result) {
      case HandlerResult.Redirect(_, _, Response special) ->
          special == null ? redirectStatus : special.status().code();
      case Response reply -> reply.status().code();
    };
  }

  private static int bodyBytes(@Nullable Request request, HandlerResult.Now result) {
    return switch (result) {
      case HandlerResult.Redirect redirect -> 0;
      case Response reply -> request != null && request.isHead() ? 0 : reply.body().length;
    };
  }
}
