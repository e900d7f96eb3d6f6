package gotourl.acme;

import java.net.URI;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An order whose certificate has not been saved yet, with everything needed to resume it.
 *
 * @param authority the directory URL of the certificate authority
 * @param account the URL of the account that owns the order
 * @param location the URL of the order
 * @param expires when the order is abandoned if it has not succeeded
 * @param key the key pair for the certificate
 * @param failures {@code null} unless the latest attempt failed
 */
record OpenOrder(
    String name,
    URI authority,
    URI account,
    URI location,
    Instant expires,
    KeyPair key,
    @Nullable Failures failures) {

  /** Consecutive failed attempts, and the time of the first one. */
  record Failures(int count, Instant since) {}

  private static final String HEADER =
      """
      authority: %s
      account: %s
      order: %s
      expires: %s
      """;

  private static final String FAILURES = "failures: %s since %s\n";

  private static final Pattern HEADER_PATTERN =
      Pattern.compile((HEADER + "(?:" + FAILURES + ")?").replace("%s", "(.+)"));

  OpenOrder(String name, URI authority, URI account, URI location, Instant expires, KeyPair key) {
    this(name, authority, account, location, expires, key, null);
  }

  OpenOrder withFailure(Instant now) {
    Failures more =
        failures == null
            ? new Failures(1, now)
            : new Failures(failures.count() + 1, failures.since());
    return new OpenOrder(name, authority, account, location, expires, key, more);
  }

  OpenOrder withoutFailures() {
    return new OpenOrder(name, authority, account, location, expires, key);
  }

  String text() {
    return HEADER.formatted(authority, account, location, expires)
        + (failures == null ? "" : FAILURES.formatted(failures.count(), failures.since()))
        + PemKeyPair.encode(key);
  }

  /** Parses the output of {@link #text}. Returns empty if the text is malformed. */
  static Optional<OpenOrder> parse(String name, String text) {
    Matcher header = HEADER_PATTERN.matcher(text);
    if (!header.lookingAt()) {
      return Optional.empty();
    }
    try {
      Failures failures =
          header.group(5) == null
              ? null
              : new Failures(Integer.parseInt(header.group(5)), Instant.parse(header.group(6)));
      return PemKeyPair.decode(text)
          .map(key ->
              new OpenOrder(
                  name,
                  URI.create(header.group(1)),
                  URI.create(header.group(2)),
                  URI.create(header.group(3)),
                  Instant.parse(header.group(4)),
                  key,
                  failures));
    } catch (IllegalArgumentException | DateTimeParseException damaged) {
      return Optional.empty();
    }
  }

  /** Returns whether the certificate was issued for this order's key. */
  boolean matches(X509Certificate certificate) {
    return Arrays.equals(certificate.getPublicKey().getEncoded(), key.getPublic().getEncoded());
  }
}
