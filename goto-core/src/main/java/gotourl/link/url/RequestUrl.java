package gotourl.link.url;

import java.net.URI;
import java.util.Optional;

/** An http or https URL to send a request to. It has no user name, password or fragment. */
public final class RequestUrl {

  private final ParsedUrl url;

  private RequestUrl(ParsedUrl url) {
    this.url =
        new ParsedUrl(url.scheme(), "", "", url.host(), url.port(), url.path(), url.query(), null);
  }

  /** Parses a URL as browsers do. Returns empty if it is invalid or has another scheme. */
  public static Optional<RequestUrl> parse(String text) {
    String clean = UrlParser.clean(text);
    String scheme = UrlParser.scheme(clean);
    if (scheme == null
        || !(scheme.equals("http") || scheme.equals("https"))
        || clean.length() > UrlPolicy.MAX_TARGET_LENGTH) {
      return Optional.empty();
    }
    try {
      return Optional.of(new RequestUrl(UrlParser.parse(scheme, clean)));
    } catch (InvalidUrlException invalid) {
      return Optional.empty();
    }
  }

  /**
   * Converts a URI and keeps its path and query as they are, because an API may sign them or give a
   * segment such as ".." its own meaning. Returns empty if it has no valid http or https origin.
   */
  public static Optional<RequestUrl> verbatim(URI uri) {
    if (uri.getRawAuthority() == null) {
      return Optional.empty();
    }
    URI ascii = URI.create(uri.toASCIIString());
    String path = ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath();
    return parse(uri.getScheme() + "://" + uri.getRawAuthority())
        .map(origin -> origin.url)
        .map(url ->
            new RequestUrl(
                new ParsedUrl(
                    url.scheme(),
                    "",
                    "",
                    url.host(),
                    url.port(),
                    path,
                    ascii.getRawQuery(),
                    null)));
  }

  /** Resolves a reference, such as a {@code Location} header, against this URL. */
  public Optional<RequestUrl> resolve(String reference) {
    String clean = UrlParser.clean(reference);
    if (UrlParser.scheme(clean) != null) {
      return parse(clean);
    }
    if (clean.isEmpty() || clean.startsWith("#")) {
      return Optional.of(this);
    }
    if (UrlParser.isSlash(clean.charAt(0))) {
      boolean hasHost = clean.length() > 1 && UrlParser.isSlash(clean.charAt(1));
      return parse((hasHost ? url.scheme() + ":" : origin()) + clean);
    }
    String path = url.path();
    String base = clean.startsWith("?") ? path : path.substring(0, path.lastIndexOf('/') + 1);
    return parse(origin() + base + clean);
  }

  /** Returns the URL of the site's home page. */
  public RequestUrl root() {
    return resolve("/").orElseThrow();
  }

  public boolean isSecure() {
    return url.scheme().equals("https");
  }

  /** Returns the host as {@link TargetHost} does, so an IPv6 address is in brackets. */
  public String host() {
    String name = TargetHost.withoutDots(url.host());
    return name.isEmpty() ? url.host() : name; // Java resolves an empty name to localhost.
  }

  public int port() {
    return url.effectivePort();
  }

  /** Returns the value of the {@code Host} header. */
  public String authority() {
    return url.port() == ParsedUrl.PORT_DEFAULT ? url.host() : url.host() + ":" + url.port();
  }

  public String path() {
    return url.path();
  }

  public String pathAndQuery() {
    return url.query() == null ? url.path() : url.path() + "?" + url.query();
  }

  /** Returns the whole URL. Do not log it, because its path or query may contain a secret. */
  public String text() {
    return url.serialise();
  }

  private String origin() {
    return url.scheme() + "://" + authority();
  }

  /** Returns only the origin, which is safe to log. */
  @Override
  public String toString() {
    return origin();
  }
}
