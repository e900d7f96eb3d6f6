package gotourl.link.domain;

import gotourl.link.url.HostSet;
import gotourl.link.url.TargetHost;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The hosts that a domain redirects to without showing the preview page. Their text form is a
 * comma-separated list, or {@code none} for the empty list, because an empty text means "unset".
 */
public final class PreviewHosts {

  static final int MAX_CHARS = 4_096;

  public static final String NONE = "none";

  private final Set<String> hosts;

  PreviewHosts(String text) {
    this.hosts = Set.copyOf(toList(text));
  }

  /** Splits the text form into its hosts, without validating them. */
  public static List<String> toList(String text) {
    return text.equals(NONE) ? List.of() : List.of(text.split(",", -1));
  }

  /** Validates and normalizes hosts, and returns their text form. */
  public static String toText(List<String> hosts) throws InvalidOptionException {
    Set<String> names = new LinkedHashSet<>();
    for (String host : hosts) {
      names.add(
          DomainName.parse(host.strip())
              .filter(name -> !name.equals(NONE))
              .orElseThrow(() ->
                  new InvalidOptionException(
                      "must have host names such as example.org, which includes its subdomains, but has \"%s\""
                          .formatted(host))));
    }
    String text = names.isEmpty() ? NONE : String.join(",", names);
    if (text.length() > MAX_CHARS) {
      throw new InvalidOptionException("must have at most " + MAX_CHARS + " characters in total");
    }
    return text;
  }

  /** Returns whether a serialized URL is a web page on one of the hosts or their subdomains. */
  boolean contains(String target) {
    boolean isWebPage = target.startsWith("https://") || target.startsWith("http://");
    if (!isWebPage || !(HostSet.hostOf(target).orElse(null) instanceof TargetHost.Valid valid)) {
      return false;
    }
    String host = valid.host().name();
    while (!hosts.contains(host) && host.contains(".")) {
      host = host.substring(host.indexOf('.') + 1);
    }
    return hosts.contains(host);
  }
}
