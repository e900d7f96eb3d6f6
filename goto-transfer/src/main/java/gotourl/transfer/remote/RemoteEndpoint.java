package gotourl.transfer.remote;

import gotourl.link.url.RequestUrl;
import gotourl.transfer.model.QuotedText;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The URL and API key of another product's server. The key is sent in one header and appears
 * nowhere else.
 *
 * @param root the scheme, host, port and path, without a trailing slash
 * @param header the name of the header that carries the key
 */
record RemoteEndpoint(String product, String root, String header, String key) {

  /** No valid API key is this long, so a longer value probably comes from the wrong file. */
  private static final int MAX_KEY_CHARS = 1_024;

  /** Validates the URL and the API key. Error messages contain neither of them. */
  static RemoteEndpoint of(String product, URI base, String header, String key) throws IOException {
    String scheme = base.getScheme() == null ? "" : base.getScheme().toLowerCase(Locale.ROOT);
    if (!(scheme.equals("http") || scheme.equals("https")) || base.getHost() == null) {
      throw new IOException(
          "the " + product + " URL is invalid (expected https://" + example(product) + ".example)");
    }
    if (base.getRawUserInfo() != null) {
      throw new IOException("the " + product + " URL must not contain a username or password");
    }
    if (base.getRawQuery() != null || base.getRawFragment() != null) {
      throw new IOException(
          "the " + product + " URL must not contain a query (?) or a fragment (#)");
    }
    if (key.isEmpty() || key.length() > MAX_KEY_CHARS || !isPlain(key)) {
      throw new IOException(
          "the "
              + product
              + " API key must be 1 to "
              + MAX_KEY_CHARS
              + " printable ASCII characters without spaces, double quotes or backslashes");
    }
    String path = base.getRawPath() == null ? "" : base.getRawPath();
    while (path.endsWith("/")) {
      path = path.substring(0, path.length() - 1);
    }
    return new RemoteEndpoint(product, scheme + "://" + base.getRawAuthority() + path, header, key);
  }

  private static String example(String product) {
    return product.toLowerCase(Locale.ROOT);
  }

  /**
   * Whether the key has no characters that need escaping, so that {@link #withoutKey} finds it in
   * any quoted text.
   */
  private static boolean isPlain(String key) {
    return key.chars().allMatch(c -> c > ' ' && c < 0x7F && c != '"' && c != '\\');
  }

  /** Appends a percent-encoded path and query to the base URL. */
  RequestUrl url(String path) throws IOException {
    try {
      return RequestUrl.verbatim(new URI(root + path))
          .orElseThrow(() -> new IOException(root + " is not a valid URL"));
    } catch (URISyntaxException e) {
      throw new IOException(root + ": the request path is invalid", e);
    }
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Formats text from the server as one short line with the API key redacted. */
  String sanitize(String text) {
    String line = QuotedText.escaped(withoutKey(text));
    return line.length() <= QuotedText.MAX_SHOWN
        ? line
        : line.substring(0, QuotedText.MAX_SHOWN) + "…";
  }

  String withoutKey(String text) {
    return text.replace(key, "(redacted)");
  }

  /** Describes the server without revealing the API key. */
  @Override
  public String toString() {
    return product + " at " + root;
  }
}
