package gotourl.visitor;

import java.net.InetAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates a {@link Visitor} for each request. Thread-safe.
 *
 * @param salt supplies the salt, which a server in a cluster may learn only after it has started
 */
public record VisitorFactory(CountryLookup countries, Supplier<ShareSalt> salt) {

  public VisitorFactory(CountryLookup countries, ShareSalt salt) {
    this(countries, () -> salt);
  }

  /**
   * Creates a visitor. Missing headers and a missing query are empty strings.
   *
   * @param languages the Accept-Language header
   * @param address the IP address, or {@code null} on a Unix domain socket
   * @param query the query string without the {@code ?}
   */
  public Visitor of(
      String userAgent, String languages, @Nullable InetAddress address, String query) {
    return new Visitor(this, userAgent, languages, address, query);
  }
}
