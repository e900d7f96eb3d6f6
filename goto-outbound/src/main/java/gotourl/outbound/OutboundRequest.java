package gotourl.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.url.RequestUrl;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A request and its limits.
 *
 * @param headers additional headers, which {@link OutboundClient#get} also sends after a redirect
 * @param content the body, which GET and HEAD do not send. Its type belongs in the headers.
 * @param responseTimeout the limit for sending the request on an open connection and receiving the
 *     response headers
 * @param timeout the limit for the whole request, from the DNS lookup to the last byte of the body
 * @param maxBytes the size limit of the response body, both before and after decompression
 * @param permits tests the URL and every URL that it redirects to
 */
public record OutboundRequest(
    String method,
    RequestUrl url,
    Map<String, String> headers,
    Content content,
    Duration responseTimeout,
    Duration timeout,
    long maxBytes,
    Predicate<RequestUrl> permits) {

  /** A timeout that never expires. */
  public static final Duration NO_TIMEOUT = Duration.ofMillis(Long.MAX_VALUE);

  /**
   * The body of a request.
   *
   * @param length the number of bytes, or -1 if it is unknown
   */
  public record Content(Supplier<InputStream> source, long length) {

    public static final Content NONE = of(new byte[0]);

    public static Content of(byte[] bytes) {
      return new Content(() -> new ByteArrayInputStream(bytes), bytes.length);
    }

    public static Content of(String text) {
      return of(text.getBytes(UTF_8));
    }

    /** Returns a body that can be sent only once. The caller closes the stream. */
    public static Content of(InputStream in) {
      return new Content(() -> in, -1);
    }
  }

  public OutboundRequest {
    headers = Map.copyOf(headers);
  }

  /** Creates a GET request. */
  public OutboundRequest(
      RequestUrl url,
      Map<String, String> headers,
      Duration timeout,
      long maxBytes,
      Predicate<RequestUrl> permits) {
    this("GET", url, headers, Content.NONE, NO_TIMEOUT, timeout, maxBytes, permits);
  }

  public OutboundRequest withMethod(String method, Content content) {
    return new OutboundRequest(
        method, url, headers, content, responseTimeout, timeout, maxBytes, permits);
  }

  public OutboundRequest withHeader(String name, String value) {
    return to(url, Map.of(name, value));
  }

  public OutboundRequest withResponseTimeout(Duration responseTimeout) {
    return new OutboundRequest(
        method, url, headers, content, responseTimeout, timeout, maxBytes, permits);
  }

  public OutboundRequest withMaxBytes(long maxBytes) {
    return new OutboundRequest(
        method, url, headers, content, responseTimeout, timeout, maxBytes, permits);
  }

  /** Returns this request for another URL, with more headers. */
  OutboundRequest to(RequestUrl url, Map<String, String> moreHeaders) {
    Map<String, String> all = new HashMap<>(headers);
    all.putAll(moreHeaders);
    return new OutboundRequest(
        method, url, all, content, responseTimeout, timeout, maxBytes, permits);
  }

  /** Returns whether the method is GET or HEAD, which have no body and are safe to repeat. */
  public boolean isRead() {
    return method.equals("GET") || method.equals("HEAD");
  }

  /** Omits the headers and the path, which may contain secrets. */
  @Override
  public String toString() {
    return method + " " + url;
  }
}
