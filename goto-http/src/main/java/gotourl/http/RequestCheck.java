package gotourl.http;

import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a request is well-formed before it is routed. Every refusal closes the connection.
 */
final class RequestCheck {

  private RequestCheck() {}

  /** Returns the error response for a malformed request, or {@code null} if it is well-formed. */
  static @Nullable Response refusal(HttpRequest request) {
    if (request.decoderResult().isFailure()) {
      return malformed(request.decoderResult().cause());
    }
    HttpHeaders headers = request.headers();
    HttpVersion version = request.protocolVersion();
    boolean current = version.equals(HttpVersion.HTTP_1_1);
    if (!current && !version.equals(HttpVersion.HTTP_1_0)) {
      return StandardResponses.VERSION_UNKNOWN;
    }
    if (headers.size() > ConnectionLimits.MAX_HEADER_FIELDS) {
      return StandardResponses.HEADERS_TOO_LARGE;
    }
    if (!isTarget(request) || !isFramed(headers, current) || !isHosted(headers, current)) {
      return StandardResponses.MALFORMED;
    }
    return null;
  }

  static Response malformed(Throwable cause) {
    return switch (cause) {
      case TooLongHttpLineException line -> StandardResponses.URI_TOO_LONG;
      case TooLongHttpHeaderException header -> StandardResponses.HEADERS_TOO_LARGE;
      case Throwable other -> StandardResponses.MALFORMED;
    };
  }

  /** Returns the error response for a malformed chunked body. */
  static Response malformedBody(Throwable cause) {
    return cause instanceof TooLongHttpHeaderException
        ? StandardResponses.HEADERS_TOO_LARGE
        : StandardResponses.MALFORMED;
  }

  /**
   * Returns whether the request target is valid. It must either be {@code *}, or be in origin form
   * or absolute form and contain only characters that are safe to log.
   */
  private static boolean isTarget(HttpRequest request) {
    String uri = request.uri();
    return isAsteriskForm(request.method(), uri)
        || (!uri.isEmpty()
            && (uri.charAt(0) == '/' || Request.isAbsolute(uri))
            && isPrintable(uri));
  }

  /**
   * Returns whether the target is in asterisk form, which only OPTIONS allows (RFC 9112, section
   * 3.2.4).
   */
  static boolean isAsteriskForm(HttpMethod method, CharSequence target) {
    return Request.SERVER.contentEquals(target) && HttpMethod.OPTIONS.equals(method);
  }

  static boolean isPrintable(CharSequence uri) {
    for (int i = 0; i < uri.length(); i++) {
      char c = uri.charAt(i);
      if (c <= ' ' || c == 0x7f) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the body length is specified unambiguously, in a way that this HTTP version
   * supports.
   */
  private static boolean isFramed(HttpHeaders headers, boolean current) {
    // This header comes from a 2010 WebSocket draft. Netty would read an 8-byte body after the
    // headers, but other HTTP implementations would not.
    if (headers.contains(HttpHeaderNames.SEC_WEBSOCKET_KEY1)) {
      return false;
    }
    Iterator<? extends CharSequence> encodings =
        headers.valueCharSequenceIterator(HttpHeaderNames.TRANSFER_ENCODING);
    if (!encodings.hasNext()) {
      return true;
    }
    String encoding = encodings.next().toString();
    return current
        && encoding.equalsIgnoreCase("chunked")
        && !encodings.hasNext()
        && !headers.contains(HttpHeaderNames.CONTENT_LENGTH);
  }

  /**
   * Checks the number and syntax of Host headers. HTTP/1.1 requires exactly one, and HTTP/1.0 at
   * most one.
   */
  private static boolean isHosted(HttpHeaders headers, boolean current) {
    Iterator<? extends CharSequence> hosts =
        headers.valueCharSequenceIterator(HttpHeaderNames.HOST);
    if (!hosts.hasNext()) {
      return !current;
    }
    return isAuthority(hosts.next()) && !hosts.hasNext();
  }

  /**
   * Returns whether the text has the syntax {@code host}, {@code host:port} or {@code
   * [address]:port}.
   */
  static boolean isAuthority(CharSequence host) {
    int length = host.length();
    int at = 0;
    if (length > 0 && host.charAt(0) == '[') {
      do {
        at++;
      } while (at < length && isAddress(host.charAt(at)));
      if (at == length || at == 1 || host.charAt(at) != ']') {
        return false;
      }
      at++;
    } else {
      while (at < length && isName(host.charAt(at))) {
        at++;
      }
    }
    if (at == 0) {
      return false;
    }
    if (at < length && host.charAt(at++) != ':') {
      return false;
    }
    while (at < length && host.charAt(at) >= '0' && host.charAt(at) <= '9') {
      at++;
    }
    return at == length;
  }

  private static boolean isAddress(char c) {
    return (Character.digit(c, 16) >= 0 && c < 0x80) || c == ':' || c == '.' || c == '%';
  }

  /**
   * Returns whether the character may appear in a reg-name (RFC 3986, section 3.2.2). Commas are
   * excluded, because a proxy uses them to join two Host headers.
   */
  private static boolean isName(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= '0' && c <= '9')
        || (c >= 'A' && c <= 'Z')
        || "-._~%!$&'()*+;=".indexOf(c) >= 0;
  }
}
