package gotourl.store.clicks.details;

import gotourl.click.RecordedClick;
import gotourl.click.RecordedClick.Field;
import gotourl.click.RecordedClick.OptionalField;
import gotourl.visitor.ClientHints;
import gotourl.visitor.DailyVisitors;
import gotourl.visitor.UserAgent;
import gotourl.visitor.Visitor;

/** Parses and caches the user agent of a click together with its client hints. Not thread-safe. */
final class ClientCache {

  /** The log2 of the cache size. In-app browsers make user agents vary widely. */
  private static final int SIZE_BITS = 13;

  /**
   * A parsed user agent.
   *
   * @param hash the hash of the User-Agent header alone. Browsers send hints only over HTTPS, so
   *     they must not affect the visitor ID.
   */
  record Client(UserAgent userAgent, long hash) {}

  private final FingerprintCache<Client> clients = new FingerprintCache<>(SIZE_BITS);

  Client of(RecordedClick click) {
    long key = append(0, click.userAgent());
    key = append(key, click.get(OptionalField.BRANDS));
    key = append(key, click.get(OptionalField.PLATFORM));
    key = append(key, click.get(OptionalField.MOBILE));
    Client known = clients.get(key);
    return known != null ? known : clients.put(key, parse(click));
  }

  private static long append(long key, Field header) {
    return Fingerprints.append(key, header.bytes(), header.start(), header.end());
  }

  private static Client parse(RecordedClick click) {
    String userAgent = Visitor.truncated(click.userAgent().text());
    ClientHints hints =
        new ClientHints(
            click.get(OptionalField.BRANDS).text(),
            click.get(OptionalField.PLATFORM).text(),
            click.get(OptionalField.MOBILE).text());
    return new Client(UserAgent.of(userAgent, hints), DailyVisitors.userAgentHash(userAgent));
  }
}
