package gotourl.acme;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a certificate was not issued. The message is shown after the prefix "cannot obtain a
 * certificate for NAME: ".
 */
final class OrderException extends Exception {

  /** The kind of failure, which determines whether one domain or all domains are affected. */
  enum Kind {
    /** The CA refused to issue a certificate for this domain. */
    REFUSED,
    /** The CA rejected or rate-limited the account, so no domain can get a certificate. */
    ACCOUNT_REFUSED,
    /** The CA is unavailable, which affects all domains. */
    UNAVAILABLE
  }

  private final Kind kind;
  private final transient @Nullable Instant retryAfter;

  /** Creates an exception. {@code retryAfter} is the earliest retry time that the CA allows. */
  OrderException(
      Kind kind, String message, @Nullable Throwable cause, @Nullable Instant retryAfter) {
    super(message, cause);
    this.kind = kind;
    this.retryAfter = retryAfter;
  }

  Kind kind() {
    return kind;
  }

  @Nullable Instant retryAfter() {
    return retryAfter;
  }
}
