package gotourl.link.url;

import org.jspecify.annotations.Nullable;

/**
 * The parts of a parsed http or https URL, percent-encoded to printable ASCII.
 *
 * @param host a lowercase name, a dotted IPv4 address, or an IPv6 address in brackets
 * @param port the port, or {@link #PORT_DEFAULT} if it is the scheme's default
 * @param path the path, which begins with a slash
 * @param query the query without the {@code ?}. An empty query differs from a missing one.
 * @param fragment the fragment without the {@code #}
 */
record ParsedUrl(
    String scheme,
    String username,
    String password,
    String host,
    int port,
    String path,
    @Nullable String query,
    @Nullable String fragment) {

  static final int PORT_DEFAULT = -1;

  static int defaultPort(String scheme) {
    return scheme.equals("https") ? 443 : 80;
  }

  int effectivePort() {
    return port == PORT_DEFAULT ? defaultPort(scheme) : port;
  }

  String serialise() {
    StringBuilder out = new StringBuilder(64 + path.length());
    out.append(scheme).append("://");
    if (!username.isEmpty() || !password.isEmpty()) {
      out.append(username);
      if (!password.isEmpty()) {
        out.append(':').append(password);
      }
      out.append('@');
    }
    out.append(host);
    if (port != PORT_DEFAULT) {
      out.append(':').append(port);
    }
    out.append(path);
    if (query != null) {
      out.append('?').append(query);
    }
    if (fragment != null) {
      out.append('#').append(fragment);
    }
    return out.toString();
  }
}
