package gotourl.link;

import gotourl.link.url.HostSet;
import gotourl.link.url.TargetHost;
import java.util.List;

/** Selects links that have one of their {@link LinkContent#urls} on a host or its subdomains. */
public final class TargetHostFilter implements LinkFilter.Condition {

  private final TargetHost host;
  private final HostSet hosts;

  public TargetHostFilter(TargetHost host) {
    this.host = host;
    this.hosts = HostSet.of(List.of(host));
  }

  /**
   * Returns text that every matching target URL contains, so that searches can prefilter cheaply.
   */
  public String text() {
    return host.name();
  }

  @Override
  public boolean isMetBy(Link link) {
    return link.content().urls().stream().anyMatch(url -> hosts.covers(url.text()));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TargetHostFilter filter && filter.host.equals(host);
  }

  @Override
  public int hashCode() {
    return host.hashCode();
  }

  @Override
  public String toString() {
    return "redirects to " + host.name();
  }
}
