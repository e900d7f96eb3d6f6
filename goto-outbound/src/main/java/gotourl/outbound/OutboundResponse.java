package gotourl.outbound;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundException.Kind;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;

/** The response to a request. Closing it never waits for the rest of the body. */
public final class OutboundResponse implements AutoCloseable {

  private final OutboundRequest request;
  private final ClassicHttpResponse response;
  private final OutboundCall call;

  OutboundResponse(OutboundRequest request, ClassicHttpResponse response, OutboundCall call) {
    this.request = request;
    this.response = response;
    this.call = call;
  }

  /** Returns the URL that responded, after any redirects. */
  public RequestUrl url() {
    return request.url();
  }

  public int status() {
    return response.getCode();
  }

  /** Returns the first header with this name, decoded as ISO 8859-1. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(response.getFirstHeader(name)).map(Header::getValue);
  }

  /** Returns all headers, in a map that ignores the case of their names. */
  public Map<String, List<String>> headers() {
    Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (Header header : response.getHeaders()) {
      headers.computeIfAbsent(header.getName(), _ -> new ArrayList<>()).add(header.getValue());
    }
    return headers;
  }

  /**
   * Opens the body, and decompresses it if the request has {@code Accept-Encoding}. Call this at
   * most once, and close the stream. Reading it throws an {@link OutboundException} if the
   * connection fails or a limit is exceeded.
   */
  public InputStream body() throws OutboundException {
    String encoding =
        header("Content-Encoding")
            .filter(_ ->
                request.headers().containsKey("Accept-Encoding") && response.getEntity() != null)
            .orElse("identity");
    try {
      InputStream received = limited(received());
      return switch (encoding.toLowerCase(Locale.ROOT)) {
        case "", "identity" -> received;
        case "gzip", "x-gzip" -> limited(new GZIPInputStream(received));
        default ->
            throw new OutboundException(Kind.CONNECTION, "the content encoding is not supported");
      };
    } catch (IOException e) {
      throw call.explain(e);
    }
  }

  /** Reads the whole {@link #body}. */
  public byte[] bytes() throws OutboundException {
    try (InputStream body = body()) {
      return body.readAllBytes();
    } catch (IOException e) {
      throw call.explain(e);
    }
  }

  private InputStream received() throws IOException {
    if (response.getEntity() == null) {
      return InputStream.nullInputStream();
    }
    return new FilterInputStream(response.getEntity().getContent()) {
      // Closing the library's stream would download the rest of the body.
      @Override
      public void close() {}
    };
  }

  private InputStream limited(InputStream in) {
    return new LimitedBody(in, request.maxBytes(), call);
  }

  @Override
  public void close() {
    call.close();
  }
}
