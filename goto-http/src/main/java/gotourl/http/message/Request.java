package gotourl.http.message;

import gotourl.access.RemoteUser;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.Peer.ClientAddress;
import gotourl.link.url.BasePath;
import gotourl.memory.Footprint;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request whose headers have been validated. Confined to its connection's event loop.
 *
 * <p>The Host header and the authority of an absolute-form target are never copied into a response,
 * except for the port in the name of the session cookie. {@code DomainResolver} uses them to choose
 * the domain.
 */
public final class Request implements HeaderLookup {

  /** The target of an OPTIONS request for the server as a whole. */
  public static final String SERVER = "*";

  /** The heap overhead of a header field, excluding its characters. */
  public static final int FIELD_FOOTPRINT = 2 * Footprint.OBJECT;

  private static final byte[] NO_BODY = {};

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private final HttpMethod method;
  private final HttpHeaders headers;
  private final @Nullable String path;
  private final String query;
  private final String uri;
  private final BasePath basePath;
  private final int pathStart;
  private final int pathEnd;
  private final String version;
  private final Peer peer;
  private byte[] body = NO_BODY;
  private @Nullable Form form;
  private @Nullable Boolean isLocal;
  private boolean isSimulated;

  private Request(
      HttpMethod method,
      HttpHeaders headers,
      String uri,
      BasePath basePath,
      int pathStart,
      int pathEnd,
      String query,
      String version,
      Peer peer) {
    this.peer = peer;
    this.version = version;
    this.method = method;
    this.headers = headers;
    this.uri = uri;
    this.basePath = basePath;
    this.pathStart = pathStart;
    this.pathEnd = pathEnd;
    this.path = PercentDecoder.decode(uri, pathStart, pathEnd);
    this.query = query;
  }

  public static Request of(HttpRequest request, Peer peer) {
    String version = request.protocolVersion().text();
    return of(request.method(), request.uri(), request.headers(), version, peer);
  }

  /** Creates a request from its parts. {@code version} has the form {@code HTTP/1.1}. */
  public static Request of(
      HttpMethod method, String uri, HttpHeaders headers, String version, Peer peer) {
    int start = uri.charAt(0) == '/' ? 0 : afterAuthority(uri);
    int mark = uri.indexOf('?', start);
    int end = mark < 0 ? uri.length() : mark;
    return new Request(
        method,
        headers,
        uri,
        BasePath.NONE,
        Math.min(start + 1, end),
        end,
        mark < 0 ? "" : escape(uri.substring(mark + 1), ""),
        version,
        peer);
  }

  /**
   * Returns this request with a path that is relative to the base path. A request for a path
   * outside the base path is returned unchanged.
   */
  public Request relativeTo(BasePath base) {
    String relative = base.isEmpty() ? null : base.relativize("/" + rawPath());
    return relative == null
        ? this
        : new Request(
            method, headers, uri, base, pathEnd - relative.length(), pathEnd, query, version, peer);
  }

  /**
   * Percent-encodes the {@code unsafe} characters and all bytes other than printable ASCII. Each
   * char of {@code raw} is one byte of a request.
   */
  public static String escape(String raw, String unsafe) {
    int plain = 0;
    while (plain < raw.length() && !needsEscape(raw.charAt(plain), unsafe)) {
      plain++;
    }
    if (plain == raw.length()) {
      return raw;
    }
    StringBuilder escaped = new StringBuilder(raw.length()).append(raw, 0, plain);
    for (int i = plain; i < raw.length(); i++) {
      char c = raw.charAt(i);
      if (needsEscape(c, unsafe)) {
        escaped.append('%').append(HEX.toHexDigits((byte) c));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  private static boolean needsEscape(char c, String unsafe) {
    return c <= ' ' || c >= 0x7f || unsafe.indexOf(c) >= 0;
  }

  /** Returns the index at which the path of an absolute-form target begins. */
  private static int afterAuthority(String uri) {
    if (uri.equals(SERVER)) {
      return uri.length();
    }
    int authority = uri.indexOf("://") + 3;
    for (int i = authority; i < uri.length(); i++) {
      if (uri.charAt(i) == '/' || uri.charAt(i) == '?') {
        return i;
      }
    }
    return uri.length();
  }

  /** Returns whether the target is in absolute form ({@code http://host/…}), as sent to proxies. */
  public static boolean isAbsolute(String uri) {
    String start = uri.substring(0, Math.min(uri.length(), 8)).toLowerCase(Locale.ROOT);
    return start.startsWith("http://") || start.startsWith("https://");
  }

  /** Returns the request line with a redacted target in place of the original one. */
  public String line(String target) {
    return method + " " + target + " " + version;
  }

  /** Returns the request target as it was sent. */
  public String uri() {
    return uri;
  }

  public HttpMethod method() {
    return method;
  }

  /**
   * Whether this is an OPTIONS request for the server as a whole. In absolute form, such a target
   * has no path.
   */
  public boolean isServerWide() {
    return HttpMethod.OPTIONS.equals(method)
        && uri.charAt(0) != '/'
        && afterAuthority(uri) == uri.length();
  }

  /** Returns whether the server has made up this request, which therefore uses no visit. */
  public boolean isSimulated() {
    return isSimulated;
  }

  public void markSimulated() {
    isSimulated = true;
  }

  public boolean isHead() {
    return HttpMethod.HEAD.equals(method);
  }

  public boolean isGetOrHead() {
    return HttpMethod.GET.equals(method) || isHead();
  }

  /** Returns the Host header, which is empty if an HTTP/1.0 client sent none. */
  public String host() {
    return header(HttpHeaderNames.HOST);
  }

  /** Returns the host and port of an absolute-form target, or {@code null} for any other target. */
  public @Nullable String authority() {
    if (uri.charAt(0) == '/' || uri.equals(SERVER)) {
      return null;
    }
    String authority = uri.substring(uri.indexOf("://") + 3, afterAuthority(uri));
    return authority.substring(authority.lastIndexOf('@') + 1);
  }

  /** Returns the base path that {@link #relativeTo} has removed from the path. */
  public BasePath basePath() {
    return basePath;
  }

  /**
   * Returns the decoded path without the base path and the leading slash, or {@code null} if it is
   * malformed.
   */
  public @Nullable String path() {
    return path;
  }

  /** Returns the decoded segments of a path that is not malformed. */
  public List<String> segments() {
    return Objects.requireNonNull(PercentDecoder.segments(rawPath()));
  }

  /** Returns the undecoded path without the base path and the leading slash. */
  public String rawPath() {
    return uri.substring(pathStart, pathEnd);
  }

  /** Returns the undecoded path with the base path and the leading slash. */
  public String absolutePath() {
    return basePath.resolve(rawPath());
  }

  /** Returns the undecoded query without the {@code ?}. Bytes that are not ASCII are escaped. */
  public String query() {
    return query;
  }

  @Override
  public String header(CharSequence name) {
    Iterator<String> values = headers.valueStringIterator(name);
    if (!values.hasNext()) {
      return "";
    }
    String first = values.next();
    return values.hasNext() ? String.join(",", headers.getAll(name)) : first;
  }

  /** Returns the lowercase media type of the body without parameters, or an empty string. */
  public String contentType() {
    String type = header(HttpHeaderNames.CONTENT_TYPE);
    int parameters = type.indexOf(';');
    return (parameters < 0 ? type : type.substring(0, parameters)).strip().toLowerCase(Locale.ROOT);
  }

  public Peer peer() {
    return peer;
  }

  /** Returns the client, as reported by a trusted proxy if there is one. */
  public ClientAddress client() {
    return peer.client(this::header);
  }

  /** Returns whether the request comes from this machine. See {@link LocalRequests}. */
  public boolean isLocal() {
    if (isLocal == null) {
      isLocal = LocalRequests.includes(this);
    }
    return isLocal;
  }

  /** Returns the user signed in by a trusted proxy, even if the request is cross-site. */
  public Optional<RemoteUser> user() {
    return peer.user(this::header);
  }

  public boolean acceptsGzip() {
    return AcceptEncoding.allowsGzip(header(HttpHeaderNames.ACCEPT_ENCODING));
  }

  public boolean prefersHtml() {
    return AcceptHeader.prefersHtml(header(HttpHeaderNames.ACCEPT));
  }

  /** Estimates the request's heap usage in bytes. */
  public int footprint() {
    // The target is also kept as a decoded path and a query.
    int bytes = Footprint.of(uri) + Math.max(Footprint.of(uri), Footprint.of(query)) + body.length;
    for (var fields = headers.iteratorCharSequence(); fields.hasNext(); ) {
      var field = fields.next();
      bytes += FIELD_FOOTPRINT + field.getKey().length() + field.getValue().length();
    }
    return bytes;
  }

  /** Returns the body, which is empty unless the handler reads bodies. */
  public byte[] body() {
    return body;
  }

  public void body(byte[] body) {
    this.body = body;
  }

  /** Returns the form of {@code /add}, which is parsed on first use. The body must be complete. */
  public Form form() {
    if (form == null) {
      form = Form.of(this);
    }
    return form;
  }
}
