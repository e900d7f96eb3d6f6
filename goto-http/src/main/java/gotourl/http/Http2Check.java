package gotourl.http;

import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Checks HTTP/2 requests against the rules that they share with HTTP/1, and rejects them with the
 * same responses as {@link RequestCheck}. Netty's codec enforces the rules specific to HTTP/2 by
 * resetting the stream (RFC 9113, sections 8.1.1 to 8.3: pseudo-headers, upper-case names,
 * connection-specific fields and a wrong Content-Length).
 */
final class Http2Check {

  /** The number of pseudo-headers with no HTTP/1 header equivalent (:method, :scheme and :path). */
  private static final int PSEUDO_FIELDS = 3;

  private Http2Check() {}

  /** Returns the error response for a malformed request, or {@code null} if it is well-formed. */
  static @Nullable Response refusal(Http2Headers headers) {
    if (headers.size() - PSEUDO_FIELDS > ConnectionLimits.MAX_HEADER_FIELDS) {
      return StandardResponses.HEADERS_TOO_LARGE;
    }
    CharSequence path = headers.path();
    if (path != null && path.length() > ConnectionLimits.MAX_REQUEST_LINE_BYTES) {
      return StandardResponses.URI_TOO_LONG;
    }
    return isTarget(headers.method(), path) && isHosted(headers)
        ? null
        : StandardResponses.MALFORMED;
  }

  /** Returns whether the request target is valid. CONNECT has no path and is rejected. */
  private static boolean isTarget(@Nullable CharSequence method, @Nullable CharSequence path) {
    return path != null
        && ((path.charAt(0) == '/' && RequestCheck.isPrintable(path))
            || (Request.SERVER.contentEquals(path)
                && HttpMethod.OPTIONS.asciiName().contentEquals(method)));
  }

  /**
   * Returns whether the request names a host in its :authority pseudo-header or in a Host header.
   * If both are present, they must be equal (RFC 9113, section 8.3.1).
   */
  private static boolean isHosted(Http2Headers headers) {
    CharSequence authority = headers.authority();
    Iterator<CharSequence> hosts = headers.valueIterator(HttpHeaderNames.HOST);
    if (!hosts.hasNext()) {
      return authority != null && RequestCheck.isAuthority(authority);
    }
    CharSequence host = hosts.next();
    return !hosts.hasNext()
        && RequestCheck.isAuthority(host)
        && (authority == null || AsciiString.contentEquals(authority, host));
  }
}
