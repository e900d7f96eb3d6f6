package gotourl.link;

import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import java.util.Optional;

/**
 * The rules for host names without a dot, such as {@code go} in {@code http://go/docs}. Clients
 * resolve such a name through their DNS search domain, and no public authority certifies it.
 */
public final class SingleLabelHosts {

  private SingleLabelHosts() {}

  /** Returns whether a normalized host has a single label. {@code localhost} does not count. */
  public static boolean isSingleLabel(String host) {
    return host.indexOf('.') < 0 && !host.startsWith("[") && !UrlPolicy.isLoopback(host);
  }

  /**
   * Returns the name under which a search domain reaches a server, such as {@code go} for {@code
   * go.corp.example}. Returns empty for an IP address or {@code localhost}.
   */
  public static Optional<String> shortName(BaseUrl base) {
    return Optional.of(base.host().split("\\.", 2)[0])
        .filter(label -> isSingleLabel(label) && !label.chars().allMatch(Character::isDigit));
  }

  /**
   * Returns the base of the short URLs of a domain other than the default one. It has the scheme,
   * port and path of the server's base URL, except that a single-label domain uses plain HTTP.
   */
  public static BaseUrl baseOf(String domain, BaseUrl server) {
    return isSingleLabel(domain) && server.scheme().equals("https")
        ? new BaseUrl("http", domain, server.path())
        : server.at(domain);
  }
}
