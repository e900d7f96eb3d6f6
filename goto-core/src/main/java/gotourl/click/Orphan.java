package gotourl.click;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The kinds of orphan visit, meaning a visit that did not resolve to an active link. Orphans are
 * recorded like clicks but stored separately. Instead of a link number they have a negative number
 * that encodes the kind and the domain:
 *
 * <pre>
 * -(10 * domain number + code)      -2: unknown code in the default domain; -72: in domain 7
 * </pre>
 */
public enum Orphan {
  /** A visit to the root URL of a domain. */
  BASE("base", 1),
  /** A visit to a short code that does not exist. */
  UNKNOWN("unknown", 2),
  /** A visit to a link that is expired, over its visit limit, disabled or not yet active. */
  INACTIVE("inactive", 3);

  private static final int DOMAIN_STEP = 10;

  private final String apiName;
  private final int code;

  Orphan(String apiName, int code) {
    this.apiName = apiName;
    this.code = code;
  }

  public String apiName() {
    return apiName;
  }

  public long number(int domain) {
    return -((long) domain * DOMAIN_STEP + code);
  }

  /** Returns the orphan numbers for all kinds of visit to these domains. */
  public static LinkNumbers ofDomains(int... domains) {
    return LinkNumbers.of(
        IntStream.of(domains)
            .boxed()
            .flatMapToLong(domain -> Arrays.stream(values()).mapToLong(kind -> kind.number(domain)))
            .toArray());
  }

  public static boolean isOrphan(long link) {
    return link < 0;
  }

  /** Returns the kind that an orphan number encodes, or empty for a link number. */
  public static Optional<Orphan> of(long number) {
    return isOrphan(number)
        ? Arrays.stream(values()).filter(kind -> kind.code == -number % DOMAIN_STEP).findFirst()
        : Optional.empty();
  }

  public static int domain(long number) {
    return (int) (-number / DOMAIN_STEP);
  }
}
