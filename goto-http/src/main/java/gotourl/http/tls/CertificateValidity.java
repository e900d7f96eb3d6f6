package gotourl.http.tls;

import java.time.Duration;
import java.time.Instant;

/** The validity period of the certificate for the host {@code name}. */
public record CertificateValidity(String name, Instant start, Instant end) {

  /**
   * The maximum time before expiry at which warnings start. It is long enough for an operator on
   * vacation to see a warning in time.
   */
  private static final Duration MAX_WARN_BEFORE = Duration.ofDays(14);

  /**
   * For short-lived certificates, warnings start in the last fifth of the lifetime. Renewal starts
   * in the last third, so it must have failed several times before the first warning appears.
   */
  private static final int LAST_PART = 5;

  /** Returns whether the certificate should have been renewed by now. */
  public boolean isExpiring(Instant now) {
    Duration lastPart = Duration.between(start, end).dividedBy(LAST_PART);
    Duration left = Duration.between(now, end);
    return left.compareTo(lastPart) < 0 && left.compareTo(MAX_WARN_BEFORE) < 0;
  }

  public boolean hasExpired(Instant now) {
    return !now.isBefore(end);
  }
}
