package gotourl.link.url;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The base of short URLs, from the setting {@code -host}. Request headers are never used to build
 * short URLs.
 *
 * @param scheme {@code http} or {@code https}
 * @param authority the host and port as configured, for example {@code localhost:3000}
 */
public record BaseUrl(String scheme, String authority, BasePath path) {

  /** Returned by {@link #port} if the base URL has no explicit port. */
  static final int PORT_ABSENT = -1;

  private static final Pattern HTTPS = Pattern.compile("https://|[^/]*:443(/|$)");

  /**
   * Throws {@link IllegalArgumentException} with a message for users if the scheme or host is
   * invalid.
   */
  public BaseUrl {
    if (!scheme.equals("http") && !scheme.equals("https")) {
      throw new IllegalArgumentException(
          "the host of short URLs may start with http:// or https://, not " + scheme);
    }
    requirePlain(authority);
    try {
      HostParser.parse(hostText(authority));
      if (portOf(authority) == 0) {
        throw new InvalidUrlException("The port must be between 1 and " + UrlParser.MAX + ".");
      }
    } catch (InvalidUrlException fault) {
      throw new IllegalArgumentException(
          "\"" + authority + "\" cannot be the host of short URLs. " + fault.sentence(), fault);
    }
  }

  public BaseUrl(String scheme, String authority) {
    this(scheme, authority, BasePath.NONE);
  }

  /**
   * Parses {@code [http://|https://]host[:port][/path][/]}. The spelling of the host is kept.
   * Without a scheme, port 443 means https, and everything else http.
   *
   * @throws IllegalArgumentException with a message for users
   */
  public static BaseUrl parse(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    String scheme = HTTPS.matcher(lower).lookingAt() ? "https" : "http";
    int start = lower.startsWith(scheme + "://") ? scheme.length() + 3 : 0;
    int end = text.endsWith("/") && text.length() > start ? text.length() - 1 : text.length();
    String rest = text.substring(start, end);
    int slash = rest.indexOf('/');
    // A slash after a colon belongs to another scheme, as in ftp://host or unix:/path.
    return slash < 0 || rest.startsWith(":/", slash - 1)
        ? new BaseUrl(scheme, rest)
        : new BaseUrl(scheme, rest.substring(0, slash), new BasePath(rest.substring(slash)));
  }

  /** Returns the short URL of a code, percent-encoded where necessary. */
  public String shortUrl(String code) {
    return scheme + "://" + authority + path.resolve(PercentEncoding.CONTROLS.encode(code));
  }

  /** Returns the {@link #origin} followed by the base path, without a trailing slash. */
  public String url() {
    return origin() + path;
  }

  /** Returns {@code scheme://host[:port]} in normalized ASCII, for use in headers. */
  public String origin() {
    return scheme + "://" + host() + (port() == PORT_ABSENT ? "" : ":" + port());
  }

  /** Returns a copy of this base URL with the given host, which must already be normalized. */
  public BaseUrl at(String host) {
    return new BaseUrl(scheme, port() == PORT_ABSENT ? host : host + ":" + port(), path);
  }

  /**
   * Returns this base URL with the https scheme.
   *
   * @throws IllegalArgumentException if it is an http URL with an explicit port
   */
  public BaseUrl secure() {
    if (scheme.equals("https")) {
      return this;
    }
    if (port() != PORT_ABSENT) {
      throw new IllegalArgumentException(
          authority
              + " has a plain HTTP port; specify the HTTPS URL instead, such as https://"
              + host());
    }
    return new BaseUrl("https", authority, path);
  }

  public String host() {
    try {
      return HostParser.parse(hostText(authority));
    } catch (InvalidUrlException fault) {
      throw new IllegalStateException("the constructor validated the host", fault);
    }
  }

  /** Returns the explicit port, even if it is the scheme's default, or {@link #PORT_ABSENT}. */
  int port() {
    try {
      return portOf(authority);
    } catch (InvalidUrlException fault) {
      throw new IllegalStateException("the constructor validated the port", fault);
    }
  }

  /** Returns whether this URL has no explicit port or the same port as {@code other}. */
  public boolean hasPortOf(BaseUrl other) {
    return port() == PORT_ABSENT || effectivePort() == other.effectivePort();
  }

  private int effectivePort() {
    return port() == PORT_ABSENT ? ParsedUrl.defaultPort(scheme) : port();
  }

  private static void requirePlain(String authority) {
    for (int i = 0; i < authority.length(); i++) {
      char c = authority.charAt(i);
      if (c <= ' ' || c == 0x7F || "/\\?#@%\"<>".indexOf(c) >= 0) {
        throw new IllegalArgumentException(
            "the host of short URLs must be a name with an optional port, such as "
                + "localhost:3000, without a user name, query or spaces");
      }
    }
  }

  private static String hostText(String authority) {
    return authority.substring(0, hostEnd(authority));
  }

  private static int portOf(String authority) throws InvalidUrlException {
    int start = Math.min(hostEnd(authority) + 1, authority.length());
    return start == authority.length()
        ? PORT_ABSENT
        : UrlParser.parse(authority, start, authority.length(), PORT_ABSENT);
  }

  private static int hostEnd(String authority) {
    int colon = authority.indexOf(':', authority.lastIndexOf(']') + 1);
    return colon < 0 ? authority.length() : colon;
  }
}
