package gotourl.link;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * Signals that a store cannot reach its database, so it is unknown whether a link exists. Lookup
 * stages fail with it, and the HTTP layer responds with 503.
 */
public class UnreachableException extends RuntimeException {

  private final Duration retryAfter;

  public UnreachableException(String reason, Duration retryAfter) {
    super(reason);
    this.retryAfter = retryAfter;
  }

  public UnreachableException(String reason, Duration retryAfter, Throwable cause) {
    super(reason, cause);
    this.retryAfter = retryAfter;
  }

  /** Extracts this exception from a failure, unwrapping a {@link CompletionException}. */
  public static Optional<UnreachableException> in(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof UnreachableException found ? Optional.of(found) : Optional.empty();
  }

  public Duration retryAfter() {
    return retryAfter;
  }
}
